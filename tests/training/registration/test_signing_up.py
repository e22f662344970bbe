"""Tests of signing up, waiting, accepting a seat and cancelling, from Mon espace and from e-mail links."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, create_registration, register_people
from training.billing.models import Fee
from training.catalogue.models import CataloguePage, CourseSession
from training.registration.models import Question, Registration, SignUpTerms
from training.registration.services import cancelling, notifications

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


@shared_fixture
def session(site, course):
    return training_factories.create_session(course, capacity=1)


def sign_up(client, session, person, **answers):
    client.force_login(person.user)
    url = reverse("session_sign_up", args=[session.pk])
    return client.post(url, {"profession": person.professions.get().pk} | answers, follow=True)


def test_sign_up_gives_seat_and_calendar_event_and_is_idempotent(client, session):
    person = create_professional()
    assert "Votre place est réservée" in sign_up(client, session, person).text
    assert "n’a pas été modifiée" in sign_up(client, session, person).text
    assert Registration.objects.count() == 1
    [message] = get_emails_to("pro1@exemple.invalid")
    assert "Votre place est réservée" in message.subject
    assert [file.name for file in message.attachments.all()] == ["rendez-vous.ics", "code-d-entree.png"]


def test_full_session_adds_to_waiting_list_and_shows_rank(client, session):
    for state in ("confirmed", "waiting"):
        create_registration(session, state)

    assert "2<sup>e</sup> place" in sign_up(client, session, create_professional()).text


def test_next_in_line_accepts_seat_through_email_link(client, session):
    first, second = register_people(session, create_professional(1), create_professional(2))
    cancelling.cancel(registration=first, reason="work")
    link = extract_link(get_emails_to("pro2@exemple.invalid")[-1], "/inscription/")
    assert "Une place vous est proposée" in client.get(link).text
    second.refresh_from_db()
    assert second.state == "offered"
    assert "Votre place est réservée" in client.post(link, {"operation": "accept"}, follow=True).text
    second.refresh_from_db()
    assert second.state == "confirmed"


def test_forged_link_is_rejected(client, site):
    for name in (
        "registration_page",
        "training_attendance_sheet",
        "training_badge",
        "training_opinion",
    ):
        assert client.get(reverse(name, args=["MQ:forged"])).status_code == 404, name


def test_registration_of_another_user_is_not_found(client, session):
    [other_registration] = register_people(session, create_professional(1))
    client.force_login(create_professional(2).user)
    url = reverse("espace_registration", args=[other_registration.pk])
    assert client.get(url).status_code == 404
    assert client.post(url, {"operation": "cancel", "reason": "work"}).status_code == 404


def test_cancellation_with_reason_is_allowed_until_deadline(client, session):
    person = create_professional()
    sign_up(client, session, person)
    Fee.objects.create(registration=person.registrations.get(), price=390, notice_days=3)
    url = reverse("espace_registration", args=[person.registrations.get().pk])
    assert "Champ requis" in client.post(url, {"operation": "cancel"}).text
    CourseSession.objects.update(starts_at=timezone.now() + timedelta(days=2))
    assert (
        "délai d’annulation en ligne est dépassé"
        in client.post(url, {"operation": "cancel", "reason": "work"}).text
    )
    CourseSession.objects.update(starts_at=timezone.now() + timedelta(days=9))
    assert "annulée" in client.post(url, {"operation": "cancel", "reason": "work"}, follow=True).text


def test_course_questions_must_be_answered(client, session):
    terms = SignUpTerms.objects.create(course=session.course)
    question = Question.objects.create(terms=terms, label="Votre service", kind="text")
    person = create_professional()
    assert "Champ requis" in sign_up(client, session, person).text
    sign_up(client, session, person, **{f"question_{question.pk}": "Oncologie"})
    assert Registration.objects.get().answers == [["Votre service", "Oncologie"]]


def test_closed_session_shows_reason(client, session):
    CourseSession.objects.update(closes_at=timezone.now() - timedelta(hours=1))
    assert "sont closes" in sign_up(client, session, create_professional()).text
    assert not Registration.objects.exists()


def test_job_sends_notifications_missed_on_commit(session, monkeypatch):
    monkeypatch.setattr(notifications, "send_registration_email", lambda *args, **kwargs: 1 / 0)
    register_people(session, create_professional())
    monkeypatch.undo()
    assert not get_emails_to("pro1@exemple.invalid")
    assert notifications.send_missed_notifications(timezone.now() + timedelta(minutes=5)) == 1
    assert "Votre place est réservée" in get_emails_to("pro1@exemple.invalid")[0].subject


def test_restricted_catalogue_is_closed_from_mon_espace_too(client, session):
    CataloguePage.objects.get().view_restrictions.create(restriction_type="groups")
    assert sign_up(client, session, create_professional()).status_code == 404
    assert client.get(reverse("session_sign_up", args=[session.pk])).status_code == 404
    assert not Registration.objects.exists()
