"""Which sessions to come follow the rhythm of a board, and which stay as somebody set them."""

from dataclasses import dataclass
from datetime import date, timedelta

from care.boards.rules.rhythm import days_of


@dataclass(frozen=True)
class Standing:
    """A session that is recorded.

    planned_on: the day the rhythm gave it, None for one added by hand. day: when it is now. by_hand: somebody
    moved, cancelled or added it.
    """

    key: object
    planned_on: date | None
    day: date
    by_hand: bool


def follow_rhythm(sessions, days):
    """(days that need a new session, keys of the sessions that go), for the days that a rhythm gives.

    What was done by hand always stays, and answers for two days: the one it was planned on, where no session
    comes back, and the one it is on, where no second one is put. Any other session stays if its day is still
    one of the rhythm: calendars know it by its key.
    """
    answered = {day for one in sessions if one.by_hand for day in (one.planned_on, one.day)}
    wanted = set(days) - answered
    automatic = [one for one in sessions if not one.by_hand]
    gone = [one.key for one in automatic if one.planned_on not in wanted]
    return sorted(wanted - {one.planned_on for one in automatic}), gone


def stands_for(planned_on, clauses):
    """The day of a rhythm that a session changed by hand answers for: its own, else the nearest of its week.

    A week that was cancelled stays so when the board goes from Wednesdays to Thursdays.
    """
    monday = planned_on - timedelta(days=planned_on.weekday())
    week = days_of(clauses, monday, monday + timedelta(days=6))
    return min(week, key=lambda day: abs(day - planned_on), default=planned_on)
