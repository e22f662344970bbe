"""Tests of the seat given to somebody who comes without having registered."""

from datetime import timedelta

import pytest
import time_machine

from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_registration, get_counts, get_seats
from training.catalogue.models import CourseSession
from training.registration.rules.attendance import CHECK_IN_BEFORE_START
from training.registration.services import walk_ins


def walk_in(session, slots):
    return walk_ins.add_walk_in(
        session=session,
        person=factories.create_person(),
        slots=slots,
        reason="A signé",
        user=factories.UserFactory(),
    )


def test_walk_in_takes_a_free_seat_or_adds_one_but_leaves_those_booked_elsewhere(course):
    session = training_factories.create_session(course, capacity=2, external_seats_taken=1)
    morning, afternoon = session.slots.all()
    with time_machine.travel(afternoon.starts_at):
        registration = walk_in(session, [afternoon])
        assert get_counts(session) == (2, 1, 1)
        walk_in(session, [morning])
    assert (get_seats(session), get_counts(session)) == ([("confirmed", 1), ("confirmed", 2)], (3, 1, 2))
    assert dict(registration.marks.values_list("slot", "present")) == {morning.pk: False, afternoon.pk: True}


def test_walk_in_needs_an_open_check_in_and_an_attended_half_day(course):
    session = training_factories.create_session(course)
    slots = session.slots.all()[:1]
    opening = session.starts_at - CHECK_IN_BEFORE_START
    with (
        time_machine.travel(opening - timedelta(seconds=1), tick=False),
        pytest.raises(BusinessRuleError, match="n’a pas commencé"),
    ):
        walk_in(session, slots)
    with time_machine.travel(opening, tick=False):
        with pytest.raises(BusinessRuleError, match="au moins un créneau"):
            walk_in(session, [])
        CourseSession.objects.update(cancelled_on=today())
        with pytest.raises(BusinessRuleError, match="n’a pas commencé"):
            walk_in(session, slots)


def test_past_participant_takes_an_anonymous_seat_before_one_is_added(course):
    session = training_factories.create_bare_session(course, days=-2, capacity=1, external_seats_taken=1)
    for expected in ((1, 0, 1), (2, 0, 2)):
        walk_ins.add_past_participant(session=session, person=factories.create_person())
        assert get_counts(session) == expected


def test_past_participant_is_refused_before_the_end_or_if_seated_or_departed(course):
    past = training_factories.create_bare_session(course, days=-2, capacity=1)
    departed = factories.create_person(departed_on=today() - timedelta(days=5), departure_reason="left")
    for session, person, message in (
        (
            training_factories.create_bare_session(course, days=0),
            factories.create_person(),
            "n’a pas eu lieu",
        ),
        (past, create_registration(past).person, "a déjà une place"),
        (past, departed, "ne participe plus"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            walk_ins.add_past_participant(session=session, person=person)
    assert get_counts(past)[0] == 1
