"""The figures of the traffic report for a period, computed in a constant number of queries."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from datetime import date
from itertools import groupby

from dateutil.relativedelta import relativedelta
from django.db.models import Model, QuerySet, Sum
from django.http import HttpRequest
from django.utils import timezone
from django.utils.formats import date_format
from wagtail.models import Page

from cms.site.traffic.downloads import LINK_KIND_CODE, SCANNED_LINK_KIND_CODE, get_download_kinds
from cms.site.traffic.models import Downloads, HistoricalFigure, MonthlyVisitors, PageVisits

DELETED_PAGES_LABEL = "Pages supprimées depuis"
DELETED_FILE_LABEL = "supprimé depuis"


@dataclass(frozen=True)
class MonthRange:
    """A range of whole months. Both bounds are the first day of a month, and the end is excluded."""

    label: str
    start: date
    end: date


@dataclass(frozen=True)
class MonthTotals:
    """The totals of one month.

    Attributes:
        first: The first day of the month.
        sources: The sources of the figures entered by hand. Empty if this site counted them all.
    """

    first: date
    visits: int
    downloads: int
    visitors: int
    sources: tuple[str, ...] = ()

    @property
    def label(self):
        return date_format(self.first, "F Y")


@dataclass(frozen=True)
class MonthBar:
    """One month in a bar chart."""

    label: str
    count: int


@dataclass(frozen=True)
class RankedItem:
    """A page or a file with its number of visits or downloads. The kind is empty for a page."""

    title: str
    url: str
    count: int
    kind: str = ""


def get_recent_period(month_count: int, label: str) -> MonthRange:
    """Return the period made of the latest months, including the current one."""
    first = timezone.localdate().replace(day=1)
    return MonthRange(label, first + relativedelta(months=1 - month_count), first + relativedelta(months=1))


def get_year_period(number: int) -> MonthRange:
    return MonthRange(str(number), date(number, 1, 1), date(number + 1, 1, 1))


def get_years_with_monthly_data() -> list[int]:
    """Return the years that have monthly figures, counted or entered, and the current one, latest first."""
    entered = HistoricalFigure.objects.filter(month__gt=0).values_list("year", flat=True)
    years = {*_sum_by_year(PageVisits, "day"), *_sum_by_year(Downloads, "month"), *entered}
    return sorted(years | {timezone.localdate().year}, reverse=True)


def get_monthly_totals(period: MonthRange) -> list[MonthTotals]:
    """Return the totals of each month of the period up to the current one, including empty months.

    A figure entered by hand is used only where this site counted nothing for that measure and month.
    """
    counted = {
        "visits": _sum_by_month(_filter_by_period(period, PageVisits, "day"), "day"),
        "downloads": _sum_by_month(_filter_by_period(period, Downloads, "month"), "month"),
        "visitors": dict(
            _filter_by_period(period, MonthlyVisitors, "month").values_list("month", "estimate")
        ),
    }
    entered = _get_entered_figures(period)
    totals = []
    month = period.start
    while month < min(period.end, timezone.localdate().replace(day=1) + relativedelta(months=1)):
        values = {measure: counts.get(month) for measure, counts in counted.items()}
        fallbacks = {
            measure: entered[measure, month]
            for measure, value in values.items()
            if value is None and (measure, month) in entered
        }
        values |= {measure: figure.value for measure, figure in fallbacks.items()}
        sources = tuple(dict.fromkeys(figure.source for figure in fallbacks.values()))
        totals.append(
            MonthTotals(month, **{name: value or 0 for name, value in values.items()}, sources=sources)
        )
        month += relativedelta(months=1)
    return totals


def _get_entered_figures(period: MonthRange) -> dict[tuple[str, date], HistoricalFigure]:
    """Return the monthly historical figures of the period's years, by (measure, first day of the month)."""
    figures = HistoricalFigure.objects.filter(
        month__gt=0, year__gte=period.start.year, year__lte=period.end.year
    )
    return {(figure.measure, date(figure.year, figure.month, 1)): figure for figure in figures}


def get_visit_bars(months: list[MonthTotals]) -> list[MonthBar]:
    return [MonthBar(month.label, month.visits) for month in months]


def get_visitor_bars(months: list[MonthTotals]) -> list[MonthBar]:
    """Return a bar for each month that has visitors. The current month is labelled as incomplete."""
    this_month = timezone.localdate().replace(day=1)
    return [
        MonthBar(f"{month.label} (en cours)" if month.first == this_month else month.label, month.visitors)
        for month in months
        if month.visitors
    ]


