"""Tests of fortnights, expected activity and verdicts, against values computed by hand."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from observatory.activity import rules
from observatory.activity.rules import AlertLevel, assess_fortnights, compare_fortnights, compute_deviation

GROWING = [1.04, 1.06, 1.03, 1.07, 1.05, 1.02, 1.05, 1.08]
FLAT = [1] * 8
days = st.dates(date(2006, 1, 1), date(2100, 1, 1))


def normalise_spaces(text):
    return text.replace("\u00a0", " ").replace("\u202f", " ")


@pytest.mark.parametrize(
    ("files", "reference", "working", "ratios", "raw", "expected", "gap", "z", "level"),
    [
        (1570, 2120, 9, GROWING, "−25,9 %", 2003.4, -21.6, -7.8, AlertLevel.ALERT),
        (1750, 2120, 9, GROWING, "−17,5 %", 2003.4, -12.6, -4.3, AlertLevel.WATCH),
        (1900, 2120, 9, GROWING, "−10,4 %", 2003.4, -5.2, -1.7, AlertLevel.NORMAL),
        (1632, 2120, 10, GROWING, "−23,0 %", 2226.0, -26.7, -10.2, AlertLevel.ALERT),
        (2120, 2120, 10, GROWING, "stable", 2226.0, -4.8, -1.6, AlertLevel.NORMAL),
        (107, 116, 10, FLAT, "−7,8 %", 116.0, -7.8, -0.6, AlertLevel.NORMAL),
        (18, 25, 10, FLAT, "−28,0 %", 25.0, -28.0, -1.2, AlertLevel.NORMAL),
    ],
)
def test_verdicts_match_seven_worked_examples(
    files, reference, working, ratios, raw, expected, gap, z, level
):
    deviation = compute_deviation(files, reference, working, 10, ratios)
    assert normalise_spaces(rules.format_percent_change(files, reference)) == raw
    assert (round(deviation.expected, 1), round(deviation.share * 100, 1), round(deviation.z, 1)) == (
        expected,
        gap,
        z,
    )
    assert deviation.level == level


def test_lockdown_starts_a_fortnight_and_is_excluded_from_baseline():
    assert rules.first_day(31) == date(2020, 3, 16)
    excluded = set(rules.get_overlapping_fortnights(*rules.FIRST_LOCKDOWN_PERIOD))
    reference = rules.get_reference_fortnight(rules.get_fortnight(date(2021, 3, 15)), excluded)
    assert normalise_spaces(rules.format_fortnight(reference)) == "du 18 au 31 mars 2019"


def test_fortnight_can_span_two_years_and_include_holidays():
    number = rules.get_fortnight(date(2026, 12, 30))
    assert number == rules.get_fortnight(date(2027, 1, 4))
    assert normalise_spaces(rules.format_fortnight(number)) == "du 28 décembre 2026 au 10 janvier 2027"
    may = rules.get_fortnight(date(2026, 4, 20))
    assert (rules.count_working_days(may), rules.count_working_days(may - 26)) == (9, 8)


@given(day=days, delay=st.integers(1, 60))
def test_every_day_is_in_one_fortnight(day, delay):
    number = rules.get_fortnight(day)
    assert rules.first_day(number) <= day <= rules.last_day(number)
    assert rules.first_day(number).weekday() == 0
    ended = rules.get_last_ended_fortnight(day, delay)
    assert rules.last_day(ended) <= day - timedelta(delay) < rules.last_day(ended + 1)


def test_changes_are_described_in_text():
    assert normalise_spaces(rules.format_percent_change(49_120, 42_592)) == "+15,3 %"
    assert normalise_spaces(rules.format_percent_change(49_120, 6_559)) == "+648,9 %"
    assert (rules.format_percent_change(99_999, 100_000), rules.format_percent_change(3, 0)) == ("stable", "")


def test_unreported_centre_is_missing_data_not_an_alert():
    compared = compare_fortnights(209, 183, {"A": 980, "B": 690}, {"A": 1000, "B": 700, "C": 420})
    evolution = normalise_spaces(str(rules.describe_evolution(compared)))
    assert evolution == "−1,8 % (1 670 contre 1 700 en 2026, pour les 2 mêmes RCP)"
    assert assess_fortnights([compared], 209)[0].level == AlertLevel.MISSING


def test_new_or_closed_board_does_not_affect_verdict():
    compared = compare_fortnights(
        209, 183, {"A": 1000, "new": 300}, {"A": 1000, "closed": 420}, closed={"closed"}
    )
    assert rules.describe_evolution(compared).change == "stable"
    assert assess_fortnights([compared], 209)[0].level == AlertLevel.NORMAL


def levels(files, reference=2000, settled=999):
    """Return the verdict level for each case count in `files`, one per fortnight from January 2027.

    The first five of these fortnights have as many working days as a year before.
    """
    compared = [
        compare_fortnights(209 + n, 183 + n, {1: count}, {1: reference}) for n, count in enumerate(files)
    ]
    return [verdict.level for verdict in assess_fortnights(compared, settled)]


def test_two_consecutive_drops_raise_alert_and_do_not_affect_trend():
    assert levels([2000, 1750, 1750, 1750, 2000]) == ["normal", "watch", "alert", "alert", "normal"]


def test_provisional_or_small_counts_get_no_verdict():
    assert levels([1000, 1000], settled=209) == ["alert", "provisional"]
    assert levels([2], reference=19) == ["too_few"]


def test_slow_decline_lowers_expected_count_by_at_most_five_percent():
    assert compute_deviation(1600, 2000, 10, 10, [0.8] * 8).expected == 1900


@given(
    files=st.integers(0, 5000), reference=st.integers(1, 5000), ratios=st.lists(st.floats(0.2, 5), max_size=8)
)
def test_fewer_cases_never_give_a_milder_verdict(files, reference, ratios):
    order = [AlertLevel.TOO_FEW, AlertLevel.NORMAL, AlertLevel.WATCH, AlertLevel.ALERT]
    more, fewer = (compute_deviation(count, reference, 9, 10, ratios) for count in (files + 1, files))
    assert order.index(fewer.level) >= order.index(more.level)
