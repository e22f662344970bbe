"""The status of a seat on a given day (filled, vacant, expiring…) and the end of a mandate."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import TextChoices

from association.records.terms import HOLDER, Term
from cms.core.french import french_date

#: A mandate that ends within this period is due for renewal.
EXPIRING_WITHIN = timedelta(days=90)
#: A mandate that lapsed within this period can still be extended until its renewal.
REVIVABLE_WITHIN = timedelta(days=365)


@dataclass(frozen=True)
class TermEnd:
    """When a term ends: on a date, at the election that renews it, or never if neither is given.

    Attributes:
        end_on: The first day after the term. It prevails over `renewal_year`.
        renewal_year: The year of the assembly that renews the term.
        is_executive: Whether it is a term on the executive board, which the board renews.
    """

    end_on: date | None = None
    renewal_year: int | None = None
    is_executive: bool = False

    def __str__(self) -> str:
        if self.end_on:
            return f"jusqu’au {french_date(self.end_on - timedelta(days=1))}"
        if not self.renewal_year:
            return "sans limite de durée"
        if self.is_executive:
            return "jusqu’à l’élection du prochain bureau"
        return f"jusqu’à l’assemblée générale de {self.renewal_year}"


class SeatStatus(TextChoices):
    """The status of a seat on a given day, from the most urgent to the least."""

    ORPHANED = "orphaned", "À revoir"
    EXPIRED = "expired", "Mandat échu"
    VACANT = "vacant", "Vacant"
    EXPIRING = "expiring", "À renouveler"
    FILLED = "filled", "Pourvu"


def get_seat_status(
    terms: Iterable[Term], on: date, *, is_affiliated: bool = True, is_due: bool = False
) -> SeatStatus:
    """Return the status of a seat on a day.

    A mandate that ends soon is not expiring if its successor is already recorded. A seat whose holder left
    before the end of the term is vacant, not expired.

    Args:
        terms: All the terms of the seat's holders and deputies.
        is_affiliated: Whether the people on the seat still belong to the organisation that they represent.
        is_due: Whether the holder sits until an election whose year has come.
    """
    holders = [term for term in terms if term.role == HOLDER]
    current = next((term for term in holders if term.covers(on)), None)
    if current is None:
        past = [term for term in holders if term.start_on <= on]
        last = max(past, key=lambda term: term.end_on or date.max, default=None)
        return SeatStatus.VACANT if last is None or last.ended_early else SeatStatus.EXPIRED
    if not is_affiliated:
        return SeatStatus.ORPHANED
    if is_due:
        return SeatStatus.EXPIRING
    if current.end_on is None or current.end_on > on + EXPIRING_WITHIN:
        return SeatStatus.FILLED
    has_successor = any(term.start_on == current.end_on for term in holders)
    return SeatStatus.FILLED if has_successor else SeatStatus.EXPIRING
