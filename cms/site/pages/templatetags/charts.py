"""Template tags for server-rendered charts: an SVG without styles or scripts, with its data table."""

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import pairwise
from zlib import crc32

from django import template

from cms.core.curve_scale import get_curve_scale
from cms.site.pages import rules

register = template.Library()

#: The height in pixels of one bar with its label. Only widths are responsive.
BAR_ROW_HEIGHT = 46
#: Heights in pixels in a line chart: the top margin, the plot area, and the x-axis labels below it.
TOP_MARGIN = 14
PLOT_HEIGHT = 220
X_AXIS_HEIGHT = 34
#: Percentages of the width: for the y-axis labels on the left, and for the margin on the right.
LEFT_MARGIN_PERCENT = 13
RIGHT_MARGIN_PERCENT = 4
#: How many x-axis labels, and how many characters in total, fit side by side on a phone.
MAX_AXIS_LABELS = 6
MAX_AXIS_CHARACTERS = 28
#: In a curve over the years, the pixels from the top to the axis, and from the axis to the highest value.
CURVE_AXIS = 96
CURVE_HEIGHT = 72


@dataclass(frozen=True)
class ChartBar:
    """One bar of a chart whose values are not shares of a total."""

    label: str
    count: Decimal
    percent: None = None


@register.inclusion_tag("components/bar_chart.html")
def bar_chart(
    key: str,
    title: str,
    parts: Sequence,
    unit: str = "personnes",
    shares: bool = True,
    head: str = "",
    scale: int = 0,
) -> dict:
    """Render a horizontal bar chart with its data table.

    Bars are scaled to the longest one, so that small values can be told apart.

    Args:
        key: An identifier that is unique on the page.
        parts: Objects with label, count and percent. percent is None for a part excluded from the shares.
        shares: Whether the parts add up to a whole.
        head: The header of the label column. It defaults to the title.
        scale: The count that fills the track, in place of the longest bar.
    """
    max_count = scale or max((part.count for part in parts), default=0)
    bars = [
        {
            "label": part.label,
            "count": part.count,
            "percent": part.percent,
            "text_y": index * BAR_ROW_HEIGHT + 17,
            "bar_y": index * BAR_ROW_HEIGHT + 25,
            "width": f"{part.count * 100 / max_count:.1f}" if max_count else "0",
        }
        for index, part in enumerate(parts)
    ]
    return {
        "key": key,
        "title": title,
        "bars": bars,
        "height": max(len(bars) * BAR_ROW_HEIGHT, 1),
        "total": sum(part.count for part in parts),
        "left_out": [part.label for part in parts if shares and part.percent is None and part.count],
        "unit": unit,
        "shares": shares,
        "head": head or title,
    }


@register.inclusion_tag("components/line_chart.html")
def line_chart(
    key: str, title: str, rows: Sequence[Sequence[str]], provisional: int = 0, latest_first: bool = False
) -> dict:
    """Render a line chart of one or more series with its data table. Only the width is responsive.

    Args:
        key: An identifier that is unique on the page.
        rows: A header row (the x-axis title, then each series' name), then one row per point (its label, then
            its values).
        provisional: How many of the last points may still change. Their area is hatched.
        latest_first: Reverse the order of the table's rows.
    """
    headers = rows[0]
    points = rows[1:]
    series = [[rules.parse_number(row[column]) for row in points] for column in range(1, len(headers))]
    ticks = rules.get_axis_ticks([number for line in series for number in line if number is not None])
    xs = [_get_x(index, len(points)) for index in range(len(points))]
    marks = [{"value": tick, "y": _get_y(tick, ticks), "is_zero": tick == 0} for tick in ticks]
    labels = [
        {"text": points[index][0], "x": xs[index], "anchor": _get_text_anchor(index, len(points))}
        for index in _get_labelled_indexes([row[0] for row in points])
    ]
    lines = [
        {
            "number": index,
            "name": headers[index],
            "segments": _get_segments(xs, numbers, ticks),
        }
        for index, numbers in enumerate(series, start=1)
    ]
    table_rows = [
        {
            "label": row[0],
            "numbers": [rules.parse_number(cell) for cell in row[1:]],
            "provisional": index >= len(points) - provisional,
        }
        for index, row in enumerate(points)
    ]
    if latest_first:
        table_rows.reverse()
    return {
        "key": key,
        "title": title,
        "height": TOP_MARGIN + PLOT_HEIGHT + X_AXIS_HEIGHT,
        "left": LEFT_MARGIN_PERCENT,
        "right": 100 - RIGHT_MARGIN_PERCENT,
        "labels_y": TOP_MARGIN + PLOT_HEIGHT + 24,
        "marks": marks,
        "labels": labels,
        "lines": lines,
        "hatched": _get_hatched_area(provisional, len(points)),
        "heads": headers,
        "points": table_rows,
    }


