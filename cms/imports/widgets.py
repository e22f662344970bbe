"""Widgets for django-import-export, which convert cells to values and values to cells.

clean() takes the text of a cell and returns a value, or raises ValueError with a French message. render() is
its inverse. is_equal() tells whether a cleaned value equals the current value of the record.
"""

from __future__ import annotations

import re
from calendar import monthrange
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal
from difflib import SequenceMatcher
from typing import Any, Self, cast

from django.db.models import Model, TextChoices
from import_export.widgets import Widget

from cms.core.date_input import normalize_date_input
from cms.core.french import UNKNOWN_DATE
from cms.imports.columns import normalise_label

FRENCH_DATE_PATTERN = re.compile(r"(\d{1,2})/(\d{1,2})/(\d{4}|\d{2})")
ISO_DATE_PATTERN = re.compile(r"(\d{4})-(\d{2})-(\d{2})")
#: The time that a spreadsheet may append to a date.
TIME_SUFFIX_PATTERN = re.compile(r"[T ]\d{1,2}:\d{2}(?::\d{2})?$")
#: Hyphens next to a word, as in « 15-mars-16 ». They are read as spaces.
HYPHENS_PATTERN = re.compile(r"-(?=[^\W\d])|(?<=[^\W\d]|\.)-")
NUMBER_PATTERN = re.compile(r"[+-]?\d{1,12}(?:[.,]\d{1,20})?")
#: The error for an unknown value lists the valid ones if there are no more than this.
MAX_LISTED_LABELS = 12
#: The longest text that is matched against known values, and how much of it is used to rank suggestions.
MAX_MATCHED_LENGTH = 300
SIMILARITY_PREFIX_LENGTH = 60
YES_WORDS = frozenset({"oui", "o", "ok", "vrai", "x", "1", "true", "yes"})
CHECK_MARKS = frozenset("✓✔☑✅")
NO_WORDS = frozenset({"non", "n", "faux", "0", "false", "no"})


class AmbiguousCellError(ValueError):
    """The error for a cell with several possible meanings. The preview asks the user to choose one.

    Attributes:
        is_likely: Whether the first choice is suggested.
        is_reusable: Whether the answer also applies to other rows with the same cell.
        is_shared: Whether the preview asks it once for all the rows, whatever their cells.
    """

    def __init__(
        self,
        question: str,
        choices: Iterable[str],
        *,
        is_likely: bool = True,
        is_reusable: bool = True,
        is_shared: bool = False,
    ) -> None:
        super().__init__(question)
        self.is_likely = is_likely
        self.is_reusable = is_reusable
        self.is_shared = is_shared
        self.choices = [(choice, choice) for choice in choices]


def build_unknown_value_error(text: str, labels: Iterable[str]) -> AmbiguousCellError:
    """Return the error that asks which label an unknown text means, with the most similar label first.

    That label is suggested only if it is similar enough and no other label ties with it.
    """
    prefix = normalise_label(text)[:SIMILARITY_PREFIX_LENGTH]
    similarity = {label: _get_similarity(prefix, normalise_label(label)) for label in labels}
    ranked = sorted(similarity, key=similarity.__getitem__, reverse=True)
    scores = [similarity[label] for label in ranked[:2]]
    is_likely = scores[0] > 0.6 and scores.count(scores[0]) == 1
    return AmbiguousCellError("À quoi correspond cette valeur ?", ranked, is_likely=is_likely)


def _get_similarity(text: str, label: str) -> float:
    """Return a score from 0 to 1.

    The score is 1 if each word of the text starts a word of the label, as with « SSR » and « SMR, ex-SSR ».
    """
    words = label.split()
    if text and all(any(word.startswith(prefix) for word in words) for prefix in text.split()):
        return 1
    return SequenceMatcher(None, text, label).ratio()


def split_cell_values(text: str) -> list[str]:
    """Split a cell on semicolons, vertical bars and newlines. Commas are kept, because names contain them."""
    parts = [" ".join(piece.split()) for piece in re.split(r"[;|\n]", text)]
    return [part for part in parts if part]


def raise_if_multiple_values(text: str, is_valid: Callable[[str], object]) -> None:
    """Raise AmbiguousCellError if a single-valued cell holds several values that are all valid."""
    values = split_cell_values(re.sub(r"/|\s(?:ou|et)\s", ";", text))
    if len(values) > 1 and all(map(is_valid, values)):
        raise AmbiguousCellError("Une seule valeur est possible : laquelle garder ?", values)


