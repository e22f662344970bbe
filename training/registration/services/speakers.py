"""Free seats for the speakers of an event, so that they have a ticket, a badge and an entry code."""

from __future__ import annotations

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
from training.registration.services import seats
from training.registration.services.registering import check_open, get_employment_fields
from training.registration.services.seat_assignment import assign_seat

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession, TicketType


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
    ticket_type = get_speaker_ticket_type(session)
    speakers = [
        person for person in get_unregistered_speakers(session) if not person.has_departed(session.starts_on)
    ]
    for person in speakers:
        is_full = seats.count_open_seats(session).total == 0
        employment = get_employment_fields(person)
        registration = assign_seat(
            session=session,
            person=person,
            seat=seats.add_seat(session, user) if is_full else seats.allocate_late_seat(session, user),
            user=user,
            ticket_type=ticket_type,
            profession=employment["profession"],
            organisation=employment["organisation"],
        )
        if fee := Fee.objects.filter(registration=registration, price__gt=0).first():
            registration.fee = correct_fee(fee=fee, price=ZERO_EUROS, user=user)
    seats.update_count(session)
    return len(speakers)
