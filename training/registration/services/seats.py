"""Counting, numbering and adding the seats of a session. Seat offers are in waiting_list.py.

Code that assigns or frees a seat must first call lock_session(), then count the rows rather than trust a
counter. On PostgreSQL this requires READ COMMITTED, so that the writes of the previous lock holder are
visible. The unique constraint on seat numbers is a second safeguard.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import TYPE_CHECKING, cast

from django.utils import timezone

from cms.core import audit
from cms.core.locks import lock_record
from training.catalogue.availability import get_seats_on_sale
from training.catalogue.models import CourseSession
from training.registration.rules.lifecycle import State
from training.registration.rules.seats import FreeSeats, compute_next_seat, get_first_free_seat

if TYPE_CHECKING:
    from association.people.models import User


def lock_session(session_id: int) -> CourseSession:
    """Return a session, with its row locked until the end of the transaction.

    The lock is FOR NO KEY UPDATE. A full lock would block the commit of a transaction that has locked one of
    the session's registrations in order to send an e-mail.
    """
    return lock_record(session_id, CourseSession.objects)


def is_online(session: CourseSession) -> bool:
    """Return whether the session's course is published on the site."""
    return CourseSession.objects.online().filter(pk=session.pk).exists()


@dataclass(frozen=True)
class RegistrationRow:
    """The few columns of a registration that are needed to count seats while the session is locked."""

    pk: int
    person_id: int | None
    state: str
    seat: int | None
    ticket_type_id: int | None


def get_active_registration_rows(session: CourseSession) -> list[RegistrationRow]:
    """Return a row for each registration that is neither cancelled nor refused, in waiting order."""
    active = session.registrations.not_withdrawn().order_by("-priority", "queued_at", "pk")
    rows = active.values_list("pk", "person", "state", "seat", "ticket_type")
    return [RegistrationRow(*row) for row in rows]


def _get_held_seats(session: CourseSession) -> list[int]:
    return cast(list[int], list(session.registrations.exclude(seat=None).values_list("seat", flat=True)))


def get_next_seat(session: CourseSession, seats: Collection[int] | None = None) -> int | None:
    """Return the next seat number of a locked session, or None if it is full.

    Args:
        seats: The seat numbers held, if the caller has already loaded them.
    """
    if seats is None:
        seats = _get_held_seats(session)
    return compute_next_seat(session.capacity, session.external_seats_taken, seats)


def add_seat(session: CourseSession, user: User | None = None) -> int:
    """Increase the capacity of a full, locked session by one and return the new seat number."""
    session.capacity = cast(int, session.capacity) + 1  # A session without a limit is never full.
    session.save(update_fields=["capacity", "updated_at"])
    audit.record(session, "registration.add_place", user=user, data={"capacity": session.capacity})
    return get_first_free_seat(_get_held_seats(session))


def allocate_late_seat(session: CourseSession, user: User | None = None) -> int:
    """Return a seat number for a person added after a locked session has started.

    Once the session has ended, the person takes an anonymous seat (`external_seats_taken`) if any remain,
    so that they are not counted twice. If no seat is free, the capacity is increased.
    """
    if session.external_seats_taken and session.has_ended():
        session.external_seats_taken -= 1
        session.save(update_fields=["external_seats_taken", "updated_at"])
        audit.record(
            session, "registration.name_place", user=user, data={"left": session.external_seats_taken}
        )
    return get_next_seat(session) or add_seat(session, user=user)


def count_free_seats(
    session: CourseSession, rows: Collection[RegistrationRow] | None = None, *, with_holds: bool = True
) -> FreeSeats:
    """Count the seats of a session that nobody holds, including those reserved for the waiting list.

    Args:
        rows: The result of get_active_registration_rows(), if the caller has already loaded it.
        with_holds: Whether the seats held for guests who have yet to confirm count as taken.
    """
    free = get_seats_on_sale(session)
    if free.total is None and not free.by_ticket:
        return free
    for row in get_active_registration_rows(session) if rows is None else rows:
        if row.seat:
            free.take(row.ticket_type_id)
    if with_holds:
        for ticket in get_held_tickets(session):
            free.take(ticket)
    return free


def count_open_seats(
    session: CourseSession, rows: Collection[RegistrationRow] | None = None, *, with_holds: bool = True
) -> FreeSeats:
    """Count the seats that a newcomer can get: the free ones, less those reserved for the waiting list."""
    rows = get_active_registration_rows(session) if rows is None else rows
    free = count_free_seats(session, rows, with_holds=with_holds)
    free.reserve(_get_awaited_tickets(session, rows))
    return free


def _get_awaited_tickets(session: CourseSession, rows: Collection[RegistrationRow]) -> list[int | None]:
    """Return the ticket ID of each waiting person: none if the session is undated or has started."""
    if session.starts_at is None or session.has_started():
        return []
    return [row.ticket_type_id for row in rows if row.state == State.WAITING]


def get_held_tickets(session: CourseSession) -> list[int | None]:
    """Return the ticket ID of each seat held for a guest who has yet to confirm."""
    holds = session.sign_up_requests.filter(held_until__gt=timezone.now())
    return list(holds.values_list("ticket_type", flat=True))


def update_count(session: CourseSession, rows: Collection[RegistrationRow] | None = None) -> None:
    """Update `session.registered_seats`, the number of unavailable seats. The session must be locked.

    It is the sum of the seats held and the seats reserved for the waiting list.

    Args:
        rows: The result of get_active_registration_rows(), if the caller has already loaded it.
    """
    rows = get_active_registration_rows(session) if rows is None else rows
    registered = sum(1 for row in rows if row.seat)
    if session.capacity is not None and (awaited := _get_awaited_tickets(session, rows)):
        registered += count_free_seats(session, rows, with_holds=False).reserve(awaited)
    if registered != session.registered_seats:
        session.registered_seats = registered
        CourseSession.objects.filter(pk=session.pk).update(registered_seats=registered)
