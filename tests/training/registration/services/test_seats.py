"""Tests of the counting of seats, and of who gets one when they register or when staff decide."""

from datetime import date, timedelta
from functools import partial

import pytest
from django.utils import timezone

from association.organisations.models import Department
from association.people.models import Person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.effects import record_effects
from tests.queries import CapturedQueries
from tests.training import factories as training_factories
from tests.training.factories import (
    create_bare_session,
)
from tests.training.registration.helpers import (
    create_registration,
    create_seat_hold,
    get_counts,
    get_seats,
)
from tests.training.rows import (
    HERSELF,
    create_nurse,
    create_option,
    create_seat,
    create_ticket,
    refused,
    reload,
    sent,
    update,
)
from training.catalogue.availability import count_available_seats, get_statuses
from training.catalogue.offer import get_listed_sessions
from training.registration.models import (
    SignUpTerms,
)
from training.registration.rules.lifecycle import State
from training.registration.services import registering, seats, transitions

pytestmark = pytest.mark.usefixtures("now")


def register(session, person=None, **arguments):
    return registering.register(session=session, person=person or factories.create_person(), **arguments)[0]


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


def test_registration_is_priced_logged_and_confirmed_to_its_person_alone(event):
    create_seat(event, "Blanc")
    person = create_nurse("Aubry", source=Person.GENERAL_PUBLIC)
    with record_effects() as effects:
        seat = register(event, person, options=[create_option(event, "Repas", 30)], fee=HERSELF)
    assert (reload(seat).seat, reload(seat).agreed_price, reload(person).source) == (2, 130, Person.SIGNED_UP)
    assert (effects.actions, effects.emails) == (["registration.ask"], sent("confirmed", "Aubry"))


def test_member_of_the_public_stays_out_of_the_address_book_at_an_event_for_the_public(event):
    update(event.course, audience="patients")
    person = create_nurse("Aubry", source=Person.GENERAL_PUBLIC)
    register(reload(event), person)
    assert reload(person).source == Person.GENERAL_PUBLIC


def test_staff_register_a_person_for_their_present_main_employer_unless_another_sends_them(event):
    person = create_nurse("Aubry")
    factories.create_affiliation(person, main=True, start_on=date(2020, 1, 1), end_on=date(2021, 1, 1))
    other = factories.create_affiliation(person).organisation
    assert registering.get_employment_fields(person)["organisation"] is None
    main = factories.create_affiliation(person, main=True).organisation
    assert registering.get_employment_fields(person, other)["organisation"] == other
    assert registering.register_by_staff(session=event, person=person)[0].organisation == main


@pytest.mark.parametrize(("has_hold_for_it", "state"), [(True, "confirmed"), (False, "waiting")])
def test_hold_comes_before_those_who_wait_only_for_the_ticket_that_it_holds(event, has_hold_for_it, state):
    usual, student = create_ticket(event, "Plein tarif"), create_ticket(event, "Étudiant", capacity=1)
    create_seat(event, "Blanc", "waiting", ticket_type=student)
    hold = update(create_seat_hold(event), ticket_type=student if has_hold_for_it else usual)
    assert register(reload(event), ticket_type=student, sign_up_request=hold).state == state


def test_preferences_change_until_the_registration_ends_and_stay_out_of_the_log(event):
    seat, ended = create_seat(event, "Aubry"), create_seat(event, "Blanc", "cancelled")
    remote = create_seat(event, "Costes", ticket_type=create_ticket(event, "Visio", is_remote=True))
    with record_effects() as effects:
        for row, needs in ((seat, "Rampe"), (ended, "Boucle"), (remote, "Sous-titres")):
            registering.update_preferences(registration=row, needs=needs, diet="Sans porc")
    assert [(row.needs, row.diet) for row in map(reload, (seat, ended, remote))] == [
        ("Rampe", "Sans porc"),
        ("", ""),
        ("Sous-titres", ""),
    ]
    assert [(entry.action, entry.values) for entry in effects.entries] == [("registration.say", None)] * 2


def test_transition_is_checked_logged_and_notified_unless_it_is_silent(event):
    seat = create_seat(event, "Aubry", "pending")
    apply = partial(transitions.apply_transition, seat, "approve")
    with pytest.raises(ValueError, match="does not lead"):
        apply("offered")
    with record_effects() as effects:
        apply("waiting", notify=False)
        assert not reload(seat).needs_notification
        transitions.save_transition(seat)
    assert (reload(seat).change_count, effects.actions, effects.emails) == (
        2,
        ["registration.approve"],
        sent("waiting", "Aubry"),
    )
    with refused("liste d’attente"):
        apply("waiting")


def test_late_seat_is_an_anonymous_one_after_the_session_or_else_an_added_one(course):
    session = create_bare_session(course, days=-1, capacity=1, external_seats_taken=1)
    with record_effects() as effects:
        assert (seats.allocate_late_seat(session), get_counts(session)) == (1, (1, 0, 0))
        create_seat(session, "Aubry")
        assert (seats.add_seat(session), get_counts(session)) == (2, (2, 0, 0))
    assert effects.actions == ["registration.name_place", "registration.add_place"]


def test_visitors_see_the_seats_left_in_the_session_and_in_its_public_tickets(course):
    session = create_bare_session(course, capacity=9, external_seats_taken=1)
    create_seat_hold(session)
    assert count_available_seats(session) == 7
    create_ticket(session, "Orateur", access="staff")
    for label in ("Sur place", "Visio"):
        create_ticket(session, label, capacity=3)
    assert [count_available_seats(update(session, capacity=capacity)) for capacity in (None, 9, 4)] == [
        5,
        5,
        2,
    ]
    create_ticket(session, "Libre")
    assert [count_available_seats(update(session, capacity=capacity)) for capacity in (None, 9)] == [
        None,
        7,
    ]


def test_session_whose_tickets_are_sold_is_full_in_the_catalogue_and_for_staff(course):
    sold, spare = (create_bare_session(course, capacity=50) for _ in range(2))
    usual, student = (create_ticket(sold, label, capacity=1) for label in ("Plein tarif", "Étudiant"))
    create_seat(sold, "Aubry")
    create_seat(sold, "Blanc", "waiting", ticket_type=student)
    create_seat(spare, "Costes", ticket_type=usual)
    create_seat(spare, "Durand", "waiting", ticket_type=usual)
    with CapturedQueries() as queries:
        listed = list(get_listed_sessions(course.sessions.all(), timezone.now()))
    assert [(row.status, row.places_left) for row in listed] == [("full", 0), ("few_places", 1)]
    assert len(queries) == 6
    assert get_statuses([sold, spare]) == {row.pk: row.status for row in listed}
    assert [count_available_seats(session) for session in (sold, spare)] == [0, 1]
