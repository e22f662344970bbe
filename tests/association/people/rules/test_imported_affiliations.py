"""What one row does to a recorded post. ../test_imported_posts.py checks the invariants."""

from datetime import date

import pytest

from association.people.rules.imported_affiliations import (
    AffiliationData,
    compare_affiliation,
    is_overlapping_affiliation,
)
from cms.core.french import UNKNOWN_DATE

UNKNOWN = "unknown"


def day(year):
    if year == UNKNOWN:
        return UNKNOWN_DATE
    return year and date(year, 1, 1)


def post(start=None, end=None, function="Chef", **fields):
    return AffiliationData(1, function, day(start), day(end), **fields)


@pytest.mark.parametrize(
    ("recorded", "row", "changes"),
    [
        (post(2020, 2022, service="ORL"), post(2020, 2022, service="ORL"), {}),
        (post(2020, 2022, service="ORL"), post(2020), {}),
        (post(2020), post(service="ORL"), {"service": ["", "ORL"]}),
        (post(2020), post(end=2022), {"end_on": [None, day(2022)]}),
        (post(UNKNOWN, 2022), post(2020, 2022), {"start_on": [UNKNOWN_DATE, day(2020)]}),
    ],
)
def test_row_fills_in_what_the_post_lacks(recorded, row, changes):
    outcome = compare_affiliation([recorded], row)

    assert (outcome.target, outcome.changes, outcome.to_create, outcome.reasons) == (
        recorded,
        changes,
        None,
        [],
    )


@pytest.mark.parametrize(
    ("row", "created"),
    [
        (post(2022), post(2022)),
        (post(2018, 2020), post(2018, 2020)),
        (post(end=2020), post(UNKNOWN, 2020)),
        (post(2020, function="Cadre"), post(2020, function="Cadre")),
    ],
)
def test_row_starts_a_post_before_after_or_in_another_function(row, created):
    outcome = compare_affiliation([post(2020, 2022)], row)

    assert (outcome.to_create, outcome.reasons) == (created, [])


@pytest.mark.parametrize(
    ("recorded", "row", "reason"),
    [
        (post(2020, 2022), post(2021), "déjà enregistré"),
        (post(2020), post(2019, 2021), "déjà enregistré"),
        (post(UNKNOWN), post(2020, 2022), "déjà enregistré"),
        (post(2020, 2022), post(), "depuis quand"),
        (post(2020, 2022), post(2020, 2023), "déjà terminé"),
        (post(2020), post(end=2020), "postérieure"),
        (post(UNKNOWN, 2022), post(2022, 2022), "postérieure"),
        (post(2020, service="ORL"), post(service="Oncologie"), "Un autre service"),
    ],
)
def test_row_that_contradicts_the_post_is_refused(recorded, row, reason):
    outcome = compare_affiliation([recorded], row)

    assert ([reason in text for text in outcome.reasons], outcome.changes, outcome.to_create) == (
        [True],
        {},
        None,
    )


def test_two_rows_overlap_only_for_one_function_and_some_days():
    row = {"organisation": 1, "function": "Chef", "start_on": "2020-01-01", "end_on": "2022-01-01"}
    others = [{}, {"function": "Cadre"}, {"organisation": 2}, {"start_on": "2022-01-01", "end_on": None}]

    assert [is_overlapping_affiliation(row, row | other) for other in others] == [True, False, False, False]
