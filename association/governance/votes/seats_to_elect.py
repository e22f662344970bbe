"""The seats that are due for an election at a meeting."""

from datetime import date

from association.governance.bodies.rules.seats import EXPIRING_WITHIN
from association.governance.bodies.seat_status import SeatState, get_seat_states
from association.governance.models import Body, Mandate, Meeting, Seat

#: For each kind of body, the other bodies whose seats it usually elects, besides its own.
BODIES_ELECTED_BY: dict[str, tuple[str, ...]] = {
    Body.Kind.ASSEMBLY: (Body.Kind.BOARD, Body.Kind.SCIENTIFIC_COUNCIL, Body.Kind.PATIENTS_COMMITTEE),
    Body.Kind.BOARD: (Body.Kind.EXECUTIVE_BOARD,),
}
#: Mandates with these origins do not come from an election.
UNELECTED_ORIGINS = (Mandate.Origin.DESIGNATION, Mandate.Origin.EX_OFFICIO)


def get_seats_due(meeting: Meeting) -> list[SeatState]:
    """Return the seats that a meeting should fill: those that are vacant, or whose term ends at it.

    They are in the order of bodies, colleges and seats, whether or not their election is already prepared.
    The `holder` of each is the outgoing member, if any. The executive board waits for the board's renewal.
    """
    day = meeting.day
    seats = Seat.objects.filter(
        body__in_use=True, body__kind__in=BODIES_ELECTED_BY.get(meeting.body.kind, ())
    )
    states = get_seat_states(seats.order_by("body__order", "college__order", "order", "pk"), on=day)
    due = [
        state
        for state in states
        if _is_usually_elected_by(meeting.body, state.seat) and is_seat_due(state, day)
    ]
    board = Mandate.objects.due(day).filter(seat__body=meeting.body, origin=Mandate.Origin.ELECTION)
    if due and board.filter(kind=Mandate.Kind.HOLDER).exists():
        return [state for state in due if state.holder is None or state.holder.has_left_board]
    return due


def is_seat_due(state: SeatState, day: date) -> bool:
    """Return whether a seat is vacant on a day, or its term ends at an election held then."""
    holders = [row for row in state.seat.history if row.kind == Mandate.Kind.HOLDER]
    if any(row.start_on > day for row in holders):
        return False
    holder = state.holder
    if holder is None or holder.has_left_board or holder.is_due(day):
        return True
    return holder.end_on is not None and holder.end_on <= day + EXPIRING_WITHIN


def _is_usually_elected_by(body: Body, seat: Seat) -> bool:
    """Return whether a body usually elects a seat, which must have been loaded with its `history`."""
    if seat.body_id != body.pk and seat.body.kind not in BODIES_ELECTED_BY.get(body.kind, ()):
        return False
    return not (seat.history and seat.history[0].origin in UNELECTED_ORIGINS)
