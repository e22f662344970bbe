"""Yearly traffic figures, which combine historical figures with those counted by this site."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from decimal import Decimal

from cms.core.french import format_percent
from cms.site.traffic.figures import get_measured_years
from cms.site.traffic.models import HistoricalFigure
from cms.site.traffic.rules import get_percent_change

Measure = HistoricalFigure.Measure
COUNTED_HERE = "Compté par ce site"
#: The measures whose months are averaged rather than summed.
AVERAGED_MEASURES = {Measure.VISITORS}


@dataclass(frozen=True)
class YearFigure:
    """The value of one measure for one year.

    Attributes:
        partial_note: In French, why the year is incomplete. Such a year is not compared with others.
    """

    year: int
    count: int
    source: str
    partial_note: str
    #: Changes in percent, to one decimal. None when there is no year to compare with.
    since_previous: Decimal | None
    since_first: Decimal | None

    @property
    def label(self):
        return f"{self.year} ({self.partial_note})" if self.partial_note else str(self.year)

    @property
    def since_previous_display(self) -> str:
        return "" if self.since_previous is None else format_percent(self.since_previous, signed=True)

    @property
    def since_first_display(self) -> str:
        return "" if self.since_first is None else format_percent(self.since_first, signed=True)


@dataclass(frozen=True)
class YearlySeries:
    measure: str
    years: list[YearFigure]

    @property
    def label(self):
        return Measure(self.measure).label

    @property
    def first(self) -> YearFigure | None:
        """Return the first complete year, which is the baseline of the comparisons."""
        return next((year for year in self.years if not year.partial_note), None)

    @property
    def last(self) -> YearFigure | None:
        """Return the last year that can be compared with the first."""
        return next((year for year in reversed(self.years) if year.since_first is not None), None)

    @property
    def sources(self) -> list[tuple[str, str]]:
        """Return (source, year or range of years) pairs, in chronological order."""
        by_source = defaultdict(list)
        for year in self.years:
            by_source[year.source].append(year.year)
        return [
            (source, str(years[0]) if len(years) == 1 else f"{years[0]}–{years[-1]}")
            for source, years in by_source.items()
        ]


def get_yearly_series() -> list[YearlySeries]:
    """Return a series for each measure that has data. A counted year overrides an entered one."""
    entered = get_entered_years()
    counted = get_measured_years()
    series = []
    for measure in Measure:
        figures = entered.get(measure, {}) | {
            year: (count, COUNTED_HERE, partial_note)
            for year, (count, partial_note) in counted.get(measure, {}).items()
        }
        if figures:
            series.append(YearlySeries(measure, _build_years(figures)))
    return series


def get_entered_years() -> dict[str, dict[int, tuple[int, str, str]]]:
    """Return the historical figures as {measure: {year: (value, source, partial-year note)}}.

    A whole-year figure is used if there is one. Otherwise the months are summed or averaged.
    """
    years: dict[str, dict[int, tuple[int, str, str]]] = defaultdict(dict)
    months = defaultdict(list)
    for figure in HistoricalFigure.objects.all():
        if figure.month:
            months[figure.measure, figure.year].append(figure)
        else:
            years[figure.measure][figure.year] = (figure.value, figure.source, "")
    for (measure, year), figures in months.items():
        total = sum(figure.value for figure in figures)
        value = round(total / len(figures)) if measure in AVERAGED_MEASURES else total
        sources = dict.fromkeys(figure.source for figure in figures)
        partial_note = (
            "" if len(figures) == 12 or measure in AVERAGED_MEASURES else f"{len(figures)} mois sur 12"
        )
        years[measure].setdefault(year, (value, ", ".join(sources), partial_note))
    return years


def _build_years(figures: dict[int, tuple[int, str, str]]) -> list[YearFigure]:
    baseline = None
    complete_years: dict[int, int] = {}
    years = []
    for year in sorted(figures):
        count, source, partial_note = figures[year]
        since_previous = None
        since_first = None
        if not partial_note:
            since_previous = get_percent_change(complete_years.get(year - 1), count)
            since_first = get_percent_change(baseline, count)
            complete_years[year] = count
            if baseline is None:
                baseline = count
        years.append(YearFigure(year, count, source, partial_note, since_previous, since_first))
    return years
