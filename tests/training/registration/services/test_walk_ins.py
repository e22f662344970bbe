"""Tests of the seat given to somebody who comes without having registered."""

from datetime import timedelta
from functools import partial

import pytest
import time_machine

from association.people.models import Person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.effects import record_effects
from tests.training import factories as training_factories
from tests.training.registration.helpers import (
    create_registration,
    get_counts,
    get_seats,
)
from tests.training.rows import (
    create_nurse,
    create_option,
    create_seat,
    list_states,
    refused,
    reload,
    sent,
)
from training.catalogue.models import CourseSession
from training.registration.rules.attendance import CHECK_IN_BEFORE_START
from training.registration.services import walk_ins
from training.registration.services.seat_assignment import assign_seat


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


def test_expected_person_is_seated_and_emailed_once_while_the_session_is_under_way(event, staff, stop_clock):
    person = factories.create_affiliation(create_nurse("Aubry"), main=True).person
    add = partial(
        walk_ins.add_expected_participant, session=event, person=person, user=staff, workplace="Les Lices"
    )
    create_seat(event, "Blanc")
    with refused("pas en cours"):
        add()
    stop_clock(event.starts_at)
    with record_effects() as effects:
        seat = add()
        assert add() == seat
    assert (seat.organisation, seat.agreed_price, seat.marks.count(), get_counts(event)) == (
        None,
        100,
        0,
        (20, 0, 2),
    )
    assert (effects.actions, effects.emails) == (
        ["registration.ask", "registration.walk_in"],
        sent("confirmed", "Aubry"),
    )
    stop_clock(event.ends_at)
    with refused("pas en cours"):
        add()


def test_walk_in_keeps_an_offered_seat_and_is_certified_at_once_after_closing(event, staff, stop_clock):
    offered = create_seat(event, "Aubry", "offered")
    create_seat(event, "Blanc", "absent")
    stop_clock(event.ends_at)
    with record_effects() as effects:
        walk_ins.add_walk_in(session=event, person=offered.person, slots=[event.slots.first()], user=staff)
    assert (list_states(offered), offered.marks.get().method, offered.certificates.get().hours) == (
        ["attended"],
        "paper",
        3.5,
    )
    assert effects.emails == sent("thanks", "Aubry")


def test_assigned_seat_confirms_an_earlier_request_with_its_own_choices(event):
    lunch = create_option(event, "Repas")
    pending = create_seat(event, "Aubry", "pending", options=[lunch])
    with record_effects() as effects:
        assert assign_seat(session=event, person=pending.person, seat=3, user=None, notify=False) == pending
    assert (reload(pending).seat, pending.options.get(), effects.actions, effects.emails) == (
        3,
        lunch,
        ["registration.approve"],
        [],
    )


def test_newcomer_is_found_by_address_and_name_and_only_who_has_no_address_gets_one(event, staff):
    create_nurse("Aubry", source=Person.SIGNED_UP, to_confirm="identity")
    create_nurse("Aubri", email="aubry@chu.invalid")
    known = create_nurse("Aubry")
    name = partial(
        walk_ins.get_or_create_newcomer,
        session=event,
        first_name="anne",
        last_name="AUBRY",
        email="aubry@chu.invalid",
        user=staff,
    )
    assert name() == name(known=known, email="autre@chu.invalid") == known
    assert name(last_name="Durand").last_name == "Durand"
    without_address = name(email="")
    assert name(known=without_address, email="").emails.count() == 0
    name(known=without_address, email="autre@chu.invalid")
    assert [person.emails.get().address for person in (known, without_address)] == [
        "aubry@chu.invalid",
        "autre@chu.invalid",
    ]
