"""Tests of the session rules: registration status, seats left and consistency of half-days."""

from datetime import UTC, date, datetime, time, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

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
        ({"capacity": 20, "seats_left": 15}, NOW, SessionStatus.OPEN),
        ({"capacity": 20, "seats_left": 4}, NOW, SessionStatus.FEW_PLACES),
        ({"capacity": 8, "seats_left": 3}, NOW, SessionStatus.FEW_PLACES),
        ({"capacity": 20, "seats_left": 0}, NOW, SessionStatus.FULL),
        ({"seats_left": 0}, NOW, SessionStatus.FULL),
        ({"opens_at": NOW + timedelta(days=1)}, NOW, SessionStatus.OPENS_LATER),
        ({"closes_at": NOW}, NOW, SessionStatus.CLOSED),
        ({}, DAY, SessionStatus.UNDER_WAY),
        ({}, DAY + timedelta(hours=8), SessionStatus.PAST),
        ({"opens_at": NOW}, NOW, SessionStatus.OPEN),
        ({"closes_at": DAY}, NOW, SessionStatus.OPEN),
        ({"starts_at": None}, NOW, SessionStatus.UNDATED),
        ({"ends_at": None}, NOW, SessionStatus.UNDATED),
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
        ([half_day(9, 14), half_day(14, 17)], ""),
        ([half_day(9, 9)], "finit avant"),
        ([half_day(9, 17)], "dure plus de cinq heures"),
        ([half_day(12, 9)], "finit avant de commencer"),
        ([half_day(9, 13), half_day(12, 16)], "se chevauchent"),
        ([half_day(9, 13), half_day(12, 16, date(2027, 3, 13))], ""),
    ],
)
def test_half_days_are_validated_together(typed, message):
    error = rules.get_slots_error(typed)
    assert message in error if message else error == ""


MINUTES = st.builds(time, st.integers(0, 23), st.integers(0, 59))


@given(st.sets(MINUTES, min_size=2, max_size=2).map(sorted))
def test_any_hours_split_into_valid_half_days(hours):
    slots = rules.split_into_slots(rules.Slot(date(2027, 3, 4), *hours))
    assert not rules.get_slots_error(slots)
    assert [slots[0].start, slots[-1].end] == hours


@pytest.mark.parametrize(
    ("hours", "expected"),
    [
        ("09:00-14:00", "09:00-14:00"),
        ("09:00-17:00", "09:00-12:30 13:30-17:00"),
        ("12:30-18:30", "12:30-15:30 15:30-18:30"),
        ("07:30-13:30", "07:30-10:30 10:30-13:30"),
    ],
)
def test_long_day_stops_for_lunch_or_else_is_cut_in_two(hours, expected):
    period = rules.Slot(DAY.date(), *map(time.fromisoformat, hours.split("-")))
    slots = rules.split_into_slots(period)
    assert " ".join(f"{slot.start:%H:%M}-{slot.end:%H:%M}" for slot in slots) == expected
    assert rules.merge_into_periods(reversed(slots)) == [period]


@pytest.mark.parametrize(
    ("start", "end", "day_rank", "fits"),
    [
        (9, 12, 1, True),
        (9, 12, 2, False),
        (14, 17, None, True),
        (8, 10, None, False),
        (11, 13, 1, False),
        (12, None, 1, True),
        (13, None, 1, False),
    ],
)
def test_hours_fit_in_their_day_or_in_any(start, end, day_rank, fits):
    periods = [half_day(9, 12), half_day(14, 17, date(2027, 3, 13))]
    assert rules.is_within(periods, time(start), end and time(end), day_rank) == fits


def test_programme_as_text_keeps_paragraphs_and_items():
    assert (
        rules.as_text("<h3>Matin</h3><p>Accueil</p><p></p><p>Fin<br>Repas</p>")
        == "Matin\n\nAccueil\n\nFin\nRepas"
    )


def test_seats_are_shown_out_of_the_capacity_if_there_is_one():
    assert (rules.format_seats(12, 20).split(), rules.format_seats(12, None)) == (["12", "/", "20"], "12")


def test_full_session_still_accepts_registrations():
    assert {status for status in SessionStatus if status.accepts_registrations} == {
        "open",
        "few_places",
        "full",
    }
