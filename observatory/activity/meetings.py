"""The counted meetings of a period, and their sums. The screen, its export and the report all read these."""

from collections.abc import Iterable
from datetime import date
from operator import attrgetter
from typing import Any, NamedTuple

from observatory.uploads.models import MeetingCount
from observatory.uploads.rules.counts import Counts


def list_meetings(first: date, last: date) -> list[Any]:
    """Return the rows that have a day in a period, with `board` (an id), `on`, `until` and their counts.

    A total of several days counts in the period of its first.
    """
    rows = MeetingCount.objects.overlapping(first, last)
    return list(rows.values_list("board", "on", "until", *Counts._fields, named=True))


class ColumnSum(NamedTuple):
    """The sum of a column and of its denominator, over the `rows` that give both."""

    rows: int
    total: int
    denominator: int


def sum_column(meetings: Iterable[Any], column: str, denominator: str | None = None) -> ColumnSum:
    if denominator is None:
        values = [value for value in map(attrgetter(column), meetings) if value is not None]
        return ColumnSum(len(values), sum(values), 0)
    pairs = [pair for pair in map(attrgetter(column, denominator), meetings) if None not in pair]
    return ColumnSum(len(pairs), sum(value for value, _ in pairs), sum(base for _, base in pairs))
