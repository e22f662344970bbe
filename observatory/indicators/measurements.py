"""The value of an indicator for one year, and the values that users recorded for it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from cms.core.french import format_count
from observatory.indicators import rules
from observatory.indicators.models import IndicatorValue
from observatory.indicators.rules import WHOLE_YEAR, Coverage, Parts, Value


@dataclass(frozen=True)
class Measurement:
    """The value of an indicator for one year, or None, with its coverage.

    Attributes:
        parts: The recorded values that it adds up.
        is_counted: Whether a Source computed it, as opposed to a user recording it.
    """

    value: Value | None = None
    source: str = ""
    coverage: Coverage = field(default_factory=Coverage)
    provisional: bool = False
    parts: Parts = field(default_factory=dict)
    is_counted: bool = False


def build_reading(lines: Sequence[IndicatorValue]) -> Measurement:
    """Build a Measurement from one organisation's current rows: the yearly one, or the pooled quarters."""
    place = lines[-1].organisation_id
    periods = {line.quarter: line.value for line in lines if line.value}
    if yearly_rows := [row for row in lines if not row.quarter]:
        line = yearly_rows[-1]
        return Measurement(
            line.value,
            line.source,
            provisional=line.status == IndicatorValue.Status.PROVISIONAL,
            parts={place: periods},
        )
    total = rules.pool_values(list(periods.values()))
    has_gaps = len(periods) < 4
    text = f"{format_count(len(periods), 'trimestre')} sur 4"
    coverage = Coverage(text, limit=text if has_gaps else "", has_gaps=has_gaps)
    provisional = has_gaps or any(line.status == IndicatorValue.Status.PROVISIONAL for line in lines)
    if total is not None and not has_gaps:
        periods[WHOLE_YEAR] = total
    return Measurement(total, lines[-1].source, coverage, provisional, parts={place: periods})


def get_whole_year_values(lines: Mapping[int | None, list[IndicatorValue]]) -> dict[int, Value]:
    """Return what each organisation (by id) declared for a whole year. Only that replaces its counts."""
    readings = {key: build_reading(rows) for key, rows in lines.items() if key}
    return {key: item.value for key, item in readings.items() if item.value and not item.coverage.has_gaps}
