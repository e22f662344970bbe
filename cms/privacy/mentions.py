"""Search and redaction of a person's name, e-mail addresses, RPPS and phone numbers in free text.

A text or JSON column may mention a person without any foreign key to them: a staged import row, the values of
the audit log, an internal note. Two people with the same name cannot be distinguished here, and the user who
runs an erasure is warned of it (docs/privacy.md).
"""

from __future__ import annotations

import json
import logging
import re
from bisect import bisect
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import lru_cache
from itertools import accumulate
from typing import TYPE_CHECKING, Any

from django.db import DataError, IntegrityError, transaction
from django.db.models import CharField, Model, Q, QuerySet

from cms.core.cleaners import canonical_email, fold_text

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


logger = logging.getLogger(__name__)

REDACTED_PLACEHOLDER = "[effacé]"
#: The maximum nesting of JSON that is parsed. JSON encoded inside a JSON string counts as several levels,
#: because each such layer doubles the backslashes when it is serialised again.
MAX_JSON_DEPTH = 45
ENCODED_JSON_DEPTH_COST = 12
#: Rows are fetched in small chunks, because a user may have put 200,000 characters in each.
SEARCH_CHUNK_SIZE = 20
#: The characters searched in one table for a self-service export, which is more than the export shows. An
#: erasure searches everything.
MAX_SEARCHED_CHARACTERS = 600_000
#: The accented Latin letters, including Vietnamese, and how many letters of a name the SQL regex matches.
ACCENTED_LETTERS = [chr(code) for code in (*range(0xC0, 0x250), *range(0x1E00, 0x1F00))]
MAX_REGEX_LETTERS = 12
#: The markup that may separate the words of a name: in rich text, one of them may be bold or a link.
INLINE_TAG_PATTERN = r"</?(?:a|b|i|em|strong|br)(?: [^<>]{0,200})?/?>"
WORD_SEPARATOR = rf"(?:{INLINE_TAG_PATTERN}|&nbsp;|&#x27;|&#39;|%20|[\W_])++"
#: The markup that is kept when a name is redacted, since a match may start inside a tag and end outside it.
MARKUP_PATTERN = rf'{INLINE_TAG_PATTERN}|["<>]'
#: A shorter name is not searched for inside words, where it occurs by chance: "Li An" is in "reliant".
MIN_EMBEDDED_NAME_LENGTH = 8
#: How many parts of a compound last name are searched for separately. Each one adds a pattern, and a user
#: could enter sixteen.
MAX_LAST_NAME_PARTS = 4
#: A JSON key written and read by the application. It is never redacted, even for somebody named "Last Name".
FIELD_NAME_PATTERN = re.compile("[a-z_]+")
SURROGATE_PATTERN = re.compile("[\ud800-\udfff]")

_searches: ContextVar[dict[tuple, list] | None] = ContextVar("mention_searches", default=None)


@contextmanager
def remember_searches() -> Iterator[None]:
    """Search a whole table only once for the same person, in a block that writes nothing.

    The logs and the imports find their rows through those of other tables, and so repeat their searches.
    """
    searches = _searches.get()
    token = _searches.set({} if searches is None else searches)
    try:
        yield
    finally:
        _searches.reset(token)