@register.inclusion_tag("components/year_curve.html")
def year_curve(curve: dict) -> dict:
    """Render a small curve over the years, with its values in place of an axis.

    Args:
        curve: Its "label", its "target" or None, and at least two "points", oldest first. The target and each
            point have a "text" and a "number". A point also has a "year" and "is_comparable", without which
            the line that leads to it is dotted.
    """
    marks = list(curve["points"])
    if curve["target"]:
        marks.append(curve["target"])
    bottom, top = get_curve_scale(curve)
    heights = [(float(mark["number"]) - bottom) / (top - bottom) for mark in marks]
    ys = [round(CURVE_AXIS - CURVE_HEIGHT * height) for height in heights]
    first = curve["points"][0]["year"]
    last = curve["points"][-1]["year"]
    dots = [
        point | {"x": f"{100 * (point['year'] - first) / (last - first):.1f}", "y": y}
        for point, y in zip(curve["points"], ys, strict=False)
    ]
    return {
        "curve": curve,
        "dots": dots,
        "segments": list(pairwise(dots)),
        "axis": CURVE_AXIS,
        "target_y": ys[-1],
    }


@register.inclusion_tag("components/pasted_chart.html")
def pasted_chart(title: str, kind: str, rows: list[list[str]]) -> dict:
    """Render an editor's pasted table as a "bars" or "lines" chart, or nothing if it has no data yet."""
    drawable = len(rows) > 1 and len(rows[0]) > 1
    key = f"graphique-{crc32(repr((title, rows)).encode()):x}"
    context = {"key": key, "title": title, "rows": rows}
    if not drawable:
        return context | {"kind": "", "parts": [], "head": "", "unit": ""}
    head, unit = rows[0][:2]
    parts = [ChartBar(label, rules.parse_number(value) or Decimal(0)) for label, value, *_ in rows[1:]]
    return context | {"kind": kind, "parts": parts, "head": head, "unit": unit}


def _get_x(index: int, count: int) -> str:
    """Return a point's horizontal position, as a percentage of the width."""
    share = Decimal(index) / (count - 1) if count > 1 else Decimal("0.5")
    return f"{LEFT_MARGIN_PERCENT + share * (100 - LEFT_MARGIN_PERCENT - RIGHT_MARGIN_PERCENT):.2f}"


def _get_hatched_area(provisional: int, count: int) -> dict[str, str] | None:
    """Return the rectangle after the last confirmed point, or None if no point is provisional."""
    if not provisional:
        return None
    x = _get_x(max(count - provisional - 1, 0), count)
    return {
        "x": x,
        "width": f"{100 - RIGHT_MARGIN_PERCENT - Decimal(x):.2f}",
        "y": str(TOP_MARGIN),
        "height": str(PLOT_HEIGHT),
    }


def _get_y(number: Decimal, ticks: Sequence[Decimal]) -> str:
    """Return a value's vertical position, in pixels from the top."""
    low = ticks[0]
    high = ticks[-1]
    return f"{TOP_MARGIN + PLOT_HEIGHT * (high - number) / (high - low):.1f}"


def _get_segments(
    xs: Sequence[str], numbers: Sequence[Decimal | None], ticks: Sequence[Decimal]
) -> list[tuple[str, str, str, str]]:
    """Return the (x1, y1, x2, y2) segments between consecutive points.

    A missing value leaves a gap. An isolated point is a zero-length segment, drawn as a dot.
    """
    dots = [(x, _get_y(n, ticks) if n is not None else None) for x, n in zip(xs, numbers, strict=True)]
    lines = []
    joined = set()
    for (x1, y1), (x2, y2) in pairwise(dots):
        if y1 is not None and y2 is not None:
            lines.append((x1, y1, x2, y2))
            joined.update([x1, x2])
    return lines + [(x, y, x, y) for x, y in dots if y is not None and x not in joined]


def _get_labelled_indexes(labels: Sequence[str]) -> list[int]:
    """Return the indexes of the points labelled on the x-axis: evenly spaced, first and last included."""
    count = len(labels)
    max_length = max(map(len, labels), default=0)
    label_count = min(count, MAX_AXIS_LABELS, max(MAX_AXIS_CHARACTERS // max(max_length, 1), 2))
    return sorted(
        {round(position * (count - 1) / max(label_count - 1, 1)) for position in range(label_count)}
    )


def _get_text_anchor(index: int, count: int) -> str:
    if count > 1 and index == 0:
        return "start"
    if count > 1 and index == count - 1:
        return "end"
    return "middle"
