"""Pure rules for tumour board activity: fortnights and detection of drops."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import ROUND_DOWN
from functools import cache
from math import inf, log, sqrt
from statistics import median, median_high
from typing import NamedTuple

from django.db.models import TextChoices

from association.records.working_days import is_working_day
from cms.core.french import format_percent, format_thousands, french_date

# A fortnight is a block of 14 days, numbered from Monday 7 January 2019. The series of Grosclaude et al.
# (Bull Cancer 2020, doi 10.1016/j.bulcan.2020.05.001) starts on that day, and the first lockdown starts a
# block. Fortnight numbers are never displayed. Yearly totals are computed from dates, not from fortnights.

FIRST_FORTNIGHT_START = date(2019, 1, 7)
FORTNIGHT_DAYS = 14
#: 26 fortnights make 364 days, so compared periods fall on the same weekdays.
FORTNIGHTS_PER_YEAR = 26
#: The first lockdown (decree 2020-260), both days included. It is never used as a reference period.
FIRST_LOCKDOWN_PERIOD = (date(2020, 3, 16), date(2020, 5, 10))


def get_fortnight(day: date) -> int:
    """Return the number of the fortnight that contains a day (negative before 7 January 2019)."""
    return (day - FIRST_FORTNIGHT_START).days // FORTNIGHT_DAYS


def first_day(fortnight: int) -> date:
    return FIRST_FORTNIGHT_START + timedelta(days=FORTNIGHT_DAYS * fortnight)


def last_day(fortnight: int) -> date:
    return first_day(fortnight) + timedelta(days=FORTNIGHT_DAYS - 1)


def get_last_ended_fortnight(day: date, delay: int = 1) -> int:
    """Return the latest fortnight whose last day is at least `delay` days before `day`."""
    return get_fortnight(day - timedelta(days=delay - 1)) - 1


def get_overlapping_fortnights(first: date, last: date) -> range:
    """Return the fortnights that overlap a period, both ends included."""
    return range(get_fortnight(first), get_fortnight(last) + 1)


def get_days_mask(fortnight: int, first: date, last: date) -> int:
    """Return a bitmask of the fortnight's days that fall in a period. The lowest bit is its first Monday."""
    start = first_day(fortnight)
    return sum(
        1 << offset for offset in range(FORTNIGHT_DAYS) if first <= start + timedelta(days=offset) <= last
    )


def get_span_mask(first: date, last: date, *, origin: date) -> int:
    """Return a bitmask of the days of a period. The lowest bit is `origin`, which is not after `first`."""
    return (2 << (last - origin).days) - (1 << (first - origin).days)


@cache
def get_working_days_mask(fortnight: int, department: str | None) -> int:
    """Return a bitmask of a fortnight's working days in a department (see `get_days_mask`)."""
    start = first_day(fortnight)
    return sum(
        1 << offset
        for offset in range(FORTNIGHT_DAYS)
        if is_working_day(start + timedelta(days=offset), department)
    )


def count_working_days(fortnight: int, departments: Sequence[str | None] = ()) -> int:
    """Count the working days that most boards have in a fortnight, given the department code of each."""
    return median_high(get_working_days_mask(fortnight, code).bit_count() for code in departments or [None])


def covers_all_working_days(fortnight: int, days: int, department: str | None) -> bool:
    """Return whether the bitmask `days` includes every working day of a fortnight in a department."""
    return not get_working_days_mask(fortnight, department) & ~days


def get_missing_days(fortnight: int, days: int, year: int, department: str | None) -> int:
    """Return a bitmask of the fortnight's working days in a calendar year that the bitmask `days` lacks."""
    in_year = get_days_mask(fortnight, date(year, 1, 1), date(year, 12, 31))
    return get_working_days_mask(fortnight, department) & in_year & ~days


def get_reference_fortnight(fortnight: int, excluded: Collection[int]) -> int:
    """Return the same fortnight a year earlier, going back further years while it is excluded."""
    reference = fortnight - FORTNIGHTS_PER_YEAR
    while reference in excluded:
        reference -= FORTNIGHTS_PER_YEAR
    return reference


def format_period(first: date, last: date) -> str:
    """Format a period: « du 14 au 27 décembre 2026 », « du 28 décembre 2026 au 10 janvier 2027 »."""
    if first == last:
        return f"du {french_date(first)}"
    date_format = "j F Y" if first.year != last.year else "j F"
    start = french_date(first, date_format)
    if (first.year, first.month) == (last.year, last.month):
        start = start.split(" ")[0]
    return f"du {start} au {french_date(last)}"


def format_fortnight(fortnight: int) -> str:
    return format_period(first_day(fortnight), last_day(fortnight))


# Detection of a drop in activity. Expected count = the same boards a year earlier × the ratio of working days
# × the recent growth. A drop counts when it is both large and beyond the usual spread. Each network sets its
# own thresholds, because no national regulation gives any.

