"""Tests that no action sequence overbooks a session or a ticket, loses a person, or reorders the queue."""

from datetime import timedelta

import pytest
from django.db import transaction
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from cms.core.errors import BusinessRuleError
from tests import factories
from tests.examples import few_examples
from tests.training import factories as training_factories
from training.catalogue.models import CourseSession, TicketType
from training.catalogue.services import update_session_dates
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services import cancelling, registering

pytestmark = pytest.mark.django_db
PEOPLE = 6
STUDENTS = (0, 3)
#: Long enough for an offer to expire despite non-working days, and too short to reach the last days before a
#: session that is a year away.
LATER = timedelta(days=9)


class History:
    """A two-seat session, six people of whom two want the only student ticket, and a clock."""

    def __init__(self):
        course = training_factories.create_course()
        training_factories.publish_with_charter(course)
        self.session = training_factories.create_session(course, days=365, capacity=2)
        self.usual = TicketType.objects.create(course=course, label="Plein tarif", sort_order=0)
        self.student = TicketType.objects.create(course=course, label="Étudiant", capacity=1, sort_order=1)
        self.people = [factories.create_person(email=f"pro{rank}@exemple.invalid") for rank in range(PEOPLE)]
        self.now = timezone.now()

    def of(self, number):
        return Registration.objects.not_withdrawn().filter(person=self.people[number]).first()

    def register(self, number):
        ticket_type = self.student if number in STUDENTS else self.usual
        registering.register(session=self.session, person=self.people[number], ticket_type=ticket_type)

    def cancel(self, number):
        if row := self.of(number):
            cancelling.cancel(registration=row, reason="work")

    def accept(self, number):
        if row := self.of(number):
            cancelling.accept(registration=row)

    def decline(self, number):
        if (row := self.of(number)) and row.state == State.OFFERED:
            cancelling.decline(registration=row)

    def place(self, number):
        if row := self.of(number):
            registering.place(registration=row)

    def lapse(self, number):
        self.now += LATER
        cancelling.expire_overdue_offers(self.now)

    def capacity(self, number):
        CourseSession.objects.filter(pk=self.session.pk).update(capacity=number)
        update_session_dates(self.session)

    def elsewhere(self, number):
        CourseSession.objects.filter(pk=self.session.pk).update(external_seats_taken=number % 2)
        update_session_dates(self.session)


ACTIONS = ["register"] * 3 + ["cancel", "accept", "decline", "place", "lapse", "capacity", "elsewhere"]


def check(session, max_seats):
    session.refresh_from_db()
    rows = list(session.registrations.all())
    held = [row for row in rows if row.state in State.holding()]
    assert len(held) <= max_seats
    assert session.registered_seats == len(held)
    assert len({row.seat for row in held}) == len(held)
    active_people = [row.person_id for row in rows if row.state not in State.withdrawn()]
    assert len(set(active_people)) == len(active_people)
    free_seats = session.capacity - session.external_seats_taken - len(held)
    students = sum(row.ticket_type.capacity is not None for row in held)
    assert students <= 1
    waiting = [row for row in rows if row.state == State.WAITING]
    assert free_seats <= 0 or all(students and row.ticket_type.capacity for row in waiting)


@few_examples
@given(st.lists(st.tuples(st.sampled_from(ACTIONS), st.integers(0, PEOPLE - 1)), min_size=4, max_size=14))
@pytest.mark.slow
def test_no_action_sequence_overbooks_or_loses_registration(actions):
    with transaction.atomic():
        history = History()
        registered_people = set()
        max_seats = history.session.capacity
        for action, number in actions:
            held = history.session.registrations.holding().count()
            try:
                with transaction.atomic():
                    getattr(history, action)(number)
            except BusinessRuleError:
                continue
            if action == "register":
                registered_people.add(history.people[number].pk)
            history.session.refresh_from_db()
            # Lowering the capacity below the number of held seats removes nobody.
            max_seats = max(held, history.session.capacity - history.session.external_seats_taken)
            check(history.session, max_seats)
        assert registered_people == set(history.session.registrations.values_list("person", flat=True))
        transaction.set_rollback(True)
