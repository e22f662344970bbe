"""Rules for reserving and numbering the seats of a session."""

from collections.abc import Collection, Iterable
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


def count_seats_for_waiting_list(capacity: int | None, taken: int, waiting: int) -> int:
    """Count the free seats reserved for the waiting list: one per person, as long as seats remain.

    Args:
        taken: The seats held by registrations plus those booked outside the site.
    """
    return min(places_left(capacity, taken) or 0, waiting)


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
