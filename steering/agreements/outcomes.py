"""What an event of life does to an agreement: to its contact, to its signatory, or to an appointment."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from association.involvements.events import DEPARTURES, Change, Outcome
from association.involvements.outcomes import EmptyField, FieldOutcome, Keep, PassField, TransferField
from steering.agreements.services import cut_short
from steering.models import Agreement

if TYPE_CHECKING:
    from association.people.models import User


def _goes_on(agreement: Agreement, change: Change) -> bool:
    """Return whether the agreement covers the day of the change, or a later one."""
    return agreement.ends_on is None or agreement.ends_on >= change.on


def _is_appointment(agreement: Agreement) -> bool:
    return agreement.kind == Agreement.Kind.APPOINTMENT


def _loses_contact(agreement: Agreement, change: Change) -> bool:
    is_leaving = change.kind in DEPARTURES or agreement.organisation_id in change.left_ids
    return is_leaving and not _is_appointment(agreement)


class ContactOutcome(FieldOutcome):
    def is_possible(self, row: Agreement, change: Change) -> bool:
        return _loses_contact(row, change)


class PassContact(ContactOutcome, PassField):
    pass


class VacateContact(ContactOutcome, EmptyField):
    label = "Reste sans contact"


class KeepContact(Keep):
    def is_possible(self, row: Agreement, change: Change) -> bool:
        return _loses_contact(row, change)


class EndAgreement(Outcome[Agreement]):
    """The agreement of an organisation ends on the eve of the change."""

    code = "end"
    label = "Prend fin"
    permission = "steering.change_agreement"
    is_dated = True

    def is_concerned(self, row: Agreement, change: Change) -> bool:
        return bool(row.organisation_id == change.record.pk)

    def is_possible(self, row: Agreement, change: Change) -> bool:
        return self.is_concerned(row, change) and row.start_on < change.on and _goes_on(row, change)

    def apply(self, row: Agreement, change: Change, user: User | None) -> None:
        cut_short(agreement=row, last_on=change.on - timedelta(days=1), user=user)


class EndAppointment(EndAgreement):
    permission = ""

    def is_concerned(self, row: Agreement, change: Change) -> bool:
        return _is_appointment(row)

    def get_details(self, row: Agreement, change: Change) -> list[str]:
        return ["Une nouvelle nomination sera à enregistrer dans « Conventions »."]


class VacateAppointment(EmptyField):
    """An appointment that has not begun has no last day to be given."""

    def is_possible(self, row: Agreement, change: Change) -> bool:
        return _is_appointment(row) and row.start_on >= change.on


class TransferAgreement(TransferField):
    def is_possible(self, row: Agreement, change: Change) -> bool:
        return super().is_possible(row, change) and _goes_on(row, change)


class KeepAgreement(Keep):
    def is_possible(self, row: Agreement, change: Change) -> bool:
        return row.organisation_id == change.record.pk and _goes_on(row, change)
