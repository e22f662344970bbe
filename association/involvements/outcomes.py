"""The outcomes that several involvements share."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django.db.models import QuerySet

from association.involvements.events import Change, Outcome, Undoing
from cms.core import audit
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from association.records.term_services import TermService


class Keep(Outcome):
    """The row stays as it is, where it could have ended. A subclass may say so in other words."""

    code = "keep"
    label = "Continue"
    is_dated = True
    needs_confirmation = False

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
        for row in undoing.restore_rows(explain=self.explain_conflict):
            if isinstance(row, self.terms.model):
                self.terms.confirm_restored(row=row, user=undoing.user)

    def explain_conflict(self, row: Any) -> str | None:
        """Name whoever has been given the role since."""
        if not isinstance(row, self.terms.model):
            return None
        others = self.terms.model.objects.filter(**{self.terms.parent_field: self.get_parent(row)})
        return self.terms.get_error(row, others)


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


def check_successor(change: Change) -> None:
    """Raise BusinessRuleError if the successor is the person who leaves, or has died or left too."""
    if change.successor == change.record:
        raise BusinessRuleError(f"{change.record} ne peut pas se succéder : choisissez quelqu’un d’autre.")
    change.successor.check_not_departed()


class FieldOutcome(Outcome):
    """The base class of the outcomes that change whom one field of the row names.

    A module overrides `write()` to call its own service, and `notify()` with `get_told()` for its notice.

    Args:
        field: The name of the foreign key.
    """

    def __init__(self, field: str, *, label: str = "", permission: str = "") -> None:
        self.field = field
        self.label = label or self.label
        self.permission = permission

    def get_value(self, change: Change) -> Any:
        raise NotImplementedError

    def apply(self, row: Any, change: Change, user: User | None) -> None:
        self.write(row, self.get_value(change), user)
        self.notify(row)

    def write(self, row: Any, value: Any, user: User | None) -> None:
        """Save and log the value, as the row's own form would."""
        changes = {self.field: [getattr(row, self.field), value]}
        setattr(row, self.field, value)
        stamps = [column.name for column in row._meta.concrete_fields if getattr(column, "auto_now", False)]
        row.save(update_fields=[self.field, *stamps])
        audit.record(row, "wagtail.edit", user=user, changes=changes)

    def notify(self, row: Any) -> None:
        """Tell whoever the row now names."""


class PassField(FieldOutcome):
    """The field names the successor."""

    code = "pass"
    label = "Passe à quelqu’un d’autre"
    needs_successor = True

    def get_value(self, change: Change) -> Any:
        check_successor(change)
        return change.successor


class EmptyField(FieldOutcome):
    """The field names nobody. After `PassField`, it is the usual outcome if the event has no successor."""

    code = "vacate"
    label = "Reste à pourvoir"

    def get_value(self, change: Change) -> None:
        return None


class TransferField(FieldOutcome):
    """The field names the absorbing organisation. The rows of a site follow that site, and are left alone."""

    code = "transfer"
    label = "Passe à l’organisation qui l’absorbe"

    def is_possible(self, row: Any, change: Change) -> bool:
        return bool(getattr(row, f"{self.field}_id") == change.record.pk)

    def get_value(self, change: Change) -> Any:
        return change.new_organisation
