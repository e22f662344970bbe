"""Pure rules for indicators."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from decimal import ROUND_HALF_UP, Decimal
from statistics import median
from typing import NamedTuple

from django.db.models import TextChoices

from cms.core.french import agree, format_count, format_percent

# Values and their formatting. A ratio keeps its numerator and denominator, so that ratios can be pooled.

#: A median of fewer values would let a contributor deduce the others.
MIN_MEDIAN_VALUES = 5
#: A larger relative change since last year requires an explanation.
LARGE_CHANGE_RATIO = Decimal("0.3")
#: No percentage is printed on a smaller base, where a single case weighs more than five points.
MIN_PERCENT_BASE = 20
NOT_COMPARABLE = "non comparable"
SERIES_BREAK = "rupture de série"


class Unit(TextChoices):
    COUNT = "nombre", "Nombre"
    PERCENT = "pourcentage", "Pourcentage"
    MEAN = "moyenne", "Moyenne"
    DAYS = "jours", "Délai moyen, en jours"
    EUROS = "euros", "Euros"


RATIO_UNITS = {Unit.PERCENT, Unit.MEAN, Unit.DAYS}
UNIT_SUFFIXES: dict[str, str] = {Unit.DAYS: " jours", Unit.EUROS: " €"}


class Value(NamedTuple):
    """The value of an indicator.

    Attributes:
        numerator: The count or amount. For a mean, it is the sum.
        denominator: None for a count or an amount.
    """

    numerator: Decimal
    denominator: Decimal | None = None

    def number(self, unit: str) -> Decimal | None:
        """Return the number to display (51.9 for 51.9%), or None for a ratio without a denominator."""
        if unit not in RATIO_UNITS:
            return Decimal(self.numerator)
        if not self.denominator:
            return None
        scale = 100 if unit == Unit.PERCENT else 1
        return Decimal(self.numerator) * scale / Decimal(self.denominator)


def pool_values(values: Collection[Value]) -> Value | None:
    """Sum numerators and denominators: 9/10 and 100/200 give 109/210. Return None for no values."""
    if not values:
        return None
    numerator = sum((value.numerator for value in values), Decimal(0))
    denominators = [value.denominator for value in values if value.denominator is not None]
    if len(denominators) < len(values):
        return Value(numerator)
    return Value(numerator, sum(denominators, Decimal(0)))


def round_value(number: Decimal | float, unit: str) -> Decimal:
    """Round half up, to the euro for an amount and otherwise to one decimal."""
    step = Decimal(1) if unit == Unit.EUROS else Decimal("0.1")
    return Decimal(number).quantize(step, ROUND_HALF_UP)


def format_indicator_value(number: Decimal | float | None, unit: str) -> str:
    """Format a number with its unit: « 49 120 », « 51,9 % », « 21 jours ». Return "" for None."""
    if number is None:
        return ""
    if unit == Unit.PERCENT:
        return format_percent(number)
    text = f"{round_value(number, unit):,f}".removesuffix(".0")
    return text.replace(",", "\u202f").replace(".", ",").replace("-", "−") + UNIT_SUFFIXES.get(unit, "")


def format_terms(value: Value | None, unit: str) -> str:
    """Return both terms of a ratio, « 154 sur 174 » or « 63 205 divisé par 3 254 », or ""."""
    if value is None or not value.denominator:
        return ""
    numerator = format_indicator_value(value.numerator, Unit.COUNT)
    denominator = format_indicator_value(value.denominator, Unit.COUNT)
    if unit == Unit.PERCENT:
        return f"{numerator} sur {denominator}"
    return f"{numerator} divisé par {denominator}"


def has_small_base(value: Value | None) -> bool:
    """Return whether a value is a ratio whose denominator is too small for a percentage."""
    return bool(value and value.denominator and value.denominator < MIN_PERCENT_BASE)


def format_value(value: Value | None, unit: str) -> str:
    """Format a value with its unit. A rate on a small base is given as its terms: « 8 sur 9 »."""
    if unit == Unit.PERCENT and has_small_base(value):
        return format_terms(value, unit)
    return format_indicator_value(value.number(unit) if value else None, unit)


def get_change(now: Decimal | None, before: Decimal | None, unit: str) -> Decimal | None:
    """Return the change to a tenth, in points for a percentage and otherwise in per cent, or None.

    It is computed from the two numbers as they are printed, so that a reader finds the same result.
    """
    if now is None or before is None:
        return None
    now = round_value(now, unit)
    before = round_value(before, unit)
    if unit == Unit.PERCENT:
        return round_value(now - before, Unit.MEAN)
    if not before:
        return None
    return round_value((now / before - 1) * 100, Unit.MEAN)


def format_difference(now: Decimal | None, before: Decimal | None, unit: str) -> str:
    """Format the signed difference of two numbers as they are printed. Return "" if one is unknown."""
    if now is None or before is None:
        return ""
    difference = round_value(now, unit) - round_value(before, unit)
    text = format_indicator_value(difference, unit)
    if abs(difference) < 2:
        text = text.removesuffix("s")  # In French, the plural begins at two.
    return f"+{text}" if difference > 0 else text


def format_indicator_change(change: Decimal | None, unit: str) -> str:
    """Format a change as « +15,3 % », « −2,1 points » or « stable ». Return "" for None."""
    if change is None:
        return ""
    if not change:
        return "stable"
    if unit != Unit.PERCENT:
        return format_percent(change, signed=True)
    suffix = agree(abs(change), " point", " points")
    return f"{change:+f}".replace("-", "−").replace(".", ",") + suffix


def is_large_change(now: Decimal | None, before: Decimal | None) -> bool:
    """Return whether a number differs from last year's by more than 30%."""
    return now is not None and before is not None and abs(now - before) > LARGE_CHANGE_RATIO * abs(before)


