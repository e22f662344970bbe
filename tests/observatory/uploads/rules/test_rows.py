"""Only board ids, recent dates and small numbers reach the server."""

import json
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from observatory.uploads.rules.rows import CountsRow, load_rows

ROW = {"line": 2, "board": 1, "day": "2027-01-12", "until": None, "cases": 18}


@pytest.mark.parametrize(
    "change",
    [
        {"name": "Durand"}, {"name": None}, {"cases": "Durand"}, {"cases": 8001234567},
        {"cases": float("nan")}, {"cases": -1}, {"quorum": 2}, {"board": 2}, {"board": "1"},
        {"day": "1948-03-07"}, {"day": "Durand"}, {"until": "1948-03-07"}, {"line": "Durand"},
        {"line": 8001234567},
    ],
    ids=str,
)  # fmt: skip
def test_row_with_anything_but_a_board_dates_and_counts_is_refused(change):
    assert load_rows(json.dumps([ROW]), {1})
    assert load_rows(json.dumps([ROW, ROW | change]), {1}) is None


@given(st.none() | st.text() | st.lists(st.integers() | st.dictionaries(st.sampled_from([*ROW]), st.text())))
def test_arbitrary_json_is_refused_without_crash(value):
    assert load_rows(json.dumps(value), {1}) is None


def test_limit_of_a_count_grows_with_the_length_of_its_period():
    limits = [(None, 500), ("2027-01-25", 1000), ("2027-12-31", 9999)]
    for until, limit in limits:
        assert load_rows(json.dumps([ROW | {"until": until, "cases": limit}]), {1})
        assert load_rows(json.dumps([ROW | {"until": until, "cases": limit + 1}]), {1}) is None


def test_values_on_the_limits_are_accepted():
    row = ROW | {"line": 1_048_576, "day": "2006-01-01", "cases": 0, "quorum": 1}
    assert load_rows(json.dumps([row]), {1}) == [
        CountsRow(1, date(2006, 1, 1), {"cases": 0, "quorum": 1}, None, 1_048_576)
    ]


@pytest.mark.parametrize(
    "change",
    [{"line": 0}, {"line": 1.5}, {"board": 1.0}, {"day": "2005-12-31", "until": "2006-01-01"}],
    ids=str,
)
def test_values_just_beyond_the_limits_are_refused(change):
    assert load_rows(json.dumps([ROW | change]), {1}) is None
