"""The curve of an indicator over the years.

A year takes some fifty queries to compute, so past years are read from `Indicator.yearly_values`.
"""

import re
from decimal import Decimal
from itertools import dropwhile

from observatory.indicators import rules
from observatory.indicators.figures import IndicatorFigure

CURVE_YEARS = 10
#: How far the change of two totals may be from the change that is stated, in per cent or in points.
MAX_SLOPE_GAP = 2
#: A value that can be drawn, unlike « masqué » or the terms of a rate on a small base, « 8 sur 9 ».
NUMBER_PATTERN = re.compile(r"(\d[\d\u202f,]*)(\s(%|€|jours))?")


def _make_point(year: int, text: str, is_comparable: bool) -> dict | None:
    match = NUMBER_PATTERN.fullmatch(text)
    if match is None:
        return None
    number = match[1].replace("\u202f", "").replace(",", ".")
    return {"year": year, "text": text, "number": number, "is_comparable": is_comparable}


def get_curve(figure: IndicatorFigure, *latest: str) -> dict:
    """Return the curve that ends in a figure's year, as the `year_curve` tag and an edition take it.

    It starts at its first value other than zero. Numbers are strings, which JSON gives back unchanged.

    Args:
        latest: The formatted values of that year, of the year before and so on. They replace the stored ones.
    """
    points = []
    for age in reversed(range(CURVE_YEARS)):
        text, is_comparable = figure.indicator.yearly_values.get(str(figure.year - age), ("", False))
        if age < len(latest):
            text = latest[age]
        if point := _make_point(figure.year - age, text, is_comparable):
            points.append(point)
    return {
        "label": figure.indicator.label,
        "points": list(dropwhile(lambda point: point["number"] == "0", points)),
        "target": {"text": figure.target_text, "number": str(figure.target.number)}
        if figure.target
        else None,
    }


def match_stated_change(curve: dict, figure: IndicatorFigure) -> dict:
    """Return a curve whose last slope says the same as the change that is printed beside it.

    The change may come from what two years have in common, while their totals go another way. The curve is
    then made of the two values compared. It shows the target only if it meets it as
    the total does.
    """
    comparison = figure.comparison
    if comparison is None or figure.move is None or len(curve["points"]) < 2:
        return curve
    unit = figure.indicator.unit
    *older, last = curve["points"]
    total = Decimal(last["number"])
    slope = rules.get_change(total, Decimal(older[-1]["number"]), unit)
    if not comparison.basis or slope == figure.move:
        return curve | {"points": [*older, last | {"is_comparable": True}]}
    if slope is not None and slope * figure.move > 0 and abs(slope - figure.move) <= MAX_SLOPE_GAP:
        return curve
    before = _make_point(figure.year - 1, rules.format_value(comparison.before, unit), is_comparable=False)
    now = _make_point(figure.year, rules.format_value(comparison.now, unit), is_comparable=True)
    if before is None or now is None:
        return curve
    target = curve["target"]
    if figure.target and figure.meets_target(Decimal(now["number"])) != figure.meets_target(total):
        target = None
    return curve | {"points": [before, now], "target": target}
