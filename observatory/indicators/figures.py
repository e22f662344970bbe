"""The figures of a year, each with its source, its coverage, last year's value and its target."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import overload

from dateutil.relativedelta import relativedelta
from django.db.models import Max
from django.urls import reverse
from django.utils.functional import cached_property

from association.involvements.asking import Period
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.core import precomputed
from cms.core.french import format_count
from observatory.activity.rules import MIN_COVERAGE
from observatory.indicators import rules
from observatory.indicators.measurements import Measurement, build_reading, get_whole_year_values
from observatory.indicators.models import Indicator, IndicatorValue, Target, get_expected_organisations
from observatory.indicators.rules import (
    NOT_COMPARABLE,
    WHOLE_YEAR,
    Coverage,
    ExpectedResponse,
    Unit,
    Value,
    YearOnYearComparison,
    compare_parts,
    describe_response_rate,
)
from observatory.indicators.sources import INDICATOR_SOURCES, boards, get_first_recorded_year
from observatory.indicators.sources.results import Ratio
from observatory.indicators.sources.year import ReportingYear, get_recorded_lines
from observatory.indicators.value_fields import is_mean
from observatory.submissions.models import Submission


@overload
def as_value(total: int | Decimal | Ratio) -> Value: ...
@overload
def as_value(total: None) -> None: ...
def as_value(total: int | Decimal | Ratio | None) -> Value | None:
    """Convert the result of an IndicatorSource to a Value."""
    if total is None:
        return None
    if isinstance(total, Ratio):
        return Value(Decimal(total.numerator), Decimal(total.denominator))
    return Value(Decimal(total))


def _negate(value: Value) -> Value:
    denominator = None if value.denominator is None else -value.denominator
    return Value(-value.numerator, denominator)


def apply_submitted_values(
    total: Value, by_centre: Mapping[int, int | Ratio], submitted: Mapping[int, Value]
) -> Value:
    """Return a total in which the values submitted by some 3Cs replace those computed for them."""
    computed = [as_value(by_centre[key]) for key in submitted if key in by_centre]
    negative = [_negate(value) for value in computed]
    return rules.pool_values([total, *negative, *submitted.values()])


class YearMeasurements:
    """The values of all indicators for one year, loaded lazily.

    The number of queries depends on the sources that are read, not on the rows that they count.
    """

    def __init__(self, year: int) -> None:
        self.year = ReportingYear(year)
        self._read: dict[int, Measurement] = {}

    @cached_property
    def year_earlier(self) -> ReportingYear:
        """The year before, stopped on the same date as this one."""
        return ReportingYear(self.year.number - 1, until=self.year.day - relativedelta(years=1))

    @cached_property
    def _asked(self) -> dict[int, dict[int, Submission]]:
        """The Submission that asks for each indicator, by indicator id and then organisation id.

        When several collections ask for an indicator, one that nobody answered gives way to the others, and
        an organisation counts once, as on time if one of its answers was.
        """
        requests: dict[int, dict[int, Submission]] = defaultdict(dict)
        submissions = (
            Submission.objects.filter(collection__year=self.year.number, withdrawn_on=None)
            .select_related("collection")
            .order_by("pk")
            .defer("cells", "comment")
        )
        answered = {item.collection_id for item in submissions if item.submitted_on}
        covered = {
            key for item in submissions if item.collection_id in answered for key in item.indicator_ids
        }
        for submission in sorted(submissions, key=lambda item: item.is_on_time):
            for indicator_id in submission.indicator_ids:
                if submission.collection_id in answered or indicator_id not in covered:
                    requests[indicator_id][submission.organisation_id] = submission
        return requests

    @cached_property
    def _respondent_counts(self) -> dict[str, int]:
        """How many organisations of the region each kind of respondent stood for that year."""
        return {
            kind: get_expected_organisations(kind, self.year.day).count()
            for kind in Indicator.Respondents.values
        }

    @property
    def _stored_name(self) -> str:
        """The name of the stored readings. It changes when a value of the year is recorded or corrected."""
        last = IndicatorValue.objects.filter(year=self.year.number).aggregate(last=Max("pk"))["last"]
        return f"indicators:{self.year.number}:{last}"

    def store(self, indicators: Iterable[Indicator]) -> None:
        """Keep the readings of the computed indicators among these, for `reuse_stored()`."""
        name = self._stored_name  # It is read first, in case a value is recorded meanwhile.
        readings = {}
        for indicator in indicators:
            source = INDICATOR_SOURCES.get(indicator.code)
            if source and source.is_stored:
                readings[indicator.pk] = self.for_indicator(indicator)
        precomputed.store(name, readings, lifetime=timedelta(hours=2))

    def reuse_stored(self) -> datetime | None:
        """Take the readings that the worker stored, if any, and return their time for the screen to show."""
        stored = precomputed.load(self._stored_name)
        self._read |= stored.value or {}
        return stored.computed_at

    def by_organisation(self, indicator: Indicator) -> dict[int, Measurement]:
        """Map each organisation id to its recorded value, or else to the value computed for it."""
        source = INDICATOR_SOURCES.get(indicator.code)
        totals = source.by_centre(self.year) if source and source.by_centre else {}
        readings = {
            key: Measurement(as_value(total), coverage=self.year.cached(boards.get_coverage_by_centre)[key])
            for key, total in totals.items()
        }
        recorded = {
            key: build_reading(lines)
            for key, lines in self.year.cached(get_recorded_lines)[indicator.pk].items()
            if key
        }
        for key, reading in recorded.items():
            prefers_computed = reading.coverage.has_gaps and key in readings
            if reading.value and not prefers_computed:
                readings[key] = reading
        return readings

    def get_unallocated(self, indicator: Indicator) -> Decimal | None:
        """Return what a regional count exceeds its organisations' by, such as the boards without a 3C."""
        total = self.for_indicator(indicator).value
        if total is None or total.denominator is not None:
            return None
        return total.numerator - sum(
            item.value.numerator for item in self.by_organisation(indicator).values()
        )

    def get_complete_values(self, indicator: Indicator) -> dict[int, Value]:
        """Return the values that cover all the boards of their organisation for the whole year."""
        readings = self.by_organisation(indicator)
        return {key: reading.value for key, reading in readings.items() if not reading.coverage.limit}

    def for_indicator(self, indicator: Indicator) -> Measurement:
        """Return the regional reading of an indicator (cached)."""
        if indicator.pk not in self._read:
            self._read[indicator.pk] = self._compute_reading(indicator)
        return self._read[indicator.pk]

    def _compute_reading(self, indicator: Indicator) -> Measurement:
        lines = self.year.cached(get_recorded_lines)[indicator.pk]
        definition = indicator.get_definition(self.year.number)
        source_name = definition.source if definition else ""
        if lines.get(None):
            return build_reading(lines[None])
        source = INDICATOR_SOURCES.get(indicator.code)
        value = as_value(self.year.cached(source.read)) if source else None
        if source is None or value is None or self._is_zero_before_register(indicator, value):
            if source and lines:
                source_name = "Données transmises"
            return self._pool_submissions(indicator, lines, source_name)
        coverage = source.coverage(self.year) if source.coverage else Coverage()
        submitted = get_whole_year_values(lines) if source.by_centre else {}
        if source.by_centre and submitted:
            value = apply_submitted_values(value, source.by_centre(self.year, min_share=0), submitted)
            coverage = boards.get_coverage(self.year, returned_by=submitted)
        return Measurement(value, source_name, coverage, provisional=not self.year.is_over, is_counted=True)

    def _is_zero_before_register(self, indicator: Indicator, value: Value) -> bool:
        if value.numerator or value.denominator:
            return False
        return self.year.number < get_first_recorded_year(indicator.code, self.year)

    def _describe_few_respondents(self, indicator: Indicator, known: int, not_concerned: set[int]) -> str:
        """Return « 13 établissements sur 85 dans la région » if only part of them were asked, or else ""."""
        if not (known and indicator.requested_from):
            return ""
        in_region = self._respondent_counts[indicator.requested_from]
        asked = len(self._asked[indicator.pk]) or known + len(not_concerned)
        if asked >= MIN_COVERAGE * in_region:
            return ""
        is_centre = indicator.requested_from == Indicator.Respondents.CENTRES
        respondents = format_count(known, "centre" if is_centre else "établissement")
        return f"{respondents} sur {in_region - len(not_concerned)} dans la région"

    def _pool_submissions(
        self, indicator: Indicator, lines: Mapping[int | None, list[IndicatorValue]], source: str
    ) -> Measurement:
        """Pool the values submitted by organisations.

        « Non concerné » removes an organisation from those expected. « Non disponible » counts as a missing
        response.
        """
        readings = {key: build_reading(rows) for key, rows in lines.items() if key}
        known = {key: item.value for key, item in readings.items() if item.value}
        not_concerned = {
            key
            for key, rows in lines.items()
            if key and rows[-1].status == IndicatorValue.Status.NOT_CONCERNED
        }
        asked = [item for key, item in self._asked[indicator.pk].items() if key not in not_concerned]
        expected = [
            ExpectedResponse(item.organisation_id in known, item.is_on_time, item.weight) for item in asked
        ]
        limit = format_count(len(known), "structure") if known else ""
        text = describe_response_rate(expected) or limit
        all_replied = bool(expected) and all(item.counted for item in expected)
        if expected:
            replies = sum(1 for item in expected if item.counted)
            limit = "" if all_replied else f"{format_count(replies, 'réponse')} sur {len(expected)}"
        if few := self._describe_few_respondents(indicator, len(known), not_concerned):
            text = f"{text}. {few}" if expected else few
            limit = few
        has_gaps = any(readings[key].coverage.has_gaps for key in known)
        if has_gaps:
            text = ", ".join(filter(None, [text, "année incomplète"]))
            limit = ", ".join(filter(None, [limit, "année incomplète"]))
        perimeter = frozenset() if all_replied else frozenset(known)
        coverage = Coverage(text, limit, has_gaps, perimeter)
        is_collecting = any(submission.collection.closed_on is None for submission in asked)
        provisional = is_collecting or any(reading.provisional for reading in readings.values())
        parts: rules.Parts = {key: readings[key].parts[key] for key in known}
        return Measurement(rules.pool_values(list(known.values())), source, coverage, provisional, parts)


