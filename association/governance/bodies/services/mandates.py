"""The actions on mandates, and their validation.

On any day, a seat has at most one holder and one deputy, who are different people. On a seat that belongs to
a college, each represents a member of that college.
"""

from __future__ import annotations

from collections.abc import Collection
from contextlib import AbstractContextManager
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.governance.bodies.services.seat_notifications import notify_on_mandate_change
from association.governance.models import Mandate, Seat
from association.membership.models import Representative
from association.membership.services.statuses import explain_not_member
from association.people.models.reference import GENERAL_PRACTICE_CODES
from association.records.term_services import TermService
from association.records.terms import TermConflict
from cms.core import audit
from cms.core.dated import has_ended, today
from cms.core.errors import BusinessRuleError
from cms.core.french import elide

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


EndReason = Mandate.EndReason


class MandateService(TermService[Mandate, Seat]):
    """The term service for mandates on seats.

    A mandate's `organisation` is the one that the person represents, or None if they represent none.
    """

    model = Mandate
    parent_field = "seat"
    conflict_rules = {
        TermConflict.TAKEN: lambda term, other: term.role == other.role,
        TermConflict.TWICE: lambda term, other: term.person == other.person,
    }
    designate_action = "governance.seat_somebody"
    end_action = "governance.end_mandate"
    correct_action = "governance.correct_mandate"
    logged_fields = ("seat", "person", "organisation")
    end_all_options = {"reason": EndReason.OTHER}
    error_messages = {
        TermConflict.TAKEN: "Ce siège a déjà un {role} : {row.person}, {since}.",
        TermConflict.TWICE: "Cette personne est déjà titulaire ou suppléante de ce siège : {row.person}, "
        "{since}.",
        "over": "Ce mandat se termine déjà le {row.last_day:%d/%m/%Y}.",
        "early": "Ce mandat commence le {row.start_on:%d/%m/%Y} : il ne peut pas se terminer avant.",
    }

    def is_superseded_by(self, other: Mandate, row: Mandate) -> bool:
        return other.kind == row.kind

    def notify_changes(self, parent: Seat) -> AbstractContextManager[None]:
        return notify_on_mandate_change(parent)

    def end_locked(
        self, row: Mandate, on: date, user: User | None, reason: str = EndReason.REPLACED, **changes: object
    ) -> None:
        row.end_reason = reason
        super().end_locked(row, on, user, reason=["", EndReason(reason).label], **changes)

    @transaction.atomic
    def close_seat(self, *, seat: Seat, on: date, user: User | None = None) -> Seat:
        """Close a seat from a date, end its current mandates on that date, and return the seat.

        Raises:
            BusinessRuleError: The seat is already closed by that date, or the seat or one of its mandates
                starts on or after it.
        """
        seat = self._lock(seat)
        if has_ended(seat, on):
            raise BusinessRuleError(f"Ce siège est supprimé depuis le {seat.end_on:%d/%m/%Y}.")
        if on <= seat.start_on:
            raise BusinessRuleError(
                f"Ce siège existe depuis le {seat.start_on:%d/%m/%Y} : la date de suppression doit être "
                "postérieure."
            )
        if seat.mandates.filter(start_on__gte=on).exists():
            raise BusinessRuleError("Un mandat commence sur ce siège à cette date ou plus tard.")
        for mandate in seat.mandates.active(on):
            self.end_locked(mandate, on, user, EndReason.SEAT)
        before = seat.end_on
        seat.end_on = on
        seat.save(update_fields=["end_on"])
        audit.record(seat, "governance.close_seat", user=user, changes={"end_on": [before, on]})
        return seat

    def _validate(self, row: Mandate, changed: Collection[str]) -> None:
        validate_seat_dates(row.seat, row.start_on, row.end_on)
        if row.renewal_year and row.renewal_year < row.start_on.year and not row.end_on:
            raise BusinessRuleError("L’année du renouvellement ne peut pas précéder le début du mandat.")
        if row.pk is None or "organisation" in changed:
            validate_seat_college(row.seat, row.organisation, _get_membership_day(row))
        if row.pk is None or "person" in changed:
            validate_seat_holder(row.seat, row.person, row.organisation)
        super()._validate(row, changed)


def _get_membership_day(row: Mandate) -> date:
    """Return the day on which the organisation of a mandate must be in the seat's college.

    It is the first day, except for a running mandate that is older than the membership on file: a network
    that starts using the site often enters its members without their history.
    """
    if (
        row.organisation
        and row.is_active()
        and not row.organisation.memberships.active(row.start_on).exists()
    ):
        return today()
    return row.start_on


def validate_seat_dates(seat: Seat, start_on: date, end_on: date | None) -> None:
    """Raise BusinessRuleError unless the seat exists for the whole period."""
    if start_on < seat.start_on or (seat.end_on and (end_on is None or end_on > seat.end_on)):
        since = f"{seat.start_on:%d/%m/%Y}"
        if seat.end_on:
            raise BusinessRuleError(
                f"Ce siège existe du {since} au {seat.last_day:%d/%m/%Y} : le mandat doit être compris dans "
                "cette période."
            )
        raise BusinessRuleError(
            f"Ce siège existe depuis le {since} : le mandat ne peut pas commencer avant. Si le siège "
            "est plus ancien, modifiez sa date."
        )


def can_hold_seat(seat: Seat, person: Person) -> bool:
    """Return False if the seat is reserved for a general practitioner and the person is not one.

    Such seats come from circular DHOS/CNAMTS/INCA/2007/357.
    """
    return (
        not seat.for_general_practitioner
        or person.specialties.filter(code__in=GENERAL_PRACTICE_CODES).exists()
    )


def validate_seat_holder(seat: Seat, person: Person, organisation: Organisation | None) -> None:
    """Raise BusinessRuleError unless a person can hold a seat on behalf of an organisation, or of none.

    A person whose identity is in doubt is accepted only if they already represent that organisation.
    """
    if person.is_erased:
        raise BusinessRuleError(
            f"{person} : cette fiche a été effacée, aucun siège ne peut lui être attribué."
        )
    represents = Representative.objects.active().filter(person=person, organisation=organisation)
    if person.may_be_impostor and not represents.exists():
        raise BusinessRuleError(person.unverified_identity_message)
    if not can_hold_seat(seat, person):
        raise BusinessRuleError(
            f"Ce siège est réservé à un médecin généraliste : la fiche {elide('de', person)} "
            "n’indique pas cette spécialité."
        )


def validate_seat_college(seat: Seat, organisation: Organisation | None, on: date) -> None:
    """Raise BusinessRuleError if the seat has a college and the organisation is not in it on that date."""
    if seat.college_id is None:
        return
    if organisation is None:
        raise BusinessRuleError(
            f"Ce siège est réservé au collège « {seat.college} » : indiquez l’organisation représentée."
        )
    membership = organisation.memberships.active(on).with_college(on).first()
    if membership is None:
        raise BusinessRuleError(explain_not_member(organisation, on))
    if membership.college_id != seat.college_id:
        raise BusinessRuleError(
            f"Ce siège est réservé au collège « {seat.college} », alors {elide('que', organisation)} "
            f"appartient au collège « {membership.college_name} »."
        )


mandates = MandateService()
