"""Tests of the querysets of courses and sessions."""

from datetime import time, timedelta

import pytest

from cms.core.dated import today
from tests.training import factories as training_factories
from tests.training.factories import create_bare_session
from tests.training.registration.helpers import create_registration
from training.catalogue.models import Course, CourseSession, CourseTrainer, SessionSlot
from training.charter.models import FundingCharter
from training.registration.models import SlotSignature

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("now")]
DAY = timedelta(days=1)
SECOND = timedelta(seconds=1)


def draft(title="Brouillon", **fields):
    return training_factories.create_course(title, team=False, **fields)


def add_slot(session, **fields):
    return SessionSlot.objects.create(session=session, day=today(), start=time(9), end=time(12), **fields)


def test_course_and_its_sessions_are_online_while_a_published_charter_is_valid():
    course = training_factories.create_published_course()
    session = create_bare_session(course)
    charter = course.charters.get()
    create_bare_session(draft())

    def get_online(on=None):
        models = (Course.objects.online, CourseSession.objects.online, FundingCharter.objects.in_force)
        return [row for get_rows in models for row in get_rows(on)]

    assert get_online() == get_online(charter.valid_until) == [course, session, charter]
    assert get_online(charter.valid_until + DAY) == []
    for state in ("signed", "amended", "closed"):
        course.charters.update(state=state)
        assert get_online() == []


def test_next_session_is_the_first_of_the_course_that_is_neither_started_nor_cancelled():
    course = training_factories.create_published_course()
    other = draft()
    create_bare_session(course, days=9)
    first = create_bare_session(course, days=5)
    create_bare_session(course, days=0)
    create_bare_session(course, days=1, cancelled_on=today())
    rows = Course.objects.with_next_session().values_list("pk", "is_online", "next_at", "upcoming_count")
    assert set(rows) == {(course.pk, True, first.starts_at, 2), (other.pk, False, None, 0)}


def test_training_leaves_out_events_and_network_training_also_partners():
    own = draft()
    partner = draft("Partenaire", provider=training_factories.create_provider(name="Partenaire"))
    session, *_ = (create_bare_session(course) for course in (own, partner, draft("Soirée", kind="event")))
    assert set(Course.objects.training()) == {own, partner}
    assert list(CourseSession.objects.network_training()) == [session]


def test_week_has_the_sessions_in_progress_or_starting_within_seven_days(now):
    course = draft()
    expected = {
        create_bare_session(course, days=-1, ends_at=now + SECOND),
        create_bare_session(course, days=7),
    }
    create_bare_session(course, days=-1, ends_at=now)
    create_bare_session(course, days=7.01)
    create_bare_session(course, days=1, cancelled_on=today())
    assert set(CourseSession.objects.this_week()) == expected


def test_other_venue_flag_needs_a_half_day_of_that_session_with_its_own_venue():
    course = draft()
    moved = create_bare_session(course)
    plain = create_bare_session(course)
    add_slot(moved, modality="remote")
    add_slot(plain)
    rows = CourseSession.objects.with_other_venue_flag().values_list("pk", "has_other_venue")
    assert dict(rows) == {moved.pk: True, plain.pk: False}


def test_professional_session_is_to_conclude_once_ended_with_a_named_confirmed_seat(now):
    def make(course, state="confirmed", **fields):
        session = create_bare_session(course, **{"days": -1, "ends_at": now} | fields)
        create_registration(session, state)
        return session

    course = draft()
    unsigned = make(course)
    signed = make(course)
    create_registration(unsigned)
    add_slot(unsigned)
    SlotSignature.objects.create(slot=add_slot(signed), signatory="Dr Martin", present=1)
    create_registration(make(course, "attended"), person=None)
    make(course, ends_at=now + SECOND)
    make(course, cancelled_on=today())
    make(draft("Atelier", kind="event", audience="patients"))
    assert sorted(session.pk for session in CourseSession.objects.to_conclude()) == [unsigned.pk, signed.pk]


def test_teaching_team_leaves_out_reviewers():
    course = draft()
    trainer = training_factories.create_trainer()
    for role in CourseTrainer.Role:
        CourseTrainer.objects.create(course=course, trainer=trainer, role=role)
    assert set(CourseTrainer.objects.teaching().values_list("role", flat=True)) == {"speaker", "lead"}


def test_course_is_finished_once_it_has_sessions_and_none_is_to_come(now):
    finished, running, undated, _ = (draft(title) for title in ("Finie", "En cours", "Sans date", "Vide"))
    create_bare_session(finished, days=-1, ends_at=now)
    create_bare_session(finished, cancelled_on=today())
    create_bare_session(running, days=-1, ends_at=now + SECOND)
    create_bare_session(undated, days=None)
    assert list(Course.objects.finished()) == [finished]


def test_session_is_held_once_it_has_ended_unless_it_was_cancelled(now):
    course = draft()
    held = create_bare_session(course, days=-1, ends_at=now)
    running = create_bare_session(course, days=-1, ends_at=now + SECOND)
    cancelled = create_bare_session(course, days=-1, cancelled_on=today())
    create_bare_session(course, days=None)
    assert list(CourseSession.objects.held()) == [held]
    assert set(CourseSession.objects.dated()) == {held, running, cancelled}


def test_course_has_a_page_under_its_signed_title_while_online_or_once_it_took_place():
    course = training_factories.create_published_course("Signé")
    other = draft()
    session = create_bare_session(course)
    create_bare_session(other, days=-1)
    Course.objects.filter(pk=course.pk).update(title="Pas signé")

    def has_page():
        flags = dict(Course.objects.with_page_flag().values_list("pk", "has_page"))
        assert not flags[other.pk]
        expected = {course.pk: "Signé"} if flags[course.pk] else {}
        assert {pk: programme.title for pk, programme in Course.objects.page_programmes().items()} == expected
        assert dict(CourseSession.objects.with_page().values_list("course", "signed_title")) == expected
        assert [row.pk for row in Course.objects.with_page()] == list(expected)
        return flags[course.pk]

    assert has_page()
    course.charters.update(state="closed")
    assert not has_page()
    session.delete()
    create_bare_session(course, days=-1)
    assert has_page()


def test_each_session_has_the_signed_title_of_its_own_course():
    for title in ("Première", "Seconde"):
        create_bare_session(training_factories.create_published_course(title))
    titles = CourseSession.objects.with_page().values_list("course__title", "signed_title")
    assert set(titles) == {("Première", "Première"), ("Seconde", "Seconde")}
