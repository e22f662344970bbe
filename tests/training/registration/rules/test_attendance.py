"""The check-in period of a half-day, and the connection that counts as attending it."""

from datetime import UTC, datetime, timedelta

import pytest

from training.registration.rules.attendance import has_connected_long_enough, is_check_in_open

START = datetime(2027, 3, 18, 8, tzinfo=UTC)
END = START + timedelta(minutes=100)


@pytest.mark.parametrize(("minutes", "is_open"), [(-46, False), (-45, True), (145, True), (146, False)])
def test_check_in_is_open_for_three_quarters_of_an_hour_on_each_side(minutes, is_open):
    assert is_check_in_open(START, END, START + timedelta(minutes=minutes)) == is_open


def test_connection_counts_from_four_fifths_of_the_half_day():
    assert [has_connected_long_enough(minutes, START, END) for minutes in (79, 80)] == [False, True]