def anonymous_median(numbers: Collection[Decimal]) -> Decimal | None:
    """Return the median, or None if there are so few values that a contributor could deduce the others."""
    return median(numbers) if len(numbers) >= MIN_MEDIAN_VALUES else None


# The two values that a year-on-year change is computed from.

WHOLE_YEAR = 0
#: Recorded values by organisation (None for the region), then by quarter or WHOLE_YEAR.
Parts = dict[int | None, dict[int, Value]]


class YearOnYearComparison(NamedTuple):
    """Two values that cover equal periods and the same boards or organisations.

    Attributes:
        basis: What both are restricted to, in French. Empty when they are the totals of the two years.
    """

    now: Value
    before: Value
    basis: str = ""


def compare_parts(now: Parts, before: Parts, ended: Collection[int]) -> YearOnYearComparison | None:
    """Compare what the same organisations recorded for the same periods of two years.

    Args:
        ended: The periods of the later year that are over: quarters, and WHOLE_YEAR.
    """
    matched = {}
    for place in now.keys() & before.keys():
        if periods := now[place].keys() & before[place].keys() & set(ended):
            matched[place] = {WHOLE_YEAR} if WHOLE_YEAR in periods else periods
    values_now = []
    values_before = []
    for place, periods in matched.items():
        values_now += [now[place][period] for period in periods]
        values_before += [before[place][period] for period in periods]
    total_now = pool_values(values_now)
    total_before = pool_values(values_before)
    if total_now is None or total_before is None:
        return None
    basis = []
    if matched.keys() != now.keys() | before.keys():
        basis.append(
            f"pour les {len(matched)} mêmes structures" if len(matched) > 1 else "pour une structure"
        )
    if any(WHOLE_YEAR not in periods for periods in matched.values()):
        basis.append("sur les mêmes trimestres")
    return YearOnYearComparison(total_now, total_before, ", ".join(basis))


# Coverage: how much of the expected data a total is based on.


class Coverage(NamedTuple):
    """What a figure covers.

    Attributes:
        text: The full statement, printed with the source of the figure.
        limit: A few words that follow the figure wherever it is quoted, such as « 66 RCP sur 230 ».
            Empty when it covers the whole network for the whole year.
        has_gaps: Whether part of the year is missing from it.
        perimeter: The boards or organisations it covers. Empty when it covers them all.
    """

    text: str = ""
    limit: str = ""
    has_gaps: bool = False
    perimeter: frozenset = frozenset()


class ExpectedResponse(NamedTuple):
    """The response of one organisation that was asked for a value.

    Attributes:
        counted: Whether it gave a value.
        weight: Its activity in the previous year, or None if unknown.
    """

    counted: bool
    on_time: bool
    weight: int | None


def describe_response_rate(expected: Sequence[ExpectedResponse]) -> str:
    """Describe responses as « 31 réponses sur 35 (88,6 %), 80 % à temps, 78 % de l’activité ».

    An organisation of unknown activity gets the mean weight of the others. The share of activity is omitted
    when no weight is known, and every percentage when few were asked. The result is "" if nobody was asked.
    """
    if not expected:
        return ""
    asked = len(expected)
    counted = sum(1 for response in expected if response.counted)
    text = f"{format_count(counted, 'réponse')} sur {asked}"
    on_time = sum(1 for item in expected if item.on_time)
    if asked < MIN_PERCENT_BASE:
        return f"{text}, {on_time} à temps"
    text += f" ({format_percent(counted, asked)}), {format_percent(on_time, asked)} à temps"
    known = [response.weight for response in expected if response.weight is not None]
    if not sum(known):
        return text
    mean_weight = sum(known) / len(known)
    weights = [mean_weight if response.weight is None else response.weight for response in expected]
    covered = sum(weight for weight, response in zip(weights, expected, strict=True) if response.counted)
    return f"{text}, {format_percent(covered, sum(weights))} de l’activité"
