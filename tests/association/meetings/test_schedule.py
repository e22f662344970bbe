"""Tests of building meeting times from form values and formatting them in French."""

from datetime import date, time, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from association.groups.models import GroupMeeting
from association.meetings.schedule import format_meeting_time, make_datetime_range, make_slot


def test_time_skipped_by_dst_moves_to_next_hour():
    start, end = make_datetime_range(date(2027, 3, 28), time(2, 30), time(3, 15))
    assert start.time() == time(3, 30) and end < start
    with pytest.raises(ValidationError, match="ne peut pas finir"):
        make_slot(date(2027, 3, 28), time(2, 30), time(3, 15))


@pytest.mark.parametrize(
    ("begins", "ends", "hours"),
    [(time(8), time(22), 14), (time(20), time(0, 30), 4.5), (time(14), time(0), 10)],
)
def test_meeting_lasts_all_day_or_ends_after_midnight(begins, ends, hours):
    slot = make_slot(date(2026, 3, 12), begins, ends)
    assert slot.ends_at - slot.starts_at == timedelta(hours=hours)


@pytest.mark.parametrize("ends", [time(12), time(14), time(0, 1)])
def test_end_before_start_is_refused_unless_it_is_a_plausible_evening(ends):
    with pytest.raises(ValidationError, match="ne peut pas finir à"):
        make_slot(date(2026, 3, 12), time(14), ends)


@pytest.mark.parametrize(
    ("start", "hours", "words"),
    [
        ((2026, 3, 12, 18, 0), 2, "jeudi 12 mars 2026, de 18 h à 20 h"),
        ((2026, 3, 1, 8, 5), 1, "dimanche 1er mars 2026, de 8 h 05 à 9 h 05"),
        ((2026, 3, 12, 23, 0), 2, "du jeudi 12 mars 2026, 23 h, au vendredi 13 mars 2026, 1 h"),
    ],
)
def test_date_is_formatted_in_french(start, hours, words):
    starts_at = timezone.make_aware(timezone.datetime(*start))
    meeting = GroupMeeting(
        starts_at=starts_at, ends_at=starts_at + timedelta(hours=hours), mode=GroupMeeting.Mode.ON_SITE
    )
    assert format_meeting_time(meeting) == words
