"""Rules for reserving and numbering the seats of a session."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import count

from training.catalogue.rules import places_left

#: How long a seat is held for a guest who has yet to confirm their e-mail address.
HOLD_DURATION = timedelta(minutes=30)
#: A secretary or a relative may register a team one by one from one mailbox, but cannot take a whole session.
MAX_GUESTS_PER_MAILBOX = 10
MAX_PEOPLE_PER_ORDER = 30


def is_large_order(people: int, capacity: int | None) -> bool:
    """Return whether staff must approve the orders of one mailbox, which could otherwise take a session.

    Ten people always pass, then up to half of the seats, and never more than one full order.

    Args:
        people: The people in all the orders of the mailbox for the session.
        capacity: None means unlimited.
    """
    if capacity is None or people <= MAX_GUESTS_PER_MAILBOX:
        return False
    return people > min(capacity // 2, MAX_PEOPLE_PER_ORDER)


def can_hold_seat(free_seats: int | None, holds: int) -> bool:
    """Return whether one more seat may be held for an unconfirmed address.

    Holds take at most half of the free seats, so that made-up addresses cannot fill a session.

    Args:
        free_seats: The seats that no registration takes, held ones included. None means unlimited.
    """
    return free_seats is not None and holds < free_seats // 2


@dataclass
class FreeSeats:
    """The free seats of a session, in all and for each kind of ticket. A seat needs room in both.

    Attributes:
        total: None means unlimited.
        by_ticket: The seats left of each kind of ticket that has a limit, by ID.
        usual_ticket: The ID of the kind under which a seat without a ticket counts.
    """

    total: int | None
    by_ticket: dict[int, int] = field(default_factory=dict)
    usual_ticket: int | None = None

    def count(self, ticket: int | None) -> int | None:
        """Count the seats that people with this kind of ticket can get. None means unlimited."""
        limits = (self.total, self.count_tickets(ticket))
        return min((limit for limit in limits if limit is not None), default=None)

    def count_tickets(self, ticket: int | None) -> int | None:
        """Count the tickets left of one kind, even if the session is full. None means unlimited."""
        return self.by_ticket.get(ticket or self.usual_ticket or 0)

    def has_room(self, ticket: int | None) -> bool:
        return self.count(ticket) != 0

    def take(self, ticket: int | None) -> None:
        """Count one more seat as taken. Staff may exceed a limit, which then leaves 0."""
        if self.total:
            self.total -= 1
        key = ticket or self.usual_ticket or 0
        if self.by_ticket.get(key):
            self.by_ticket[key] -= 1

    def take_if_free(self, ticket: int | None) -> bool:
        """Take a seat if there is room for this kind of ticket, and return whether there was."""
        has_room = self.has_room(ticket)
        if has_room:
            self.take(ticket)
        return has_room

    def reserve(self, waiting: Iterable[int | None]) -> int:
        """Take a seat for each waiting person whose ticket has room, in order, and return how many."""
        return sum(self.take_if_free(ticket) for ticket in waiting)


def compute_next_seat(capacity: int | None, external_seats: int, seats: Collection[int]) -> int | None:
    """Return the next seat number to assign, starting at 1, or None if the session is full.

    The number never exceeds the capacity. Since seat numbers are unique, the database rejects an overbooking
    even if the caller did not lock the session.

    Args:
        capacity: None means unlimited.
        external_seats: The number of seats booked through a partner, by telephone or on paper.
        seats: The seat numbers already held.
    """
    if places_left(capacity, external_seats + len(seats)) == 0:
        return None
    return get_first_free_seat(seats)


def get_first_free_seat(seats: Iterable[int]) -> int:
    """Return the lowest seat number, starting at 1, that is not in `seats`."""
    held = set(seats)
    return next(number for number in count(1) if number not in held)