class Mentions:
    """A matcher for the mentions of one person. An empty subject matches nothing.

    Args:
        is_search_only: No text will be redacted, so match more broadly: a last name without a first name (too
            common to redact), a name inside a longer word, and each part of a compound last name.
    """

    def __init__(self, subject: Subject, *, is_search_only: bool = False) -> None:
        raw_names = list(subject.names)
        if is_search_only:
            raw_names += _split_compound_names(subject.names)
        names = [tuple(split_words(part) for part in name) for name in raw_names]
        self.is_bounded = subject.is_self_service
        self._identity = (
            *raw_names,
            *subject.emails,
            subject.rpps,
            *subject.phones,
            is_search_only,
            self.is_bounded,
        )
        self.names = [(first, last) for first, last in names if last and (first or is_search_only)]
        exact = [fold_characters(text) for text in (*subject.emails, subject.rpps, *subject.phones) if text]
        self.addresses = {canonical_email(address) for address in subject.emails}
        # The lookarounds exclude a match inside a longer address or number.
        choices = [rf"(?<![\w.+-])(?<!\w['’&]){re.escape(text)}(?![\w-]|\.\w)" for text in exact]
        for first, last in self.names:
            choices += [WORD_SEPARATOR.join([*first, *last]), WORD_SEPARATOR.join([*last, *first])]
        # The boundary is not \w, because file names use "_" instead of spaces.
        whole_word = [rf"(?<![^\W_])(?:{'|'.join(choices)})(?![^\W_])"]
        embedded = (
            [pattern for name in self.names for pattern in _get_embedded_name_patterns(*name)]
            if is_search_only
            else []
        )
        self.pattern = (
            re.compile("|".join(whole_word + embedded)) if choices and subject.include_mentions else None
        )
        self.hints = exact + [
            get_longest_ascii_run(last) for first, last in raw_names if last and (first or is_search_only)
        ]
        for address in subject.emails:
            if not address.isascii():  # SQLite ignores case only for ASCII, and JSON may escape the rest.
                self.hints += [address, address.upper(), json.dumps(address)[1:-1]]
        # These regexes are slower than the hints, so a self-service export does not use them.
        self.spellings = (
            [] if self.is_bounded else [get_accent_insensitive_pattern(last) for _, last in self.names]
        )

    def find_spans(self, text: str) -> Iterator[tuple[int, int]]:
        """Yield the (start, end) offsets of each mention in a text.

        Names match regardless of accents. E-mail addresses do not: with a different accent it is a different
        mailbox, which a stranger could register.
        """
        ends: list[int] = []  # For each character, the offset at which it ends in the folded text.
        matches = self.pattern.finditer(fold_characters(text)) if self.pattern else ()
        for match in matches:
            ends = ends or list(accumulate(map(len, map(_fold_character, text))))
            start = bisect(ends, match.start())
            end = bisect(ends, match.end() - 1) + 1
            if "@" not in match[0] or canonical_email(text[start:end]) in self.addresses:
                yield start, end

    def occurs_in(self, *values: object, match_split_names: bool = False) -> bool:
        """Return whether any of the values, which are strings or JSON data, mentions the person.

        Args:
            match_split_names: Also match a first and a last name that are not adjacent, such as two cells of
                a row.
        """
        if self.pattern is None:
            return False
        text = "\n".join(iter_strings(values))
        if any(self.find_spans(text)):
            return True
        present = set(split_words(text)) if match_split_names else set()
        return any(present.issuperset([*first, *last]) for first, last in self.names)

    def redact_value(self, value: Any) -> Any:
        """Return a value with its mentions redacted, recursing into lists, dictionaries and JSON strings."""
        if isinstance(value, dict):
            keys = [
                key if FIELD_NAME_PATTERN.fullmatch(str(key)) else self.redact_value(key) for key in value
            ]
            return dict(zip(keys, map(self.redact_value, value.values()), strict=True))
        if isinstance(value, list):
            return [self.redact_value(item) for item in value]
        if (parsed := parse_embedded_json(value)) is None:
            return self._redact_text(value) if isinstance(value, str) else value
        redacted = self.redact_value(parsed)
        return value if redacted == parsed else json.dumps(redacted, ensure_ascii=False)

    def _redact_text(self, text: str) -> str:
        pieces = []
        position = 0
        for start, end in self.find_spans(text):
            pieces += [
                text[position:start],
                REDACTED_PLACEHOLDER,
                *re.findall(MARKUP_PATTERN, text[start:end]),
            ]
            position = end
        return "".join([*pieces, text[position:]])

    def rows(self, queryset: QuerySet, *columns: str, match_split_names: bool = False) -> QuerySet:
        """Return the rows whose columns mention the person. SQL finds candidates and Python checks them."""
        if self.pattern is None:
            return queryset.none()
        searches = _searches.get()
        if searches is None or queryset.query.has_filters():
            searches = {}
        key = queryset.model, columns, match_split_names, self._identity
        if key not in searches:
            searches[key] = self._search(queryset, columns, match_split_names)
        return queryset.filter(pk__in=searches[key])

    def _search(self, queryset: QuerySet, columns: tuple[str, ...], match_split_names: bool) -> list:
        candidates = (
            queryset.filter(self.get_candidate_filter(columns)).order_by().values_list("pk", *columns)
        )
        pks = []
        searched = 0
        for pk, *values in candidates.iterator(chunk_size=SEARCH_CHUNK_SIZE):
            if self.occurs_in(*values, match_split_names=match_split_names):
                pks.append(pk)
            if self.is_bounded and (searched := searched + len(str(values))) > MAX_SEARCHED_CHARACTERS:
                break
        return pks

    def get_candidate_filter(self, columns: Iterable[str]) -> Q:
        """Return a broad filter for the rows in which a column contains a fragment of a mention."""
        condition = Q()
        for column in columns:
            for hint in self.hints:
                condition |= Q(**{f"{column}__icontains": hint})
            for spelling in self.spellings:
                condition |= Q(**{f"{column}__iregex": spelling})
        return condition

    def redact_rows(self, rows: QuerySet, *columns: str) -> int:
        """Redact the person's mentions in these columns, and return the number of rows updated.

        The text is untrusted and must not be able to block an erasure. A value that becomes too long for its
        column is truncated. A row that the database rejects is left unchanged, and appears among the mentions
        that remain afterwards.
        """
        count = 0
        for row in rows.only("pk", *columns):
            values = {
                column: _truncate_to_field(self.redact_value(getattr(row, column)), row, column)
                for column in columns
            }
            try:
                with transaction.atomic():
                    count += rows.model._base_manager.filter(pk=row.pk).update(**values)
            except DataError, IntegrityError:
                logger.error(
                    "Une donnée n’a pas pu être anonymisée (ligne %s de %s)", row.pk, row._meta.label
                )
        return count


