"""The registry of handlers that end what a person holds when they die or leave the profession.

Each app registers its handlers in its departure_hooks.py:

    register(TermDepartureHandler("seats", mandates, {"holder": "plus de titulaire"}))

services/departures.py runs all the handlers together, and reverts them if the departure was a mistake.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import date
from typing import TYPE_CHECKING, Any

from django.db.models import ForeignKey, Model, QuerySet

from association.merging.services.columns import deserialize_values, serialize_row
from cms.core import merged_records
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import Person, User
    from association.records.term_services import TermService

DELETED_PLACE_MESSAGE = "Un de ses rôles dépendait d’une fiche qui a été supprimée depuis."


class DepartureHandler:
    """The base class for ending one type of thing that a person holds, and for restoring it.

    Attributes:
        code: The key under which its undo data is stored in `Person.departure_undo_data`.
    """

    code = ""
    #: Whether this carries voting rights. If so, the person is told by e-mail that it has ended, in case the
    #: death or departure was recorded wrongly.
    carries_vote = False

    def describe(self, person: Person) -> list[str]:
        """Return a French description of each item that would end."""
        return []

    def describe_vacancies(self, person: Person) -> list[str]:
        """Return a French description of each role that somebody else would have to take over."""
        return []

    def end(self, person: Person, on: date, user: User | None) -> object:
        """End the items on a date (exclusive).

        Returns:
            The JSON-serialisable undo data for restore(), or None if there is nothing to restore.
        """

    def restore(self, person: Person, undo_data: Any, user: User | None) -> list[str]:
        """Undo end(), given the data it returned. Return a French sentence for each item not restored."""
        return []


class InvitationDepartureHandler(DepartureHandler):
    """A handler that deletes a person's invitations to upcoming meetings.

    Args:
        get_invitations: A function that returns those invitations for a person. Each has a `meeting`
            attribute.
    """

    def __init__(self, code: str, get_invitations: Callable[[Person], QuerySet]) -> None:
        self.code = code
        self.get_invitations = get_invitations

    def describe(self, person):
        return [f"Invitation à « {row.meeting} »" for row in self.get_invitations(person)]

    def end(self, person, on, user):
        self.get_invitations(person).delete()


class TermDepartureHandler(DepartureHandler):
    """A handler that ends a person's terms of office, which are roles held between two dates.

    Args:
        terms: The service that manages these terms.
        vacancy_labels: Role code → the French warning shown when nobody would hold that role in a body any
            more.
    """

    def __init__(
        self, code: str, terms: TermService, vacancy_labels: Mapping[str, str], *, carries_vote: bool = False
    ) -> None:
        self.code = code
        self.terms = terms
        self.vacancy_labels = vacancy_labels
        self.carries_vote = carries_vote

    def describe(self, person):
        return [f"{self._role(row)}, {self._place(row)}" for row in self.terms.held_by(person)]

    def describe_vacancies(self, person):
        sole_terms = [
            row for row in self.terms.held_by(person) if row.is_active() and self._is_sole_holder(row)
        ]
        return [f"{self._place(row)} : {self.vacancy_labels[self._code(row)]}" for row in sole_terms]

    def end(self, person, on, user):
        return [[row.pk, serialize_row(row)] for row in self.terms.end_all(person=person, on=on, user=user)]

    def restore(self, person, undo_data, user):
        failures = []
        for pk, values in undo_data:
            if not (row := rebuild_row(self.terms.model, pk, values, person)):
                failures.append(DELETED_PLACE_MESSAGE)
                continue
            try:
                self.check_place(row)
                self.terms.restore(row=row, user=user)
            except BusinessRuleError as error:
                failures.append(f"{self._place(row)} : {error}")
        return failures

    def check_place(self, row: Model) -> None:
        """Raise BusinessRuleError if the body that a term belongs to cannot take its holder back."""

    def _place(self, row: Model) -> Model:
        """Return the body or group in which the term is held."""
        return getattr(row, self.terms.parent_field)

    def _code(self, row: Model) -> str:
        return getattr(row, self.terms.role_field)

    def _role(self, row: Model) -> str:
        return getattr(row, f"get_{self.terms.role_field}_display")()

    def _is_sole_holder(self, row: Model) -> bool:
        """Return whether the role must be filled and nobody else holds it in the same body."""
        if self._code(row) not in self.vacancy_labels:
            return False
        same_role = {self.terms.parent_field: self._place(row), self.terms.role_field: self._code(row)}
        return not type(row).objects.active().filter(**same_role).exclude(pk=row.pk).exists()


def rebuild_row[Row: Model](
    model: type[Row], pk: int, values: Mapping[str, object], person: Person
) -> Row | None:
    """Return, unsaved, the row of a person that `serialize_row()` described.

    Its foreign keys follow the merges made since. The result is None if a record that it needs was deleted.
    """
    row = model(pk=pk, **deserialize_values(model, values) | {"person_id": person.pk})
    for field in model._meta.concrete_fields:
        if isinstance(field, ForeignKey) and (key := getattr(row, field.attname)):
            target = merged_records.get_record_or_successor(field.related_model._base_manager.all(), key)
            if target is None and not field.null:
                return None
            setattr(row, field.name, target)
    return row


_handlers = []


def register_departure_handler(handler: DepartureHandler) -> None:
    """Register a handler to run when a person dies or leaves the profession."""
    _handlers.append(handler)


def get_departure_handlers() -> tuple[DepartureHandler, ...]:
    """Return the registered handlers, in the order of the apps."""
    return tuple(_handlers)