def get_entered_sources(months: list[MonthTotals]) -> list[tuple[str, str]]:
    """Return (source, comma-separated months) for the figures entered by hand, in month order."""
    labels_by_source = defaultdict(list)
    for month in months:
        for source in month.sources:
            labels_by_source[source].append(month.label)
    return [(source, ", ".join(labels)) for source, labels in labels_by_source.items()]


def get_most_visited(period: MonthRange, request: HttpRequest) -> list[RankedItem]:
    """Return every page visited in the period, the most visited first."""
    visited = _filter_by_period(period, PageVisits, "day").values_list("page").annotate(total=Sum("count"))
    counts = list(visited.order_by("-total", "page"))
    pages = {page.pk: page for page in Page.objects.filter(pk__in=[pk for pk, _ in counts if pk])}
    return [RankedItem(*_get_title_and_url(pages.get(pk), request), count) for pk, count in counts]


def _get_title_and_url(page: Page | None, request: HttpRequest) -> tuple[str, str]:
    if page is None:
        return DELETED_PAGES_LABEL, ""
    return page.title, (page.get_url(request) or "") if page.live else ""


def get_most_downloaded(period: MonthRange) -> list[RankedItem]:
    """Return every file downloaded in the period, the most downloaded first."""
    counts = list(
        _filter_by_period(period, Downloads, "month")
        .values_list("kind", "object_id")
        .annotate(total=Sum("count"))
        .order_by("-total", "kind", "object_id")
    )
    download_kinds = get_download_kinds()
    ids_by_kind = defaultdict(set)
    for kind, pk, _ in counts:
        ids_by_kind[kind].add(pk)
    titles = {
        kind: download_kinds[kind].get_titles(ids)
        for kind, ids in ids_by_kind.items()
        if kind in download_kinds
    }
    ranked = []
    for kind, pk, count in counts:
        label = download_kinds[kind].label if kind in download_kinds else kind
        title, url = titles.get(kind, {}).get(pk, (f"{label} n° {pk}, {DELETED_FILE_LABEL}", ""))
        ranked.append(RankedItem(title, url, count, label))
    return ranked


def get_measured_years() -> dict[str, dict[int, tuple[int, str]]]:
    """Return the yearly figures counted by this site, as {measure: {year: (value, partial-year note)}}.

    The visitors figure is the mean of the completed months. The note is « en cours » for the current year, «
    depuis avril » or similar for the year when counting began, and empty for a full year.
    """
    measure = HistoricalFigure.Measure
    this_month = timezone.localdate().replace(day=1)
    past_months = MonthlyVisitors.objects.filter(month__lt=this_month).values_list("month", "estimate")
    months = defaultdict(list)
    for month, estimate in past_months:
        months[month.year].append(estimate)
    return {
        measure.VISITORS: {
            number: (round(sum(estimates) / len(estimates)), "") for number, estimates in months.items()
        },
        measure.VISITS: _sum_by_year(PageVisits, "day"),
        measure.DOWNLOADS: _sum_by_year(Downloads, "month"),
    }


def _get_rows(model: type[Model]) -> QuerySet:
    """Return the rows of a table of counts, without the clicks of newsletters."""
    rows = model.objects.all()
    return rows.exclude(kind__in=(LINK_KIND_CODE, SCANNED_LINK_KIND_CODE)) if model is Downloads else rows


def _filter_by_period(period: MonthRange, model: type[Model], date_field: str) -> QuerySet:
    return _get_rows(model).filter(**{f"{date_field}__gte": period.start, f"{date_field}__lt": period.end})


def _sum_by_month(rows: QuerySet, date_field: str) -> dict[date, int]:
    """Return the total of each month, by its first day and in order.

    The database only groups by day, because SQLite would call Python to truncate the date of every row.
    """
    totals: dict[date, int] = defaultdict(int)
    for day, total in rows.values_list(date_field).annotate(Sum("count")).order_by(date_field):
        totals[day.replace(day=1)] += total
    return totals


def _sum_by_year(model: type[Model], date_field: str) -> dict[int, tuple[int, str]]:
    months = _sum_by_month(_get_rows(model), date_field)
    totals = {}
    for number, (first, *others) in groupby(months, key=lambda month: month.year):
        partial_note = "" if totals or first.month == 1 else f"depuis {date_format(first, 'F')}"
        if number == timezone.localdate().year:
            partial_note = "en cours"
        totals[number] = (sum(months[month] for month in (first, *others)), partial_note)
    return totals