#: Growth is measured over this many fortnights, and clamped so that a slow decline does not become the norm.
HISTORY_FORTNIGHTS = 8
MIN_GROWTH = 0.95
MAX_GROWTH = 1.20
#: A fortnight is not assessed below this coverage (0 to 1) or this expected count.
MIN_COVERAGE = 0.9
MIN_EXPECTED_COUNT = 20
#: This factor makes a median absolute deviation comparable to a standard deviation.
MAD_SCALE = 1.4826


class AlertLevel(TextChoices):
    NO_DATA = "no_data", "Aucune donnée"
    NO_REFERENCE = "no_reference", "Sans comparaison"
    MISSING = "missing", "Données manquantes"
    PROVISIONAL = "provisional", "Provisoire"
    TOO_FEW = "too_few", "Effectif insuffisant"
    NORMAL = "normal", "Pas de baisse anormale"
    WATCH = "watch", "Vigilance"
    ALERT = "alert", "Alerte"


@dataclass(frozen=True)
class AlertThresholds:
    """The drops that trigger each level, as fractions of the expected count."""

    watch: float = 0.10
    alert: float = 0.20


DEFAULT_THRESHOLDS = AlertThresholds()


@dataclass(frozen=True)
class Deviation:
    """The deviation of an observed count from the expected count.

    Attributes:
        share: observed ÷ expected − 1.
        z: The z-score, log(observed ÷ expected) divided by the usual spread.
    """

    expected: float
    share: float
    z: float
    level: AlertLevel


def compute_deviation(
    observed: int,
    reference: int,
    days: int,
    reference_days: int,
    ratios: Sequence[float],
    thresholds: AlertThresholds = DEFAULT_THRESHOLDS,
) -> Deviation:
    """Compute how far a count is from the count expected from its reference fortnight.

    Args:
        reference: The count of the reference fortnight, above 0.
        days: The number of working days of the fortnight.
        reference_days: The number of working days of the reference fortnight.
        ratios: The ratios of earlier fortnights to their references, per working day, all above 0. May be
            empty.
    """
    growth = min(max(median(ratios), MIN_GROWTH), MAX_GROWTH) if ratios else 1
    expected = reference * days / reference_days * growth
    logs = [log(ratio) for ratio in ratios] or [0]
    deviation = median(abs(log_ratio - median(logs)) for log_ratio in logs)
    spread = max(MAD_SCALE * deviation, sqrt(1 / expected + 1 / reference))
    share = observed / expected - 1
    z = log(observed / expected) / spread if observed else -inf
    if expected < MIN_EXPECTED_COUNT:
        level = AlertLevel.TOO_FEW
    elif share <= -thresholds.alert and z <= -3:
        level = AlertLevel.ALERT
    elif share <= -thresholds.watch and z <= -2:
        level = AlertLevel.WATCH
    else:
        level = AlertLevel.NORMAL
    return Deviation(expected, share, z, level)


@dataclass(frozen=True)
class FortnightComparison:
    """The counts of a fortnight and of its reference fortnight.

    Attributes:
        boards: The ids of the boards that submitted the fortnight.
        total: The sum over all those boards. `total_before` is its equivalent for the reference.
        common_total: The sum over the boards present in both fortnights. `common_total_before` is their
            reference sum.
        missing: The ids of the boards that had activity in the reference, are still open, and have not
            submitted.
        missing_total_before: The reference sum of the missing boards.
        common_board_count: The number of boards present in both fortnights.
    """

    fortnight: int
    reference: int
    boards: tuple[int, ...]
    total: int
    total_before: int
    common_total: int
    common_total_before: int
    missing: tuple[int, ...]
    missing_total_before: int
    common_board_count: int
    #: The department code of each board that is in both fortnights.
    departments: tuple

    @property
    def working_days(self) -> tuple[int, int]:
        """The number of working days of the fortnight and of its reference."""
        days = count_working_days(self.fortnight, self.departments)
        reference_days = count_working_days(self.reference, self.departments)
        return days, reference_days

    @property
    def coverage(self) -> float:
        """The share (0 to 1) of the reference activity that belongs to boards that have submitted."""
        expected = self.common_total_before + self.missing_total_before
        return self.common_total_before / expected if expected else 1


def compare_fortnights(
    fortnight: int,
    reference: int,
    now: Mapping[int, int],
    before: Mapping[int, int],
    closed: Collection[int] = (),
    departments: Mapping[int, str | None] | None = None,
) -> FortnightComparison:
    """Compare the counts of a fortnight with those of its reference.

    Args:
        now: The count of each board (by id) that submitted the fortnight.
        before: The same for the reference.
        closed: The ids of the boards from which no submission is expected.
        departments: The INSEE department code of each board, for local public holidays.
    """
    both = now.keys() & before.keys()
    missing = sorted(board for board in before.keys() - both if board not in closed and before[board])
    common_total = sum(now[board] for board in both)
    common_total_before = sum(before[board] for board in both)
    common_departments = tuple(departments[board] for board in both) if departments else ()
    return FortnightComparison(
        fortnight=fortnight,
        reference=reference,
        boards=tuple(now),
        total=sum(now.values()),
        total_before=sum(before.values()),
        common_total=common_total,
        common_total_before=common_total_before,
        missing=tuple(missing),
        missing_total_before=sum(before[board] for board in missing),
        common_board_count=len(both),
        departments=common_departments,
    )


