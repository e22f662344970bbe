"""Rules that decide which future sessions follow a board's schedule and which keep their manual changes."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from care.boards.rules.schedule import ScheduleClause, get_scheduled_days


@dataclass(frozen=True)
class ExistingSession:
    """A session that is already in the database.

    Attributes:
        planned_on: The date that the schedule gave it, or None if it was added manually.
        day: Its current date.
        is_manual: Whether somebody moved, cancelled or added it.
    """

    key: int
    planned_on: date | None
    day: date
    is_manual: bool


@dataclass(frozen=True)
class SessionChanges:
    missing_days: list[date]
    obsolete_keys: list[int]


def reconcile_sessions(sessions: Sequence[ExistingSession], days: Iterable[date]) -> SessionChanges:
    """Compare sessions with the scheduled days, and return which to create and which to delete.

    A manually changed session is always kept, and no session is created on its original date or on its
    current date. Any other session is kept if its date is still scheduled, because subscribed calendars
    identify it by its key.
    """
    covered_days = {
        day for session in sessions if session.is_manual for day in (session.planned_on, session.day)
    }
    wanted = set(days) - covered_days
    automatic = [session for session in sessions if not session.is_manual]
    obsolete_keys = [session.key for session in automatic if session.planned_on not in wanted]
    missing_days = wanted - {session.planned_on for session in automatic}
    return SessionChanges(sorted(missing_days), obsolete_keys)


def get_replaced_day(planned_on: date, clauses: Sequence[ScheduleClause]) -> date:
    """Return the scheduled day that a manually changed session replaces: the nearest one in its week.

    A cancelled week thus stays cancelled when the board moves from Wednesdays to Thursdays. Returns
    `planned_on` if nothing is scheduled that week.
    """
    monday = planned_on - timedelta(days=planned_on.weekday())
    week = get_scheduled_days(clauses, monday, monday + timedelta(days=6))
    return min(week, key=lambda day: abs(day - planned_on), default=planned_on)
