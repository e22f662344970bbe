"""The status periods of a group (active or suspended), and the transitions between them."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from django.db.models import TextChoices


class GroupStatus(TextChoices):
    ACTIVE = "active", "Actif"
    SUSPENDED = "suspended", "Suspendu"


class StatusAction(TextChoices):
    SUSPEND = "suspend", "Suspendre"
    RESUME = "resume", "Rouvrir"
    CLOSE = "close", "Clore"


#: The statuses from which each action is allowed, then the status it leads to. None means closed.
SOURCE_STATUSES = {
    StatusAction.SUSPEND: frozenset({GroupStatus.ACTIVE}),
    StatusAction.RESUME: frozenset({GroupStatus.SUSPENDED, None}),
    StatusAction.CLOSE: frozenset({GroupStatus.ACTIVE, GroupStatus.SUSPENDED}),
}
TARGET_STATUSES = {
    StatusAction.SUSPEND: GroupStatus.SUSPENDED,
    StatusAction.RESUME: GroupStatus.ACTIVE,
    StatusAction.CLOSE: None,
}


class StatusChangeProblem(TextChoices):
    """A reason why the status of a group cannot be changed."""

    NOT_FROM_HERE = "not_from_here", "le statut du groupe ne le permet pas"
    TOO_EARLY = "too_early", "une période commence ou finit ce jour-là, ou plus tard"


@dataclass(frozen=True)
class Period:
    """A status that a group has from `start_on` (inclusive) to `end_on` (exclusive)."""

    status: str
    start_on: date
    end_on: date | None = None


@dataclass(frozen=True)
class StatusChange:
    """The effect of an action: the current period ends, a new one begins, or both on the same day."""

    ends: bool
    begins: GroupStatus | None


def get_last_status(periods: Iterable[Period]) -> str | None:
    """Return the status of the open-ended period, or None if the group is closed or scheduled to close."""
    return next((period.status for period in periods if period.end_on is None), None)


def plan_status_change(
    periods: Iterable[Period], action: StatusAction, on: date
) -> StatusChange | StatusChangeProblem:
    """Return the change that an action makes to a group's periods on a day, or why it is not allowed.

    An action can only extend the history, so it is rejected on or before the first day of the last period.
    """
    periods = list(periods)
    status = get_last_status(periods)
    if status not in SOURCE_STATUSES[action]:
        return StatusChangeProblem.NOT_FROM_HERE
    if status is None:
        last_end = max((period.end_on for period in periods if period.end_on), default=None)
        if last_end is not None and on < last_end:
            return StatusChangeProblem.TOO_EARLY
        return StatusChange(ends=False, begins=TARGET_STATUSES[action])
    if on <= max(period.start_on for period in periods):
        return StatusChangeProblem.TOO_EARLY
    return StatusChange(ends=True, begins=TARGET_STATUSES[action])


def exists_throughout(periods: Iterable[Period], start_on: date, end_on: date | None) -> bool:
    """Return whether the group is active or suspended on every day from `start_on` to `end_on`.

    Args:
        end_on: Exclusive. None means indefinitely.
    """
    ordered = sorted(periods, key=lambda period: period.start_on)
    covered_from = None
    covered_until = None
    for period in ordered:
        if covered_from is None or covered_until is None or period.start_on > covered_until:
            covered_from = period.start_on
        covered_until = period.end_on
        if covered_from <= start_on and (
            covered_until is None or (end_on is not None and end_on <= covered_until)
        ):
            return True
    return False
