"""Scheduling of tumour board sessions, and manual changes to them."""

from datetime import UTC, date, time

import pytest
from icalendar import Calendar

from care.boards.services import sessions
from tests.care import factories as care_factories
from tests.care.factories import get_days_held, get_session, local_datetime

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("clock")]


@pytest.fixture
def board(clock):
    return care_factories.create_board()


def events(client, board):
    return Calendar.from_ical(client.get(f"/annuaires/agendas/rcp/{board.slug}.ics").content).walk("VEVENT")


def test_weekly_sessions_skip_holidays_and_keep_time_across_dst(board, site, client):
    assert get_days_held(board, 2027, 5) == [13, 20, 27]
    calendar_events = events(client, board)
    hours = {vevent.start.date(): vevent.start.astimezone(UTC).time() for vevent in calendar_events}
    assert (hours[date(2027, 3, 25)], hours[date(2027, 4, 1)]) == (time(16, 30), time(15, 30))
    assert date(2027, 5, 6) not in hours
    assert not any("RRULE" in vevent for vevent in calendar_events)


def test_calendar_event_survives_move_and_shows_cancellation(board, site, client):
    uids = {vevent.start.date(): vevent["UID"] for vevent in events(client, board)}
    sessions.move_session(session=get_session(board, 2027, 3, 11), day=date(2027, 3, 12), hour=time(8))
    sessions.cancel_sessions(session=get_session(board, 2027, 3, 18))
    events_by_uid = {vevent["UID"]: vevent for vevent in events(client, board)}
    assert events_by_uid[uids[date(2027, 3, 11)]].start == local_datetime(2027, 3, 12, 8)
    assert events_by_uid[uids[date(2027, 3, 18)]]["STATUS"] == "CANCELLED"