@dataclass(frozen=True)
class FortnightAssessment:
    """The alert level of a fortnight, with the figures behind it.

    Attributes:
        gap: None without a reference count. It is only informative unless the level is NORMAL, WATCH or
            ALERT.
    """

    comparison: FortnightComparison
    level: AlertLevel
    gap: Deviation | None


def assess_fortnights(
    comparisons: Iterable[FortnightComparison],
    settled_until: int,
    excluded: Collection[int] = (),
    thresholds: AlertThresholds = DEFAULT_THRESHOLDS,
) -> list[FortnightAssessment]:
    """Assess consecutive fortnights, oldest first.

    The growth expected of each comes from the normal fortnights of the preceding year. A WATCH that follows a
    WATCH or an ALERT becomes an ALERT.

    Args:
        settled_until: The last fortnight that is not provisional.
        excluded: The fortnights that are not used to measure growth.
    """
    assessments: list[FortnightAssessment] = []
    history: list[tuple[int, float]] = []
    for comparison in comparisons:
        days, reference_days = comparison.working_days
        a_year_earlier = comparison.fortnight - FORTNIGHTS_PER_YEAR
        ratios = [ratio for fortnight, ratio in history if fortnight >= a_year_earlier]
        gap = None
        if comparison.common_total_before:
            gap = compute_deviation(
                observed=comparison.common_total,
                reference=comparison.common_total_before,
                days=days,
                reference_days=reference_days,
                ratios=ratios[-HISTORY_FORTNIGHTS:],
                thresholds=thresholds,
            )
        level = _get_level(comparison, gap, settled_until)
        previous_level = assessments[-1].level if assessments else None
        if level == AlertLevel.WATCH and previous_level in (AlertLevel.WATCH, AlertLevel.ALERT):
            level = AlertLevel.ALERT
        if level == AlertLevel.NORMAL and comparison.common_total and comparison.fortnight not in excluded:
            per_day = comparison.common_total / days
            per_day_before = comparison.common_total_before / reference_days
            history.append((comparison.fortnight, per_day / per_day_before))
        assessments.append(FortnightAssessment(comparison, level, gap))
    return assessments


def _get_level(comparison: FortnightComparison, gap: Deviation | None, settled_until: int) -> AlertLevel:
    if not comparison.boards:
        return AlertLevel.NO_DATA
    if comparison.coverage < MIN_COVERAGE:
        return AlertLevel.MISSING
    if comparison.fortnight > settled_until:
        return AlertLevel.PROVISIONAL
    return gap.level if gap else AlertLevel.NO_REFERENCE


# French descriptions of totals and changes.


class PercentChange(NamedTuple):
    """A percentage and the two counts it comes from: « +2,1 % », « 2 557 contre 2 504 en 2025 »."""

    change: str
    compared: str

    def __str__(self) -> str:
        return f"{self.change} ({self.compared})"


def format_coverage(received: int, expected: int) -> str:
    """Format a share as « 28,6 % », rounded down so that only a complete one reads « 100 % »."""
    return format_percent(received, expected, rounding=ROUND_DOWN)


def format_percent_change(now: float, before: float | None, digits: int = 1) -> str:
    """Format a change as « +15,3 % », « −21 % » or « stable ». Return "" if `before` is 0 or None."""
    if not before:
        return ""
    text = format_percent(now - before, before, decimals=digits, signed=True)
    return text if text.startswith(("+", "−")) else "stable"


def describe_total(total: int, unit: str, counted: int, listed: int | None) -> str:
    """Return a total with the boards it covers: « 2 557 dossiers dans 66 RCP sur 230. »"""
    out_of = f" sur {listed}" if listed else ""
    return f"{format_thousands(total)} {unit} dans {counted} RCP{out_of}."


def describe_same_boards(count: int) -> str:
    return f"pour les {count} mêmes RCP" if count > 1 else "pour la même RCP"


def describe_evolution(comparison: FortnightComparison) -> PercentChange | None:
    """Compare the boards counted at both dates, or return None if they had nothing to compare with."""
    if not comparison.common_total_before:
        return None
    now = format_thousands(comparison.common_total)
    before = format_thousands(comparison.common_total_before)
    compared = f"{now} contre {before} en {last_day(comparison.reference).year}"
    if (
        comparison.total != comparison.common_total
        or comparison.total_before != comparison.common_total_before
    ):
        compared += f", {describe_same_boards(comparison.common_board_count)}"
    return PercentChange(
        format_percent_change(comparison.common_total, comparison.common_total_before), compared
    )


def describe_working_days(comparison: FortnightComparison) -> str:
    """Return a sentence on the difference in working days, or "" if there is none or no reference count."""
    now, before = comparison.working_days
    if now == before or not comparison.common_total_before:
        return ""
    return f"Cette quinzaine compte {now} jours ouvrés, celle de référence {before}."
