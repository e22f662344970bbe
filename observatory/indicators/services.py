"""Services that define indicators and record their values and targets."""

from __future__ import annotations

import csv
from decimal import Decimal
from itertools import pairwise
from pathlib import Path
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.core.locks import lock_record
from observatory.indicators.curves import CURVE_YEARS
from observatory.indicators.figures import IndicatorFigure, YearMeasurements, as_value
from observatory.indicators.rules import RATIO_UNITS, Value
from observatory.indicators.sources import INDICATOR_SOURCES, SNAPSHOT_CODES
from observatory.indicators.sources.care_offer import OPEN_TRIALS_CODE, count_open_trials_by_site
from observatory.indicators.sources.year import ReportingYear
from observatory.models import (
    Definition,
    Indicator,
    IndicatorValue,
    ObservatorySettings,
    OpenTrialCount,
    Target,
)
from observatory.reports.content import serialize_figure

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User


DEFAULT_INDICATORS_CSV = Path(__file__).parents[1] / "reference" / "indicators.csv"
FIRST_YEAR = 2000


@transaction.atomic
def install_default_indicators() -> None:
    """Create the built-in indicators that are missing, leaving existing ones unchanged."""
    ObservatorySettings.locked()
    existing_codes = set(Indicator.objects.values_list("code", flat=True))
    with DEFAULT_INDICATORS_CSV.open(encoding="utf-8") as file:
        rows = [row for row in csv.DictReader(file, delimiter=";") if row["code"] not in existing_codes]
    definitions = [{name: row.pop(name) for name in ("numerator", "denominator", "source")} for row in rows]
    flags = [dict.fromkeys(row.pop("flags").split(), True) for row in rows]
    created = Indicator.objects.bulk_create(
        Indicator(**row, **fields) for row, fields in zip(rows, flags, strict=True)
    )
    Definition.objects.bulk_create(
        Definition(indicator=indicator, version=1, from_year=FIRST_YEAR, **fields)
        for indicator, fields in zip(created, definitions, strict=True)
    )


@transaction.atomic
def add_definition(*, indicator: Indicator, user: User | None = None, **fields: object) -> None:
    """Add a new version of an indicator's definition.

    Raises:
        BusinessRuleError: A ratio has no denominator, or the definition equals the latest one.
    """
    lock_record(indicator)
    if indicator.unit in RATIO_UNITS and not fields.get("denominator"):
        raise BusinessRuleError("Indiquez le dénominateur.")
    last = Definition.objects.filter(indicator=indicator).order_by("-version").first()
    if last and all(getattr(last, name) == value for name, value in fields.items()):
        raise BusinessRuleError("Cette définition est identique à la précédente.")
    Definition.objects.create(indicator=indicator, version=last.version + 1 if last else 1, **fields)
    audit.record(indicator, "observatory.define", user=user)


@transaction.atomic
def record_value(
    *,
    indicator: Indicator,
    year: int,
    status: str,
    source: str,
    value: Value | None = None,
    organisation: Organisation | None = None,
    quarter: int = 0,
    comment: str = "",
    user: User | None = None,
) -> None:
    """Record a value as a new row that corrects the current one. Do nothing if they are identical.

    Args:
        organisation: None means the whole region.
        quarter: 1 to 4, or 0 for the whole year.
    """
    lock_record(indicator)
    lookup = {"indicator": indicator, "year": year, "organisation": organisation, "quarter": quarter}
    # A merge of organisations can leave two current rows, one of them withdrawn.
    current = IndicatorValue.objects.current().filter(**lookup)
    previous = current.exclude(status=IndicatorValue.Status.WITHDRAWN).last() or current.last()
    entered = (status, value, source, comment)
    if previous and entered == (previous.status, previous.value, previous.source, previous.comment):
        return
    numerator, denominator = value or (None, None)
    IndicatorValue.objects.create(
        **lookup, status=status, numerator=numerator, denominator=denominator, source=source, comment=comment,
        corrects=previous, recorded_by=user,
    )  # fmt: skip


@transaction.atomic
def set_target(
    *, indicator: Indicator, year: int, number: Decimal | None, user: User | None = None, **fields: object
) -> None:
    """Set the target of a year, or delete it if `number` is None.

    Changing the number clears the ARS and INCa validation dates, unless new dates are given.
    """
    lock_record(indicator)
    target = Target.objects.filter(indicator=indicator, year=year).first()
    if target is None:
        target = Target(indicator=indicator, year=year)
    before = target.number
    if before != number:
        for name in ("ars_on", "inca_on"):
            is_new_date = fields.get(name) not in (None, getattr(target, name))
            if not is_new_date:
                fields[name] = None
    for name, value in (fields | {"number": number}).items():
        setattr(target, name, value)
    if number is not None:
        target.save()
    elif target.pk:
        target.delete()
    audit.record(
        indicator, "observatory.target", changes={"target": [before, number]}, data={"year": year}, user=user
    )


@transaction.atomic
def snapshot_year_end_values() -> None:
    """In the first week of January, record for the past year the figures that cannot be computed later."""
    if today().month > 1 or today().day > 7:
        return
    now = ReportingYear(today().year)
    year = today().year - 1
    for indicator in Indicator.objects.filter(code__in=SNAPSHOT_CODES):
        if indicator.values.filter(year=year, organisation=None).exists():
            continue
        if value := as_value(INDICATOR_SOURCES[indicator.code].read(now)):
            record_value(
                indicator=indicator,
                year=year,
                status=IndicatorValue.Status.KNOWN,
                value=value,
                source=f"État du site au {french_date(today())}",
            )
        if value and indicator.code == OPEN_TRIALS_CODE:
            OpenTrialCount.objects.bulk_create(
                OpenTrialCount(year=year, site=site, count=count)
                for site, count in count_open_trials_by_site().items()
            )


def store_readings(*years: int) -> None:
    """Compute the readings that the dashboard and the page of a report reuse, ahead of the worker."""
    indicators = Indicator.objects.prefetch_related("definitions")
    for year in years:
        YearMeasurements(year).store(indicators)


def store_yearly_values(*conditions: Q) -> None:
    """Compute the indicators again for each year that a report's curves may show, and store what changed.

    Args:
        conditions: They select the indicators. By default, all are computed, and their readings are also
            kept for the dashboard and for the page of a report.
    """
    years = [YearMeasurements(year) for year in range(today().year - CURVE_YEARS - 2, today().year + 1)]
    indicators = Indicator.objects.filter(*conditions).distinct().prefetch_related("definitions", "targets")
    # This comes first, so that a value recorded meanwhile cannot be missed by readings that bear its number.
    if not conditions:
        for measurements in years:
            measurements.store(indicators)
    for indicator in indicators:
        values = {}
        for before, now in pairwise(years):
            figure = serialize_figure(IndicatorFigure(indicator, now, before))
            if figure["value"]:
                values[str(now.year.number)] = [figure["value"], figure["totals_comparable"]]
        if values != indicator.yearly_values:
            Indicator.objects.filter(pk=indicator.pk).update(yearly_values=values)
