"""The status of seats on a day: who holds each, who is deputy, and what needs attention."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from association.governance.bodies.models.bodies import Mandate, Seat
from association.governance.bodies.rules.seats import EXPIRING_WITHIN, SeatStatus, get_seat_status
from cms.core.dated import has_ended, today
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.governance.bodies.public_directory import PublicSeat
    from association.governance.querysets import SeatQuerySet


#: The statuses that need attention, most urgent first.
STATUSES_NEEDING_ATTENTION = tuple(status for status in SeatStatus if status != SeatStatus.FILLED)
#: The heading of the seats that belong to no college.
NO_COLLEGE_HEADING = "Sièges de droit et personnalités qualifiées"


@dataclass(frozen=True)
class SeatState:
    """The state of a seat on a day.

    Attributes:
        status: The status of the seat.
        holder: The holder's mandate on that day; `deputy` is the deputy's.
        invalid_mandate: The mandate that is no longer valid, because the person left the organisation or the
            organisation is no longer a member of the college.
        explanation: A short French explanation of the status.
    """

    seat: Seat
    status: SeatStatus
    holder: Mandate | None
    deputy: Mandate | None
    invalid_mandate: Mandate | None
    explanation: str

    @property
    def needs_attention(self) -> bool:
        return self.status != SeatStatus.FILLED


@dataclass(frozen=True)
class CollegeSeats:
    """The seats of one college in a body, or the seats that belong to no college."""

    name: str
    places: list[SeatState]

    @property
    def filled(self) -> int:
        """The number of seats that have a holder."""
        return sum(place.holder is not None for place in self.places)


def get_seat_states(seats: SeatQuerySet, on: date | None = None) -> list[SeatState]:
    """Return the state of each of these seats that exists on a day, in the same order, in two queries."""
    on = on or today()
    return [
        get_seat_state(seat, on)
        for seat in seats.active(on).select_related("body", "college").with_history(on)
    ]


def get_seat_state(seat: Seat, on: date | None = None) -> SeatState:
    """Return the state of a seat on a day. The seat must be loaded with `with_history()` for that day."""
    on = on or today()
    active_mandates = {row.kind: row for row in seat.history if row.is_active(on)}
    holder = active_mandates.get(Mandate.Kind.HOLDER)
    deputy = active_mandates.get(Mandate.Kind.DEPUTY)
    invalid_mandate = next((row for row in (holder, deputy) if row and _explain_invalid_mandate(row)), None)
    status = get_seat_status(
        [row.term for row in seat.history],
        on,
        is_affiliated=invalid_mandate is None,
        is_due=holder is not None and holder.is_due(on),
    )
    if invalid_mandate and status == SeatStatus.ORPHANED:
        explanation = _explain_invalid_mandate(invalid_mandate)
    else:
        explanation = _explain_status(seat, holder, on)
    return SeatState(seat, status, holder, deputy, invalid_mandate, explanation)


def is_seat_free(seat: Seat, kind: str) -> bool:
    """Return whether a seat, loaded with `with_history()`, has or will soon have nobody of this kind."""
    soon = today() + EXPIRING_WITHIN
    rows = [row for row in seat.history if row.kind == kind]
    return not has_ended(seat) and all(has_ended(row, soon) or row.is_due(today()) for row in rows)


def group_seats_by_college(items: Iterable[SeatState | PublicSeat]) -> list[CollegeSeats]:
    """Group seats by college, in college order, with the seats that have no college last."""
    colleges = {}
    for item in items:
        colleges.setdefault(item.seat.college, []).append(item)
    ordered_colleges = sorted(
        (college for college in colleges if college), key=lambda item: (item.order, item.name)
    )
    groups = [CollegeSeats(college.name, colleges[college]) for college in ordered_colleges]
    if None in colleges:
        groups.append(CollegeSeats(NO_COLLEGE_HEADING, colleges[None]))
    return groups


def get_seats_needing_attention(on: date | None = None) -> list[SeatState]:
    """Return the seats that need attention in the bodies in use, most urgent first."""
    seats = Seat.objects.filter(body__in_use=True).order_by("body__order", "order", "pk")
    states = [state for state in get_seat_states(seats, on) if state.needs_attention]
    return sorted(states, key=lambda state: STATUSES_NEEDING_ATTENTION.index(state.status))


def _explain_invalid_mandate(row: Mandate) -> str:
    """Return why a mandate is no longer valid, or "" if it is."""
    if not row.is_still_member:
        return f"{row.represented} n’est plus membre de ce collège"
    if not row.is_affiliated:
        return f"{row.person} n’a plus de lien avec {row.represented}"
    if row.has_left_board:
        return f"{row.person} ne siège plus au conseil d’administration"
    return ""


def _explain_status(seat: Seat, holder: Mandate | None, on: date) -> str:
    if holder and holder.is_due(on) and holder.renewal_year != on.year:
        return f"le renouvellement était prévu en {holder.renewal_year}, le mandat se poursuit en attendant"
    if holder:
        return holder.end_display
    holders = [row for row in seat.history if row.kind == Mandate.Kind.HOLDER]
    coming = [row for row in holders if row.start_on > on]
    if coming:
        return f"{coming[-1].person} à partir du {french_date(coming[-1].start_on)}"
    if not holders:
        return "jamais pourvu"
    last = max(holders, key=lambda row: row.end_on or date.max)
    reason = f" ({last.get_end_reason_display().lower()})" if last.term.ended_early else ""
    return f"depuis le {french_date(last.end_on)}{reason}"
