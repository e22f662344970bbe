"""The pure rules that pair records, join periods and choose between two values."""

from datetime import date

import pytest

from association.merging import rules
from cms.core.french import UNKNOWN_DATE


def period(start, end=None):
    return date(start, 1, 1), end and date(end, 1, 1)


def test_pairs_come_from_blocks_that_are_not_too_large():
    assert list(rules.pairs([[1], [3, 2], [4, 5, 6]], 2)) == [(2, 3)]


def test_score_stays_between_zero_and_a_hundred_with_its_strongest_reason_first():
    points = {"a": 60, "b": 70, "c": -80}

    assert rules.score_reasons(["a", "b"], points) == rules.Similarity(100, ("b", "a"))
    assert [rules.score_reasons(reasons, points).score for reasons in ("a", "ac")] == [60, 0]


def test_periods_are_grouped_if_they_overlap_even_through_another():
    periods = [period(2020), period(2010, 2015), period(2011, 2012), period(2014, 2020), period(2030, 2031)]

    assert rules.group_overlapping_periods(periods) == [[1, 2, 3], [0, 4]]


def test_covering_period_runs_from_the_first_known_start_to_the_last_end():
    periods = [(UNKNOWN_DATE, date(2012, 1, 1)), period(2011, 2015), period(2010, 2013)]

    assert rules.get_covering_period(periods) == period(2010, 2015)
    assert rules.get_covering_period([*periods, period(2014)]) == period(2010)


@pytest.mark.parametrize(
    ("first", "second", "is_near"),
    [
        ("eva", "eva", True),
        ("eva", "evan", False),
        ("marty", "marti", True),
        ("martine", "martinet", True),
        ("martine", "martinets", False),
        ("vaissiere", "vaisziare", True),
    ],
)
def test_longer_words_allow_more_typos(first, second, is_near):
    assert rules.is_near_match(first, second) is is_near


def test_field_is_empty_only_if_all_its_columns_are():
    assert rules.is_empty((None, "", "unknown", False))
    assert not rules.is_empty(("", "Durand"))


@pytest.mark.parametrize(
    ("poor", "rich"),
    [
        (("", "Durand-Roy"), ("E", "Roy")),
        (("Durand-Roy",), ("ÉVA",)),
        (("DURAND-ROY",), ("Roy",)),
        (("durand-roy",), ("Roy",)),
        (("Pr",), ("Professeur",)),
    ],
)
def test_fuller_then_accented_then_mixed_case_then_longer_value_is_proposed(poor, rich):
    assert rules.is_second_more_complete(poor, rich)
    assert not rules.is_second_more_complete(rich, poor)
    assert not rules.is_second_more_complete(rich, rich)
