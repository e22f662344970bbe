"""The outcomes that several involvements share."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django.db.models import QuerySet

from association.involvements.events import Change, Outcome, Undoing

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from association.records.term_services import TermService


class Keep(Outcome):
    """The row stays as it is, where it could have ended. A subclass may say so in other words."""

    code = "keep"
    label = "Continue"
    is_dated = True

    def get_watched_rows(self, row: Any, change: Change) -> list[QuerySet]:
        return []


class Follow(Keep):
    """Another outcome of the event changes the row, and restores it. This one only says what happens."""

    code = "follow"

    def __init__(self, label: str) -> None:
        self.label = label


class TermOutcome(Outcome):
    """The base class of the outcomes of a term, which is a role held between two dates."""

    terms: TermService
    is_dated = True

    def get_parent(self, row: Any) -> Any:
        return getattr(row, self.terms.parent_field)

    def get_watched_rows(self, row: Any, change: Change) -> list[QuerySet]:
        return [self.terms.model._base_manager.filter(**{self.terms.parent_field: self.get_parent(row)})]

    def undo(self, undoing: Undoing) -> None:
        for row in undoing.restore_rows():
            if isinstance(row, self.terms.model):
                self.terms.confirm_restored(row=row, user=undoing.user)


class EndTerm(TermOutcome):
    code = "end"
    label = "Prend fin"

    def apply(self, row: Any, change: Change, user: User | None) -> None:
        self.terms.end_all(pk=row.pk, on=change.on, user=user)


class PassTerm(TermOutcome):
    """The term ends, and the successor gets the same role from that day."""

    code = "pass"
    label = "Passe à quelqu’un d’autre"
    needs_successor = True

    def get_new_values(self, row: Any, change: Change) -> dict[str, Any]:
        """Return the fields of the successor's term."""
        return {
            self.terms.parent_field: self.get_parent(row),
            self.terms.role_field: getattr(row, self.terms.role_field),
            "person": change.successor,
            "start_on": max(row.start_on, change.on),
            "end_on": row.end_on,
        }

    def apply(self, row: Any, change: Change, user: User | None) -> None:
        self.terms.end_all(pk=row.pk, on=change.on, user=user)
        term = self.terms.designate(replace=True, user=user, **self.get_new_values(row, change))
        self.terms.after_change(term, user)
