"""The actions on mandates, and their validation.

On any day, a seat has at most one holder and one deputy, who are different people. On a seat that belongs to
a college, each represents a member of that college. The executive board follows the board: an officer sits
for the organisation of their board seat, and their office ends with it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import AbstractContextManager, contextmanager
from contextvars import ContextVar
from copy import copy
from datetime import date
from typing import TYPE_CHECKING, Any

from django.db import transaction

from association.governance.bodies.services.seat_notifications import notify_on_mandate_change
from association.governance.models import Body, Mandate, Meeting, Participant, Seat
from association.membership.models import Representative
from association.membership.services.statuses import explain_not_member
from association.people.models.reference import GENERAL_PRACTICE_CODES
from association.records.term_services import TermService
from association.records.terms import TermConflict
from cms.core import audit
from cms.core.dated import ends_after_q, has_ended, today
from cms.core.errors import BusinessRuleError
from cms.core.french import elide
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


EndReason = Mandate.EndReason
#: The IDs of those who have left a board seat in the current `offices_follow()` block, each with the day.
_leavers: ContextVar[list[tuple[int, date]] | None] = ContextVar("board_leavers", default=None)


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
        if reason != EndReason.MOVED:
            self._note_leaver(row, on, user)

    def designate(self, *, replace: bool = False, user: User | None = None, **values: Any) -> Mandate:
        with self.offices_follow(user):
            return super().designate(replace=replace, user=user, **values)

    def end_all(self, *, on: date, user: User | None = None, **filters: object) -> list[Mandate]:
        with self.offices_follow(user):
            rows = super().end_all(on=on, user=user, **filters)
            for row in rows:
                if row.start_on >= on:
                    self._note_leaver(row, row.start_on, user)
            return rows

    @transaction.atomic
    def correct(self, *, row: Mandate, user: User | None = None, **values: object) -> Mandate:
        """Correct a mandate. The offices that ended with it, and the rolls of coming meetings, follow."""
        before = self._lock_and_reload(row)
        offices = list(
            Mandate.objects.ended_with_board().filter(person=before.person_id, end_on=before.end_on)
        )
        row = super().correct(row=row, user=user, **values)
        is_end_changed = (row.end_on, row.last_day) != (before.end_on, before.last_day)
        if is_end_changed and row.seat.body.kind == Body.Kind.BOARD:
            self._move_office_ends(row, offices, before.end_on, user)
        if row.organisation_id != before.organisation_id:
            update_coming_rolls(row.person)
        return row

    @transaction.atomic
    def move(
        self, *, row: Mandate, organisation: Organisation | None, on: date, user: User | None = None
    ) -> Mandate:
        """Have a person keep their seat for another organisation from a day, and return the mandate of then.

        It is the same term, so nobody is e-mailed and nothing is to ratify or to declare. A second row
        continues the first, which keeps the former organisation for the days before.

        Raises:
            BusinessRuleError: The day is to come, the mandate has ended by then, the organisation is the
                same or is not in the seat's college, or it is that of a board seat.
        """
        row = self._lock_and_reload(row)
        if on > today():
            raise BusinessRuleError(
                "Pour une date à venir, utilisez « Signaler un changement » sur la fiche de la personne."
            )
        if has_ended(row, on):
            raise BusinessRuleError(self.error_messages["over"].format(row=row))
        if get_board_mandate(row, on):
            raise BusinessRuleError(
                "Au bureau, l’organisation est celle du siège au conseil : revoyez celui-ci."
            )
        if organisation == row.represented:
            raise BusinessRuleError("Ce mandat est déjà exercé pour cette organisation.")
        validate_seat_college(row.seat, organisation, max(on, row.start_on))
        changes = {"organisation": [str(row.represented or ""), str(organisation or "")]}
        sequel = copy(row)
        if on > row.start_on:
            self.end_locked(row, on, user, EndReason.MOVED)
            sequel.pk = None
            sequel._state.adding = True
            sequel.start_on = on
        sequel.organisation = organisation
        sequel.save()
        self._log(sequel, "governance.move_mandate", user, changes)
        update_coming_rolls(row.person)
        return sequel

    @contextmanager
    def offices_follow(self, user: User | None, *, spared: Collection[int] = ()) -> Iterator[None]:
        """Run a block in a transaction, then end the offices of those whom it has taken off the board.

        Somebody who leaves one seat for another within the outermost block keeps their office.

        Args:
            spared: The IDs of people who keep their office in any case.
        """
        leavers: list[tuple[int, date]] = []
        is_nested = _leavers.get() is not None
        with transaction.atomic():
            if is_nested:
                yield
                return
            with _leavers.set(leavers):
                yield
            for person_id, on in leavers:
                if person_id not in spared:
                    self._end_offices(person_id, on, user)

    def _note_leaver(self, row: Mandate, on: date, user: User | None) -> None:
        if row.seat.body.kind != Body.Kind.BOARD:
            return
        if (leavers := _leavers.get()) is None:
            self._end_offices(row.person_id, on, user)
        else:
            leavers.append((row.person_id, on))

    def _end_offices(self, person_id: int, on: date, user: User | None) -> None:
        offices = Mandate.objects.following_board().filter(ends_after_q(on), person=person_id)
        for office in map(self._lock_and_reload, offices):
            if get_board_mandate(office, on):
                continue
            if office.start_on < on:
                self.end_locked(office, on, user, _get_office_end_reason(person_id, on))
            else:
                super().end_all(on=on, pk=office.pk, user=user)

    def _move_office_ends(
        self, row: Mandate, offices: list[Mandate], former_end: date | None, user: User | None
    ) -> None:
        """Give the offices that ended with a board mandate its corrected end, unless they are taken since."""
        for office in map(self._lock_and_reload, offices):
            office.end_on = row.end_on
            if not self.get_error(office, self._get_parent_terms(office)):
                reason = _get_office_end_reason(row.person_id, row.end_on) if row.end_on else ""
                super().correct(row=office, end_on=row.end_on, end_reason=reason, user=user)
        if row.end_on and row.end_on < (former_end or date.max):
            self._note_leaver(row, row.end_on, user)

    @transaction.atomic
    def close_seat(self, *, seat: Seat, on: date, user: User | None = None) -> Seat:
        """Close a seat from a date, end its current mandates on that date, and return the seat.

        Raises:
            BusinessRuleError: The seat is already closed by that date, or the seat or one of its mandates
                starts on or after it.
        """
        seat = lock_record(seat)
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
        organisation = row.organisation
        if row.pk is None or "organisation" in changed:
            board_mandate = get_board_mandate(row, row.start_on)
            if board_mandate and board_mandate.organisation:
                organisation = board_mandate.organisation
                row.organisation = None
            validate_seat_college(row.seat, organisation, _get_membership_day(row, organisation))
        if row.pk is None or "person" in changed:
            validate_seat_holder(row.seat, row.person, organisation)
        super()._validate(row, changed)


def _get_office_end_reason(person_id: int, on: date) -> str:
    """Return the reason that gives an office the same last day as the board mandate that it ends with."""
    lost = Mandate.objects.on_board().filter(person=person_id, end_on=on, end_reason=EndReason.ELECTION)
    return EndReason.ELECTION if lost.exists() else EndReason.BOARD


def get_board_mandate(row: Mandate, on: date) -> Mandate | None:
    """Return the board mandate of a member of the executive board on a day, or on their first if later."""
    if not row.seat.body.is_executive:
        return None
    rows = Mandate.objects.on_board().active(max(on, row.start_on)).filter(person=row.person_id)
    return rows.order_by("-start_on", "-kind", "pk").first()


def get_dependent_offices(row: Mandate, on: date) -> list[Mandate]:
    """Return the mandates on the executive board that would end if a board mandate ended on a day."""
    other_seats = Mandate.objects.on_board().active(on).filter(person=row.person_id).exclude(pk=row.pk)
    if row.seat.body.kind != Body.Kind.BOARD or other_seats.exists():
        return []
    offices = Mandate.objects.following_board().filter(ends_after_q(on), person=row.person_id)
    return list(offices.select_related("seat__body"))


def describe_office_ends(row: Mandate, on: date) -> list[str]:
    """Return a French sentence for each of `get_dependent_offices()`."""
    return [
        f"{row.person} quitte en même temps sa fonction ({office.seat.unnumbered_name}), qui est à pourvoir."
        for office in get_dependent_offices(row, on)
    ]


def update_coming_rolls(person: Person) -> None:
    """Name, on the rolls of the meetings that have not opened, the organisation that a person sits for."""
    states = (Meeting.State.DRAFT, Meeting.State.CONVENED)
    entries = Participant.objects.on_roll().filter(
        person=person, seat__isnull=False, meeting__state__in=states
    )
    for entry in entries.select_related("meeting"):
        day = entry.meeting.roll_day
        rows = Mandate.objects.active(day).filter(person=person, seat=entry.seat_id).with_represented_id(day)
        if mandate := rows.first():
            entry.organisation_id = mandate.represented_id
            entry.save(update_fields=["organisation"])


def _get_membership_day(row: Mandate, organisation: Organisation | None) -> date:
    """Return the day on which the organisation of a mandate must be in the seat's college.

    It is the first day, except for a running mandate that is older than the membership on file: a network
    that starts using the site often enters its members without their history.
    """
    if organisation and row.is_active() and not organisation.memberships.active(row.start_on).exists():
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
