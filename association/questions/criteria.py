"""What the conditions of a list can be about: the fields of its records, and every involvement.

An app declares the fields in its own `criteria.py`:

    register(Person, Field("le genre", Choices("gender", "Genre", "gender", Person.Gender.choices)))
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from functools import cached_property
from typing import Any

from django.db.models import Model, Q, Value
from django.db.models.functions import Replace

from association.involvements.asking import Asking, Link, Period, QuestionError
from association.involvements.criterion import Criterion
from association.involvements.qualifiers import NormalisedText, Qualifier, Text
from association.involvements.registry import Involvement, get_all_involvements
from cms.core.modules import is_available


class Field(Criterion):
    """Something that the record itself says. It has today's value, whatever the day of the question.

    Args:
        noun: Its name with a definite article, as it reads after « dont »: « la profession ».
        qualifier: Its code, its label and its value. A condition without a value asks whether there is one.
        get_links: Returns the rows of the records that have a value. By default, they are all the records.
    """

    includes_sites = False

    def __init__(
        self,
        noun: str,
        qualifier: Qualifier,
        get_links: Callable[[Asking], list[Link]] | None = None,
        *,
        applies_to_sites: bool = False,
    ) -> None:
        self.code = qualifier.code
        self.label = qualifier.label
        self.noun = noun
        self.qualifier = qualifier
        self.qualifiers = [qualifier]
        self.find_links = get_links
        self.applies_to_sites = applies_to_sites

    def is_askable(self, asking: Asking) -> bool:
        return self.qualifier.is_askable(asking)

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        if self.find_links:
            return self.find_links(asking)
        return [Link(asking.model._default_manager.all(), "pk")]


class Trait(Criterion):
    """Something that the record has or lacks, and that takes no value: « avec un compte ».

    Args:
        get_links: Returns the rows of the records that have it.
    """

    includes_sites = False
    applies_to_sites = False

    def __init__(self, code: str, label: str, noun: str, get_links: Callable[[Asking], list[Link]]) -> None:
        self.code = code
        self.label = label
        self.noun = noun
        self.find_links = get_links

    def is_askable(self, asking: Asking) -> bool:
        return True

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        return self.find_links(asking)


def link_records(condition: Q) -> Callable[[Asking], list[Link]]:
    """Return the `get_links` of a field or a trait, given the filter for the records that have it."""
    return lambda asking: [Link(asking.model._default_manager.filter(condition), "pk")]


def build_text_field(noun: str, code: str, label: str, path: str) -> Field:
    """Return the field for a text of the record, which may be blank."""
    return Field(noun, Text(code, label, path), link_records(Q((f"{path}__gt", ""))))


def build_phone_field() -> Field:
    """Return the field for the record's `phone`. A number is found however its digits are spaced."""

    def get_links(asking: Asking) -> list[Link]:
        records = asking.model._default_manager.exclude(phone="")
        return [Link(records.annotate(digits=Replace("phone", Value(" "))), "pk")]

    def keep_digits(text: str) -> str:
        return re.sub(r"[^0-9]", "", text.replace("+33", "0").replace("(0)", ""))

    return Field("le téléphone", NormalisedText("phone", "Téléphone", "digits", keep_digits), get_links)


FieldFinder = Callable[[type[Model]], Iterable[Criterion]]
_fields: dict[type[Model], list[Criterion]] = defaultdict(list)
_finders: list[FieldFinder] = []


def register(model: type[Model], *fields: Criterion) -> None:
    """Register some criteria of `Person` or `Organisation` that are no involvement, the most used first."""
    _fields[model] += fields


def register_finder(finder: FieldFinder) -> FieldFinder:
    """Register a function that reads some criteria of a model from the database, as custom fields are."""
    _finders.append(finder)
    return finder


class Criteria:
    """The criteria of one model, for one user. Those of the database are read once, and only if needed."""

    def __init__(self, asking: Asking) -> None:
        self.asking = asking
        self.fields = _fields[asking.model]
        self.involvements = [
            involvement for involvement in get_all_involvements() if involvement.is_condition(asking)
        ]

    @cached_property
    def stored_fields(self) -> list[Criterion]:
        return [field for find in _finders for field in find(self.asking.model)]

    def __iter__(self) -> Iterator[Criterion]:
        """Yield the criteria that the user may ask: the fields, then the involvements."""
        for criterion in (*self.fields, *self.stored_fields, *self.involvements):
            if _is_on(criterion) and criterion.is_askable(self.asking):
                yield criterion

    def get(self, code: str) -> Criterion:
        """Return a criterion.

        Raises:
            QuestionError: It no longer exists, its module is off, or the user may not ask it.
        """
        criterion = _find(code, [*self.fields, *self.involvements]) or _find(code, self.stored_fields)
        if criterion is None:
            raise QuestionError("Une condition porte sur un champ qui a été supprimé.")
        if not _is_on(criterion):
            raise QuestionError(f"La condition « {criterion.label} » appartient à un module désactivé.")
        if not criterion.is_askable(self.asking):
            raise QuestionError(f"Vos rôles ne permettent pas de lire « {criterion.label} ».")
        return criterion


def _find(code: str, criteria: Iterable[Criterion]) -> Criterion | None:
    return next((criterion for criterion in criteria if criterion.code == code), None)


def _is_on(criterion: Any) -> bool:
    return is_available(criterion) and (
        not isinstance(criterion, Involvement) or is_available(criterion.model)
    )
