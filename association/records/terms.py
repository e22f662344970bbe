"""Rules for terms: which ones conflict, and which ones a new term supersedes. They make no database query.

The representatives of a member, the roles in a group and the mandates on a seat are all terms: a person has a
role (holder, deputy, lead…) from a start date, inclusive, to an end date, exclusive. Each kind of term gives
its own conflict rules as `conflict_rules`: {TermConflict: function that says whether two
overlapping terms conflict}.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass, replace
from datetime import date
from typing import Self

from django.db.models import Q, QuerySet, TextChoices

from cms.backoffice.filters import AsOfDateFilterSet
from cms.core.dated import active_on_q, has_ended, today

HOLDER = "holder"
DEPUTY = "deputy"


class TermConflict(TextChoices):
    """The reasons for which a term is refused."""

    ENDS_FIRST = "ends_first", "la date de fin doit être postérieure à la date de début"
    TWICE = "twice", "la personne occupe déjà cette fonction à cette date"
    TAKEN = "taken", "cette fonction est déjà occupée à cette date"


@dataclass(frozen=True)
class Term:
    """A role that a person has from `start_on` (inclusive) to `end_on` (exclusive; None if open-ended).

    `key` identifies a saved term, and is None for a term that is not saved yet.
    """

    person: Hashable
    role: str
    start_on: date
    end_on: date | None = None
    key: Hashable = None
    #: Whether the term ended early, because the person resigned or left.
    ended_early: bool = False

    def covers(self, day: date) -> bool:
        return self.start_on <= day and not has_ended(self, day)

    def overlaps(self, other: Term) -> bool:
        """Return whether the two terms have at least one day in common."""
        return self.start_on < (other.end_on or date.max) and other.start_on < (self.end_on or date.max)

    def subtract(self, others: Iterable[Term]) -> list[Self]:
        """Return the parts of this term that none of the others overlaps, in date order."""
        remaining = [self]
        for other in others:
            remaining = [piece for part in remaining for piece in part._cut(other)]
        return sorted(remaining, key=lambda piece: piece.start_on)

    def _cut(self, other: Term) -> list[Self]:
        """Return the parts of this term that are before and after another one."""
        if not self.overlaps(other):
            return [self]
        parts = []
        if self.start_on < other.start_on:
            parts.append(replace(self, end_on=other.start_on))
        if other.end_on is not None and other.end_on < (self.end_on or date.max):
            parts.append(replace(self, start_on=other.end_on))
        return parts


ConflictRules = dict[TermConflict, Callable[[Term, Term], bool]]


def find_term_conflict(
    terms: Iterable[Term], wanted: Term, conflict_rules: ConflictRules
) -> tuple[TermConflict, Term | None] | None:
    """Return the reason why the wanted term is refused and the term that it conflicts with, or None.

    Args:
        terms: All the saved terms, including those that have ended. The one that has the same key as the
            wanted term is its previous version, and is ignored.
    """
    if wanted.end_on is not None and wanted.end_on <= wanted.start_on:
        return TermConflict.ENDS_FIRST, None
    overlapping = [
        term for term in terms if term.overlaps(wanted) and (term.key is None or term.key != wanted.key)
    ]
    for reason, clash in conflict_rules.items():
        for term in overlapping:
            if clash(term, wanted):
                return reason, term
    return None


def get_superseded_terms(terms: Iterable[Term], wanted: Term, conflict_rules: ConflictRules) -> list[Term]:
    """Return the conflicting terms that must end when the wanted term starts, with their new end date.

    A term that starts on that day or later is never shortened: it remains a conflict.
    """
    return [
        replace(term, end_on=wanted.start_on)
        for term in terms
        if term.start_on < wanted.start_on
        and term.covers(wanted.start_on)
        and any(clash(term, wanted) for clash in conflict_rules.values())
    ]


class TermFilterSet(AsOfDateFilterSet):
    """The base of the « Période » filter on the listings of terms, such as mandates.

    A subclass declares a `when` filter with the choices running, ahead and ended, and method="filter_when".
    """

    def filter_queryset(self, queryset: QuerySet) -> QuerySet:
        """Keep the terms that cover the chosen day, if a day is given without a period."""
        queryset = super().filter_queryset(queryset)
        if self.day and not self.form.cleaned_data["when"]:
            return queryset.filter(active_on_q(self.day))
        return queryset

    def filter_when(self, queryset: QuerySet, name: str, value: str) -> QuerySet:
        day = self.day or today()
        conditions = {"running": active_on_q(day), "ahead": Q(start_on__gt=day), "ended": Q(end_on__lte=day)}
        return queryset.filter(conditions[value])
