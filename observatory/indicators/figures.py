"""The figures of a year: each with its source, what it stands on, last year's and its target."""

from collections import defaultdict
from dataclasses import dataclass, field
from decimal import Decimal

from django.utils.functional import cached_property

from observatory.indicators.models import Indicator, IndicatorValue
from observatory.indicators.rules import values
from observatory.indicators.rules.coverage import Expected, coverage_in_words
from observatory.indicators.rules.values import Value
from observatory.indicators.sources import SOURCES
from observatory.indicators.sources.year import Year
from observatory.returns.models import Return

Status = IndicatorValue.Status


@dataclass(frozen=True)
class Reading:
    """value: None where nothing is known. parts: of a pooled one, {key of an organisation: its Value}."""

    value: Value | None = None
    source: str = ""
    coverage: str = ""
    provisional: bool = False
    parts: dict = field(default_factory=dict)


def as_value(counted):
    """Of what a Source gives."""
    if counted is None:
        return None
    return Value(*map(Decimal, counted)) if isinstance(counted, tuple) else Value(Decimal(counted))


def replaced(total, counted, returned):
    """A total, in which what some 3Cs returned takes the place of what was counted for them."""
    taken = [as_value(counted[key]) for key in returned if key in counted]
    negative = [Value(*(one and -one for one in value)) for value in taken]
    return values.pooled([total, *negative, *returned.values()])


def of_lines(lines):
    """The Reading of the standing lines of one place: that of the year, else its quarters together."""
    if whole := [one for one in lines if not one.quarter]:
        return Reading(whole[-1].value, whole[-1].source, provisional=whole[-1].status == Status.PROVISIONAL)
    known = [one for one in lines if one.value]
    provisional = len(known) < 4 or any(one.status == Status.PROVISIONAL for one in known)
    return Reading(
        values.pooled([one.value for one in known]),
        lines[-1].source,
        f"{len(known)} trimestres sur 4",
        provisional,
    )


class Readings:
    """One year. Its queries depend on the sources that are read, not on the rows they count."""

    def __init__(self, year):
        self.year = Year(year)
        self._read = {}

    @cached_property
    def lines(self):
        """{key of an indicator: {key of an organisation, or None: its standing lines}}."""
        found = defaultdict(lambda: defaultdict(list))
        for one in (
            IndicatorValue.objects.standing().filter(year=self.year.number).exclude(status=Status.WITHDRAWN)
        ):
            found[one.indicator_id][one.organisation_id].append(one)
        return found

    @cached_property
    def _asked(self):
        """{key of an indicator: {key of an organisation: its last Return}}."""
        found = defaultdict(dict)
        returns = Return.objects.filter(collection__year=self.year.number).select_related("collection")
        for one in returns.order_by("pk").defer("cells", "comment"):
            for key in one.asked:
                found[key][one.organisation_id] = one
        return found

    def by_organisation(self, indicator):
        """{key of an organisation: Value}: what was counted for it, unless something else was recorded."""
        source = SOURCES.get(indicator.code)
        counted = source.by_centre(self.year) if source and source.by_centre else {}
        recorded = {key: of_lines(lines).value for key, lines in self.lines[indicator.pk].items() if key}
        return {key: as_value(one) for key, one in counted.items()} | {
            key: one for key, one in recorded.items() if one
        }

    def of(self, indicator):
        """The Reading of the region."""
        if indicator.pk not in self._read:
            self._read[indicator.pk] = self._of(indicator)
        return self._read[indicator.pk]

    def _of(self, indicator):
        lines, definition = self.lines[indicator.pk], indicator.definition_of(self.year.number)
        named = definition.source if definition else ""
        if lines.get(None):
            return of_lines(lines[None])
        source = SOURCES.get(indicator.code)
        value = as_value(source.read(self.year)) if source else None
        if value is None:
            return self._pooled(indicator, lines, "Données rendues" if source else named)
        coverage = source.coverage(self.year) if source.coverage else ""
        if source.by_centre and (
            returned := {key: one for key in lines if key and (one := of_lines(lines[key]).value)}
        ):
            value = replaced(value, source.by_centre(self.year), returned)
            coverage = f"{coverage}\u00a0; chiffre rendu par {len(returned)} 3C"
        return Reading(value, named, coverage, provisional=not self.year.is_over)

    def _pooled(self, indicator, lines, source):
        """« Non concerné » is expected of nobody; « non disponible » is a reply that lacks."""
        readings = {key: of_lines(its) for key, its in lines.items() if key}
        known = {key: one.value for key, one in readings.items() if one.value}
        apart = {key for key, its in lines.items() if key and its[-1].status == Status.NOT_CONCERNED}
        asked = [one for key, one in self._asked[indicator.pk].items() if key not in apart]
        expected = [Expected(one.organisation_id in known, one.is_on_time, one.weight) for one in asked]
        coverage = coverage_in_words(expected) or (f"{len(known)} structures" if known else "")
        provisional = any(one.collection.closed_on is None for one in asked) or any(
            one.provisional for one in readings.values()
        )
        return Reading(values.pooled(list(known.values())), source, coverage, provisional, known)


@dataclass(frozen=True)
class Figure:
    indicator: Indicator
    year: int
    reading: Reading
    earlier: Reading

    def _number(self, reading):
        return reading.value.number(self.indicator.unit) if reading.value else None

    @property
    def number(self):
        return self._number(self.reading)

    @property
    def text(self):
        return values.in_words(self.number, self.indicator.unit)

    @property
    def before(self):
        return values.in_words(self._number(self.earlier), self.indicator.unit)

    @property
    def is_broken(self):
        return self.indicator.breaks_in(self.year)

    @property
    def has_other_parts(self):
        """Whether others answered than last year: a missing reply must not read as a fall."""
        now, before = self.reading.parts, self.earlier.parts
        return bool(now and before) and now.keys() != before.keys()

    @property
    def move(self):
        readings = self.reading, self.earlier
        if self.has_other_parts:
            both = self.reading.parts.keys() & self.earlier.parts.keys()
            readings = [Reading(values.pooled([one.parts[key] for key in both])) for one in readings]
        return None if self.is_broken else values.move(*map(self._number, readings), self.indicator.unit)

    @property
    def change(self):
        if self.is_broken:
            return "rupture de série"
        said = values.move_in_words(self.move, self.indicator.unit)
        return f"{said} (mêmes structures)" if said and self.has_other_parts else said

    @property
    def target(self):
        return next((one for one in self.indicator.targets.all() if one.year == self.year), None)

    @property
    def target_text(self):
        return values.in_words(self.target.number, self.indicator.unit) if self.target else ""

    @property
    def outcome(self):
        """« atteinte », « non atteinte »; empty without a target or a value."""
        if self.target is None or self.number is None:
            return ""
        gap = values.rounded(self.number, self.indicator.unit) - self.target.number
        return "atteinte" if (gap <= 0 if self.indicator.lower_is_better else gap >= 0) else "non atteinte"


class Figures:
    """The indicators in use, for a year and the one before."""

    def __init__(self, year):
        self.year, self.now, self.before = year, Readings(year), Readings(year - 1)

    @cached_property
    def indicators(self):
        return list(Indicator.objects.filter(in_use=True).prefetch_related("definitions", "targets"))

    def of(self, indicator):
        return Figure(indicator, self.year, self.now.of(indicator), self.before.of(indicator))

    def all(self):
        return [self.of(one) for one in self.indicators]
