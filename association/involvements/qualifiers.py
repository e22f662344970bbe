"""The qualifiers of a condition: which group, which status, how much.

Their values are texts, because they stand in the address of a list. Several choices mean any of them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass
from datetime import date, timedelta
from typing import Any

from dateutil.relativedelta import relativedelta
from django import forms
from django.core.exceptions import ValidationError
from django.db.models import Q, QuerySet, Value

from association.involvements.asking import Asking, QuestionError, build_days_filter
from cms.backoffice.fields import DateField
from cms.core.cleaners import fold_text
from cms.core.french import french_date
from cms.core.merged_records import get_successor_pk
from cms.core.primary_keys import parse_pk
from cms.documents.cell_text import format_cell

MAX_TEXT_LENGTH = 200


@dataclass(frozen=True)
class Qualifier:
    """The base class of the qualifiers.

    Attributes:
        code: Its name in addresses and saved lists, which never changes.
        permission: What a user needs in order to ask it, besides the right to ask its condition.
        default: The values that apply while a condition gives none, such as every status but « annulée ».
        default_words: What the sentence then says, unless the noun of the condition already does.
    """

    code: str
    label: str
    _: KW_ONLY
    permission: str = ""
    default: Sequence[str] = ()
    default_words: str = ""

    def is_askable(self, asking: Asking) -> bool:
        return not self.permission or asking.user.has_perm(self.permission)

    def describe(self, values: Sequence[str], asking: Asking) -> list[str]:
        """Return the French words of each alternative that the values name.

        Raises:
            QuestionError: A value is malformed, or names something that no longer exists.
        """
        raise NotImplementedError

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        """Filter the rows to values that `describe()` accepts."""
        raise NotImplementedError

    def move_back(self, values: Sequence[str], years: int) -> Sequence[str]:
        """Return the values that ask the same thing some years earlier."""
        return values


@dataclass(frozen=True)
class Selection(Qualifier):
    """The base class of the qualifiers whose values are picked from a list."""

    def get_choices(self, asking: Asking) -> list[tuple[str, str]]:
        """Return the (value, label) pairs to offer."""
        raise NotImplementedError

    def get_labels(self, values: Sequence[str], asking: Asking) -> dict[str, str]:
        """Return the label of each of these values that exists, whether or not it is still offered."""
        return dict(self.get_choices(asking))

    def describe(self, values: Sequence[str], asking: Asking) -> list[str]:
        labels = self.get_labels(values, asking)
        if not labels.keys() >= set(values):
            raise QuestionError(
                f"« {self.label} » cite une valeur qui a été supprimée, ou que vos rôles ne permettent "
                "pas de lire."
            )
        return [labels[value] for value in values]


@dataclass(frozen=True)
class Choices(Selection):
    """A field that has fixed choices, such as a status."""

    path: str
    choices: Iterable[tuple[Any, Any]]

    def get_choices(self, asking: Asking) -> list[tuple[str, str]]:
        return [(str(value), str(label)) for value, label in self.choices]

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        return rows.filter(Q((f"{self.path}__in", values)))


@dataclass(frozen=True)
class Records(Selection):
    """A foreign key, such as the group of a role.

    Attributes:
        get_records: Returns every record that the user may name, including those that are closed.
        offered: The filter for those that are offered for a new condition.
        get_label: Names a record.
    """

    path: str
    get_records: Callable[[Asking], QuerySet[Any]]
    offered: Q = Q()
    get_label: Callable[[Any], str] = str

    def get_choices(self, asking: Asking) -> list[tuple[str, str]]:
        records = self.get_records(asking).filter(self.offered)
        return [(str(record.pk), self.get_label(record)) for record in records]

    def get_labels(self, values: Sequence[str], asking: Asking) -> dict[str, str]:
        records = self.get_records(asking)
        has_text_key = records.model._meta.pk.get_internal_type() == "CharField"
        keys = [value for value in values if has_text_key or parse_pk(value)]
        return {str(record.pk): self.get_label(record) for record in records.filter(pk__in=keys)}

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        return rows.filter(Q((f"{self.path}__in", values)))


@dataclass(frozen=True)
class MergeableRecords(Records):
    """A foreign key to organisations or people. A merged one stands for the record that remains."""

    def _follow_merges(self, values: Sequence[str], asking: Asking) -> dict[str, str]:
        """Return the present key of each value that has one."""
        model = self.get_records(asking).model
        keys = [value for value in values if parse_pk(value)]
        existing = set(map(str, model._base_manager.filter(pk__in=keys).values_list("pk", flat=True)))
        present = {key: key if key in existing else get_successor_pk(model, key) for key in keys}
        return {key: str(successor) for key, successor in present.items() if successor}

    def get_labels(self, values: Sequence[str], asking: Asking) -> dict[str, str]:
        keys = self._follow_merges(values, asking)
        labels = super().get_labels(list(keys.values()), asking)
        return {value: labels[key] for value, key in keys.items() if key in labels}

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        return super().filter(rows, list(self._follow_merges(values, asking).values()), asking)


@dataclass(frozen=True)
class Case:
    """One choice of `Cases`: its French label, and its filter or the function that builds it."""

    label: str
    condition: Q | Callable[[Asking], Q]

    def build_filter(self, asking: Asking) -> Q:
        return self.condition if isinstance(self.condition, Q) else self.condition(asking)


@dataclass(frozen=True)
class Cases(Selection):
    """Choices that no single field holds, such as « en retard »."""

    cases: Mapping[str, Case]

    def get_choices(self, asking: Asking) -> list[tuple[str, str]]:
        return [(code, case.label) for code, case in self.cases.items()]

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        chosen = [case.build_filter(asking) for code, case in self.cases.items() if code in values]
        return rows.filter(Q(*chosen, _connector=Q.OR))


@dataclass(frozen=True)
class SitesChoice(Cases):
    """The choice that denies a legal entity the rows of its sites. The answerer applies it."""

    def is_askable(self, asking: Asking) -> bool:
        return not asking.is_person


WITHOUT_SITES = SitesChoice("sites", "Sites rattachés", {"ignored": Case("Non comptés", Q())})


def build_yes_no(code: str, label: str, condition: Q, yes: str, no: str) -> Cases:
    """Return the qualifier of a fact that holds or not, given the French words of each answer."""
    return Cases(code, label, {"yes": Case(yes, condition), "no": Case(no, ~condition)})


def fold_words(text: str) -> str:
    """Fold a text for a search, in which both apostrophes are the same."""
    return fold_text(text).replace("’", "'")


@dataclass(frozen=True)
class Text(Qualifier):
    """A short text that has all the words of a value, whatever their case and accents."""

    path: str

    def describe(self, values: Sequence[str], asking: Asking) -> list[str]:
        if len(values) > 1 or not 0 < len(values[0].strip()) <= MAX_TEXT_LENGTH:
            raise QuestionError(f"« {self.label} » attend un texte de {MAX_TEXT_LENGTH} caractères au plus.")
        return [f"« {values[0]} »"]

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        """Compare the distinct texts in Python: our two databases ignore accents in no common way."""
        words = fold_words(values[0]).split()
        texts = rows.order_by().values_list(self.path, flat=True).distinct()
        folded_texts = {text: fold_words(text) for text in texts if text}
        matches = [text for text, folded in folded_texts.items() if all(word in folded for word in words)]
        return rows.filter(Q((f"{self.path}__in", matches)))


@dataclass(frozen=True)
class NormalisedText(Text):
    """A text that is stored in one form, so that the database can compare it. Use it for a large table.

    Attributes:
        normalise: Puts a value in that form.
    """

    normalise: Callable[[str], str]

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        words = self.normalise(values[0]).split()
        if not words:
            return rows.none()
        return rows.filter(Q(*((f"{self.path}__contains", word) for word in words)))


@dataclass(frozen=True)
class Range(Qualifier):
    """The base class of the qualifiers whose two values are bounds. Both are included, and one may be ""."""

    path: str

    def build_field(self) -> forms.Field:
        """Return the optional form field that reads one bound."""
        raise NotImplementedError

    def parse(self, values: Sequence[str]) -> tuple[Any, Any]:
        try:
            lowest, highest = map(self.build_field().clean, values)
        except (ValidationError, ValueError) as error:
            raise QuestionError(f"Les bornes de « {self.label} » ne sont pas valides.") from error
        if lowest is None and highest is None:
            raise QuestionError(f"« {self.label} » attend au moins une borne.")
        if lowest is not None and highest is not None and lowest > highest:
            raise QuestionError(f"Les bornes de « {self.label} » sont inversées.")
        return lowest, highest


@dataclass(frozen=True)
class NumberRange(Range):
    def build_field(self) -> forms.Field:
        return forms.DecimalField(required=False, max_digits=16)

    def describe(self, values: Sequence[str], asking: Asking) -> list[str]:
        lowest, highest = ("" if bound is None else format_cell(bound) for bound in self.parse(values))
        if lowest == highest:
            return [lowest]
        if lowest and highest:
            return [f"entre {lowest} et {highest}"]
        return [f"au moins {lowest}" if lowest else f"au plus {highest}"]

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        """Pass the bounds as expressions: an integer field would cut 3.5 down to 3."""
        bounds = zip(("gte", "lte"), self.parse(values), strict=True)
        lookups = {f"{self.path}__{lookup}": Value(bound) for lookup, bound in bounds if bound is not None}
        return rows.filter(**lookups)


@dataclass(frozen=True)
class YearRange(NumberRange):
    """Calendar years, such as that of a due."""

    def move_back(self, values: Sequence[str], years: int) -> Sequence[str]:
        return ["" if year is None else str(year - years) for year in self.parse(values)]


@dataclass(frozen=True)
class DateRange(Range):
    def build_field(self) -> forms.Field:
        return DateField(required=False)

    def describe(self, values: Sequence[str], asking: Asking) -> list[str]:
        return [describe_days(*self.parse(values))]

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        return rows.filter(build_days_filter(rows, self.path, *self.parse(values)))

    def move_back(self, values: Sequence[str], years: int) -> Sequence[str]:
        return [str(day - relativedelta(years=years)) if day else "" for day in self.parse(values)]


@dataclass(frozen=True)
class LastDayRange(DateRange):
    """The last day of a period, whose `path` is its exclusive end."""

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        ends = (day and day + timedelta(days=1) for day in self.parse(values))
        return rows.filter(build_days_filter(rows, self.path, *ends))


def describe_days(first_day: date | None, last_day: date | None) -> str:
    """Return the French words for the days between two bounds, of which one may be missing."""
    if first_day and last_day:
        return f"entre le {french_date(first_day)} et le {french_date(last_day)}"
    return f"depuis le {french_date(first_day)}" if first_day else f"jusqu’au {french_date(last_day)}"
