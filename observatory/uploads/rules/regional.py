"""Rules that compare a 3C's own counts with the regional export of the shared cancer record (DCC).

A 3C's rows that gave way are not stored, so a later export is not compared on their dates.
"""

from __future__ import annotations

from calendar import SATURDAY
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from enum import StrEnum
from typing import Any, Self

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
        days: dict[str, Any] = {name: date.fromisoformat(item[name]) for name in ("first_on", "last_on")}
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


@dataclass
class _Span:
    """Consecutive days, and the cases of each meeting or total that the two sources have on them."""

    first_on: date
    last_on: date
    exported: list[int | None] = field(default_factory=list)
    own: list[int | None] = field(default_factory=list)

    @property
    def regional_cases(self) -> int:
        return sum(filter(None, self.exported))

    @property
    def own_cases(self) -> int:
        return sum(filter(None, self.own))

    def extend(self, later: _Span) -> None:
        self.last_on = max(self.last_on, later.last_on)
        self.exported += later.exported
        self.own += later.own

    def is_moved_to(self, later: _Span, shift: int) -> bool:
        """Return whether each source has only one of two single days, which are `shift` days apart."""
        are_days = self.first_on == self.last_on and later.first_on == later.last_on
        if not are_days or (later.first_on - self.first_on).days != shift:
            return False
        return not (self.own or later.exported) or not (self.exported or later.own)


def _match_days(own: list[ListedMeeting], exported: list[ListedMeeting]) -> list[_Span]:
    """Group the rows that share a day, then the meetings that the two sources date under a week apart."""
    rows = [_Span(row.day, row.last_on, own=[row.cases]) for row in own]
    rows += [_Span(row.day, row.last_on, exported=[row.cases]) for row in exported]
    spans = sorted(rows, key=lambda span: span.first_on)
    for shift in range(MAX_MOVE.days):
        merged: list[_Span] = []
        for span in spans:
            if merged and (span.first_on <= merged[-1].last_on or merged[-1].is_moved_to(span, shift)):
                merged[-1].extend(span)
            else:
                merged.append(span)
        spans = merged
    return spans


def find_differences(
    own: list[ListedMeeting], exported: list[ListedMeeting], unknown_periods: Sequence[Period] = ()
) -> list[Difference]:
    """Compare the two counts of one board over the same dates. Return nothing if their sums agree.

    There is one difference for each meeting or total, unless a source does not know its count.

    Args:
        unknown_periods: The dates on which the 3C may have given a meeting that `own` lacks.
    """
    spans = []
    for span in _match_days(own, exported):
        is_forgotten = not span.own and any(first <= span.first_on <= last for first, last in unknown_periods)
        if not is_forgotten and None not in span.own + span.exported:
            spans.append(span)
    if sum(span.regional_cases for span in spans) == sum(span.own_cases for span in spans):
        return []
    board_id = [*own, *exported][0].board_id
    return [
        Difference(board_id, span.first_on, span.last_on, span.regional_cases, span.own_cases)
        for span in spans
        if span.regional_cases != span.own_cases
    ]
