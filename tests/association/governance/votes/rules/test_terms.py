"""The order in which winners are elected, and the terms that follow from it."""

from datetime import date

import pytest

from association.governance.votes.rules.terms import allocate_terms, rank_candidates

FULL = date.max
SHORT = date(2029, 12, 31)


@pytest.mark.parametrize(
    ("method", "votes", "ranks"),
    [
        ("average", {"a": 60, "b": 35}, {"a1": 0, "b1": 1, "a2": 2}),
        ("average", {"a": 60, "b": 30}, {"a1": 0, "b1": 1, "a2": 1}),
        ("remainder", {"a": 72, "b": 33}, {"a1": 0, "a2": 1, "b1": 2}),
        ("remainder", {"a": 60, "b": 35}, {"a1": 0, "b1": 1, "a2": 2}),
    ],
)
def test_lists_are_ranked_in_the_order_in_which_they_get_their_seats(method, votes, ranks):
    assert rank_candidates(votes, {"a": ["a1", "a2"], "b": ["b1"]}, seats=3, method=method) == ranks


def test_winning_list_is_ranked_in_its_own_order():
    assert rank_candidates({"a": 3, "b": 2}, {"a": [9, 4]}, seats=2, method="winner") == {9: 0, 4: 1}


@pytest.mark.parametrize(
    ("ranks", "short", "tied"),
    [
        ({"a": (1, 2), "b": (1, 0), "c": (1, 1)}, ["a"], set()),
        ({"a": (2, 0), "b": (1, 1), "c": (1, 1)}, ["a"], set()),
        ({"a": (1, 0), "b": (1, 0)}, [], set()),
        ({"a": (1, 0), "b": (1, 1), "c": (1, 1)}, ["c"], {"b", "c"}),
    ],
)
def test_last_elected_gets_the_short_term_and_a_tie_matters_only_across_terms(ranks, short, tied):
    allocation = allocate_terms(ranks, [SHORT, FULL, FULL])
    assert [winner for winner, end in allocation.ends.items() if end == SHORT] == short
    assert allocation.tied == tied
