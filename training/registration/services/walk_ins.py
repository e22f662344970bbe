"""Adding people who attended a session without having registered."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError
from training.catalogue.rules import SessionStatus
from training.registration.models import AttendanceMark, Registration
from training.registration.services import attendance, seats
from training.registration.services.registering import get_employment_fields
from training.registration.services.seat_assignment import assign_seat

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User
    from training.catalogue.models import CourseSession, SessionSlot


def get_started_slots(session: CourseSession) -> list[SessionSlot]:
    """Return the half-days for which check-in has started. A cancelled session has none."""
    if session.cancelled_on:
        return []
    return [slot for slot in session.slots.all() if attendance.has_begun(slot)]


@transaction.atomic
def add_past_participant(
    *,
    session: CourseSession,
    person: Person,
    organisation: Organisation | None = None,
    user: User | None = None,
) -> Registration:
    """Register a person for a past session, without an e-mail. Their attendance is recorded separately.

    Args:
        organisation: The sending organisation, if it is not the person's main employer.

    Raises:
        BusinessRuleError: The session has not ended, or the person already has a seat.
    """
    session = seats.lock_session(session.pk)
    if session.status() != SessionStatus.PAST:
        raise BusinessRuleError("Cette session n’a pas eu lieu : inscrivez la personne.")
    registration = _assign_late_seat(session, person, organisation, user)
    seats.update_count(session)
    return registration


def _assign_late_seat(
    session: CourseSession, person: Person, organisation: Organisation | None, user: User | None
) -> Registration:
    """Give a person a seat in a locked session that has started, without sending an e-mail."""
    if person.has_departed(timezone.localdate(session.starts_at)):
        raise BusinessRuleError(person.departure_message)
    seat = seats.allocate_late_seat(session, user=user)
    employment = get_employment_fields(person, organisation)
    registration = assign_seat(
        session=session, person=person, seat=seat, user=user, notify=False, **employment
    )
    audit.record(registration, "registration.walk_in", user=user)
    return registration


@transaction.atomic
def add_walk_in(
    *, session: CourseSession, person: Person, slots: Collection[SessionSlot], reason: str, user: User
) -> Registration:
    """Register a walk-in and mark them present at `slots` and absent at the other started half-days.

    The seat comes from allocate_late_seat(). If attendance is already closed, the certificate is issued
    immediately.

    Args:
        reason: The evidence that the person attended.

    Raises:
        BusinessRuleError: The session has not started, `slots` is empty, or the person already has a seat.
    """
    session = seats.lock_session(session.pk)
    started_slots = get_started_slots(session)
    if not started_slots:
        raise BusinessRuleError("Cette session n’a pas commencé : inscrivez la personne.")
    if not slots:
        raise BusinessRuleError("Cochez au moins un créneau suivi.")
    registration = _assign_late_seat(session, person, None, user)
    for slot in {*started_slots, *slots}:
        attendance.record_attendance(
            registration=registration,
            slot=slot,
            present=slot in slots,
            method=AttendanceMark.Method.PAPER,
            reason=reason,
            user=user,
        )
    if attendance.is_closed(session):
        attendance.conclude_and_request_feedback(registration, user)
    seats.update_count(session)
    return registration
