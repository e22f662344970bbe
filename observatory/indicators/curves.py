"""The curve of an indicator over the years.

A year takes some fifty queries to compute, so past years are read from `Indicator.yearly_values`.
"""

import re
from itertools import dropwhile

from observatory.indicators.figures import IndicatorFigure

CURVE_YEARS = 10
#: A value that can be drawn, unlike « masqué » or the terms of a rate on a small base, « 8 sur 9 ».
NUMBER_PATTERN = re.compile(r"(\d[\d\u202f,]*)(\s(%|€|jours))?")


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
        if match := NUMBER_PATTERN.fullmatch(text):
            points.append(
                {
                    "year": figure.year - age,
                    "text": match[0],
                    "number": match[1].replace("\u202f", "").replace(",", "."),
                    "is_comparable": is_comparable,
                }
            )
    return {
        "label": figure.indicator.label,
        "points": list(dropwhile(lambda point: point["number"] == "0", points)),
        "target": {"text": figure.target_text, "number": str(figure.target.number)}
        if figure.target
        else None,
    }
