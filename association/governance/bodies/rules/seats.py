"""The status of a seat on a given day (filled, vacant, expiring…) and the end date of a mandate."""

from collections.abc import Iterable
from datetime import date, timedelta

from django.db.models import TextChoices

from association.records.terms import HOLDER, Term

#: A mandate that ends within this period is due for renewal.
EXPIRING_WITHIN = timedelta(days=90)


def get_term_end(start: date, years: int) -> date | None:
    """Return the exclusive end date of a mandate, or None if `years` is 0 (no fixed term)."""
    if not years:
        return None
    try:
        return start.replace(year=start.year + years)
    except ValueError:  # The start is 29 February, and the end year is not a leap year.
        return start.replace(year=start.year + years, month=3, day=1)


class SeatStatus(TextChoices):
    """The status of a seat on a given day, from the most urgent to the least."""

    ORPHANED = "orphaned", "À revoir"
    EXPIRED = "expired", "Mandat échu"
    VACANT = "vacant", "Vacant"
    EXPIRING = "expiring", "Bientôt échu"
    FILLED = "filled", "Pourvu"


def get_seat_status(terms: Iterable[Term], on: date, *, is_affiliated: bool = True) -> SeatStatus:
    """Return the status of a seat on a day.

    A mandate that ends soon is not expiring if its successor is already recorded. A seat whose holder left
    before the end of the term is vacant, not expired.

    Args:
        terms: All the terms of the seat's holders and deputies.
        is_affiliated: Whether the people on the seat still belong to the organisation that they represent.
    """
    holders = [term for term in terms if term.role == HOLDER]
    current = next((term for term in holders if term.covers(on)), None)
    if current is None:
        past = [term for term in holders if term.start_on <= on]
        last = max(past, key=lambda term: term.end_on or date.max, default=None)
        return SeatStatus.VACANT if last is None or last.ended_early else SeatStatus.EXPIRED
    if not is_affiliated:
        return SeatStatus.ORPHANED
    if current.end_on is None or current.end_on > on + EXPIRING_WITHIN:
        return SeatStatus.FILLED
    has_successor = any(term.start_on == current.end_on for term in holders)
    return SeatStatus.FILLED if has_successor else SeatStatus.EXPIRING