@dataclass(frozen=True)
class IndicatorFigure:
    """An indicator's value for one year, compared with the previous year."""

    indicator: Indicator
    current: YearMeasurements
    previous: YearMeasurements

    @property
    def year(self) -> int:
        return self.current.year.number

    @property
    def reading(self) -> Measurement:
        return self.current.for_indicator(self.indicator)

    @property
    def earlier(self) -> Measurement:
        return self.previous.for_indicator(self.indicator)

    def _number(self, reading: Measurement) -> Decimal | None:
        return reading.value.number(self.indicator.unit) if reading.value else None

    @property
    def number(self) -> Decimal | None:
        return self._number(self.reading)

    @property
    def text(self) -> str:
        return rules.format_value(self.reading.value, self.indicator.unit)

    @property
    def before(self) -> str:
        """The previous year's value, formatted."""
        return rules.format_value(self.earlier.value, self.indicator.unit)

    @property
    def has_series_break(self) -> bool:
        return self.indicator.has_series_break_in(self.year)

    @property
    def base(self) -> str:
        """What a ratio is computed on: « 154 sur 174 », or for a mean « Patients traités : 7 664 »."""
        value = self.reading.value
        definition = self.indicator.get_definition(self.year)
        if self.text and definition and is_mean(self.indicator):
            return f"{definition.denominator} : {rules.format_value(Value(value.denominator), Unit.COUNT)}"
        return "" if rules.has_small_base(value) else rules.format_terms(value, self.indicator.unit)

    @property
    def source_url(self) -> str:
        """The screen where a computed figure can be checked, or "" for a recorded one."""
        screen = INDICATOR_SOURCES[self.indicator.code].screen if self.reading.is_counted else ""
        if not screen:
            return ""
        if screen == "observatory_activity":
            return reverse(screen, query={"du": f"{self.year}-01-01", "au": f"{self.year}-12-31"})
        if self.indicator.code == "membres.signatures":
            year = Period(first_day=date(self.year, 1, 1), last_day=date(self.year, 12, 31))
            return build_list_url("organisation", Condition("signature", period=year))
        return reverse(screen)

    def explain_missing(self) -> str:
        """Say in French why the figure has no value."""
        year = self.current.year
        indicator = self.indicator
        source = INDICATOR_SOURCES.get(indicator.code)
        definition = indicator.get_definition(self.year)
        if year.cached(get_recorded_lines)[indicator.pk].get(None):
            return f"La saisie faite pour {self.year} ne donne pas de valeur."
        if source and source.explain:
            return source.explain(year)
        if source and definition:
            return f"Rien à compter pour {self.year} dans « {definition.source} ». Définition : {definition}."
        if indicator.requested_from:
            return f"Il se demande par une collecte : aucune réponse validée ne le donne pour {self.year}."
        return "Le site ne calcule pas ce chiffre : il se saisit chaque année."

    def _is_previous_year_partial(self) -> bool:
        """Tell whether the register began during the previous year and its count has more than doubled.

        The figures that come from the same meetings all follow the number of those meetings.
        """
        code = INDICATOR_SOURCES[self.indicator.code].counted_in or self.indicator.code
        if get_first_recorded_year(code, self.current.year) != self.year - 1:
            return False
        read = INDICATOR_SOURCES[code].read
        now = as_value(self.current.year.cached(read))
        before = as_value(self.previous.year.cached(read))
        return bool(now and before and now.numerator > 2 * before.numerator)

    @cached_property
    def comparison(self) -> YearOnYearComparison | None:
        """The two values to compare, or None if the years have no period and perimeter in common."""
        now = self.reading
        before = self.earlier
        year = self.current.year
        if self.has_series_break or now.value is None or before.value is None:
            return None
        if self._number(now) is None or self._number(before) is None:
            return None
        if now.parts.keys() & before.parts.keys():
            current_quarter = (year.day.month + 2) // 3
            ended = range(WHOLE_YEAR, 5) if year.is_over else range(1, current_quarter)
            return compare_parts(now.parts, before.parts, ended)
        if now.is_counted and before.is_counted and self._is_previous_year_partial():
            return None
        has_gaps = not year.is_over or now.coverage.has_gaps or before.coverage.has_gaps
        if not has_gaps and now.coverage.perimeter == before.coverage.perimeter:
            return YearOnYearComparison(now.value, before.value)
        if not (now.is_counted and before.is_counted):
            return None
        source = INDICATOR_SOURCES[self.indicator.code]
        if source.compare:
            return source.compare(year, self.previous.year)
        earlier = as_value(source.read(self.current.year_earlier)) if source.is_dated else None
        return YearOnYearComparison(now.value, earlier, "à la même date") if earlier else None

    @property
    def move(self) -> Decimal | None:
        """The change since the previous year, in points for a percentage and otherwise in per cent.

        It is None if the years cannot be compared, and for a ratio on a small base.
        """
        if self.comparison is None:
            return None
        if rules.has_small_base(self.comparison.now) or rules.has_small_base(self.comparison.before):
            return None
        unit = self.indicator.unit
        return rules.get_change(self.comparison.now.number(unit), self.comparison.before.number(unit), unit)

    @property
    def change(self) -> str:
        """The formatted change, or the reason why two known values are not compared.

        The change of a mean or of a small count is the difference of the printed values, « +2 »: a percentage
        of so small a number would mostly measure its rounding.
        """
        if self.has_series_break:
            return rules.SERIES_BREAK
        if self.comparison is None and self.text and self.before:
            return NOT_COMPARABLE if self.current.year.is_over else f"{NOT_COMPARABLE} (année en cours)"
        unit = self.indicator.unit
        if self.comparison and self.move:
            now = self.comparison.now
            before = self.comparison.before
            is_small_count = unit != Unit.PERCENT and before.numerator < rules.MIN_PERCENT_BASE
            if is_mean(self.indicator) or is_small_count:
                return rules.format_difference(now.number(unit), before.number(unit), unit)
        return rules.format_indicator_change(self.move, unit)

    @property
    def compared(self) -> str:
        """The values that the change comes from: « 110 contre 100, sur les mêmes trimestres »."""
        if self.comparison is None or self.move is None:
            return ""
        unit = self.indicator.unit
        now = rules.format_indicator_value(self.comparison.now.number(unit), unit)
        before = rules.format_indicator_value(self.comparison.before.number(unit), unit)
        numbers = f"{now} contre {before}"
        basis = self.comparison.basis
        return f"{numbers}, {basis}" if basis else f"{numbers} en {self.year - 1}"

    @property
    def target(self) -> Target | None:
        return next((target for target in self.indicator.targets.all() if target.year == self.year), None)

    @property
    def target_text(self) -> str:
        return rules.format_indicator_value(self.target.number, self.indicator.unit) if self.target else ""

    def meets_target(self, number: Decimal) -> bool:
        """Tell whether a number, as it is printed, meets the target of the year. It is False without one."""
        if self.target is None:
            return False
        gap = rules.round_value(number, self.indicator.unit) - self.target.number
        return gap <= 0 if self.indicator.lower_is_better else gap >= 0

    @property
    def outcome(self) -> str:
        """A French label that says whether the target is met. It is "" without a target or a value.

        The verdict is provisional when the value is, or when it covers only part of the network.
        """
        if self.target is None or self.number is None:
            return ""
        verdict = "atteinte" if self.meets_target(self.number) else "non atteinte"
        if not self.current.year.is_over:
            return f"{verdict} à ce jour"
        if self.reading.provisional or self.reading.coverage.limit:
            return f"{verdict}, provisoire"
        return verdict


class YearlyFigures:
    """The figures of all indicators in use, for a year and the previous one."""

    def __init__(self, year: int) -> None:
        self.year = year
        self.now = YearMeasurements(year)
        self.before = YearMeasurements(year - 1)

    @cached_property
    def indicators(self) -> list[Indicator]:
        return list(Indicator.objects.filter(in_use=True).prefetch_related("definitions", "targets"))

    def all(self) -> list[IndicatorFigure]:
        return [IndicatorFigure(indicator, self.now, self.before) for indicator in self.indicators]
