"""The deadlines of offers and cancellations."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.records.working_days import is_working_day
from training.registration.rules import deadlines
from training.registration.rules.deadlines import DeadlineSettings

#: A Thursday, with no public holiday in the week before.
START = datetime(2027, 3, 18, 8, tzinfo=UTC)
TERMS = DeadlineSettings(offer_hours=48, offer_to_all_days=2, cancellation_notice_days=3)


def before(**span):
    return START - timedelta(**span)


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


def test_second_unanswered_offer_removes_from_waiting_list():
    assert not deadlines.has_missed_too_many_offers(1)
    assert deadlines.has_missed_too_many_offers(2)


def test_working_time_that_ends_on_friday_at_midnight_does_not_reach_monday():
    saturday = datetime(2027, 3, 20, tzinfo=UTC)
    assert deadlines.add_working_time(saturday - timedelta(hours=1), timedelta(hours=1)) == saturday


def test_short_response_time_of_a_course_allows_an_offer_until_later():
    terms = TERMS._replace(offer_hours=2)
    assert deadlines.compute_offer_deadline(before(days=2, hours=2), START, terms) == before(days=2)


def test_cancelling_needs_notice_unless_it_is_free():
    assert deadlines.compute_cancellation_deadline(START, TERMS) == before(days=3)
    assert deadlines.compute_cancellation_deadline(START, TERMS, freely=True) == START
