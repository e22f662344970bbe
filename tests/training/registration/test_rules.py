"""Boundary tests of the seat and deadline rules."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.records.working_days import is_working_day
from training.registration.rules import deadlines, seats
from training.registration.rules.changes import describe_session_changes
from training.registration.rules.deadlines import DeadlineSettings

#: A Thursday, with no public holiday in the week before.
START = datetime(2027, 3, 18, 8, tzinfo=UTC)
TERMS = DeadlineSettings(offer_hours=48, offer_to_all_days=2, cancellation_notice_days=3)


def before(**span):
    return START - timedelta(**span)


@given(st.none() | st.integers(0, 40), st.integers(0, 40), st.sets(st.integers(1, 60), max_size=40))
def test_next_seat_is_unheld_and_within_capacity(capacity, elsewhere, held_seats):
    number = seats.compute_next_seat(capacity, elsewhere, held_seats)
    if capacity is not None and len(held_seats) + elsewhere >= capacity:
        assert number is None
    else:
        assert number not in held_seats
        assert capacity is None or 1 <= number <= capacity - elsewhere


@pytest.mark.parametrize(
    ("now", "until"),
    [
        (before(days=10), before(days=8)),
        (before(days=3), before(days=2)),
        (before(days=2, hours=12), before(days=2)),
        (before(days=2, hours=11), None),
        (before(days=2), None),
        (before(hours=1), None),
    ],
)
def test_offer_expires_by_last_call_at_latest(now, until):
    assert deadlines.compute_offer_deadline(now, START, TERMS) == until


@pytest.mark.parametrize(("department", "day"), [("31", 21), ("974", 22)])
def test_offer_deadline_skips_local_holidays_of_the_session(department, day):
    friday = datetime(2027, 12, 17, 8, tzinfo=UTC)  # Monday 20 December is a holiday in La Réunion.
    starts_at = friday + timedelta(days=30)
    assert deadlines.compute_offer_deadline(friday, starts_at, TERMS, department) == friday.replace(day=day)


@given(st.integers(0, 3 * 365 * 24), st.integers(1, 240))
def test_add_working_time_skips_non_working_days(after, hours):
    moment = START + timedelta(hours=after)
    end = deadlines.add_working_time(moment, timedelta(hours=hours))
    elapsed_hours = range(int((end - moment) / timedelta(hours=1)))
    assert sum(is_working_day((moment + timedelta(hours=offset)).date()) for offset in elapsed_hours) == hours


@given(st.none() | st.integers(0, 40), st.integers(0, 45), st.integers(0, 45))
def test_newcomer_never_takes_seat_ahead_of_waiting_list(capacity, taken, waiting):
    reserved = seats.FreeSeats(None if capacity is None else max(capacity - taken, 0)).reserve(
        [None] * waiting
    )
    assert 0 <= reserved <= waiting
    if capacity is not None and taken < capacity:
        assert capacity - taken - reserved == max(0, capacity - taken - waiting)


def test_change_description_includes_previous_value():
    before = {
        "half_days": [["2027-01-28", "13:30", "17:00"], ["2027-01-28", "09:00", "12:30"]],
        "where": "Salle Garonne, Albi",
        "price": "320.00",
        "session_hours": "14.00",
    }
    now = before | {
        "half_days": [["2027-02-05", "09:00", "12:30"]],
        "price": "390.00",
        "session_hours": "7.00",
    }
    descriptions = [
        sentence.replace("\u00a0", " ")
        for sentence in describe_session_changes(before, now | {"link": "https"})
    ]
    assert descriptions == [
        "Dates : vendredi 5 février 2027, de 9 h à 12 h 30, au lieu de jeudi 28 janvier 2027, de 9 h à 17 h.",
        "Prix : 390,00 €, au lieu de 320,00 €.",
        "Durée : 7 heures, au lieu de 14 heures.",
    ]
    assert describe_session_changes({}, now) == [], "nobody is told of what was never noted"


def test_second_unanswered_offer_removes_from_waiting_list():
    assert not deadlines.has_missed_too_many_offers(1)
    assert deadlines.has_missed_too_many_offers(2)
