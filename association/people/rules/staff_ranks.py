"""Rules for which staff may manage which others. Ranks go from 0 (no role) to 3 (superuser)."""

from collections.abc import Iterable
from datetime import date

#: The role that outranks the others, a value of cms.backoffice.roles.Role.
ADMINISTRATOR_ROLE = "network_administrator"

NOBODY, STAFF, NETWORK_ADMINISTRATOR, SUPERUSER = range(4)

#: A first day and the day after the last one, which is `date.max` if there is no end.
Period = tuple[date, date]


def get_role_rank(role: str) -> int:
    return NETWORK_ADMINISTRATOR if role == ADMINISTRATOR_ROLE else STAFF


def get_highest_rank(roles: Iterable[str], *, superuser: bool = False) -> int:
    """Return the rank of somebody who currently holds these roles."""
    if superuser:
        return SUPERUSER
    return max(map(get_role_rank, roles), default=NOBODY)


def can_grant_role(actor_rank: int, role: str) -> bool:
    """Return whether the actor may grant a role: they must be an administrator of at least its rank."""
    return actor_rank >= NETWORK_ADMINISTRATOR and get_role_rank(role) <= actor_rank


def can_manage_account(actor_rank: int, target_rank: int) -> bool:
    """Return whether the actor may change another account's roles or deactivate it."""
    return actor_rank >= NETWORK_ADMINISTRATOR and target_rank <= actor_rank


def get_first_day_alone(*, own: list[Period], others: list[Period], during: Period) -> date | None:
    """Return the first day of `during` that is in one of the `own` periods and in none of the `others`."""
    boundaries = sorted(day for period in (during, *own, *others) for day in period)
    return next(
        (
            day
            for day in boundaries
            if _has_day([during], day) and _has_day(own, day) and not _has_day(others, day)
        ),
        None,
    )


def _has_day(periods: list[Period], day: date) -> bool:
    return any(start_on <= day < end_on for start_on, end_on in periods)
