"""The registrations that each person sees, that jobs work on, and that stand for a claim."""

from datetime import timedelta

import pytest

from association.people.models import Person, PersonEmail
from tests import factories
from tests.shared_fixtures import shared_fixture
from tests.training.factories import create_bare_session
from tests.training.registration.helpers import create_registration
from tests.training.rows import create_claim, create_line, create_nurse, create_order, create_seat
from training.registration.models import Registration
from training.registration.rules.lifecycle import State

pytestmark = pytest.mark.usefixtures("now")
SECOND = timedelta(seconds=1)


@shared_fixture
def person():
    return factories.create_person(user=factories.UserFactory())


def get_states(registrations):
    return set(registrations.values_list("state", flat=True))


def test_user_sees_only_their_own_registrations(course, person):
    session = create_bare_session(course)
    own = create_registration(session, person=person)
    create_registration(session, asked_by=person.user)
    create_registration(session, person=None)
    assert list(Registration.objects.visible_to(person.user)) == [own]


def test_representative_reaches_only_the_named_registrations_of_their_organisation(course, person):
    session = create_bare_session(course)
    hospital = factories.create_representative(person).organisation
    employee = create_registration(session, organisation=hospital)
    create_registration(session, organisation=hospital, person=None)
    create_registration(session, organisation=factories.create_representative().organisation)
    assert list(Registration.objects.sent_by_organisations_of(person.user)) == [employee]


def test_registrations_are_upcoming_until_the_session_ends_then_past_if_they_had_a_seat(course, now):
    running, ended = (create_bare_session(course, days=-1, ends_at=end) for end in (now + SECOND, now))
    for state in State:
        create_registration(running, state)
        create_registration(ended, state)
    assert get_states(running.registrations.upcoming()) == {"pending", "confirmed", "waiting", "offered"}
    assert get_states(ended.registrations.past()) == {"confirmed", "offered", "attended", "absent"}
    assert get_states(ended.registrations.not_withdrawn()) == set(State) - {"cancelled", "refused"}
    assert not running.registrations.past() and not ended.registrations.upcoming()
    assert create_registration(create_bare_session(course, days=None)) in Registration.objects.upcoming()


def test_jobs_find_notifications_until_the_session_ends_and_offers_from_their_deadline(course, now):
    session = create_bare_session(course, days=-1, ends_at=now + SECOND)
    overdue = create_registration(session, "offered", offered_until=now, needs_notification=True)
    running = create_registration(session, "offered", offered_until=now + SECOND)
    assert list(Registration.objects.needing_notification()) == [overdue]
    assert not Registration.objects.needing_notification(now + SECOND)
    assert list(Registration.objects.with_expired_offer()) == [overdue]
    assert set(Registration.objects.with_expired_offer(now + SECOND)) == {overdue, running}


def test_user_sees_what_an_order_put_on_a_second_record_of_their_name_and_address(course):
    owner = create_nurse("Roux", user=factories.UserFactory(email="roux@chu.invalid"))
    owner.emails.update(verified_at=factories.now())
    double = create_nurse("Roux", email=None, source=Person.SIGNED_UP, to_confirm="identity")
    PersonEmail.objects.create(
        person=double, address="roux@chu.invalid", preferred=True, source=PersonEmail.FROM_TRAINING
    )
    ordered = create_seat(create_bare_session(course), double)
    assert list(Registration.objects.visible_to(owner.user)) == [ordered]


def test_claim_awaits_an_answer_while_its_person_has_an_upcoming_registration_in_that_session(course):
    session = create_bare_session(course)
    order = create_order(session)
    own = create_seat(session, "Aubry", "waiting")
    claim = create_claim(order, own)
    create_claim(order, own, ordered_state="")
    create_seat(session, own.person, "cancelled", ordered_state="confirmed")
    create_claim(order, create_seat(session, "Blanc", "attended"))
    create_claim(order, create_seat(create_bare_session(course), "Costes"))
    assert list(Registration.objects.awaiting_answer()) == [claim]


def test_lines_that_only_repeat_a_registration_are_left_out(course):
    session = create_bare_session(course)
    order = create_order(session)
    own = create_seat(session, "Aubry")
    elsewhere = create_seat(create_bare_session(course), "Blanc")
    create_claim(order, own)
    create_line(order, own.person, "cancelled", cancellation_reason="declined")
    kept = {
        create_line(order, own.person, "cancelled", cancellation_reason="personal"),
        create_line(order, elsewhere.person, "cancelled", cancellation_reason="work"),
        create_seat(session, own.person, "cancelled", cancellation_reason="work"),
    }
    assert set(Registration.objects.without_claims()) == {own, elsewhere, *kept}
