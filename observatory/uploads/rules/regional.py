"""Rules that compare a 3C's own counts with the regional export of the shared cancer record (DCC)."""

from __future__ import annotations

from calendar import SATURDAY
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from typing import Self

#: Two files may date the same meeting this far apart.
MAX_MOVE = timedelta(days=7)

#: A first and a last day, both included.
Period = tuple[date, date]


@dataclass(frozen=True)
class ListedMeeting:
    """The cases of a meeting, or of a total if it has a last day, `until`."""

    board_id: int
    day: date
    until: date | None
    cases: int | None

    @property
    def last_on(self) -> date:
        return self.until or self.day

    def overlaps(self, periods: Iterable[Period]) -> bool:
        return any(first <= self.last_on and self.day <= last for first, last in periods)

    def exceeds(self, periods: list[Period]) -> bool:
        """Return whether this is a total with a weekday outside the periods."""
        if not self.until:
            return False
        days = (self.day + timedelta(days=shift) for shift in range((self.until - self.day).days + 1))
        weekdays = (day for day in days if day.weekday() < SATURDAY)
        return not all(any(first <= day <= last for first, last in periods) for day in weekdays)


class Cause(StrEnum):
    """Why two figures cannot both be counted."""

    #: They count the same days. The export is counted.
    SAME_DAYS = "same_days"
    #: A 3C's total exceeds the dates of the exports, and came second. It is not counted.
    TOTAL_LEFT_OUT = "total_left_out"
    #: Such a total came first. It is counted instead of the export's meetings.
    TOTAL_KEPT = "total_kept"
    #: The export replaces the figure that was entered after an earlier difference.
    CORRECTION_REPLACED = "correction_replaced"


@dataclass(frozen=True)
class Difference:
    """The cases of a board over some days, according to the regional export and to its 3C."""

    board_id: int
    first_on: date
    last_on: date
    regional_cases: int
    own_cases: int
    cause: str = Cause.SAME_DAYS

    def dump(self) -> dict:
        return vars(self) | {"first_on": str(self.first_on), "last_on": str(self.last_on)}

    @classmethod
    def load(cls, item: dict) -> Self:
        days = {name: date.fromisoformat(item[name]) for name in ("first_on", "last_on")}
        return cls(**(item | days))


def is_in_export(own: ListedMeeting, exported: Iterable[ListedMeeting], periods: list[Period]) -> bool:
    """Return whether the regional export is counted instead of a row of a 3C.

    It is if it covers the row's dates and has a meeting of that board at most MAX_MOVE away. Otherwise the
    board met outside the DCC, and only its 3C knows. A total that exceeds the export gives way only to a
    meeting of its own dates.

    Args:
        exported: The meetings of the row's board in the regional exports.
        periods: The dates that those exports cover.
    """
    margin = timedelta(0) if own.exceeds(periods) else MAX_MOVE
    nearby = [(own.day - margin, own.last_on + margin)]
    return own.overlaps(periods) and any(meeting.overlaps(nearby) for meeting in exported)


def compare_with_total(
    total: ListedMeeting, exported: Iterable[ListedMeeting], cause: Cause
) -> Difference | None:
    """Compare a 3C's total with an export that covers a part of it. Return None if no case is left out."""
    within = [meeting for meeting in exported if meeting.overlaps([(total.day, total.last_on)])]
    regional_cases = sum(meeting.cases or 0 for meeting in within)
    own_cases = total.cases or 0
    if not within or regional_cases == own_cases:
        return None
    return Difference(total.board_id, total.day, total.last_on, regional_cases, own_cases, cause)


def find_difference(own: list[ListedMeeting], exported: list[ListedMeeting]) -> Difference | None:
    """Compare the two counts of one board over the same dates. Return None if their totals agree.

    The difference leaves out the meetings on which both agree, and the days whose count one does not know.
    """
    agreed = set(own) & set(exported)
    unknown_days = {meeting.day for meeting in (*own, *exported) if meeting.cases is None}
    own = [meeting for meeting in own if meeting not in agreed and meeting.day not in unknown_days]
    exported = [meeting for meeting in exported if meeting not in agreed and meeting.day not in unknown_days]
    own_cases = sum(meeting.cases or 0 for meeting in own)
    regional_cases = sum(meeting.cases or 0 for meeting in exported)
    if own_cases == regional_cases:
        return None
    meetings = [*own, *exported]
    first_on = min(meeting.day for meeting in meetings)
    last_on = max(meeting.last_on for meeting in meetings)
    return Difference(meetings[0].board_id, first_on, last_on, regional_cases, own_cases)
