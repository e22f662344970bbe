"""The base service for terms (roles held between two dates): designate, replace, end and correct."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from contextlib import AbstractContextManager, nullcontext
from copy import copy
from datetime import date
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import Model, QuerySet

from association.records.changes import apply_changes
from association.records.terms import ConflictRules, TermConflict, find_term_conflict, get_superseded_terms
from cms.core import audit
from cms.core.dated import ends_after_q, has_ended, today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    # The user model is in an app above this one. django-stubs knows it under this name.
    from django.contrib.auth.models import _User as User


def get_remaining_terms(rows: Iterable[Model]) -> set[tuple[int, str, date, date | None]]:
    """Return the (person id, kind, start, end) of terms, with a past start replaced by today.

    Comparing two such sets shows whether anything changes from today on: correcting a past start date does
    not.
    """
    return {(row.person_id, row.kind, max(row.start_on, today()), row.end_on) for row in rows}


class TermService[TermT: Model, ParentT: Model]:
    """The actions on one model of terms: representatives of members, roles in groups, or mandates on seats.

    A term belongs to a parent (an organisation, a group or a seat), and is checked against the other terms of
    that parent. Each action locks the parent, and raises BusinessRuleError if the rules forbid the change.
    Terms that have ended are kept. End dates are exclusive.

    Attributes:
        parent_field: The name of the foreign key to the parent.
        role_field: The name of the field that holds the role.
        conflict_rules: The rules that say which terms may not overlap (see terms.py).
        replaceable_role: The role whose holder `replace()` can replace, if any.
        designate_action: The audit log action for a new term, like `end_action` and `correct_action`.
        logged_fields: The foreign keys whose ids are stored in each audit log entry.
        end_all_options: The extra arguments that `end_all()` passes to `end_locked()`.
        error_messages: The French error messages, by TermConflict or by case. In those of a conflict, {row},
            {role} and {since} describe the conflicting term.
    """

    model: type[TermT]
    parent_field = ""
    role_field = "kind"
    conflict_rules: ConflictRules = {}
    replaceable_role: str | None = None
    designate_action = ""
    end_action = ""
    correct_action = ""
    logged_fields: tuple[str, ...] = ()
    end_all_options: dict[str, object] = {}
    error_messages: dict[str, str] = {}

    @transaction.atomic
    def designate(self, *, replace: bool = False, user: User | None = None, **values: object) -> TermT:
        """Create a term, which may start in the past or in the future, and return it.

        Args:
            replace: End, on the start date, the conflicting terms that the new one supersedes.
            **values: The fields of the new term.

        Raises:
            BusinessRuleError: The term breaks a rule (see `get_error()`).
        """
        parent = lock_record(cast(Model, values[self.parent_field]))
        values_with_locked_parent = values | {self.parent_field: parent}
        row = self.model(**values_with_locked_parent)
        if replace:
            for other in self.get_superseded_terms(row, self._get_parent_terms(row)):
                self.end_locked(other, row.start_on, user)
        self._validate(row, values)
        row.save(force_insert=True)
        logged_values = {name: getattr(row, name) for name in (self.role_field, "start_on", "end_on")}
        self._log(
            row,
            self.designate_action,
            user,
            {name: [None, value] for name, value in logged_values.items() if value},
        )
        return row

    @transaction.atomic
    def replace(
        self, *, row: TermT, person: Model, on: date, user: User | None = None, **values: object
    ) -> TermT:
        """End a term and start one for another person on the same day, and return the new term.

        Args:
            **values: Other fields of the new term.

        Raises:
            BusinessRuleError: The role cannot be replaced, the person is the same, the term has ended by that
                day or starts on or after it, or the new term breaks a rule.
        """
        row = self._lock_and_reload(row)
        if getattr(row, self.role_field) != self.replaceable_role:
            raise BusinessRuleError(self.error_messages["not_replaced"])
        if row.person_id == person.pk:
            raise BusinessRuleError(self.error_messages["same"].format(person=person))
        self._validate_end_date(row, on, "replaced_early")
        self.end_locked(row, on, user)
        values |= {self.parent_field: getattr(row, self.parent_field), self.role_field: self.replaceable_role}
        new_row = self.designate(replace=True, person=person, start_on=on, user=user, **values)
        self.after_change(new_row, user)
        return new_row

    @transaction.atomic
    def end(self, *, row: TermT, on: date, user: User | None = None, **values: object) -> TermT:
        """End a term and return it. Its last day is the day before `on`.

        Args:
            **values: Extra arguments for `end_locked()`.

        Raises:
            BusinessRuleError: The term has ended by that day, or starts on or after it.
        """
        row = self._lock_and_reload(row)
        self._validate_end_date(row, on, "early")
        self.end_locked(row, on, user, **values)
        self.after_change(row, user)
        return row

    @transaction.atomic
    def correct(self, *, row: TermT, user: User | None = None, **values: object) -> TermT:
        """Correct the fields of a term that was entered wrongly, and return it.

        Raises:
            BusinessRuleError: No value changes, or the corrected term breaks a rule.
        """
        row = self._lock_and_reload(row)
        changes = apply_changes(row, values)
        self._validate(row, changes)
        row.save()
        self._log(row, self.correct_action, user, changes)
        self.after_change(row, user)
        return row

    def _get_terms_ending_after(self, day: date, **filters: object) -> QuerySet[TermT]:
        rows = self.model.objects.filter(ends_after_q(day), **filters)
        return rows.select_related(self.parent_field).order_by("pk")

    @transaction.atomic
    def end_all(self, *, on: date, user: User | None = None, **filters: object) -> list[TermT]:
        """End all the current and future terms that match, for example when a person dies or leaves.

        A term that was to start on that day or later is deleted.

        Args:
            **filters: The lookups that select the terms, such as `person=…` or `organisation=…`.

        Returns:
            Copies of the terms as they were before the change.
        """
        original_rows = []
        for row in map(self._lock_and_reload, self._get_terms_ending_after(max(on, today()), **filters)):
            original_rows.append(copy(row))
            if row.start_on < on:
                self.end_locked(row, on, user, **self.end_all_options)
            else:
                self._log(row, self.end_action, user, {"start_on": [row.start_on, None]})
                row.delete()
            self.after_change(row, user)
        return original_rows

    @transaction.atomic
    def restore(self, *, row: TermT, user: User | None = None) -> None:
        """Restore a term as it was before `end_all()`, which returned this copy.

        Raises:
            BusinessRuleError: The term now breaks a rule, for example because somebody else has the role.
        """
        parent = lock_record(getattr(row, self.parent_field))
        setattr(row, self.parent_field, parent)
        self._validate(row, ())
        ended_on = self.model.objects.filter(pk=row.pk).values_list("end_on", flat=True).first()
        with self.notify_changes(parent):
            row.save()
        self._log(row, self.correct_action, user, {"end_on": [ended_on, row.end_on]})
        self.after_change(row, user)

    def confirm_restored(self, *, row: TermT, user: User | None = None) -> None:
        """Check and log a term that an undo has just put back, in the transaction of that undo.

        Raises:
            BusinessRuleError: The term now breaks a rule, for example because somebody else has the role.
        """
        row = self._lock_and_reload(row)
        self._validate(row, ())
        self._log(row, self.correct_action, user, {})
        self.after_change(row, user)

    def end_locked(self, row: TermT, on: date, user: User | None, **changes) -> None:
        """End a term without any check. The caller must have locked its parent.

        Args:
            **changes: Other changes to record in the audit log, each as [old, new].
        """
        changes = {"end_on": [row.end_on, on]} | changes
        row.end_on = on
        row.save()
        self._log(row, self.end_action, user, changes)

    def get_error(self, row: TermT, others: Iterable[TermT]) -> str | None:
        """Return the French message that explains why a term, saved or not, is invalid, or None.

        A term is invalid if its person dies or leaves before it ends, if it does not end after it starts, or
        if it conflicts with one of the others.
        """
        if row.person.has_departed(row.end_on):
            return row.person.departure_message
        rows = {other.term: other for other in others}
        conflict = find_term_conflict(rows, row.term, self.conflict_rules)
        if conflict is None:
            return None
        reason, term = conflict
        if reason == TermConflict.ENDS_FIRST:
            return "La date de fin doit être postérieure à la date de début."
        other = rows[term]
        since = f"depuis le {other.start_on:%d/%m/%Y}"
        if other.end_on:
            since += f" jusqu’au {other.last_day:%d/%m/%Y}"
        role = getattr(other, f"get_{self.role_field}_display")().lower()
        return self.error_messages[reason].format(row=other, role=role, since=since)

    def get_superseded_terms(self, row: TermT, others: Collection[TermT]) -> list[TermT]:
        """Return those of the other terms that must end so that this one can start."""
        superseded_keys = {
            term.key
            for term in get_superseded_terms([other.term for other in others], row.term, self.conflict_rules)
        }
        return [
            other for other in others if other.pk in superseded_keys and self.is_superseded_by(other, row)
        ]

    def is_superseded_by(self, other: TermT, row: TermT) -> bool:
        """Return whether the conflicting term `other` ends when `row` starts. If not, `row` is refused."""
        return False

    def notify_changes(self, parent: ParentT) -> AbstractContextManager:
        """Return a context manager that notifies the people affected by changes to a parent's terms.

        By default, nobody is notified.
        """
        return nullcontext()

    def after_change(self, row: TermT, user: User | None) -> None:
        """Apply a subclass's side effects after a term is ended, replaced, corrected or restored."""

    def _lock_and_reload(self, row: TermT) -> TermT:
        """Lock the parent of a term until the end of the transaction, and return the term, reloaded."""
        parent = lock_record(getattr(row, self.parent_field))
        row = self.model.objects.select_related("person").get(pk=row.pk)
        setattr(row, self.parent_field, parent)
        return row

    def _get_parent_terms(self, row: TermT) -> QuerySet[TermT]:
        """Return all the saved terms that have the same parent as this one."""
        rows = self.model.objects.filter(**{self.parent_field: getattr(row, self.parent_field)})
        return rows.select_related("person")

    def _validate(self, row: TermT, changed: Collection[str]) -> None:
        """Raise BusinessRuleError if a term breaks a rule. `changed` names the fields that were just set."""
        if error := self.get_error(row, self._get_parent_terms(row)):
            raise BusinessRuleError(error)

    def _validate_end_date(self, row: TermT, on: date, too_early_key: str) -> None:
        if has_ended(row, on):
            raise BusinessRuleError(self.error_messages["over"].format(row=row))
        if on <= row.start_on:
            raise BusinessRuleError(self.error_messages[too_early_key].format(row=row))

    def _log(self, row: TermT, action: str, user: User | None, changes: dict[str, list]) -> None:
        data = {name: getattr(row, f"{name}_id") for name in self.logged_fields}
        audit.record(row, action, user=user, data=data, changes=changes)
