"""Tests of race conditions on PostgreSQL: a seat is assigned only once.

The sign-up race first runs without its lock, to show that the harness detects the bug. Seat numbers then
prevent the double booking; without them too, the session is overbooked.
"""

from contextlib import nullcontext
from functools import partial
from itertools import count
from unittest.mock import patch

import pytest
from django.db import connection, transaction

from cms.core.models import AuditEntry
from tests.concurrency import run_concurrently, run_race, without_locks
from tests.training import factories as training_factories
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import create_professional, register_people
from training.catalogue.models import CourseSession, TicketType
from training.registration.models import Registration
from training.registration.services import cancelling, options, registering, seats

pytestmark = [pytest.mark.postgresql, pytest.mark.django_db(transaction=True)]
#: The point where a seat is computed: a thread that reaches it has read but not yet written.
READ = [(seats, "compute_next_seat")]


@pytest.fixture
def session(transactional_db):
    course = training_factories.create_course()
    training_factories.publish_with_charter(course)
    return training_factories.create_session(course, capacity=1)


def signing_up(session, *people):
    return [partial(registering.register, session=session, person=person) for person in people]


def create_people(number):
    return [create_professional(rank, user=None) for rank in range(number)]


def count_held_seats(session):
    return session.registrations.holding().count()


def test_without_lock_seat_numbers_reject_second_registration(session):
    with without_locks():
        outcomes = run_race(*signing_up(session, *create_people(2)), before=READ)
    assert outcomes == ["IntegrityError", "done"]
    assert count_held_seats(session) == 1


def test_without_lock_or_seat_numbers_session_is_overbooked(session):
    with connection.cursor() as cursor:
        cursor.execute("ALTER TABLE registration_registration DROP CONSTRAINT registration_one_per_seat")
    try:
        with without_locks():
            assert run_race(*signing_up(session, *create_people(2)), before=READ) == ["done", "done"]
        assert count_held_seats(session) == 2
    finally:
        Registration.objects.all().delete()
        with connection.schema_editor() as editor:
            [constraint] = [
                candidate
                for candidate in Registration._meta.constraints
                if candidate.name == "registration_one_per_seat"
            ]
            editor.add_constraint(Registration, constraint)


def test_with_lock_and_seat_numbers_second_person_waits(session):
    assert run_race(*signing_up(session, *create_people(2)), before=READ) == ["done", "done"]
    assert sorted(session.registrations.values_list("state", flat=True)) == ["confirmed", "waiting"]


@pytest.mark.parametrize(("locking", "places_given"), [(without_locks, 2), (nullcontext, 1)])
def test_last_workshop_place_is_given_once_only_with_lock(session, locking, places_given):
    congress = make_congress(session.course)
    registrations = register_people(congress.session, *create_people(2))
    choices = [
        partial(options.change_choices, registration=row, options=[congress.pain], answers=[])
        for row in registrations
    ]
    with locking():
        run_race(*choices, before=[(options, "places_left")])
    assert congress.pain.registrations.count() == places_given


@pytest.mark.parametrize(("locking", "tickets_given"), [(without_locks, 2), (nullcontext, 1)])
def test_last_ticket_is_given_once_only_with_lock(session, locking, tickets_given):
    CourseSession.objects.update(capacity=None)
    ticket_type = TicketType.objects.create(course=session.course, label="Sur place", capacity=0)
    waiting = register_people(session, *create_people(2))
    TicketType.objects.update(capacity=1)
    numbers = count(1)  # Distinct seat numbers leave the lock as the only safeguard.
    with locking(), patch.object(seats, "compute_next_seat", lambda *args: next(numbers)):
        run_race(*(partial(registering.place, registration=row) for row in waiting), before=READ)
    assert ticket_type.registrations.holding().count() == tickets_given


