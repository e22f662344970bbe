"""Text search for back-office lists and choosers."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from contextlib import suppress
from functools import reduce
from operator import or_

from django.db.models import Q, QuerySet

from cms.core.cleaners import clean_phone, compact_number, fold_text, normalize_line
from cms.core.words import WORD_PATTERN

#: Add this to the search fields to match words containing "@" against e-mail addresses. Do so only for users
#: who can view the addresses, because repeated searches reveal an address one character at a time.
EMAIL_SEARCH_FIELD = "emails__address"
#: Further words are ignored, because each one may add a subquery.
MAX_SEARCH_WORDS = 12


def search_words(queryset: QuerySet, fields: Collection[str], text: str) -> QuerySet:
    """Filter a queryset to the rows where every word appears in one of the fields, ignoring case and accents.

    A large table has a normalised column named `search_text`. The database does the search if all the fields
    are such columns, or if the queryset defines `matching(text)`, which is then used instead of `fields`.
    Other tables (vocabularies, colleges…) have a few hundred rows and are compared in Python, because SQLite
    and PostgreSQL have no accent-insensitive comparison in common.
    """
    text = " ".join(text.split()[:MAX_SEARCH_WORDS])
    if EMAIL_SEARCH_FIELD in fields:
        for word in (term for term in text.split() if "@" in term):
            email_matches = queryset.model.objects.filter(**{f"{EMAIL_SEARCH_FIELD}__contains": word.lower()})
            queryset = queryset.filter(pk__in=email_matches.values("pk"))
        text = " ".join(term for term in text.split() if "@" not in term)
    if hasattr(queryset, "matching"):
        return queryset.matching(text)
    words = fold_text(text).split()
    if fields and all(field.endswith("search_text") for field in fields):
        # These columns have no punctuation, except in e-mail addresses.
        parts: list[str] = []
        for word in words:
            parts += [word] if "@" in word else WORD_PATTERN.findall(word)
        for part in parts[:MAX_SEARCH_WORDS]:
            queryset = queryset.filter(reduce(or_, (Q((f"{field}__contains", part)) for field in fields)))
        return queryset
    # « Anne-Marie » must also match a `search_text` column, which holds « anne marie ».
    spellings = [(word, " ".join(WORD_PATTERN.findall(word)) or word) for word in words]
    matching_pks = []
    for key, *values in queryset.order_by().values_list("pk", *fields):
        content = fold_text(" ".join(str(value) for value in values if value))
        if all(word in content or unpunctuated in content for word, unpunctuated in spellings):
            matching_pks.append(key)
    return queryset.filter(pk__in=matching_pks)


class Number:
    """The format of a number that identifies a record, such as an invoice number or a SIRET.

    Args:
        pattern: A regular expression whose named groups are field lookups, such as `P(?P<pk>[0-9]{5})`. It is
            tried on the text as typed, then in upper case without spaces, dots and dashes.
        lookups: Further conditions on the record.
    """

    def __init__(self, pattern: str, **lookups: object) -> None:
        self.pattern = re.compile(pattern, re.ASCII)
        self.lookups = lookups

    @classmethod
    def reference(cls, prefix: str, field: str = "pk") -> Number:
        """Return the format of a prefix followed by a key of five digits or more, such as P00042."""
        return cls(rf"{prefix}(?P<{field}>\d{{5,9}})")

    @classmethod
    def stored_in(cls, field: str) -> Number:
        """Return the format of a number that a text field holds in full."""
        return cls(rf"(?=.*\d)(?P<{field}__iexact>.{{4,}})")

    @classmethod
    def phone(cls, field: str) -> Number:
        """Return the format of a telephone number, however it is typed: « 05.61.02.24.00 », « +33 5 61… »."""
        return cls(rf"(?P<{field}>0\d(?: \d\d){{4}}|\+[\d ]+)")


def search_numbers(queryset: QuerySet, numbers: Iterable[Number], text: str) -> QuerySet:
    """Filter a queryset to the rows that a number identifies. Words may precede it: « Reçu n° 2026-0001 »."""
    text = normalize_line(text)
    spellings = {text, compact_number(text), compact_number(text.rpartition(" ")[2])}
    if text.startswith(("0", "+")):  # A FINESS number would pass for a telephone number without its zero.
        with suppress(ValueError):
            spellings.add(clean_phone(text))
    keys = set()
    for number in numbers:
        for match in filter(None, map(number.pattern.fullmatch, spellings)):
            lookups = {name: value for name, value in match.groupdict().items() if value} | number.lookups
            keys.update(queryset.model._default_manager.filter(**lookups).values_list("pk", flat=True))
    return queryset.filter(pk__in=keys) if keys else queryset.none()
