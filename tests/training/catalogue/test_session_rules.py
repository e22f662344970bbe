"""Tests of the session rules: registration status, seats left and consistency of half-days."""

from datetime import UTC, date, datetime, time, timedelta

import pytest

from training.catalogue import rules
from training.catalogue.rules import SessionStatus, SessionStatusInputs, get_session_status, places_left

DAY = datetime(2027, 3, 12, 9, tzinfo=UTC)
NOW = DAY - timedelta(days=20)


def session(**facts):
    return SessionStatusInputs(**{"starts_at": DAY, "ends_at": DAY + timedelta(hours=8)} | facts)


@pytest.mark.parametrize(
    ("facts", "now", "expected"),
    [
        ({}, NOW, SessionStatus.OPEN),
        ({"capacity": 20, "taken": 5}, NOW, SessionStatus.OPEN),
        ({"capacity": 20, "taken": 16}, NOW, SessionStatus.FEW_PLACES),
        ({"capacity": 8, "taken": 5}, NOW, SessionStatus.FEW_PLACES),
        ({"capacity": 20, "taken": 20}, NOW, SessionStatus.FULL),
        ({"capacity": 20, "taken": 23}, NOW, SessionStatus.FULL),
        ({"opens_at": NOW + timedelta(days=1)}, NOW, SessionStatus.OPENS_LATER),
        ({"closes_at": NOW}, NOW, SessionStatus.CLOSED),
        ({}, DAY, SessionStatus.UNDER_WAY),
        ({}, DAY + timedelta(hours=8), SessionStatus.PAST),
        ({"cancelled": True}, NOW, SessionStatus.CANCELLED),
        ({"starts_at": None, "ends_at": None}, NOW, SessionStatus.UNDATED),
    ],
)
def test_session_registration_status(facts, now, expected):
    assert get_session_status(session(**facts), now) == expected


def test_seats_left_is_never_negative():
    assert (places_left(10, 12), places_left(None, 12)) == (0, None)


def half_day(start, end, day=date(2027, 3, 12)):
    return rules.Slot(day, time(start), time(end))


@pytest.mark.parametrize(
    ("typed", "message"),
    [
        ([half_day(9, 12), half_day(13, 17)], ""),
        ([half_day(9, 17)], "dure plus de cinq heures"),
        ([half_day(12, 9)], "finit avant de commencer"),
        ([half_day(9, 13), half_day(12, 16)], "se chevauchent"),
        ([half_day(9, 13), half_day(12, 16, date(2027, 3, 13))], ""),
    ],
)
def test_half_days_are_validated_together(typed, message):
    error = rules.get_slots_error(typed)
    assert message in error if message else error == ""
