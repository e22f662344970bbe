"""The answer to a question: a filter on people or organisations, made of one subquery for each condition."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import batched
from typing import Any

from django.apps import apps
from django.db.models import Q, QuerySet

from association.involvements.asking import EVER, ORGANISATION, PERSON, Asking, Link, QuestionError
from association.involvements.criterion import Criterion
from association.involvements.qualifiers import WITHOUT_SITES, Qualifier
from association.questions.criteria import Criteria
from association.questions.keys import add_legal_entities, add_sites, compile_keys
from association.questions.question import UNREADABLE, Condition, Group
from cms.backoffice.link_permissions import READ_PERMISSIONS

NOBODY = Q(pk__isnull=True)
EVERYBODY = Q(pk__isnull=False)
#: SQLite joins no more SELECT statements in one UNION.
MAX_UNITED = 500


class Answerer:
    """Turns the parts of a question into filters, for one user, one model and one day.

    Its methods raise QuestionError if a part names something that is deleted, switched off or unreadable.
    The whole question then matches nobody: without that part, a « sans » would let in whom it was to exclude.
    """

    def __init__(self, asking: Asking) -> None:
        self.asking = asking
        self.criteria = Criteria(asking)
        self._words: dict[tuple[str, ...], list[str]] = {}
        self._links: dict[str, list[Link]] = {}

    @cached_property
    def other_side(self) -> Answerer:
        """The answerer for the organisations of these people, or for the people of these organisations."""
        model = apps.get_model(ORGANISATION if self.asking.is_person else PERSON)
        options = model._meta
        permissions = [f"{options.app_label}.{verb}_{options.model_name}" for verb in READ_PERMISSIONS]
        if not any(map(self.asking.user.has_perm, permissions)):
            raise QuestionError(f"Vos rôles ne permettent pas de lire les {options.verbose_name_plural}.")
        return Answerer(replace(self.asking, model=model, is_workplace=self.asking.is_person))

    def build_filter(self, part: Condition | Group) -> Q:
        """Return the filter for the records that match a question, or a part of one."""
        if isinstance(part, Condition):
            has_row = self.match_rows(part)
            return ~has_row if part.is_negated else has_row
        if not part.parts:
            return NOBODY if part.is_any else EVERYBODY
        return Q(*map(self.build_filter, part.parts), _connector=Q.OR if part.is_any else Q.AND)

    def get_links(self, condition: Condition) -> list[Link]:
        """Return the rows that a condition asks for, whether it wants records to have or to lack one."""
        links = self.get_own_links(condition)
        if condition.linked:
            other_side = self.other_side
            others = other_side.asking.model._default_manager.filter(
                other_side.build_filter(condition.linked)
            )
            keys = others.order_by().values("pk")
            links = [
                replace(link, rows=link.rows.filter(Q((f"{link.other_path}__in", keys)))) for link in links
            ]
        return links

    def get_own_links(self, condition: Condition) -> list[Link]:
        """Return the same rows, whatever is on the other side. The filter and the sentence share them."""
        key = repr(condition)
        if key not in self._links:
            self._links[key] = self._find_own_links(condition)
        return self._links[key]

    def _find_own_links(self, condition: Condition) -> list[Link]:
        criterion = self.criteria.get(condition.code)
        _check_shape(condition, criterion)
        links = criterion.get_links(self.asking, condition.period)
        defaults = {each.code: each.default for each in criterion.qualifiers if each.default}
        for code, values in {**defaults, **condition.values}.items():
            self.describe_values(criterion, code, values)
            qualifier = self.get_qualifier(criterion, code)
            links = [replace(link, rows=qualifier.filter(link.rows, values, self.asking)) for link in links]
        if condition.linked and not self.can_cross(criterion):
            raise QuestionError(f"Vos rôles ne permettent pas de lire le détail de « {criterion.label} ».")
        return links

    def can_cross(self, criterion: Criterion) -> bool:
        """Return whether the user may ask about the other side of a criterion's rows."""
        try:
            return criterion.is_link and criterion.is_askable(self.other_side.asking)
        except QuestionError:
            return False

    def match_rows(self, condition: Condition) -> Q:
        """Return the filter for the records that have a row of a condition, or whose site has one."""
        criterion = self.criteria.get(condition.code)
        keys = compile_keys(self.get_links(condition))
        if keys is None:
            return NOBODY
        includes_sites = criterion.includes_sites and WITHOUT_SITES.code not in condition.values
        if includes_sites and not self.asking.is_person:
            keys = add_legal_entities(keys)
        if criterion.applies_to_sites and self.asking.is_workplace:
            keys = add_sites(keys)
        return Q(pk__in=keys)

    def get_qualifier(self, criterion: Criterion, code: str) -> Qualifier:
        qualifier = next((qualifier for qualifier in criterion.qualifiers if qualifier.code == code), None)
        if qualifier is None:
            raise QuestionError(f"La condition « {criterion.label} » cite une précision qui n’existe plus.")
        if not qualifier.is_askable(self.asking):
            raise QuestionError(f"Vos rôles ne permettent pas de lire « {qualifier.label} ».")
        return qualifier

    def describe_values(self, criterion: Criterion, code: str, values: Sequence[str]) -> list[str]:
        """Return the French words for the values of a qualifier. They are read from the database once."""
        key = (criterion.code, code, *values)
        if key not in self._words:
            self._words[key] = self.get_qualifier(criterion, code).describe(values, self.asking)
        return self._words[key]


def unite(selections: Sequence[QuerySet[Any]]) -> Iterator[Any]:
    """Yield the rows of some querysets that have the same columns and no order, with one query."""
    for first, *others in batched(selections, MAX_UNITED, strict=False):
        yield from first.union(*others, all=True).order_by() if others else first


def _check_shape(condition: Condition, criterion: Criterion) -> None:
    """Raise QuestionError if a condition has a period or a link that its criterion would ignore."""
    period = condition.period
    knows_period = criterion.can_be_current if period.is_now else criterion.is_dated
    if (period != EVER and not knows_period) or (condition.linked and not criterion.is_link):
        raise QuestionError(UNREADABLE)