def test_concurrent_sign_ups_do_not_overfill_workshop(session):
    congress = make_congress(session.course)
    sign_ups = [
        partial(sign_up, options=[congress.food])
        for sign_up in signing_up(congress.session, *create_people(6))
    ]
    assert run_concurrently(*sign_ups) == ["done"] * 2 + ["refused"] * 4


def test_fifty_concurrent_requests_register_person_once(session):
    [person] = create_people(1)
    assert run_concurrently(*signing_up(session, *[person] * 50)) == ["done"] * 50
    assert session.registrations.count() == 1


def test_seat_freed_during_sign_up_is_assigned_once(session):
    *people, third = create_people(3)
    first, second = register_people(session, *people)
    cancel_first = partial(cancelling.cancel, registration=first, reason="work")
    assert run_concurrently(cancel_first, *signing_up(session, third)) == ["done", "done"]
    assert count_held_seats(session) == 1
    second.refresh_from_db()
    assert second.state == "offered"


def test_two_staff_members_assign_last_seat_once(session):
    _, *others = register_people(session, *create_people(3))
    CourseSession.objects.update(capacity=2)
    assert run_concurrently(*(partial(registering.place, registration=row) for row in others)) == [
        "done",
        "refused",
    ]
    assert count_held_seats(session) == 2


def race_acceptance_against_expiry(session):
    """Return the outcomes, the transitions logged and the final state of an offer that gets both at once."""
    first, offer = register_people(session, *create_people(2))
    cancelling.cancel(registration=first, reason="work")
    # This second missed offer cancels the registration, so the seat is not offered to it again.
    Registration.objects.filter(pk=offer.pk).update(missed_offer_count=1)
    offer.refresh_from_db()
    outcomes = run_race(
        partial(cancelling.accept, registration=offer),
        partial(cancelling.expire_offer, registration=offer, now=offer.offered_until),
        before=[(cancelling, "apply_transition")],
    )
    entries = AuditEntry.objects.filter(action__in=("registration.accept", "registration.expire"))
    offer.refresh_from_db()
    return outcomes, sorted(entries.values_list("action", flat=True)), offer.state


def test_without_lock_offer_is_both_accepted_and_expired(session):
    with without_locks():
        outcomes, transitions, _ = race_acceptance_against_expiry(session)
    assert (outcomes, transitions) == (["done", "done"], ["registration.accept", "registration.expire"])


def test_offer_is_accepted_or_expires_but_not_both(session):
    """A late expiry does nothing, whereas a late acceptance is refused."""
    assert (*race_acceptance_against_expiry(session), count_held_seats(session)) in (
        (["done", "done"], ["registration.accept"], "confirmed", 1),
        (["done", "refused"], ["registration.expire"], "cancelled", 0),
    )


def test_seat_freed_day_before_goes_to_one_waiting_person(session):
    """Two acceptances and a new sign-up arrive at the same instant."""
    tomorrow = training_factories.create_session(session.course, days=1, capacity=1)
    *people, newcomer = create_people(4)
    leaving, *waiting = register_people(tomorrow, *people)
    cancelling.cancel(registration=leaving, reason="work", by_staff=True)
    claims = [partial(registering.claim_seat, registration=row) for row in waiting]
    assert run_concurrently(*claims, *signing_up(tomorrow, newcomer)) == ["done", "done", "refused"]
    assert count_held_seats(tomorrow) == 1
    assert tomorrow.registrations.get(person=newcomer).state == "waiting"


def test_seat_count_stays_consistent_if_capacity_is_lowered_during_sign_up(session):
    CourseSession.objects.update(capacity=2)
    first, second = create_people(2)
    register_people(session, first)

    @transaction.atomic
    def lower():
        row = seats.lock_session(session.pk)
        row.capacity = 1
        row.save()

    assert run_concurrently(lower, *signing_up(session, second)) == ["done", "done"]
    session.refresh_from_db()
    assert count_held_seats(session) <= 2
    assert session.registered_seats == count_held_seats(session)
