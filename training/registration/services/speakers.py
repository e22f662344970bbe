"""Free seats for the speakers of an event, so that they have a ticket, a badge and an entry code."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet

from association.people.models import Person
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS
from training.billing.models import Fee
from training.billing.services.fees import correct_fee
from training.catalogue.availability import get_usual_ticket_type
from training.catalogue.models import CourseTrainer
from training.registration.models import Registration, SignUpRequest
from training.registration.rules.lifecycle import RegistrationTransition, State
from training.registration.services import seats, speaker_notices, waiting_list
from training.registration.services.cancelling import take_up_claim
from training.registration.services.notifications import (
    get_session_snapshot,
    needs_phone_call,
    send_registration_email,
)
from training.registration.services.registering import check_open, get_employment_fields
from training.registration.services.seat_assignment import assign_seat
from training.registration.services.transitions import apply_transition

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession, TicketType, Trainer


def get_unregistered_speakers(session: CourseSession) -> QuerySet[Person]:
    """Return the speakers of an event who are not registered. Trainers must never count as trainees."""
    if session.course.is_training:
        return Person.objects.none()
    team = CourseTrainer.objects.teaching().filter(course=session.course_id)
    registered = session.registrations.not_withdrawn().exclude(person=None)
    speakers = Person.objects.not_erased().filter(pk__in=team.values("trainer__person"))
    return speakers.exclude(pk__in=registered.values("person")).order_by("search_text")


def get_speaker_ticket_type(session: CourseSession) -> TicketType | None:
    """Return the free ticket that only staff give, or else the usual one."""
    ticket_types = session.get_ticket_types()
    invitations = [kind for kind in ticket_types if not (kind.is_public or kind.price)]
    return get_usual_ticket_type(invitations or ticket_types)


@transaction.atomic
def register_speakers(*, session: CourseSession, user: User | None = None) -> int:
    """Give each unregistered speaker a free seat, even in a full room, e-mail them, and count them.

    Raises:
        BusinessRuleError: The event is not published, is cancelled or has ended.
    """
    session = seats.lock_session(session.pk)
    check_open(session, by_staff=True)
    if not seats.is_online(session):
        raise BusinessRuleError("Publiez d’abord cet événement.")
    speakers = [
        person for person in get_unregistered_speakers(session) if not person.has_departed(session.starts_on)
    ]
    for person in speakers:
        _give_seat(session, person, None, user)
    seats.update_count(session)
    return len(speakers)


def _give_seat(session: CourseSession, person: Person, seat: int | None, user: User | None) -> None:
    """Give a speaker a free seat in a locked session: the one that another has just left, if any."""
    if seat is None:
        is_full = seats.count_open_seats(session).total == 0
        seat = seats.add_seat(session, user) if is_full else seats.allocate_late_seat(session, user)
    employment = get_employment_fields(person)
    registration = assign_seat(
        session=session,
        person=person,
        seat=seat,
        user=user,
        ticket_type=get_speaker_ticket_type(session),
        profession=employment["profession"],
        organisation=employment["organisation"],
    )
    if fee := Fee.objects.filter(registration=registration, price__gt=0).first():
        registration.fee = correct_fee(fee=fee, price=ZERO_EUROS, user=user)


def get_offered_seats(session: CourseSession, people: Iterable[Person]) -> list[Registration]:
    """Return the seats that some people have as speakers of an event.

    One that they pay for, that is on an order, or that they took like anybody at a free event is their own.
    """
    if session.course.is_training:
        return []
    rows = session.registrations.filter(person__in=people, state=State.CONFIRMED, order=None)
    rows = rows.exclude(fee__price__gt=0).select_related("person", "ticket_type")
    return [row for row in rows if not _is_own_free_seat(row)]


def _is_own_free_seat(registration: Registration) -> bool:
    ticket_type = registration.ticket_type
    if registration.session.course.get_price(ticket_type) or (ticket_type and not ticket_type.is_public):
        return False
    if registration.asked_by_id and registration.asked_by_id == registration.participant.user_id:
        return True
    return SignUpRequest.objects.filter(registration=registration).exists()


def follow_speakers(
    sessions: Collection[CourseSession],
    *,
    leavers: Collection[Trainer],
    newcomers: Collection[Trainer],
    user: User | None,
) -> None:
    """Follow a change of team on the coming sessions of a course, which must be locked.

    Those who leave lose their free seat, unless they have checked in, and are told. Newcomers get one if
    the speakers had been registered.
    """
    heard = {
        leaver: {
            session: known for session in sessions if (known := speaker_notices.get_heard(session, leaver))
        }
        for leaver in leavers
    }
    for session in sessions:
        if leavers or newcomers:
            for leaver in _pass_seats(session, leavers, newcomers, user):
                heard[leaver].pop(session, None)
        speaker_notices.note_team(session)
    for leaver in leavers:
        speaker_notices.notify_former_speaker(leaver, heard[leaver])


def _pass_seats(
    session: CourseSession, leavers: Collection[Trainer], newcomers: Collection[Trainer], user: User | None
) -> list[Trainer]:
    """End and give the free seats of one session, and return the leavers who have lost theirs."""
    former_team = Person.objects.filter(trainer__in=[int(key) for key in session.announced_to_speakers])
    offered = {seat.person_id: seat for seat in get_offered_seats(session, former_team)}
    if not offered:
        return []
    unseated = []
    freed = []
    for leaver in leavers:
        registration = offered.get(leaver.person_id)
        if registration and not registration.marks.exists():
            freed.append(registration.seat)
            _end_seat(registration, user)
            unseated.append(leaver)
    for newcomer in newcomers:
        own = session.registrations.not_withdrawn().filter(person=newcomer.person).first()
        is_provided_for = own is not None and (own.holds_seat or own.order_id is not None)
        if not (is_provided_for or newcomer.person.has_departed(session.starts_on)):
            _give_seat(session, newcomer.person, freed.pop() if freed else None, user)
    for leaver in unseated:
        take_up_claim(offered[leaver.person_id], had_seat=False, user=user)
    waiting_list.update(session, user=user)
    return unseated


def _end_seat(registration: Registration, user: User | None) -> None:
    """Cancel the seat of a former speaker, with an e-mail of its own. Without an address, staff call them."""
    apply_transition(
        registration,
        RegistrationTransition.CANCEL,
        State.CANCELLED,
        user=user,
        notify=needs_phone_call(registration.person),
        cancellation_reason=Registration.CancellationReason.STAFF,
    )
    heard = registration.notified_snapshot or get_session_snapshot(registration.session)
    send_registration_email(
        registration,
        "speaker_left",
        registration.change_count,
        previous_snapshot=heard,
        course=registration.session.course,
        dates=[speaker_notices.describe_dates(heard)],
    )