def stem_french_words(text: str) -> str:
    """Normalise a text and strip gender and number endings, so that « Infirmières » matches « infirmier »."""
    words = re.sub(r"(?:(?<=t)rice|euse)(?=s?\b)", "eur", normalise_label(text))
    return re.sub(r"(?<=\w\w)(?:(?<=n)n)?e{0,2}s?\b", "", words)


def find_by_stem[Value](text: str, values: Mapping[str, Value]) -> Value | None:
    """Look up a text in {normalised text: value}, ignoring gender and number if it has no exact match.

    Raises:
        ValueError: The text is longer than MAX_MATCHED_LENGTH.
    """
    if len(text) > MAX_MATCHED_LENGTH:
        raise ValueError(f"Ce texte a {len(text)} caractères : le maximum est de {MAX_MATCHED_LENGTH}.")
    if (key := normalise_label(text)) in values:
        return values[key]
    stem = stem_french_words(text)
    return next((value for known, value in values.items() if stem and stem_french_words(known) == stem), None)


class CellWidget(Widget):
    """The base class of the import widgets."""

    #: Whether its columns are `essential` unless they say otherwise (see Column).
    is_essential = False

    def render(self, value: Any, obj: object = None, **kwargs: object) -> str:
        return str(value or "")

    def is_equal(self, value: object, current: object) -> bool:
        """Return whether a cleaned value equals the current value of the record."""
        return value == current


class TextCellWidget(CellWidget):
    """A single-line text. `rewrite` is an optional function that normalises it."""

    def __init__(self, max_length: int | None = None, rewrite: Callable[[str], str] | None = None) -> None:
        super().__init__()
        self.max_length = max_length
        self.rewrite = rewrite

    def clean(self, value: str, row: object = None, **kwargs: object) -> str:
        text = " ".join(value.split())
        if self.rewrite and text:
            text = self.rewrite(text)
        return self.check_length(text)

    def check_length(self, text: str) -> str:
        """Return the text unchanged, or raise ValueError if it is longer than `max_length`."""
        if self.max_length and len(text) > self.max_length:
            raise ValueError(f"Ce texte a {len(text)} caractères : le maximum est de {self.max_length}.")
        return text


class MultilineTextCellWidget(TextCellWidget):
    """A text that may have several lines."""

    def clean(self, value: str, row: object = None, **kwargs: object) -> str:
        return self.check_length(value.replace("\r\n", "\n").strip())


class ValidatedCellWidget(CellWidget):
    """A text cleaned by a function that raises ValueError with a French message.

    If the cell holds several valid values, the user is asked to choose one.
    """

    def __init__(self, check: Callable[[str], object]) -> None:
        super().__init__()
        self.check = check

    def clean(self, value: str, row: object = None, **kwargs: object) -> object:
        try:
            return self.check(value) if value else None
        except ValueError:
            raise_if_multiple_values(value, self._passes_check)
            raise

    def _passes_check(self, text: str) -> bool:
        try:
            return bool(self.check(text))
        except ValueError:
            return False

    def is_equal(self, value: object, current: object) -> bool:
        return (value or None) == (current or None)


class ChoiceCellWidget(CellWidget):
    """A TextChoices value, given by its label or its code, ignoring case, accents, gender and number.

    Args:
        exclude: The values that cannot be imported.
        synonyms: Alternative word → value.
        ask_if_unknown: Whether an unknown word leads to a question in the preview rather than an error.
    """

    is_essential = True

    def __init__(
        self,
        choices: type[TextChoices],
        exclude: Collection[str] = (),
        synonyms: Mapping[str, str] | None = None,
        *,
        ask_if_unknown: bool = False,
    ) -> None:
        super().__init__()
        self.ask_if_unknown = ask_if_unknown
        self.labels = {value: label for value, label in choices.choices if value not in exclude}
        self.values = {normalise_label(label): value for value, label in self.labels.items()}
        self.values |= {normalise_label(value): value for value in self.labels}
        self.values |= {normalise_label(word): value for word, value in (synonyms or {}).items()}

    def clean(self, value: str, row: object = None, **kwargs: object) -> str | None:
        if not value:
            return None
        choice = find_by_stem(value, self.values)
        if choice is None:
            choice = self._find_by_prefix(normalise_label(value))
        if choice is None:
            if self.ask_if_unknown:
                raise build_unknown_value_error(value, self.labels.values())
            raise ValueError("Valeur inconnue. Possibles : " + ", ".join(self.labels.values()) + ".")
        return choice

    def _find_by_prefix(self, prefix: str) -> str | None:
        """Return the only value that a prefix of at least three letters matches: « vir. » is « virement »."""
        matches = {
            value for known, value in self.values.items() if len(prefix) > 2 and known.startswith(prefix)
        }
        return matches.pop() if len(matches) == 1 else None

    def render(self, value: str, obj: object = None, **kwargs: object) -> str:
        return self.labels.get(value, "")


