"""The order of a session's waiting list and the offers of free seats.

A freed seat is offered to one person at a time. In the last days before the session it is offered to the
whole list, and the first to answer gets it. New registrants cannot take it, because one seat is reserved for
each waiting person (rules/seats.py). Somebody whose kind of ticket is sold out is passed over, and keeps
their rank.
"""

from __future__ import annotations

from collections import defaultdict
from datetime import datetime
from enum import StrEnum
from typing import TYPE_CHECKING

from django.db.models import Count, F, Q, QuerySet
from django.utils import timezone

from association.organisations.models import Organisation
from cms.core import audit
from training.catalogue.models import CourseSession
from training.registration.models import Registration, SignUpTerms
from training.registration.rules.deadlines import MIN_RESPONSE_TIME, compute_offer_deadline
from training.registration.rules.lifecycle import RegistrationTransition, State
from training.registration.rules.seats import FreeSeats
from training.registration.services import seats, tickets
from training.registration.services.terms import get_sign_up_terms
from training.registration.services.transitions import apply_transition, save_transition

if TYPE_CHECKING:
    from association.people.models import User


class OfferMode(StrEnum):
    """Who is offered a freed seat."""

    NOBODY = "nobody"
    FIRST = "first"
    ALL = "all"


def get_waiting_registrations(session: CourseSession) -> QuerySet[Registration]:
    """Return the waiting list, ordered by priority and then by date."""
    waiting = session.registrations.filter(state=State.WAITING)
    return waiting.order_by("-priority", "queued_at", "pk")


def compute_priority(terms: SignUpTerms, session: CourseSession, organisation: Organisation | None) -> int:
    """Return 1 if the course gives waiting-list priority to people from this organisation, otherwise 0."""
    if organisation is None:
        return 0
    if terms.priority == SignUpTerms.Priority.MEMBERS:
        return 1 if tickets.is_member(organisation) else 0
    if terms.priority == SignUpTerms.Priority.TERRITORY:
        is_local = session.department_id is not None and organisation.department_id == session.department_id
        return 1 if is_local else 0
    return 0


def get_offer_deadline(session: CourseSession, now: datetime | None = None) -> datetime | None:
    """Return the deadline of an individual offer made now, or None if seats are now offered to all."""
    now = timezone.localtime(now)
    starts_at = timezone.localtime(session.starts_at)
    return compute_offer_deadline(
        now, starts_at, get_sign_up_terms(session.course).deadline_settings, session.department_id
    )


def get_offer_mode(session: CourseSession, now: datetime | None = None) -> OfferMode:
    """Decide whether a freed seat is offered to the first person on the waiting list, to all, or to nobody.

    No offer is made once the session has started or is cancelled, or while its course is unpublished.
    """
    if session.starts_at is None or session.has_started(now) or session.cancelled_on:
        return OfferMode.NOBODY
    if not get_waiting_registrations(session).exists() or not seats.is_online(session):
        return OfferMode.NOBODY
    return OfferMode.FIRST if get_offer_deadline(session, now) else OfferMode.ALL


def get_next_served(leaving: Registration) -> list[Registration]:
    """Return the waiting people who would be offered the seat of a registration if it ended now."""
    session = leaving.session
    mode = get_offer_mode(session) if leaving.holds_seat else OfferMode.NOBODY
    if mode == OfferMode.NOBODY:
        return []
    rows = [row for row in seats.get_active_registration_rows(session) if row.pk != leaving.pk]
    free = seats.count_free_seats(session, rows)
    waiting = get_waiting_registrations(session).select_related("person")
    if mode == OfferMode.ALL:
        return [row for row in waiting.filter(offered_to_all_at=None) if free.has_room(row.ticket_type_id)]
    return [row for row in waiting if free.take_if_free(row.ticket_type_id)]


def offer_free_seats(session: CourseSession, now: datetime | None = None, user: User | None = None) -> None:
    """Offer the free seats of a locked session to its waiting list.

    Seats may have been freed by a cancellation, a refusal, an expired offer or a higher capacity.
    """
    mode = get_offer_mode(session, now)
    if mode == OfferMode.ALL:
        _offer_to_all(session, seats.count_free_seats(session), now or timezone.now())
    else:
        session.registrations.exclude(offered_to_all_at=None).update(offered_to_all_at=None)
    if mode == OfferMode.FIRST and (deadline := get_offer_deadline(session, now)):
        _offer_in_order(session, seats.count_free_seats(session), deadline, user)


def _offer_in_order(session: CourseSession, free: FreeSeats, deadline: datetime, user: User | None) -> None:
    waiting = get_waiting_registrations(session)
    served = [pk for pk, ticket in waiting.values_list("pk", "ticket_type") if free.take_if_free(ticket)]
    for registration in list(waiting.filter(pk__in=served).select_related("person")):
        seat = seats.get_next_seat(session)
        if registration.participant.preferred_email is None:
            # A person without an e-mail address cannot answer an offer, so they get the seat and staff are
            # asked to call them.
            apply_transition(
                registration, RegistrationTransition.PLACE, State.CONFIRMED, user=user, seat=seat
            )
        else:
            apply_transition(
                registration,
                RegistrationTransition.OFFER,
                State.OFFERED,
                user=user,
                seat=seat,
                offered_until=deadline,
            )


def _offer_to_all(session: CourseSession, free: FreeSeats, now: datetime) -> None:
    """Notify each waiting person, once, that a seat is available with their kind of ticket.

    People who join the list later are not notified until the others have had MIN_RESPONSE_TIME to answer.
    """
    waiting_by_ticket = defaultdict(list)
    for registration in session.registrations.filter(state=State.WAITING):
        waiting_by_ticket[registration.ticket_type_id].append(registration)
    registrations = []
    for ticket, waiting in waiting_by_ticket.items():
        offered = {row.pk: row.offered_to_all_at for row in waiting if row.offered_to_all_at}
        if not free.has_room(ticket):
            session.registrations.filter(pk__in=offered).update(offered_to_all_at=None)
        elif not offered or now - max(offered.values()) >= MIN_RESPONSE_TIME:
            registrations += [row for row in waiting if row.pk not in offered]
    for registration in registrations:
        registration.offered_to_all_at = now
        save_transition(registration)
    if registrations:
        audit.record(session, "registration.offer_to_all", data={"people": len(registrations)})


def update(session: CourseSession, now: datetime | None = None, user: User | None = None) -> None:
    """Offer the free seats of a locked session and refresh its seat count. Call this after each change."""
    offer_free_seats(session, now, user)
    seats.update_count(session)


def get_sessions_to_update() -> QuerySet[CourseSession]:
    """Return the upcoming sessions that have a waiting list or an outdated seat count."""
    held = Count("registrations", filter=Q(registrations__state__in=State.holding()))
    waiting = Count("registrations", filter=Q(registrations__state=State.WAITING))
    upcoming = CourseSession.objects.not_cancelled().filter(starts_at__gt=timezone.now())
    return upcoming.annotate(held=held, waiting=waiting).filter(
        ~Q(held=F("registered_seats")) | Q(waiting__gt=0)
    )
