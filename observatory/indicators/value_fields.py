"""Form fields for an indicator value: one number, the two terms of a rate, or a mean and its sample size."""

from __future__ import annotations

from decimal import Decimal
from typing import TYPE_CHECKING, NamedTuple

from django import forms
from django.core.exceptions import ValidationError

from observatory.indicators.rules import RATIO_UNITS, Unit, Value

if TYPE_CHECKING:
    from observatory.indicators.models import Indicator


ONE_HUNDREDTH = Decimal("0.01")


class NumberField(forms.DecimalField):
    """An optional decimal field that accepts French notation: « 2 120 », « 21,5 »."""

    def __init__(self, label, max_value=10**9, **options):
        widget = forms.TextInput({"inputmode": "decimal", "autocomplete": "off"})
        limits = {"min_value": 0, "max_value": max_value, "decimal_places": 2}
        super().__init__(label=label, required=False, widget=widget, **limits, **options)

    def to_python(self, value):
        text = "" if value is None else str(value)
        without_spaces = "".join(text.split())
        return super().to_python(without_spaces.replace(",", "."))

    def clean(self, value):
        """Normalise zero, because databases reject a zero written as "0e999999"."""
        number = super().clean(value)
        return Decimal(0) if number == 0 else number

    def prepare_value(self, value):
        return format_plain_number(value) if isinstance(value, Decimal) else value


def format_plain_number(number: Decimal | None) -> str:
    """Format a number with a decimal comma, without thousands separators or trailing zeros."""
    if number is None:
        return ""
    text = f"{number.quantize(ONE_HUNDREDTH):f}"
    return text.rstrip("0").rstrip(".").replace(".", ",")


def is_mean(indicator: Indicator) -> bool:
    return indicator.unit in RATIO_UNITS and indicator.unit != Unit.PERCENT


class FieldNumbers(NamedTuple):
    """The numbers in the fields of `make_value_fields`."""

    first: Decimal | None
    second: Decimal | None


def make_value_fields(indicator: Indicator, year: int) -> dict[str, NumberField]:
    """Return the form fields for an indicator's value, by name: "first" and, for a ratio, "second"."""
    definition = indicator.get_definition(year)
    numerator_label = definition.numerator if definition else ""
    denominator_label = definition.denominator if definition else ""
    if is_mean(indicator):
        first = NumberField(
            "Moyenne, en jours" if indicator.unit == Unit.DAYS else "Moyenne", max_value=10**4
        )
    else:
        first = NumberField(numerator_label or "Nombre")
    if indicator.unit not in RATIO_UNITS:
        return {"first": first}
    return {"first": first, "second": NumberField(denominator_label or "Sur", max_value=10**7)}


def get_initial_numbers(indicator: Indicator, value: Value | None) -> FieldNumbers:
    """Return the initial values of the two fields for a stored value."""
    if value is None:
        return FieldNumbers(None, None)
    first = value.number(indicator.unit) if is_mean(indicator) else value.numerator
    return FieldNumbers(first, value.denominator)


def clean_indicator_value(
    indicator: Indicator, first: Decimal | None, second: Decimal | None
) -> Value | None:
    """Build a Value from the two fields, or return None if both are empty.

    Raises:
        ValidationError: A ratio lacks a term or has a zero denominator, or a percentage exceeds 100.
    """
    if first is None and second is None:
        return None
    if indicator.unit not in RATIO_UNITS:
        return Value(first)
    if first is None or not second:
        raise ValidationError("Indiquez les deux nombres. Le second doit être supérieur à zéro.")
    if indicator.unit == Unit.PERCENT and first > second:
        raise ValidationError("Le premier nombre ne peut pas dépasser le second.")
    numerator = (first * second).quantize(ONE_HUNDREDTH) if is_mean(indicator) else first
    return Value(numerator, second)