class YesNoCellWidget(CellWidget):
    is_essential = True

    def clean(self, value: str, row: object = None, **kwargs: object) -> bool | None:
        if not value:
            return None
        word = "x" if value in CHECK_MARKS else normalise_label(value)
        if word not in YES_WORDS | NO_WORDS:
            raise ValueError("Écrivez « oui » ou « non ».")
        return word in YES_WORDS

    def render(self, value: bool | None, obj: object = None, **kwargs: object) -> str:
        if value is None:
            return ""
        return "oui" if value else "non"


class DateCellWidget(CellWidget):
    """A date from 1900 to 2100, in any usual notation. A two-digit year is between 1969 and 2068."""

    is_essential = True

    def clean(self, value: str, row: object = None, **kwargs: object) -> date | None:
        if not value:
            return None
        text = normalize_date_input(HYPHENS_PATTERN.sub(" ", TIME_SUFFIX_PATTERN.sub("", value)))
        if match := FRENCH_DATE_PATTERN.fullmatch(text):
            day, month, year = (int(part) for part in match.groups())
            if len(match[3]) == 2:
                year += 2000 if year < 69 else 1900
        elif match := ISO_DATE_PATTERN.fullmatch(text):
            year, month, day = (int(part) for part in match.groups())
        else:
            self._raise_if_day_missing(text)
            raise ValueError("Une date s’écrit jj/mm/aaaa : 31/12/2025.")
        try:
            parsed = date(year, month, day)
        except ValueError:
            raise ValueError("Cette date n’existe pas.") from None
        if parsed <= UNKNOWN_DATE or year > 2100:
            raise ValueError("La date doit être comprise entre le 2 janvier 1900 et 2100.")
        return parsed

    def _raise_if_day_missing(self, text: str) -> None:
        """Raise AmbiguousCellError for « 2016 » or « mars 2016 », offering the first and last days."""
        if not re.search(r"(?:^|\D)(?:19|20)\d\d$", text):
            return
        for first, last in (("1 ", "1 "), ("1 janvier ", "1 décembre ")):
            ends = [normalize_date_input(f"{prefix}{text}") for prefix in (first, last)]
            if all(map(FRENCH_DATE_PATTERN.fullmatch, ends)):
                start, end = (cast(date, self.clean(cell)) for cell in ends)
                days = [start, end.replace(day=monthrange(end.year, end.month)[1])]
                raise AmbiguousCellError(
                    "Cette date est incomplète : précisez le jour.",
                    list(map(self.render, days)),
                    is_reusable=False,
                )

    def render(self, value: date | str | None, obj: object = None, **kwargs: object) -> str:
        day = date.fromisoformat(value) if value and isinstance(value, str) else value
        return f"{day.day:02}/{day.month:02}/{day.year:04}" if day and day != UNKNOWN_DATE else ""


class StartDateCellWidget(DateCellWidget):
    """A start date. A year alone means 1 January, which the screens then display as the year."""

    def clean(self, value: str, row: object = None, **kwargs: object) -> date | None:
        return super().clean(f"01/01/{value}" if re.fullmatch(r"(?:19|20)\d\d", value or "") else value)


class LastDayCellWidget(DateCellWidget):
    """The last day included of a period. Its value is the next day, like `Dated.end_on`."""

    def clean(self, value: str, row: object = None, **kwargs: object) -> date | None:
        last_day = DateCellWidget().clean(value)
        return last_day + timedelta(days=1) if last_day else None

    def render(self, value: date | str | None, obj: object = None, **kwargs: object) -> str:
        last_day = date.fromisoformat(str(value)) - timedelta(days=1) if value else None
        return super().render(last_day)


class DecimalCellWidget(CellWidget):
    """A decimal number with a comma or a point, within bounds, rounded to `places` decimal places."""

    def __init__(self, places: int, minimum: int | Decimal, maximum: int | Decimal) -> None:
        super().__init__()
        self.step = Decimal(1).scaleb(-places)
        self.minimum = minimum
        self.maximum = maximum

    def clean(self, value: str, row: object = None, **kwargs: object) -> Decimal | None:
        if not value:
            return None
        text = value.replace("\u00a0", "").replace("\u202f", "").replace(" ", "")
        # Check the pattern first: Decimal would accept 1e1000000, a number with a million digits.
        if not NUMBER_PATTERN.fullmatch(text):
            raise ValueError("Ce n’est pas un nombre.")
        number = Decimal(text.replace(",", "."))
        if not self.minimum <= number <= self.maximum:
            raise ValueError(
                f"Ce nombre doit être entre {self.render(self.minimum)} et {self.render(self.maximum)}."
            )
        return number.quantize(self.step)

    def render(self, value: Decimal | int | str | None, obj: object = None, **kwargs: object) -> str:
        return "" if value is None else f"{Decimal(value):f}".replace(".", ",")


