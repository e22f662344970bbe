"""Tests of fortnights, expected activity and verdicts, against values computed by hand."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from observatory.activity import rules
from observatory.activity.rules import AlertLevel, assess_fortnights, compare_fortnights, compute_deviation
from tests.care.helpers import normalise_spaces

GROWING = [1.04, 1.06, 1.03, 1.07, 1.05, 1.02, 1.05, 1.08]
FLAT = [1] * 8
days = st.dates(date(2006, 1, 1), date(2100, 1, 1))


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


def test_masks_hold_the_days_of_a_period_with_both_ends():
    monday = rules.first_day(209)
    wednesday = monday + timedelta(2)
    friday = monday + timedelta(4)
    assert rules.get_days_mask(209, wednesday, friday) == 0b11100
    assert rules.get_span_mask(wednesday, friday, origin=monday) == 0b11100
    assert rules.get_working_days_mask(209, None) == 0b11111_00_11111
    assert rules.get_overlapping_fortnights(wednesday, monday + timedelta(14)) == range(209, 211)


def test_fortnight_is_covered_without_its_weekends_but_not_without_a_working_day():
    assert rules.covers_all_working_days(209, 0b11111_00_11111, None)
    assert not rules.covers_all_working_days(209, 0b11_11111_11_11110, None)


def test_missing_days_are_the_working_days_of_the_year_that_were_not_sent():
    over_new_year = rules.get_fortnight(date(2026, 12, 28))
    assert rules.get_missing_days(over_new_year, 0b1, 2026, None) == 0b1110
    assert rules.get_missing_days(over_new_year, 0b1, 2027, None) == 0b11111_00_00000


def test_working_days_are_those_of_most_boards():
    good_friday = rules.get_fortnight(date(2026, 4, 3))
    departments = (["68"], ["31"], ["51", "57", "67"], [])
    assert [rules.count_working_days(good_friday, codes) for codes in departments] == [9, 10, 9, 10]


@pytest.mark.parametrize(
    ("first", "text"),
    [
        (date(2026, 12, 27), "du 27 décembre 2026"),
        (date(2026, 12, 14), "du 14 au 27 décembre 2026"),
        (date(2026, 11, 30), "du 30 novembre au 27 décembre 2026"),
        (date(2025, 12, 14), "du 14 décembre 2025 au 27 décembre 2026"),
    ],
)
def test_period_repeats_neither_its_month_nor_its_year(first, text):
    assert normalise_spaces(rules.format_period(first, date(2026, 12, 27))) == text


@pytest.mark.parametrize(
    ("observed", "reference", "level"),
    [
        (1501, 2000, "normal"), (1500, 2000, "watch"), (1001, 2000, "watch"), (1000, 2000, "alert"),
        (20, 20, "normal"), (0, 20, "alert"), (9, 20, "watch"),
    ],
)  # fmt: skip
def test_drop_counts_from_its_threshold_if_it_is_beyond_chance(observed, reference, level):
    thresholds = rules.AlertThresholds(watch=0.25, alert=0.5)
    assert compute_deviation(observed, reference, 10, 10, [], thresholds).level == level


def test_drop_within_the_usual_spread_is_normal():
    deviation = compute_deviation(1700, 2000, 10, 10, [1, 1.1, 1.21])
    assert (round(deviation.z, 1), deviation.level) == (-1.8, AlertLevel.NORMAL)


def test_fast_growth_raises_expected_count_by_at_most_a_fifth():
    assert compute_deviation(2000, 2000, 10, 10, [1.5]).expected == 2400


def test_missing_boards_are_the_open_ones_that_had_cases():
    compared = compare_fortnights(209, 183, {1: 50}, {1: 90, 2: 10, 3: 0, 4: 7}, closed={4})
    assert (compared.missing, compared.coverage) == ((2,), 0.9)
    assert assess_fortnights([compared], 209)[0].level == AlertLevel.ALERT


def test_fortnight_without_counts_or_reference_gets_no_verdict():
    comparisons = [compare_fortnights(209, 183, {}, {1: 90}), compare_fortnights(210, 184, {1: 90}, {})]
    assert [item.level for item in assess_fortnights(comparisons, 999)] == ["no_data", "no_reference"]


@pytest.mark.parametrize(
    ("fortnight", "cases", "excluded", "growth"),
    [(183, 2200, (), 1.1), (182, 2200, (), 1), (183, 2200, {183}, 1), (183, 1000, (), 1)],
    ids=["a year ago", "older", "excluded", "alert"],
)
def test_growth_comes_from_the_normal_fortnights_of_the_last_year(fortnight, cases, excluded, growth):
    earlier = compare_fortnights(fortnight, fortnight - 26, {1: cases}, {1: 2000})
    latest = compare_fortnights(209, 183, {1: 2000}, {1: 2000})
    assert assess_fortnights([earlier, latest], 999, excluded)[1].gap.expected == pytest.approx(2000 * growth)


def test_coverage_is_rounded_down_and_a_dash_when_nothing_is_expected():
    assert [normalise_spaces(rules.format_coverage(*terms)) for terms in ((9999, 10_000), (0, 0))] == [
        "99,9 %",
        "–",
    ]


@pytest.mark.parametrize(
    ("now", "before", "basis"),
    [({}, {}, ""), ({2: 5}, {}, ", pour la même RCP"), ({}, {2: 5}, ", pour la même RCP")],
)
def test_evolution_names_its_boards_only_if_they_are_not_all(now, before, basis):
    evolution = rules.describe_evolution(compare_fortnights(209, 183, {1: 11} | now, {1: 10} | before))
    assert normalise_spaces(evolution.compared) == f"11 contre 10 en 2026{basis}"


def test_working_days_are_mentioned_when_they_differ_from_those_of_a_reference():
    may = rules.get_fortnight(date(2026, 4, 20))
    assert "9 jours" in rules.describe_working_days(compare_fortnights(may, may - 26, {1: 9}, {1: 8}))
    assert rules.describe_working_days(compare_fortnights(209, 183, {1: 9}, {1: 8})) == ""
    without_reference = compare_fortnights(may, may - 26, {1: 9}, {})
    assert rules.describe_working_days(without_reference) == ""
    assert rules.describe_evolution(without_reference) is None
