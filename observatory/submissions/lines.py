"""The lines of a submission: each indicator with its entered, known and previous values."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal
from typing import TYPE_CHECKING

from observatory.indicators import rules, value_fields
from observatory.indicators.figures import Measurement, YearMeasurements
from observatory.indicators.models import Indicator, IndicatorValue
from observatory.indicators.rules import Value

if TYPE_CHECKING:
    from observatory.submissions.models import Submission


Status = IndicatorValue.Status
NO_VALUE_REASONS = [(status.value, status.label) for status in (Status.NOT_CONCERNED, Status.UNAVAILABLE)]


@dataclass
class SubmissionLine:
    """One indicator of a submission.

    Attributes:
        cell: The entry of Submission.cells, or None before anything was saved.
        known: The value that prefills the form. It covers all the tumour boards of the 3C for the whole year.
        earlier: The organisation's value for the previous year.
        median: The median of all organisations, if it can be shown anonymously.
        partial: What was counted when it covers less than `known` requires. It is only shown as a hint.
    """

    indicator: Indicator
    year: int
    cell: dict | None
    known: Value | None
    earlier: Value | None
    median: Decimal | None
    partial: Measurement | None

    def describe_choice(self, value: Value | None) -> str:
        if value is None:
            return ""
        return rules.format_indicator_value(value.number(self.indicator.unit), self.indicator.unit)

    @property
    def typed(self) -> value_fields.FieldNumbers:
        """The two numbers of the form: the saved ones, else those of the known value."""
        if self.cell is None:
            return value_fields.get_initial_numbers(self.indicator, self.known)
        first = Decimal(self.cell["first"]) if self.cell.get("first") else None
        second = Decimal(self.cell["second"]) if self.cell.get("second") else None
        return value_fields.FieldNumbers(first, second)

    @property
    def reason(self) -> str:
        return self.cell["reason"] if self.cell else ""

    @property
    def reason_text(self) -> str:
        """The explanation entered with the figure."""
        return self.cell["why"] if self.cell else ""

    @property
    def value(self) -> Value | None:
        """The entered value. Only read it once the form was submitted, because a draft is not validated."""
        return None if self.reason else value_fields.clean_indicator_value(self.indicator, *self.typed)

    @property
    def text(self) -> str:
        return Status(self.reason).label if self.reason else self.describe_choice(self.value)

    @property
    def before(self) -> str:
        """The previous year's value, formatted."""
        return self.describe_choice(self.earlier)

    def format_terms(self, value: Value | None) -> str:
        """Format the terms that follow a ratio, " (412 sur 640)", or a mean, " (sur 640)", else ""."""
        numbers = value_fields.get_initial_numbers(self.indicator, value)
        first = value_fields.format_plain_number(numbers.first)
        second = value_fields.format_plain_number(numbers.second)
        numerator = "" if value_fields.is_mean(self.indicator) else f"{first} "
        return f" ({numerator}sur {second})" if second else ""

    @property
    def before_with_terms(self) -> str:
        return self.before + self.format_terms(self.earlier)

    @property
    def details(self) -> str:
        definition = self.indicator.get_definition(self.year)
        changed = (
            "La définition a changé cette année. " if self.indicator.has_series_break_in(self.year) else ""
        )
        return changed + (definition.details if definition else "")

    @property
    def hint(self) -> str:
        if self.partial is None:
            return ""
        return (
            f"Le réseau n’a qu’un chiffre partiel : {self.describe_choice(self.partial.value)} "
            f"({self.partial.coverage.limit}). Indiquez celui de toute votre structure, pour l’année entière."
        )

    @property
    def median_text(self) -> str:
        return rules.format_indicator_value(self.median, self.indicator.unit)

    def is_large_change(self, value: Value | None) -> bool:
        """Return whether a value differs enough from the previous year's to need an explanation."""
        if not (value and self.earlier) or self.indicator.has_series_break_in(self.year):
            return False
        unit = self.indicator.unit
        return rules.is_large_change(value.number(unit), self.earlier.number(unit))


def get_submission_lines(submission: Submission) -> list[SubmissionLine]:
    year = submission.collection.year
    readings = YearMeasurements(year)
    previous_readings = YearMeasurements(year - 1)
    lines = []
    for indicator in Indicator.objects.filter(pk__in=submission.indicator_ids).prefetch_related(
        "definitions"
    ):
        values_by_organisation = readings.get_complete_values(indicator)
        numbers = [value.number(indicator.unit) for value in values_by_organisation.values()]
        earlier = previous_readings.get_complete_values(indicator).get(submission.organisation_id)
        known = values_by_organisation.get(submission.organisation_id)
        median = rules.anonymous_median([number for number in numbers if number is not None])
        partial = None if known else readings.by_organisation(indicator).get(submission.organisation_id)
        lines.append(
            SubmissionLine(
                indicator, year, submission.cells.get(indicator.code), known, earlier, median, partial
            )
        )
    return lines
