"""Tumour boards do not meet on the public holidays of their department."""

from datetime import date

import pytest

from association.records.working_days import is_public_holiday
from tests.care import factories as care_factories

GOOD_FRIDAY = date(2027, 3, 26)


@pytest.mark.parametrize(
    ("day", "departments"),
    [
        (date(2027, 5, 6), {None, "31", "57", "68", "974"}),
        (GOOD_FRIDAY, {"57", "68"}),
        (date(2027, 12, 26), {"57", "68"}),
        (date(2027, 12, 20), {"974"}),
    ],
)
def test_public_holidays_depend_on_the_department(day, departments):
    assert {code for code in (None, "31", "57", "68", "974") if is_public_holiday(day, code)} == departments


@pytest.mark.parametrize(("department", "state"), [("68", "holiday"), ("31", "planned")])
def test_board_skips_good_friday_in_alsace_only(site, clock, department, state):
    facility = care_factories.create_facility(department_id=department)
    board = care_factories.create_board(organisation=facility, schedule="tous les vendredis, 12 h")
    assert board.sessions.get(planned_on=GOOD_FRIDAY).state == state