class EuroCellWidget(DecimalCellWidget):
    """An amount in euros, with or without the currency. « gratuit » means 0."""

    def __init__(self, maximum: int | Decimal) -> None:
        super().__init__(2, 0, maximum)

    def clean(self, value: str, row: object = None, **kwargs: object) -> Decimal | None:
        amount = re.sub(r"(?:€|euros?)$", "", value, flags=re.IGNORECASE).rstrip()
        return super().clean("0" if normalise_label(amount) == "gratuit" else amount)


class LookupCellWidget(CellWidget):
    """A record of a small table, matched by its label or a field. The table is loaded once, not per row.

    Cleaned values are primary keys, so that staged rows can be displayed and written without more queries.

    Args:
        by: The fields that identify a record. Only they are loaded, so `label` must use no other.
        missing: The error message for an unknown value, in which {} is replaced with the cell.
        ask_if_unknown: Whether an unknown value leads to a question in the preview rather than an error.
    """

    def __init__(
        self,
        model: type[Model],
        by: Sequence[str],
        label: Callable[[Model], str] = str,
        missing: str = "« {} » n’est pas dans la liste.",
        *,
        ask_if_unknown: bool = False,
    ) -> None:
        super().__init__()
        self.model = model
        self.by = by
        self.label = label
        self.missing = missing
        self.ask_if_unknown = ask_if_unknown
        self._is_loaded = False
        self._pks_by_text: dict[str, int] = {}
        self._labels: dict[int, str] = {}

    def __deepcopy__(self, memo: dict) -> Self:
        # Each analysis has its own copy of the resource, and must load the table afresh.
        return type(self)(self.model, self.by, self.label, self.missing, ask_if_unknown=self.ask_if_unknown)

    @property
    def labels(self) -> dict[int, str]:
        self._load()
        return self._labels

    def _load(self) -> None:
        if not self._is_loaded:
            self._is_loaded = True
            for record in self.model._default_manager.only(*self.by).order_by("pk"):
                label = self.label(record)
                self._labels[record.pk] = label
                self._pks_by_text.setdefault(normalise_label(label), record.pk)
                for field in self.by:
                    self._pks_by_text.setdefault(normalise_label(str(getattr(record, field))), record.pk)

    def clean(self, value: str, row: object = None, **kwargs: object) -> object:
        return self._require_pk(value) if value else None

    def _require_pk(self, value: str) -> int:
        self._load()
        if (pk := find_by_stem(value, self._pks_by_text)) is None:
            labels = self._labels.values()
            if self.ask_if_unknown and labels:
                raise_if_multiple_values(value, self.find)
                raise build_unknown_value_error(value, labels)
            hint = f" Possibles : {', '.join(labels)}." if 0 < len(labels) <= MAX_LISTED_LABELS else ""
            raise ValueError(self.missing.format(value) + hint)
        return pk

    def find(self, text: str) -> int | None:
        """Return the primary key of the record that a text names, or None."""
        self._load()
        return self._pks_by_text.get(normalise_label(text))

    def render(self, value: Any, obj: object = None, **kwargs: object) -> str:
        if value is None:
            return ""
        pk = value.pk if isinstance(value, Model) else value
        return self.labels.get(pk, "")


class MultipleLookupCellWidget(LookupCellWidget):
    """Several records of a small table, cleaned to a sorted list of primary keys."""

    def clean(self, value: str, row: object = None, **kwargs: object) -> list[int]:
        names = split_cell_values(value)
        pks = set()
        for index, name in enumerate(names):
            try:
                pks.add(self._require_pk(name))
            except AmbiguousCellError as ambiguity:  # Each choice keeps the other values of the cell.
                cells = [
                    "; ".join([*names[:index], choice, *names[index + 1 :]])
                    for choice, _ in ambiguity.choices
                ]
                raise AmbiguousCellError(str(ambiguity), cells, is_likely=ambiguity.is_likely) from None
        return sorted(pks)

    def render(self, value: Iterable[int] | None, obj: object = None, **kwargs: object) -> str:
        return " ; ".join(super(MultipleLookupCellWidget, self).render(pk) for pk in value or ())
