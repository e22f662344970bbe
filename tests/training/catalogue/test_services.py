"""Training needs, and the dates, cancellation and copy of a session."""

from datetime import time, timedelta
from functools import partial

import pytest

from cms.core.dated import today
from tests import factories
from tests.effects import record_effects
from tests.training.factories import (
    create_bare_session,
    create_course,
    create_session,
    create_trainer,
    create_two_day_session,
)
from tests.training.registration.conftest import course as course
from tests.training.rows import create_seat, list_states, mark, refused, reload
from training.catalogue import services
from training.catalogue.models import SessionSlot, TicketType
from training.catalogue.team import unassign_former_trainers

pytestmark = pytest.mark.django_db


def test_need_is_placed_in_the_department_of_its_organisation_or_of_the_workplace():
    here, there = (factories.OrganisationFactory(department_id=code) for code in ("81", "12"))
    person = factories.create_affiliation(organisation=here).person
    record = partial(services.record_need, subject="Annoncer")
    needs = [
        record(person=person),
        record(person=person, organisation=there),
        record(person=factories.create_person()),
    ]
    assert [reload(need).department_id for need in needs] == ["81", "12", None]


def test_need_is_met_by_a_course_or_declined_with_a_reason(course):
    need = services.record_need(person=factories.create_person(), subject="Annoncer")
    settle = partial(services.settle_need, need=need)
    with refused("la formation"):
        settle(state="met")
    with refused("le motif"):
        settle(state="declined", answer=" ")
    with record_effects() as effects:
        settle(state="met", course=course)
    assert (reload(need).course, effects.actions, effects.emails) == (course, ["catalogue.settle_need"], [])
    assert settle(state="declined", course=course, answer="Ailleurs").course is None
    assert settle(state="declined", answer="Ailleurs").answer == "Ailleurs"


def test_session_lasts_from_its_first_half_day_to_its_last_and_offers_its_free_seats(course):
    session = create_session(course)
    waiting = create_seat(session, "Aubry", "waiting")
    last = SessionSlot.objects.create(
        session=session, day=session.starts_on + timedelta(days=1), start=time(9), end=time(12)
    )
    services.update_session_dates(session)
    assert (reload(session).starts_at, reload(session).ends_at, list_states(waiting)) == (
        session.starts_at,
        last.ends_at,
        ["offered"],
    )


def test_session_is_cancelled_once_with_a_reason_and_its_registrations(course):
    session = create_session(course)
    seat = create_seat(session, "Aubry")
    with refused("le motif"):
        services.cancel_session(session=session, reason=" ")
    with record_effects() as effects:
        services.cancel_session(session=session, reason="Grève")
    assert (reload(session).cancellation_reason, list_states(seat)) == ("Grève", ["cancelled"])
    assert effects.actions == ["catalogue.cancel_session", "registration.cancel"]
    with refused("déjà annulée"):
        services.cancel_session(session=session, reason="Grève")


def test_session_that_people_attended_is_not_cancelled_unless_it_has_one_half_day(course):
    services.check_can_cancel(create_bare_session(course, days=-1))
    with refused("a déjà eu lieu"):
        services.check_can_cancel(create_bare_session(course, days=-1, external_seats_taken=1))
    session = create_session(course, external_seats_taken=1)
    mark(create_seat(session, "Aubry"), session.slots.first())
    with refused("présences"):
        services.cancel_session(session=session, reason="Grève")
    session.slots.last().delete()
    assert services.cancel_session(session=session, reason="Grève").cancelled_on == today()


def test_copy_keeps_the_spacing_the_venues_and_the_trainers_of_the_half_days(course):
    session = create_two_day_session(course)
    day = session.starts_on + timedelta(days=70)
    with record_effects() as effects:
        copy = services.repeat_session(session=session, first_day=day)
    assert [((slot.day - day).days, slot.city, slot.trainers.count()) for slot in copy.slots.all()] == [
        (0, "", 0),
        (0, "", 0),
        (1, "Rodez", 1),
    ]
    assert (copy.course, copy.city, effects.actions) == (course, "Albi", ["catalogue.copy_session"])
    other = create_course("Autre", team=False)
    assert services.repeat_session(session=session, first_day=day, course=other).course == other
    with refused("pas de date"):
        services.repeat_session(session=create_bare_session(course, days=None), first_day=day)


def test_former_trainer_leaves_only_the_half_days_of_that_course_from_today_on(course):
    member, former = course.team.get().trainer, create_trainer()
    slots = []
    for owner, days in ((course, 0), (course, -1), (create_course("Autre", team=False), 0)):
        slot = SessionSlot(
            session=create_bare_session(owner),
            day=today() + timedelta(days=days),
            start=time(9),
            end=time(12),
        )
        slot.trainers = [member, former]
        slot.save()
        slots.append(slot)
    unassign_former_trainers(course)
    assert [set(reload(slot).trainers.all()) for slot in slots] == [
        {member},
        {member, former},
        {member, former},
    ]


def test_saved_tickets_are_completed_and_offered_for_the_sessions_of_that_course(course):
    waiting = create_seat(create_bare_session(course, modality="hybrid"), "Aubry", "waiting")
    create_bare_session(create_course("Autre", team=False), modality="hybrid")
    services.apply_ticket_types(course)
    assert (TicketType.objects.count(), course.ticket_types.count(), list_states(waiting)) == (
        2,
        2,
        ["offered"],
    )
