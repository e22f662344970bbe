"""How values are pooled, printed and compared, and which small counts are masked."""

from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from observatory.indicators import rules
from observatory.indicators.rules import WHOLE_YEAR, ExpectedResponse, Unit, Value, describe_response_rate
from observatory.indicators.small_counts import get_suppressed_cells
from tests.care.helpers import normalise_spaces


def test_ratios_are_pooled_not_averaged():
    assert (
        normalise_spaces(
            rules.format_indicator_value(
                rules.pool_values([Value(9, 10), Value(100, 200)]).number(Unit.PERCENT), Unit.PERCENT
            )
        )
        == "51,9 %"
    )
    assert (
        normalise_spaces(rules.format_indicator_value(Value(103, 113).number(Unit.PERCENT), Unit.PERCENT))
        == "91,2 %"
    )


def test_total_reports_completeness_punctuality_and_coverage():
    expected = [ExpectedResponse(True, index < 28, 78) for index in range(31)] + [
        ExpectedResponse(False, False, 170.5)
    ] * 4
    assert (
        normalise_spaces(describe_response_rate(expected))
        == "31 réponses sur 35 (88,6 %), 80 % à temps, 78 % de l’activité"
    )


def test_changes_are_described_in_text():
    def describe_change(now, before, unit=Unit.COUNT):
        return normalise_spaces(
            rules.format_indicator_change(rules.get_change(Decimal(now), Decimal(before), unit), unit)
        )

    assert (describe_change(49_120, 42_592), describe_change(49_120, 6_559)) == ("+15,3 %", "+648,9 %")
    assert (
        describe_change(99_999, 100_000),
        describe_change(3, 0),
        describe_change(50, 54, Unit.PERCENT),
    ) == ("stable", "", "−4,0 points")


def test_small_cell_is_masked_with_a_complementary_cell():
    assert get_suppressed_cells({"a": 95, "b": 22, "c": 3}) == {"b", "c"}


@given(st.lists(st.integers(0, 12), min_size=2, max_size=8))
def test_no_small_cell_can_be_computed_back_from_the_total(counts):
    hidden = get_suppressed_cells(dict(enumerate(counts)))
    assert all(key in hidden for key, count in enumerate(counts) if 0 < count < 5)
    assert len(hidden) != 1
    assert not hidden or sum(counts[key] for key in hidden) >= 5 or len(hidden) == len(counts)


@pytest.mark.parametrize(
    ("now", "before", "unit", "expected"),
    [("8.0686", "7.9772", Unit.MEAN, "1.3"), ("90.26", "89.74", Unit.PERCENT, "0.6")],
)
def test_change_is_computed_from_rounded_figures(now, before, unit, expected):
    assert rules.get_change(Decimal(now), Decimal(before), unit) == Decimal(expected)


def test_pool_has_a_denominator_only_if_every_value_has_one():
    assert rules.pool_values([Value(9, 10), Value(3)]) == Value(12)
    assert rules.pool_values([]) is None


@pytest.mark.parametrize(
    ("value", "unit", "text", "terms"),
    [
        (None, Unit.PERCENT, "", ""),
        (Value(1200), Unit.COUNT, "1 200", ""),
        (Value(Decimal("10.5")), Unit.EUROS, "11 €", ""),
        (Value(0, 0), Unit.PERCENT, "", ""),
        (Value(18, 19), Unit.PERCENT, "18 sur 19", "18 sur 19"),
        (Value(18, 20), Unit.PERCENT, "90 %", "18 sur 20"),
        (Value(45, 10), Unit.DAYS, "4,5 jours", "45 divisé par 10"),
    ],
)
def test_value_is_printed_in_its_unit_and_a_rate_on_a_small_base_as_its_terms(value, unit, text, terms):
    assert normalise_spaces(rules.format_value(value, unit)) == text
    assert normalise_spaces(rules.format_terms(value, unit)) == terms


def test_only_a_ratio_with_a_denominator_has_a_small_base():
    values = (None, Value(3), Value(0, 0), Value(3, 19))
    assert [rules.has_small_base(value) for value in values] == [False, False, False, True]


@pytest.mark.parametrize(("now", "before"), [(None, Decimal(3)), (Decimal(3), None)])
def test_unknown_number_has_no_change(now, before):
    assert rules.get_change(now, before, Unit.PERCENT) is None
    assert rules.format_difference(now, before, Unit.COUNT) == ""
    assert not rules.is_large_change(now, before)


def test_difference_is_signed_and_plural_from_two():
    texts = [rules.format_difference(Decimal(now), Decimal(10), Unit.DAYS) for now in (12, 10, "8.1", 8)]
    assert [normalise_spaces(text) for text in texts] == ["+2 jours", "0 jour", "−1,9 jour", "−2 jours"]


def test_points_are_plural_from_two():
    texts = [rules.format_indicator_change(Decimal(change), Unit.PERCENT) for change in ("1.9", "2.0")]
    assert [normalise_spaces(text) for text in texts] == ["+1,9 point", "+2,0 points"]


def test_change_is_large_beyond_thirty_percent():
    numbers = (69, 70, 130, 131)
    assert [now for now in numbers if rules.is_large_change(Decimal(now), Decimal(100))] == [69, 131]


def test_median_needs_five_values():
    assert [rules.anonymous_median(range(count)) for count in (4, 5)] == [None, 2]


@pytest.mark.parametrize(
    ("now", "before", "expected"),
    [
        ({1: [0, 1]}, {1: [0, 1]}, (1, "")),
        ({1: [1, 2, 3]}, {1: [1, 2, 3, 4]}, (2, "sur les mêmes trimestres")),
        ({1: [1, 2]}, {1: [1]}, (1, "sur les mêmes trimestres")),
        ({1: [1]}, {1: [1, 2]}, (1, "sur les mêmes trimestres")),
        ({1: [0], 2: [1]}, {1: [0], 2: [1]}, (2, "sur les mêmes trimestres")),
        ({1: [0], 2: [0]}, {1: [0]}, (1, "pour une structure")),
        ({1: [0], 2: [0]}, {1: [0], 2: [0], 3: [0]}, (2, "pour les 2 mêmes structures")),
    ],
    ids=str,
)
def test_years_are_compared_on_the_same_organisations_and_ended_periods(now, before, expected):
    def build_parts(periods_by_place, number):
        return {place: dict.fromkeys(periods, Value(number)) for place, periods in periods_by_place.items()}

    count, basis = expected
    comparison = rules.compare_parts(build_parts(now, 11), build_parts(before, 10), ended=[WHOLE_YEAR, 1, 2])
    assert comparison == (Value(11 * count), Value(10 * count), basis)


def test_years_with_nothing_in_common_are_not_compared():
    assert rules.compare_parts({1: {0: Value(1)}}, {2: {0: Value(1)}}, ended=[0]) is None


@pytest.mark.parametrize(
    ("weights", "text"),
    [
        ([], ""),
        ([10] * 19, "18 réponses sur 19, 18 à temps"),
        ([None] * 20, "19 réponses sur 20 (95 %), 95 % à temps"),
        ([None] + [10] * 19, "19 réponses sur 20 (95 %), 95 % à temps, 95 % de l’activité"),
    ],
)
def test_response_rate_gives_percentages_from_twenty_and_activity_if_it_is_known(weights, text):
    expected = [ExpectedResponse(rank > 0, rank > 0, weight) for rank, weight in enumerate(weights)]
    assert normalise_spaces(describe_response_rate(expected)) == text
