"""Events that are not training: who manages them, who registers, and what they stay out of."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from django.utils.html import escape

from association.people.models import Person
from association.privacy.services.purge import purge
from cms.backoffice.roles import Role
from cms.site.pages.agenda import AgendaQuery
from cms.site.pages.audiences import Audience
from tests import factories
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import (
    create_professional,
    create_registration,
    move_to_past,
    register_people,
)
from training.catalogue import agenda_source
from training.catalogue.models import Course, Trainer
from training.catalogue.offer import CourseSearch
from training.quality import evidence, yearly_figures
from training.registration.models import Registration
from training.registration.services import attendance
from training.registration.services.links import make_badge_code


@shared_fixture
def workshop():
    """The session of a patients' workshop."""
    return training_factories.create_session(
        training_factories.create_published_course("Atelier sommeil", kind="event", audience="patients")
    )


def test_event_is_in_the_agenda_of_its_audience_and_in_the_catalogue_only_for_professionals(
    workshop, monkeypatch
):
    monkeypatch.setattr(agenda_source, "get_catalogue_url", lambda request: "/formations/")

    def get_kinds(audience):
        query = AgendaQuery(now=timezone.now(), limit=10, audiences=audience.includes)
        return [entry.kind for entry in agenda_source.get_session_entries(query, None)]

    assert (get_kinds(Audience.PATIENTS), get_kinds(Audience.PROFESSIONALS)) == (["Événement"], [])
    assert CourseSearch({}, timezone.now()).courses == []
    Course.objects.update(audience="professionals")
    assert len(CourseSearch({}, timezone.now()).courses) == 1


@pytest.mark.parametrize(("kind", "count"), [("training", 1), ("event", 0)])
def test_only_training_counts_for_qualiopi_and_the_yearly_declaration(course, kind, count):
    Course.objects.update(kind=kind)
    session = training_factories.create_session(course, external_seats_taken=1)
    [registration] = register_people(session, create_professional())
    session = move_to_past(session)
    registration = Registration.objects.get()
    year = timezone.localdate(session.starts_at).year
    for slot in session.slots.all():
        attendance.record_attendance(
            registration=registration, slot=slot, present=True, method="list", user=factories.UserFactory()
        )
    attendance.conclude_registration(registration)
    figures = (
        evidence.get_published_network_courses(),
        evidence.get_past_year_sessions(),
        yearly_figures.get_trainee_rows(year),
        yearly_figures.get_trainer_rows(year),
        yearly_figures.get_incomplete_sessions(year),
    )
    assert {len(rows) for rows in figures} == {count}


def test_communication_officer_reaches_events_but_not_training(course, workshop, staff_client):
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    lesson = training_factories.create_session(course)
    trainee = create_registration(lesson)
    for url_names, pk in (
        ("course:inspect course:edit course:edit_event", course.pk),
        ("coursesession:inspect coursesession:edit", lesson.pk),
        ("registration:check_in registration:badges coursesession:materials", lesson.pk),
        ("registration:inspect registration:annuler", trainee.pk),
    ):
        for url_name in url_names.split():
            assert officer.get(reverse(url_name, args=[pk]), follow=True).status_code == 404, url_name
    create_registration(workshop)
    assert officer.get(workshop.get_backoffice_url()).status_code == 200
    for url_name in ("training_events", "course:index", "coursesession:index", "registration:index"):
        text = officer.get(reverse(url_name)).text
        assert workshop.course.title in text
        assert course.title not in text
    assert course.title not in officer.get(reverse("registration:index"), {"session": lesson.pk}).text


def test_communication_officer_chooses_speakers_from_a_list_of_names(workshop, staff_client):
    speaker = Trainer.objects.create(person=factories.create_person(), qualifications="Oncologue")
    url = reverse("course:edit", args=[workshop.course_id], query={"complet": 1})
    page = staff_client(Role.COMMUNICATION_OFFICER).get(url)
    assert f'<option value="{speaker.pk}">{escape(speaker)}</option>' in page.text
    assert reverse("trainer_chooser:choose") not in page.text


def test_public_event_forgets_its_participants_after_three_months(workshop):
    patient = factories.create_person(source=Person.GENERAL_PUBLIC)
    nurse = create_professional()
    register_people(workshop, patient, nurse)
    assert not Person.objects.in_address_book().contains(patient)
    long_ago = timezone.now() - timedelta(days=130)
    Person.objects.update(created_at=long_ago, updated_at=long_ago)
    for days, remaining in ((80, 2), (100, 0)):
        move_to_past(workshop, days)
        purge()
        assert workshop.registrations.exclude(person=None).count() == remaining
        assert Person.objects.not_erased().contains(patient) == bool(remaining)
    assert Person.objects.not_erased().contains(nurse)


def test_member_of_the_public_who_registers_for_training_joins_the_address_book(course):
    [registration] = register_people(
        training_factories.create_session(course), factories.create_person(source=Person.GENERAL_PUBLIC)
    )
    assert Person.objects.in_address_book().contains(registration.person)


def test_check_in_finds_a_person_by_name_or_badge_and_records_the_arrival(workshop, staff_client):
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    helene, _ = register_people(
        workshop, create_professional(1, last_name="Hélène"), create_professional(2, last_name="Zola")
    )
    url = reverse("registration:check_in", args=[move_to_past(workshop).pk])
    badge_url = reverse("training_badge", args=[make_badge_code(helene)])
    for response in (officer.get(url, {"q": "hele"}), officer.get(badge_url, follow=True)):
        assert [row.registration for row in response.context["rows"]] == [helene]
    for status, count in (("present", 1), ("present", 1), ("absent", 0)):
        assert officer.post(url, {status: helene.pk}, follow=True).context["present_count"] == count
    assert helene.marks.count() == 2
