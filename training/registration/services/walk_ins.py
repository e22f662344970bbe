"""Adding people who attended a session without having registered."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING, Any

from django.db import transaction
from django.utils import timezone

from association.people.models import Person
from association.people.rules.duplicates import is_same_name
from association.people.rules.names import make_person_name_key
from association.people.services.emails import add_email
from association.people.services.new_people import STAFF_ENTRY_SOURCE, create_person
from cms.core import audit
from cms.core.errors import BusinessRuleError
from training.catalogue.rules import SessionStatus
from training.registration.models import AttendanceMark, Registration
from training.registration.rules.lifecycle import RegistrationTransition, State
from training.registration.services import attendance, seats
from training.registration.services.attendance import RollCallEntry
from training.registration.services.registering import get_employment_fields
from training.registration.services.seat_assignment import assign_seat
from training.registration.services.tickets import resolve_ticket_type
from training.registration.services.transitions import apply_transition

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Profession, User
    from training.catalogue.models import CourseSession, SessionSlot, TicketType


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
    ticket_type: TicketType | None = None,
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
    registration = _assign_late_seat(session, person, organisation, user, ticket_type=ticket_type)
    seats.update_count(session)
    return registration


def _assign_late_seat(
    session: CourseSession,
    person: Person,
    organisation: Organisation | None,
    user: User | None,
    *,
    ticket_type: TicketType | None = None,
    profession: Profession | None = None,
    workplace: str = "",
    notify: bool = False,
    **choices: Any,
) -> Registration:
    """Give a person a seat in a locked session that has started, by default without an e-mail."""
    if person.has_departed(timezone.localdate(session.starts_at)):
        raise BusinessRuleError(person.departure_message)
    seat = seats.allocate_late_seat(session, user=user)
    employment = get_employment_fields(person, organisation)
    employer = None if workplace else employment["organisation"]
    registration = assign_seat(
        session=session,
        person=person,
        seat=seat,
        user=user,
        notify=notify,
        ticket_type=resolve_ticket_type(session, ticket_type, employer, by_staff=True),
        profession=profession or employment["profession"],
        organisation=employer,
        workplace=workplace,
        **choices,
    )
    audit.record(registration, "registration.walk_in", user=user)
    return registration


@transaction.atomic
def add_walk_in(
    *,
    session: CourseSession,
    person: Person,
    slots: Collection[SessionSlot],
    reason: str = "Personne venue sans inscription",
    organisation: Organisation | None = None,
    user: User,
    **choices: Any,
) -> Registration:
    """Register a walk-in and mark them present at `slots` and absent at the other started half-days.

    No limit applies to the room, the ticket or the workshops: staff decide. Somebody who had already
    registered, even on the waiting list, keeps their choices and their payer. If attendance is already
    closed, the certificate is issued immediately.

    Args:
        reason: The evidence that the person attended, which is kept if the half-day is signed.
        choices: The `ticket_type`, `options`, `answers`, `payer_details`, `profession` and `workplace`.

    Raises:
        BusinessRuleError: The session has not started, or `slots` is empty.
    """
    session = seats.lock_session(session.pk)
    started_slots = get_started_slots(session)
    if not started_slots:
        raise BusinessRuleError("Cette session n’a pas commencé : inscrivez la personne.")
    if not slots:
        raise BusinessRuleError("Cochez au moins un créneau suivi.")
    registration = session.registrations.holding().filter(person=person).first()
    absences = []
    if registration is None:
        registration = _assign_late_seat(session, person, organisation, user, **choices)
        absences = [slot for slot in started_slots if slot not in slots]
    elif registration.state == State.OFFERED:
        transition = RegistrationTransition.ACCEPT
        apply_transition(
            registration, transition, State.CONFIRMED, user=user, seat=registration.seat, notify=False
        )
    entries = {
        (registration.pk, slot.pk): RollCallEntry(present=slot in slots) for slot in (*slots, *absences)
    }
    method = AttendanceMark.Method.PAPER if session.has_ended() else AttendanceMark.Method.LIST
    attendance.record_grid(session=session, entries=entries, method=method, reason=reason, user=user)
    if registration.state == State.CONFIRMED and attendance.is_closed(session):
        attendance.conclude_and_request_feedback(registration, user)
    seats.update_count(session)
    return registration


@transaction.atomic
def add_expected_participant(
    *,
    session: CourseSession,
    person: Person,
    organisation: Organisation | None = None,
    user: User,
    **choices: Any,
) -> Registration:
    """Register, like add_walk_in(), somebody who has not arrived yet, and e-mail them their entry code."""
    session = seats.lock_session(session.pk)
    if not get_started_slots(session) or session.has_ended():
        raise BusinessRuleError("Cette session n’est pas en cours.")
    registration = session.registrations.holding().filter(person=person).first()
    if registration is None:
        registration = _assign_late_seat(session, person, organisation, user, notify=True, **choices)
        seats.update_count(session)
    return registration


def find_by_email(*, last_name: str, first_name: str, email: str) -> Person | None:
    """Return the person who has this address and a similar name. Colleagues may share a mailbox."""
    if not email:
        return None
    name_key = make_person_name_key(last_name, first_name)
    owners = Person.objects.not_erased().with_email(email).order_by("pk")
    namesakes = [person for person in owners if is_same_name(name_key, person.name_key)]
    return min(
        namesakes, key=lambda person: (person.name_key != name_key, person.may_be_impostor), default=None
    )


def get_or_create_newcomer(
    *,
    session: CourseSession,
    last_name: str,
    first_name: str,
    email: str,
    known: Person | None = None,
    profession: Profession | None = None,
    organisation: Organisation | None = None,
    user: User,
) -> Person:
    """Return the person whom staff name at the door, and create them if they are not on file.

    Args:
        known: The namesake whom staff recognised. They get the address only if they have none, because an
            address opens everything that is registered under a person.
    """
    person = known or find_by_email(last_name=last_name, first_name=first_name, email=email)
    if person is None:
        return create_person(
            last_name=last_name,
            first_name=first_name,
            email=email,
            profession=profession,
            organisation=organisation,
            source=Person.GENERAL_PUBLIC if session.course.is_for_general_public else STAFF_ENTRY_SOURCE,
            user=user,
        )
    if email and not person.emails.exists():
        add_email(person=person, address=email, source=STAFF_ENTRY_SOURCE, user=user)
    return person
