"""The year that figures are counted for."""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from typing import Any, Self

from cms.core.dated import today
from observatory.indicators.models import IndicatorValue


@dataclass
class ReportingYear:
    """A calendar year, with a cache shared by the functions that compute its figures."""

    number: int
    #: Stops the count on an earlier day, to compare it with an unfinished year.
    until: date | None = None
    _read: dict = field(default_factory=dict)

    @cached_property
    def day(self) -> date:
        """The day on which states (members, groups) are read: `until`, or else 31 December or today."""
        return self.until or min(date(self.number, 12, 31), today())

    @property
    def is_over(self) -> bool:
        return self.number < today().year

    @property
    def period(self) -> tuple[date, date]:
        """The first and the last day counted."""
        return date(self.number, 1, 1), self.day

    def cached(self, read: Callable[[Self], Any]) -> Any:
        """Return `read(self)`, cached so that several figures can share one query."""
        if read not in self._read:
            self._read[read] = read(self)
        return self._read[read]


def get_recorded_lines(year: ReportingYear) -> dict[int, dict[int | None, list[IndicatorValue]]]:
    """Return the current recorded values, by indicator id and then organisation id (None for the region)."""
    rows: dict = defaultdict(lambda: defaultdict(list))
    current = IndicatorValue.objects.current().filter(year=year.number)
    for row in current.exclude(status=IndicatorValue.Status.WITHDRAWN):
        rows[row.indicator_id][row.organisation_id].append(row)
    return rows
