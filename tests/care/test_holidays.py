"""Tumour boards do not meet on the public holidays of their department."""

from datetime import date

import pytest

from association.records.working_days import is_public_holiday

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
