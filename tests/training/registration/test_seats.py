"""Tests of the counting of seats, and of who gets one when they register or when staff decide."""

from datetime import timedelta

import pytest

from association.organisations.models import Department
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.training import factories as training_factories
from tests.training.factories import create_bare_session
from tests.training.registration.helpers import create_registration, create_seat_hold, get_counts, get_seats
from training.registration.models import SignUpTerms
from training.registration.rules.lifecycle import State
from training.registration.rules.seats import can_hold_seat
from training.registration.services import registering, seats

pytestmark = pytest.mark.usefixtures("now")


def register(session, person=None, **arguments):
    return registering.register(session=session, person=person or factories.create_person(), **arguments)[0]


def test_holds_take_at_most_half_of_a_limited_number_of_seats():
    assert [can_hold_seat(5, holds) for holds in (1, 2)] == [True, False]
    assert not can_hold_seat(None, 0)


def test_next_seat_fills_gaps_and_counts_seats_booked_elsewhere(course):
    session = create_bare_session(course, capacity=3, external_seats_taken=1)
    create_registration(session, seat=2)
    create_registration(session, "waiting")
    assert seats.get_next_seat(session) == 1
    session.external_seats_taken = 2
    assert seats.get_next_seat(session) is None


@pytest.mark.parametrize(
    ("days", "capacity", "expected"),
    [(30, 20, 6), (30, 6, 5), (30, 3, 4), (30, None, 4), (0, 20, 4), (None, 20, 4)],
    ids=["room for both", "room for one", "overbooked", "unlimited", "started", "undated"],
)
def test_seat_count_adds_seats_reserved_for_waiting_list_until_start(course, days, capacity, expected):
    session = create_bare_session(course, days=days, capacity=capacity, external_seats_taken=1)
    other = create_bare_session(course)
    for state in (*State, "waiting"):
        create_registration(session, state)
    seats.update_count(session)
    assert (get_counts(session), session.taken) == ((capacity, 1, expected), expected + 1)
    assert get_counts(other) == (None, 0, 0)


def test_hold_counts_until_its_deadline_in_its_own_session(course, now):
    session = create_bare_session(course, capacity=5)
    unlimited = create_bare_session(course)
    running = create_seat_hold(session, minutes=1)
    ended = create_seat_hold(session, minutes=0)
    create_seat_hold(unlimited)
    assert seats.get_held_tickets(session) == [None]
    assert (running.holds_seat(now), ended.holds_seat(now)) == (True, False)


@pytest.mark.parametrize(("capacity", "expected"), [(6, ("confirmed", 3)), (5, ("waiting", None))])
def test_newcomer_gets_a_seat_only_after_every_earlier_claim(course, capacity, expected):
    """Five seats are claimed: one booked elsewhere, one confirmed, one offered, one awaited and one held."""
    session = create_bare_session(course, capacity=capacity, external_seats_taken=1)
    for state in ("confirmed", "offered", "waiting", "pending", "cancelled", "refused"):
        create_registration(session, state)
    create_seat_hold(session)
    registration = register(session)
    assert (registration.state, registration.seat) == expected
    assert get_counts(session) == (capacity, 1, 4)


@pytest.mark.parametrize(
    ("minutes", "external", "expected"), [(1, 0, "confirmed"), (0, 0, "waiting"), (1, 1, "waiting")]
)
def test_hold_comes_before_waiting_list_but_never_overbooks(course, minutes, external, expected):
    session = create_bare_session(course, capacity=1, external_seats_taken=external)
    create_registration(session, "waiting")
    assert register(session, sign_up_request=create_seat_hold(session, minutes)).state == expected


def test_person_has_one_registration_until_they_withdraw(course):
    session = create_bare_session(course)
    waiting = create_registration(session, "waiting")
    cancelled = create_registration(session, "cancelled")
    assert registering.register(session=session, person=waiting.person) == (waiting, False)
    assert register(session, cancelled.person).state == "confirmed"


