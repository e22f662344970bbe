"""Scheduling of tumour board sessions, and manual changes to them."""

from datetime import UTC, date, time
from unittest.mock import Mock

import pytest
from icalendar import Calendar

from care.boards.rules.schedule import clean_schedule
from care.boards.services import sessions
from care.entries.services.changes import propose
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests.care import factories as care_factories
from tests.care.factories import get_days_held, get_session, local_datetime

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("clock")]


@pytest.fixture
def board(clock):
    return care_factories.create_board()


def change(board, **values):
    propose(entry=board, values=values, checked=True)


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


def test_manual_changes_survive_new_time_and_weekday(board):
    sessions.move_session(session=get_session(board, 2027, 5, 6), day=date(2027, 5, 5), hour=time(17, 30))
    sessions.cancel_sessions(session=get_session(board, 2027, 5, 20))
    session_pk = get_session(board, 2027, 5, 13).pk
    change(board, schedule=clean_schedule("jeudi 18 h"))
    assert get_days_held(board, 2027, 5) == [5, 13, 27]
    assert board.sessions.get(pk=session_pk).starts_at == local_datetime(2027, 5, 13, 18)
    change(board, schedule=clean_schedule("mercredi 18 h"))
    assert get_days_held(board, 2027, 5) == [5, 12, 26]


def test_planning_keeps_past_sessions_and_extends_a_year_ahead(board, clock):
    clock.move_to(local_datetime(2027, 3, 11, 18).timestamp())
    change(board, schedule=clean_schedule("lundi 8 h"), cutoff_hours=24)
    assert get_days_held(board, 2027, 3) == [4, 11, 15, 22]  # the 29th is Easter Monday
    assert get_session(board, 2027, 3, 11).closes_at == local_datetime(2027, 3, 9, 17, 30)
    clock.move_to(local_datetime(2027, 6, 1, 3).timestamp())
    sessions.plan_all_sessions()
    assert board.sessions.last().day == date(2028, 5, 29)


@pytest.mark.parametrize(
    ("old", "new", "days"),
    [
        ("mardi 8 h", "jeudi 8 h", [2, 11, 18, 25]),
        ("mardi et jeudi 8 h", "jeudi 8 h", [2, 4, 11, 18, 25]),
        ("1er mardi 8 h", "1er mardi et jeudi 8 h", [2, 4]),
    ],
)
def test_new_weekday_does_not_repeat_the_session_already_held_this_week(clock, old, new, days):
    board = care_factories.create_board(schedule=old)
    clock.move_to(local_datetime(2027, 3, 3, 9).timestamp())
    change(board, schedule=clean_schedule(new))
    sessions.plan_all_sessions()
    assert get_days_held(board, 2027, 3) == days


def test_handover_notifies_other_secretary_and_can_be_undone(board):
    other = care_factories.create_board("RCP voisine", schedule="mardi 8 h")
    care_factories.create_secretary(other.organisation, "voisine@3c.invalid")
    count = sessions.cancel_sessions(
        session=get_session(board, 2027, 8, 5), until=date(2027, 8, 19), substitute_board=other
    )
    assert (count, get_days_held(board, 2027, 8)) == (3, [26])
    assert "19 août" in Message.objects.get(address="voisine@3c.invalid").text
    sessions.restore_sessions(session=get_session(board, 2027, 8, 12))
    assert get_days_held(board, 2027, 8) == [12, 26]
    assert Message.objects.filter(kind="care.taken_back").count() == 1
    sessions.restore_sessions(session=get_session(board, 2027, 8, 5), until=date(2027, 8, 19))
    assert Message.objects.filter(kind="care.taken_back").count() == 2, "one message for two sessions"


def test_restoring_many_sessions_plans_once(board, monkeypatch):
    sessions.cancel_sessions(session=get_session(board, 2027, 8, 5), until=date(2027, 8, 19))
    sessions.move_session(session=get_session(board, 2027, 8, 26), day=date(2027, 8, 12), hour=time(8))
    monkeypatch.setattr(sessions, "plan_sessions", plan := Mock(wraps=sessions.plan_sessions))
    assert sessions.restore_sessions(session=get_session(board, 2027, 8, 5), until=date(2027, 8, 31)) == 4
    assert (get_days_held(board, 2027, 8), plan.call_count) == ([5, 12, 19, 26], 1)


def test_board_without_august_sessions_cannot_take_over(board):
    other_board = care_factories.create_board("RCP voisine", schedule="mardi 8 h sauf en août")
    with pytest.raises(BusinessRuleError, match="pas de séance"):
        sessions.cancel_sessions(session=get_session(board, 2027, 8, 12), substitute_board=other_board)


def test_added_session_can_be_deleted(board):
    sessions.add_session(board=board, day=date(2027, 3, 2), hour=time(8))
    sessions.restore_sessions(session=board.sessions.get(planned_on=None))
    assert get_days_held(board, 2027, 3) == [4, 11, 18, 25]


@pytest.mark.parametrize(
    ("day", "expected_message"),
    [(date(2027, 3, 18), "déjà une séance"), (date(2027, 2, 26), "date future"), (date(2029, 1, 4), "un an")],
)
def test_invalid_session_move_is_rejected(board, day, expected_message):
    with pytest.raises(BusinessRuleError, match=expected_message):
        sessions.move_session(session=get_session(board, 2027, 3, 11), day=day, hour=time(8))


def test_session_is_not_restored_to_occupied_slot(board):
    sessions.cancel_sessions(session=get_session(board, 2027, 3, 11))
    sessions.move_session(session=get_session(board, 2027, 3, 18), day=date(2027, 3, 11), hour=time(8))
    with pytest.raises(BusinessRuleError, match="autre séance est déjà prévue"):
        sessions.restore_sessions(session=get_session(board, 2027, 3, 11))


def test_suspension_and_facility_closure_pause_sessions_without_deleting(board):
    change(board, suspended_from="2027-03-11", suspended_until="2027-03-25", suspension_reason="Travaux")
    assert get_days_held(board, 2027, 3) == [4, 25]
    change(board, suspended_from=None, suspended_until=None)
    assert get_days_held(board, 2027, 3) == [4, 11, 18, 25]
    board.organisation.closed_on = date(2027, 3, 15)
    board.organisation.save()
    sessions.plan_all_sessions()
    assert get_days_held(board, 2027, 3) == [4, 11]
    assert get_session(board, 2027, 3, 18).status_note == "Suspendue"