def _get_embedded_name_patterns(first: list[str], last: list[str]) -> list[str]:
    """Return the patterns for a name inside a word, as in "photoEvaDurand2", or [] for a short name."""
    if not first or len("".join([*first, *last])) < MIN_EMBEDDED_NAME_LENGTH:
        return []
    return [f"(?:{WORD_SEPARATOR})?".join(order) for order in ([*first, *last], [*last, *first])]


def _truncate_to_field(value: Any, row: Model, column: str) -> Any:
    field = row._meta.get_field(column)
    return value[: field.max_length] if isinstance(field, CharField) and value else value


_fold_character = lru_cache(maxsize=4096)(fold_text)


def fold_characters(text: str) -> str:
    """Fold case and accents one character at a time, so that offsets can be mapped back to the text."""
    return text.lower() if text.isascii() else "".join(map(_fold_character, text))


def split_words(text: str) -> list[str]:
    return re.findall(r"[^\W_]+", fold_characters(text))


def get_longest_ascii_run(text: str) -> str:
    """Return the longest run of ASCII letters and digits, which JSON escaping leaves unchanged."""
    return max(re.findall(r"[a-zA-Z0-9]+", text), key=len, default=text)


def get_accent_insensitive_pattern(name_words: list[str]) -> str:
    """Return a regex for the longest folded word of a name, with any accents, literal or JSON-escaped.

    For example, "lefevre" matches "Lefèvre".
    """
    letters = re.findall("oe|ae|.", max(name_words, key=len))[:MAX_REGEX_LETTERS]
    return "".join(map(_get_letter_pattern, letters))


@lru_cache(maxsize=1024)
def _get_letter_pattern(letter: str) -> str:
    """Return the regex for a folded letter, or for the two letters of a ligature."""
    accented = [char for char in ACCENTED_LETTERS if fold_characters(char) == letter]
    plain = "".join(map(_get_letter_pattern, letter)) if len(letter) == 2 else letter
    if not accented:
        return plain
    escapes = "|".join(f"{ord(char):04x}" for char in accented)
    return rf"(?:{plain}|[{''.join(accented)}]|\\{{1,4}}u(?:{escapes}))"


def _split_compound_names(names: Iterable[tuple[str, str]]) -> list[tuple[str, str]]:
    """Return (first name, part) for each part of a compound last name, except short ones such as "de"."""
    return [
        (first, part)
        for first, last in names
        if first
        for part in re.split("[- ]", last)[:MAX_LAST_NAME_PARTS]
        if len(part) > 3 and part != last
    ]


def parse_embedded_json(value: object) -> dict | list | None:
    """Parse a string that contains a JSON object or array, and return None for any other value.

    Page revisions store their blocks this way, with "é" written as \\u00e9. The input is untrusted, so JSON
    that could not be traversed or serialised again is treated as plain text.
    """
    parsed = _try_parse_json(value)
    return parsed if _is_safe_json(parsed, MAX_JSON_DEPTH) else None


def _try_parse_json(value: object) -> dict | list | None:
    if not isinstance(value, str) or not value.startswith(("[", "{")):
        return None
    try:
        return json.loads(value, object_pairs_hook=_dict_or_pairs)
    except ValueError, RecursionError:
        return None


def _dict_or_pairs(pairs: list[tuple[str, object]]) -> dict | list[list]:
    """Return a JSON object as a dictionary, or as a list of pairs if a duplicate key would lose a value."""
    mapping = dict(pairs)
    if len(mapping) == len(pairs):
        return mapping
    return [list(pair) for pair in pairs]


def _is_safe_json(value: object, max_depth: int) -> bool:
    """Return whether a value has no lone surrogate and fits in a depth, counting JSON inside its strings."""
    if isinstance(value, str):
        parsed = _try_parse_json(value)
        return not SURROGATE_PATTERN.search(value) and (
            parsed is None or _is_safe_json(parsed, max_depth - ENCODED_JSON_DEPTH_COST)
        )
    if not isinstance(value, (dict, list)):
        return True
    items = [*value, *value.values()] if isinstance(value, dict) else value
    return max_depth > 0 and all(_is_safe_json(item, max_depth - 1) for item in items)


def iter_strings(value: object) -> Iterator[str]:
    """Yield every scalar in a value as a string, recursing into lists, dictionaries and JSON strings."""
    if (parsed := parse_embedded_json(value)) is not None:
        yield from iter_strings(parsed)
    elif isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        for key, item in value.items():
            if not FIELD_NAME_PATTERN.fullmatch(str(key)):
                yield from iter_strings(key)
            yield from iter_strings(item)
    elif isinstance(value, (list, tuple)):
        for item in value:
            yield from iter_strings(item)
    elif value is not None:
        yield str(value)
