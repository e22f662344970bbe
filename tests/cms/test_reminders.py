"""The rules that decide when a reminder is due."""

from datetime import UTC, date, datetime, timedelta

import pytest
from dateutil.relativedelta import relativedelta
from hypothesis import given
from hypothesis import strategies as st

from cms.reminders import can_remind, get_due_reminder, get_reminder_number

DEADLINE = date(2027, 8, 31)
OFFSETS = st.integers(-40, 40)
SCHEDULES = st.sets(OFFSETS).map(lambda offsets: {days: timedelta(days=days) for days in sorted(offsets)})


def day(offset: int) -> date:
    return DEADLINE + timedelta(days=offset)


@given(SCHEDULES, OFFSETS, st.none() | st.integers(1, 10).map(timedelta))
def test_daily_job_sends_each_reminder_after_the_request_once_on_its_day(schedule, asked, max_delay):
    last_sent = day(asked)
    sent = []
    for offset in range(asked, 60):
        reminder = get_due_reminder(schedule, DEADLINE, day(offset), last_sent=last_sent, max_delay=max_delay)
        if reminder is not None:
            last_sent = day(offset)
            sent.append((reminder, offset))
    assert sent == [(days, days) for days in schedule if days > asked]


@given(SCHEDULES, OFFSETS)
def test_job_that_missed_days_gets_only_the_latest_reminder(schedule, offset):
    latest = max((days for days in schedule if days <= offset), default=None)
    assert get_due_reminder(schedule, DEADLINE, day(offset)) == latest


@pytest.mark.parametrize(("hours_before", "expected"), [(49, None), (48, "soon"), (25, "soon"), (24, None)])
def test_reminder_is_dropped_once_its_maximum_delay_has_passed(hours_before, expected):
    start = datetime(2027, 3, 18, 8, tzinfo=UTC)
    schedule = {"early": timedelta(days=-7), "soon": timedelta(days=-2)}
    now = start - timedelta(hours=hours_before)
    assert get_due_reminder(schedule, start, now, max_delay=timedelta(days=1)) == expected


def test_offset_in_months_falls_on_the_last_day_of_a_shorter_month():
    schedule = {"first": relativedelta(months=-6)}
    assert get_due_reminder(schedule, DEADLINE, date(2027, 2, 27)) is None
    assert get_due_reminder(schedule, DEADLINE, date(2027, 2, 28)) == "first"


@given(st.integers(-10, 4000), st.integers(1, 90))
def test_reminder_number_counts_the_whole_periods_since_the_start(offset, every_days):
    number = get_reminder_number(DEADLINE, day(offset), every_days=every_days)
    assert number * every_days <= max(offset, 0) < (number + 1) * every_days


@given(st.integers(1, 60))
def test_staff_can_remind_from_the_minimum_number_of_days_after_the_last_email(min_days):
    assert not can_remind(DEADLINE, day(min_days - 1), min_days=min_days)
    assert can_remind(DEADLINE, day(min_days), min_days=min_days)
    assert can_remind(None, DEADLINE, min_days=min_days)
