"""The year in which a course counts, and the highest budget that its sessions can explain."""

from collections.abc import Collection, Iterable
from decimal import Decimal

#: Generous costs in euros, with which a one-day congress for 350 people may cost about 110,000.
MAX_COST_PER_HOUR = 1500
MAX_COST_PER_SEAT_HOUR = 40
#: The number of seats assumed when a session has no limit.
DEFAULT_SEATS = 100


def choose_funding_year(session_years: Collection[int], current_year: int) -> int:
    """Return the year of a course's first charter: the first year with a session, from the current one on.

    A course that took place only last year counts in that year. Any other counts in the current year.
    """
    default = current_year - 1 if current_year - 1 in session_years else current_year
    return min((year for year in session_years if year >= current_year), default=default)


def get_max_plausible_budget(sessions: Iterable[tuple[Decimal, int | None]]) -> Decimal:
    """Return the euros above which the signer is asked to check a budget.

    An inflated budget lowers the industry share of the course and of the whole year.

    Args:
        sessions: The hours and the capacity (None if unlimited) of each session.
    """
    costs = (
        hours * (MAX_COST_PER_HOUR + MAX_COST_PER_SEAT_HOUR * (seats or DEFAULT_SEATS))
        for hours, seats in sessions
    )
    return sum(costs, Decimal(0))
