"""Rows of the activity charts, in the format of the `line_chart` template tag."""

from collections.abc import Mapping
from datetime import date

from cms.core.french import french_date
from observatory.activity.rules import FORTNIGHTS_PER_YEAR, first_day, last_day


def build_three_year_chart(totals: Mapping[int, int | None], last: int) -> list[list[str]]:
    """Return chart rows for the year that ends with fortnight `last` and for the two years before.

    `totals` is keyed by fortnight. A year without any data gets no line.
    """
    year = range(last - FORTNIGHTS_PER_YEAR + 1, last + 1)
    shifts = [
        shift
        for shift in (0, FORTNIGHTS_PER_YEAR, 2 * FORTNIGHTS_PER_YEAR)
        if any(totals.get(fortnight - shift) is not None for fortnight in year)
    ]
    labels = [_format_year_label(last - shift) for shift in shifts]
    rows = [["Quinzaine du", *labels]]
    for fortnight in year:
        cells = [_format_total(totals.get(fortnight - shift)) for shift in shifts]
        rows.append([_format_day(first_day(fortnight)), *cells])
    return rows


def build_history_chart(totals: Mapping[int, int | None], name: str) -> list[list[str]]:
    """Return chart rows for a single line, from the first fortnight of `totals` to the last."""
    fortnights = range(min(totals), max(totals) + 1)
    points = [
        [f"{first_day(fortnight):%d/%m/%y}", _format_total(totals.get(fortnight))] for fortnight in fortnights
    ]
    return [["Quinzaine du", name], *points]


def _format_day(day: date) -> str:
    return french_date(day, r"j\e\r N" if day.day == 1 else "j N")


def _format_total(total: int | None) -> str:
    return "" if total is None else str(total)


def _format_year_label(last: int) -> str:
    """Label the twelve months that end with a fortnight: « 2026 », or « 2025-26 » across two years."""
    first = last_day(last - FORTNIGHTS_PER_YEAR + 1).year
    end = first_day(last).year
    return str(end) if first == end else f"{first}-{end % 100:02}"