def test_only_staff_register_outside_the_registration_period(course, now):
    for session, message in (
        (create_bare_session(course, opens_at=now + timedelta(seconds=1)), "pas encore ouvertes"),
        (create_bare_session(course, closes_at=now), "sont closes"),
        (create_bare_session(course, days=0), "a commencé"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            register(session)
        assert register(session, by_staff=True).state == "confirmed"


def test_nobody_registers_for_a_past_cancelled_undated_or_unpublished_session(course):
    for session, message in (
        (create_bare_session(course, days=-1), "a eu lieu"),
        (create_bare_session(course, cancelled_on=today()), "est annulée"),
        (create_bare_session(course, days=None), "pas encore de date"),
        (create_bare_session(training_factories.create_course("Non signée", team=False)), "n’est pas signé"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            register(session, by_staff=True)


def test_person_who_leaves_registers_only_for_a_session_until_their_last_day(course):
    person = factories.create_person(departed_on=today() + timedelta(days=10), departure_reason="left")
    assert register(create_bare_session(course, days=9), person).holds_seat
    for days in (12, None):
        with pytest.raises(BusinessRuleError, match="ne participe plus"):
            register(create_bare_session(course, days=days), person)


def test_moderated_request_takes_no_seat_until_approved_and_staff_skip_moderation(course):
    SignUpTerms.objects.create(course=course, is_moderated=True)
    session = create_bare_session(course, capacity=3, external_seats_taken=1)
    first = register(session)
    second = register(session)
    register(session, by_staff=True)
    assert get_seats(session) == [("pending", None), ("pending", None), ("confirmed", 1)]
    registering.approve(registration=first)
    assert get_counts(session) == (3, 1, 2)
    registering.approve(registration=second)
    assert get_seats(session) == [("confirmed", 2), ("waiting", None), ("confirmed", 1)]


def test_refusal_releases_the_seat_reserved_for_a_waiting_person(course):
    session = create_bare_session(course, capacity=1, registered_seats=1)
    registering.refuse(registration=create_registration(session, "waiting"))
    assert (get_seats(session), get_counts(session)) == ([("refused", None)], (1, 0, 0))


def test_staff_place_somebody_in_a_full_session_only_by_adding_a_seat(course):
    session = create_bare_session(course, capacity=3, external_seats_taken=1)
    offered, _, first, second = (
        create_registration(session, state) for state in ("offered", *["waiting"] * 3)
    )
    registering.place(registration=first, one_more=True)
    registering.place(registration=offered)
    assert get_counts(session) == (3, 1, 2)
    with pytest.raises(BusinessRuleError, match="Aucune place n’est libre"):
        registering.place(registration=second)
    registering.place(registration=second, one_more=True)
    assert get_seats(session) == [("confirmed", 1), ("waiting", None), ("confirmed", 2), ("confirmed", 3)]
    assert get_counts(session) == (4, 1, 3)


def test_unverified_accounts_of_one_mailbox_get_one_seat(course):
    session = create_bare_session(course)

    def sign_up(email, to_confirm="identity", **arguments):
        person = factories.create_person(user=factories.UserFactory(email=email), to_confirm=to_confirm)
        return register(session, person, **{"user": person.user} | arguments)

    sign_up("autre@chu.invalid")
    sign_up("moi+verified@chu.invalid", to_confirm="")
    sign_up("moi+by-employer@chu.invalid", user=factories.UserFactory())
    first = sign_up("moi@chu.invalid")
    assert register(session, first.person, user=first.person.user) == first
    with pytest.raises(BusinessRuleError, match="avec la même adresse e-mail"):
        sign_up("moi+2@chu.invalid")
    assert sign_up("moi+3@chu.invalid", to_confirm="").holds_seat


def test_priority_needs_a_verified_post_unless_somebody_else_registers_the_person(course):
    SignUpTerms.objects.create(course=course, priority="territory")
    department = Department.objects.first()
    session = create_bare_session(course, department=department)
    local = factories.OrganisationFactory(department=department)

    def get_priority(employer, by, to_confirm=""):
        person = factories.create_person(user=factories.UserFactory(), to_confirm=to_confirm)
        factories.create_affiliation(person, employer)
        requester = {
            "self": {"user": person.user},
            "guest": {"sign_up_request": create_seat_hold(session)},
            "other": {"user": factories.UserFactory()},
        }
        return register(session, person, organisation=local, **requester[by]).priority

    requesters = ("self", "guest", "other")
    assert [get_priority(local, by) for by in requesters] == [1, 1, 1]
    assert [get_priority(local, by, to_confirm="work") for by in requesters] == [0, 0, 1]
    assert [get_priority(None, by) for by in requesters] == [0, 0, 1]
