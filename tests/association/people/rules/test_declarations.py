from datetime import date, timedelta

import pytest

from association.people.rules.declarations import get_declaration_expiry, get_declaration_status

DAY = date(2026, 3, 2)


def test_declaration_lasts_a_year_even_from_a_leap_day():
    assert get_declaration_expiry(DAY) == date(2027, 3, 2)
    assert get_declaration_expiry(date(2028, 2, 29)) == date(2029, 3, 1)


@pytest.mark.parametrize(
    ("declared", "until", "status"),
    [
        (None, 100, "missing"),
        (0, None, "missing"),
        (1, 366, "missing"),
        (0, 31, "valid"),
        (-9, 30, "expiring"),
        (-9, 1, "expiring"),
        (-9, 0, "expired"),
    ],
)
def test_status_depends_on_the_days_left(declared, until, status):
    dates = [None if days is None else DAY + timedelta(days=days) for days in (declared, until)]

    assert get_declaration_status(*dates, DAY) == status
