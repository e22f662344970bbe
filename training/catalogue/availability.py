"""The seats that a new visitor can get. The catalogue, the form and the back office read them here."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import datetime
from typing import Any

from django.db.models import Count, Exists, F, FilteredRelation, OuterRef, Q, QuerySet
from django.utils import timezone

from training.catalogue.models.sessions import CourseSession
from training.catalogue.models.ticket_types import TicketType
from training.catalogue.rules import SessionStatus, get_session_status, places_left
from training.registration.rules.lifecycle import State
from training.registration.rules.seats import FreeSeats


def get_usual_ticket_type(ticket_types: Collection[TicketType]) -> TicketType | None:
    """Return the first on-site ticket that is open to everybody, or else the nearest to it."""
    return min(
        ticket_types,
        key=lambda ticket_type: (
            not ticket_type.is_public,
            ticket_type.is_for_members,
            ticket_type.is_remote,
        ),
        default=None,
    )


def get_seats_on_sale(session: CourseSession) -> FreeSeats:
    """Return the seats of a session and of its tickets, before any registration takes one."""
    ticket_types = session.get_ticket_types()
    usual = get_usual_ticket_type(ticket_types)
    return FreeSeats(
        total=places_left(session.capacity, session.external_seats_taken),
        by_ticket={kind.pk: kind.capacity for kind in ticket_types if kind.capacity is not None},
        usual_ticket=usual.pk if usual else None,
    )


def read_with_seats_left(
    sessions: QuerySet[CourseSession], now: datetime, *columns: str
) -> list[dict[str, Any]]:
    """Return some columns of each session, with `seats_left`: what any public ticket can still get.

    None means unlimited. The seats held for guests who have yet to confirm, and those reserved for the
    waiting list, count as taken. It takes one query, and at most five more if tickets can sell out.
    """
    public = TicketType.objects.filter(course=OuterRef("course")).exclude(access=TicketType.Access.STAFF)
    never_sold_out = Q(Exists(public.filter(capacity=None)), modality=CourseSession.Modality.HYBRID)
    counted = sessions.annotate(
        holds=FilteredRelation("sign_up_requests", condition=Q(sign_up_requests__held_until__gt=now)),
        unavailable=F("external_seats_taken") + F("registered_seats") + Count("holds", distinct=True),
        can_sell_out=Q(Exists(public.exclude(capacity=None)), ~never_sold_out),
    )
    rows = list(counted.values("pk", "capacity", "starts_at", "unavailable", "can_sell_out", *columns))
    upcoming = [row for row in rows if row["starts_at"] is None or row["starts_at"] > now]
    by_tickets = _count_tickets_left([row["pk"] for row in upcoming if row["can_sell_out"]], now)
    for row in rows:
        row["seats_left"] = by_tickets.get(row["pk"], places_left(row["capacity"], row["unavailable"]))
    return rows


def _count_tickets_left(session_ids: Collection[int], now: datetime) -> dict[int, int]:
    """Return the seats left, by ID, of the sessions whose public tickets all have a limit."""
    if not session_ids:
        return {}
    sessions = CourseSession.objects.filter(pk__in=session_ids)
    taken: dict[int, list[int | None]] = defaultdict(list)
    awaited: dict[int, list[int | None]] = defaultdict(list)
    is_counted = Q(registrations__seat__isnull=False) | Q(registrations__state=State.WAITING)
    in_line = sessions.filter(is_counted).order_by(
        "-registrations__priority", "registrations__queued_at", "registrations__pk"
    )
    for pk, seat, ticket in in_line.values_list("pk", "registrations__seat", "registrations__ticket_type"):
        (taken if seat else awaited)[pk].append(ticket)
    held = sessions.filter(sign_up_requests__held_until__gt=now)
    for pk, ticket in held.values_list("pk", "sign_up_requests__ticket_type"):
        taken[pk].append(ticket)
    counts = {}
    for session in sessions.select_related("course").prefetch_related("course__ticket_types", "slots"):
        public = [kind for kind in session.get_ticket_types() if kind.is_public]
        if not public or any(kind.capacity is None for kind in public):
            continue
        free = get_seats_on_sale(session)
        for ticket_id in taken[session.pk]:
            free.take(ticket_id)
        free.reserve(awaited[session.pk])
        tickets_left = sum(free.by_ticket[kind.pk] for kind in public)
        counts[session.pk] = tickets_left if free.total is None else min(tickets_left, free.total)
    return counts


def count_available_seats(session: CourseSession) -> int | None:
    """Return the `seats_left` of one session."""
    [row] = read_with_seats_left(CourseSession.objects.filter(pk=session.pk), timezone.now())
    seats_left: int | None = row["seats_left"]
    return seats_left


def get_statuses(sessions: Iterable[CourseSession]) -> dict[int, SessionStatus]:
    """Return the status to show for each session, by ID. It is the one that visitors see."""
    now = timezone.now()
    facts = {session.pk: session.status_inputs for session in sessions}
    open_ids = [pk for pk, inputs in facts.items() if get_session_status(inputs, now).accepts_registrations]
    for row in read_with_seats_left(CourseSession.objects.filter(pk__in=open_ids), now) if open_ids else ():
        facts[row["pk"]] = replace(facts[row["pk"]], seats_left=row["seats_left"])
    return {pk: get_session_status(inputs, now) for pk, inputs in facts.items()}


def get_status(session: CourseSession) -> SessionStatus:
    return get_statuses([session])[session.pk]
