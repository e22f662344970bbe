"""The durations of connections, and how much of them falls within a half-day."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from training.registration.rules.connection_durations import (
    ONE_MINUTE,
    Connection,
    count_minutes,
    parse_duration_minutes,
)


@pytest.mark.parametrize(
    ("text", "minutes"),
    [
        ("83", 83),
        ("1 h 23 min 5 s", 83),
        ("1h 23m 5s", 83),
        ("01:23:05", 83),
        ("45 min 59 s", 45),
        ("30s", 0),
        ("2 heures", 120),
        ("", None),
        ("1234", 1234),
        ("12345", None),
        ("2 min 120 s", 4),
        ("1 h" + "," * 36 + "5m", None),
        ("1 h" + "," * 35 + "5m", 65),
        ("oui", None),
        ("٣٣", None),
    ],
)
def test_platform_duration_formats_are_parsed(text, minutes):
    assert parse_duration_minutes(text) == minutes


@given(st.lists(st.tuples(st.integers(-100, 400), st.integers(0, 300)), max_size=6))
def test_each_minute_of_the_half_day_counts_once_however_many_devices(spans):
    start = datetime(2027, 1, 29, 9, tzinfo=UTC)
    connections = [
        Connection(start + first * ONE_MINUTE, start + (first + length) * ONE_MINUTE, length * ONE_MINUTE)
        for first, length in spans
    ]
    covered = {minute for first, length in spans for minute in range(first, first + length)} & set(range(210))
    minutes = count_minutes(connections, start, start + timedelta(minutes=210))
    assert minutes.minimum == minutes.maximum == len(covered)


@pytest.mark.parametrize(
    ("spans", "bounds"),
    [
        ([(0, 60, 58)], (60, 60)),
        ([(0, 60, 57)], (57, 57)),
        ([(-30, 60, 70)], (40, 60)),
        ([(0, 20, 20), (30, 90, 40)], (40, 60)),
        ([(0, 100, 70), (0, 100, 60)], (70, 100)),
        ([(0, 20, 20), (110, 200, 30)], (20, 20)),
    ],
)
def test_connection_with_breaks_gives_only_bounds(spans, bounds):
    """A span is the minute of joining, that of leaving, and the minutes connected."""
    start = datetime(2027, 1, 29, 9, tzinfo=UTC)
    connections = [
        Connection(start + first * ONE_MINUTE, start + last * ONE_MINUTE, length * ONE_MINUTE)
        for first, last, length in spans
    ]
    minutes = count_minutes(connections, start, start + 100 * ONE_MINUTE)
    assert (minutes.minimum, minutes.maximum) == bounds
