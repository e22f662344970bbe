"""Comparison of the tumour board activity of any two periods, from the counts of each meeting."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from math import ceil
from operator import attrgetter
from typing import Any, NamedTuple

from association.records.working_days import is_working_day
from cms.core.french import french_date
from observatory.activity import rules
from observatory.activity.meetings import list_meetings, sum_column
from observatory.uploads.models import FortnightTotal

#: Months, quarters and years differ by up to this many days, and still count as equally long. Other periods
#: that differ so little are cut to the same length.
MAX_LENGTH_DIFFERENCE_DAYS = 3
MAX_CHART_POINTS = 53
PERIOD_HEADINGS = ("Période étudiée", "Référence")
WHOLE_FORTNIGHT_MASK = (1 << rules.FORTNIGHT_DAYS) - 1


class Measure(NamedTuple):
    """A field of `Counts`, either summed or averaged over the meetings that report it."""

    label: str
    field: str
    is_mean: bool = False

    def compute(self, meetings: Iterable[Any]) -> float | None:
        """Return the total or the mean, or None if no meeting reports the measure."""
        if self.is_mean:
            mean = sum_column(meetings, self.field, "meetings")
            return mean.total / mean.denominator if mean.denominator else None
        column = sum_column(meetings, self.field)
        return column.total if column.rows else None


MEASURES = {
    "seances": Measure("Séances", "meetings"),
    "dossiers": Measure("Dossiers", "cases"),
    "nouveaux-patients": Measure("Nouveaux patients", "new_patients"),
    "medecins": Measure("Médecins présents par séance", "physicians", is_mean=True),
    "premieres-presentations": Measure("Premières présentations", "first_presentations"),
    "dossiers-par-seance": Measure("Dossiers par séance", "cases", is_mean=True),
}


class PeriodActivity:
    """The meetings and the submitted days of a period, both ends included.

    Attributes:
        meetings: The rows of counts, by board id.
        submitted: A bitmask of the days that each board (by id) has submitted. The lowest bit is `first`.
            The days of a total that crosses a bound of the period are not among them.
        spans: The bitmask of each total of several days, by board id.
    """

    def __init__(self, first: date, last: date) -> None:
        self.first = first
        self.last = last
        self.days = (last - first).days + 1
        self.label = rules.format_period(first, last)
        self.working_days = sum(is_working_day(first + timedelta(offset)) for offset in range(self.days))
        self.mask = (1 << self.days) - 1
        self.meetings = defaultdict(list)
        self.submitted: dict[int, int] = defaultdict(int)
        self.spans = defaultdict(list)
        day_after = last + timedelta(days=1)
        self.is_whole_months = first.day == 1 and day_after.day == 1
        totals = FortnightTotal.objects.current().filter(
            fortnight__range=(rules.get_fortnight(first), rules.get_fortnight(last))
        )
        for board, number, days, is_complete in totals.values_list(
            "board", "fortnight", "days", "is_complete"
        ):
            days = WHOLE_FORTNIGHT_MASK if is_complete else days
            offset = (rules.first_day(number) - first).days
            days_from_first = days << offset if offset > 0 else days >> -offset
            self.submitted[board] |= days_from_first & self.mask
        for row in list_meetings(first, last):
            if row.on >= first:
                self.meetings[row.board].append(row)
            if row.until:
                span = rules.get_span_mask(max(row.on, first), row.until, origin=first)
                self.spans[row.board].append(span & self.mask)
                if row.on < first or row.until > last:
                    self.submitted[row.board] &= ~span


class ComparedMeasure(NamedTuple):
    """A measure in the period and in its reference, and the ids of the boards that both values cover."""

    now: float | None
    before: float | None
    boards: list[int]

    @property
    def change(self) -> str:
        return "" if self.now is None else rules.format_percent_change(self.now, self.before)


@dataclass(frozen=True)
class ComparisonChart:
    days_per_point: int
    #: The headings, then a row for each point: its first day and the formatted value of each period.
    rows: list[list[str]]


class PeriodComparison:
    """Two periods compared on the same boards and the same days.

    A day that a board has not submitted in one period is left out of both, days being paired by their rank.
    A total of several days is compared or left out as a whole.
    Periods of different lengths cannot be paired: their totals become weekly averages, over the boards that
    submitted both in full. A period compared with itself gives its own figures, and a chart of one line.

    Attributes:
        missing: For each board (by id) that can be compared, a bitmask of the days that are left out.
        surplus: A bitmask of the last days of the longer period, if they are left out for every board.
    """

    def __init__(self, period: PeriodActivity, reference: PeriodActivity) -> None:
        self.periods = period, reference
        self.is_weekly = abs(period.days - reference.days) > MAX_LENGTH_DIFFERENCE_DAYS
        is_uncut = self.is_weekly or (period.is_whole_months and reference.is_whole_months)
        self.surplus = 0 if is_uncut else period.mask ^ reference.mask
        self.missing = {}
        for board in period.submitted.keys() & reference.submitted.keys():
            now = period.submitted[board]
            before = reference.submitted[board]
            missing = (period.mask ^ now) | (reference.mask ^ before) | self.surplus
            spans = period.spans[board] + reference.spans[board]
            while split := next((span for span in spans if span & missing and span & ~missing), 0):
                missing |= split
            common_days = now & before & ~missing
            if common_days and not (self.is_weekly and missing):
                self.missing[board] = missing
        self._compared = {}
        for side in self.periods:
            for board, missing in self.missing.items():
                self._compared[side, board] = [
                    row
                    for row in side.meetings[board]
                    if not missing or self.is_compared(side, board, row.on)
                ]

    def describe_coverage(self, compared: Iterable[int], listed: Collection[int]) -> str:
        """Return the share of the listed boards' days that are compared, as a percentage."""
        days = self.periods[0].mask & ~self.surplus
        received = sum((days & ~self.missing[board]).bit_count() for board in compared)
        return rules.format_coverage(received, days.bit_count() * len(listed))

    def is_compared(self, period: PeriodActivity, board: int, day: date) -> bool:
        if board not in self.missing:
            return False
        day_mask = 1 << (day - period.first).days
        return not self.missing[board] & day_mask

    def get_meetings(self, period: PeriodActivity, boards: Iterable[int]) -> list[Any]:
        """Return the rows of these boards that are compared, in one of the two periods."""
        return [row for board in boards for row in self._compared.get((period, board), ())]

    def compare(self, measure: Measure, boards: Collection[int]) -> ComparedMeasure:
        """Compare a measure over the boards that report it in both periods.

        A total needs the measure for every meeting of a board. A mean needs it for one in each period.
        """
        boards = [
            board
            for board in self.missing.keys() & boards
            if all(_is_reported(measure, self._compared[period, board]) for period in self.periods)
        ]
        now, before = (self._compute(measure, period, boards) for period in self.periods)
        return ComparedMeasure(now, before, boards)

    def _compute(self, measure: Measure, period: PeriodActivity, boards: list[int]) -> float | None:
        value = measure.compute(self.get_meetings(period, boards))
        if measure.is_mean or not boards:
            return value
        total = value or 0
        return total * 7 / period.days if self.is_weekly else total

    def build_chart(self, measure: Measure, boards: Collection[int]) -> ComparisonChart:
        """Return a chart that superimposes the two periods.

        The chart ends with the studied period, whose dates label its axis.
        A period's last point is dropped if it is shorter than the others, because it would look like a fall.
        """
        days = self.periods[0].days
        step = 1 if days < 14 else 7 * ceil(days / 7 / MAX_CHART_POINTS)
        points = defaultdict(list)
        periods = list(dict.fromkeys(self.periods))
        for period in periods:
            for row in self.get_meetings(period, boards):
                points[period, (row.on - period.first).days // step].append(row)
        rows = [["À partir du", *PERIOD_HEADINGS[: len(periods)]]]
        for rank in range(days // step):
            start_on = self.periods[0].first + timedelta(days=rank * step)
            cells = [french_date(start_on, "d/m/Y")]
            for period in periods:
                is_whole_point = rank < period.days // step
                value = measure.compute(points[period, rank]) if is_whole_point else None
                cells.append(format_value(value))
            rows.append(cells)
        return ComparisonChart(days_per_point=step, rows=rows)


def _is_reported(measure: Measure, meetings: list[Any]) -> bool:
    if measure.is_mean:
        return measure.compute(meetings) is not None
    return None not in map(attrgetter(measure.field), meetings)


def format_value(value: float | None) -> str:
    """Format a count as « 1 234 », an average as « 7,25 », « 360,8 » or « 1 209 », and None as a dash."""
    if value is None:
        return "–"
    if isinstance(value, int) or value >= 1000:
        decimals = 0
    elif value >= 100:
        decimals = 1
    else:
        decimals = 2
    return f"{value:,.{decimals}f}".replace(",", "\u202f").replace(".", ",")
