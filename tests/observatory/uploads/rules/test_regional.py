"""The comparison of a 3C's own counts with the regional export."""

from datetime import date

import pytest

from observatory.uploads.rules.regional import (
    Cause,
    Difference,
    ListedMeeting,
    compare_with_total,
    find_differences,
    is_in_export,
)


def january(day):
    """Return a day of January 2027, whose Mondays are the 4th, the 11th, the 18th and the 25th."""
    return date(2027, 1, day)


def build_row(days, cases=10):
    """Return the meeting of a day, or the total of a pair of days."""
    if isinstance(days, int):
        return ListedMeeting(1, january(days), None, cases)
    return ListedMeeting(1, *map(january, days), cases)


def build_rows(cases_by_days):
    return [build_row(days, cases) for days, cases in cases_by_days.items()]


@pytest.mark.parametrize(
    ("days", "exceeds"),
    [(4, False), ((11, 15), False), ((9, 24), False), ((8, 15), True), ((11, 25), True)],
    ids=str,
)
def test_total_exceeds_the_exports_by_a_weekday_only(days, exceeds):
    periods = [(january(11), january(15)), (january(18), january(22))]
    assert build_row(days).exceeds(periods) is exceeds


@pytest.mark.parametrize(
    ("own", "exported", "gives_way"),
    [
        (11, [18], True), (11, [19], False), (24, [1, 17], True), (24, [16], False),
        (10, [11], False), (25, [24], False),
        ((11, 15), [18], True), ((4, 15), [18], False), ((4, 15), [15], True),
    ],
    ids=str,
)  # fmt: skip
def test_row_gives_way_to_an_export_of_its_dates_with_a_meeting_nearby(own, exported, gives_way):
    periods = [(january(11), january(24))]
    assert is_in_export(build_row(own), map(build_row, exported), periods) is gives_way


@pytest.mark.parametrize(
    ("own_cases", "exported", "figures"),
    [
        (30, {12: 18, 14: None, 19: 5}, (18, 30)),
        (None, {12: 18}, (18, 0)),
        (18, {12: 18}, None),
        (30, {19: 5}, None),
    ],
    ids=str,
)
def test_total_is_compared_with_the_exported_meetings_of_its_dates(own_cases, exported, figures):
    difference = compare_with_total(build_row((4, 17), own_cases), build_rows(exported), Cause.TOTAL_KEPT)
    assert difference == (figures and Difference(1, january(4), january(17), *figures, Cause.TOTAL_KEPT))


@pytest.mark.parametrize(
    ("own", "exported", "differences"),
    [
        ({12: 20, 19: 13}, {12: 18, 19: 15}, []),
        ({12: 18, 19: None}, {12: 18, 19: 15}, []),
        ({12: 18, 19: 15}, {12: 18, 19: None}, []),
        ({12: 20, 19: 15}, {12: 18, 19: 15}, [(12, 12, 18, 20)]),
        ({18: 20}, {12: 18}, [(12, 18, 18, 20)]),
        ({12: 20}, {18: 18}, [(12, 18, 18, 20)]),
        ({19: 20}, {12: 18}, [(12, 12, 18, 0), (19, 19, 0, 20)]),
        ({14: 20}, {11: 5, 15: 18}, [(11, 11, 5, 0), (14, 15, 18, 20)]),
        ({12: 4, 13: 5}, {}, [(12, 12, 0, 4), (13, 13, 0, 5)]),
        ({}, {12: 4, 13: 5}, [(12, 12, 4, 0), (13, 13, 5, 0)]),
        ({12: 18, 13: 5}, {12: 18}, [(13, 13, 0, 5)]),
        ({12: 18}, {12: 18, 13: 5}, [(13, 13, 5, 0)]),
        ({(11, 24): 35}, {12: 18, 19: 15}, [(11, 24, 33, 35)]),
        ({(11, 12): 20}, {13: 18}, [(11, 12, 0, 20), (13, 13, 18, 0)]),
        ({(12, 13): 20}, {11: 18}, [(11, 11, 18, 0), (12, 13, 0, 20)]),
    ],
    ids=str,
)
def test_meetings_are_matched_by_day_then_with_the_nearest_of_the_week(own, exported, differences):
    assert find_differences(build_rows(own), build_rows(exported)) == [
        Difference(1, january(first), january(last), *cases) for first, last, *cases in differences
    ]


def test_exported_meeting_is_not_missing_on_dates_whose_rows_were_not_kept():
    unknown_periods = [(january(1), january(2)), (january(5), january(26))]
    exported = build_rows({4: 1, 5: 2, 15: 3, 26: 4, 27: 5})
    differences = find_differences(build_rows({15: 8}), exported, unknown_periods)
    assert [difference.first_on.day for difference in differences] == [4, 15, 27]
