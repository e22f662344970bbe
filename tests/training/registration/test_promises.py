"""Tests that freed seats and session changes are handled as announced to participants and staff."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.backoffice.roles import Role
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.catalogue.backoffice.sessions import CANCELLATION_REASONS
from training.charter.models import FundingCharter
from training.charter.services import approval
from training.registration.services import changes

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


@pytest.fixture
def manager(staff_client):
    return staff_client(Role.TRAINING_MANAGER)


@shared_fixture
def tomorrow(site, course):
    return training_factories.create_session(course, days=1, capacity=1)


def last_mail(number):
    return get_emails_to(f"pro{number}@exemple.invalid")[-1]


def later():
    """Return a time just after the quiet period that follows a change."""
    return timezone.now() + changes.CHANGE_NOTIFICATION_DELAY + timedelta(minutes=1)


def test_seat_freed_day_before_is_offered_to_whole_waiting_list_only(tomorrow, manager, client):
    leaving, second, third = register_people(tomorrow, *map(create_professional, (1, 2, 3)))
    url = reverse("registration:annuler", args=[leaving.pk])
    assert "toute la liste d’attente" in manager.get(url).text
    manager.post(url)
    assert "proposée à la liste d’attente (2 personnes)" in manager.get(tomorrow.get_backoffice_url()).text
    [newcomer] = register_people(tomorrow, create_professional(4))
    assert newcomer.state == "waiting"
    assert "En liste d’attente" in last_mail(4).subject, "those who waited before have the time to answer"

    client.force_login(second.person.user)
    assert "Une place vous est proposée" in client.get("/espace/").text
    links = [extract_link(last_mail(number), "/inscription/") for number in (2, 3)]
    assert "à la première personne qui l’accepte" in client.get(links[1]).text
    assert "Votre place est réservée" in client.post(links[1], {"operation": "take"}, follow=True).text
    assert "Votre place est réservée" in client.post(links[1], {"operation": "take"}, follow=True).text, (
        "a second click"
    )
    assert "vient d’être attribuée" in client.post(links[0], {"operation": "take"}).text
    assert list(tomorrow.registrations.order_by("pk").values_list("state", flat=True)) == [
        "cancelled", "waiting", "confirmed", "waiting",
    ]  # fmt: skip


def test_unpublishing_course_notifies_participants_on_request(site, course, manager, client):
    session = training_factories.create_session(course)
    register_people(session, create_professional())
    charter = FundingCharter.objects.get()
    page = manager.get(reverse("fundingcharter:clore", args=[charter.pk]))
    assert "aux personnes inscrites ou en attente" in page.text
    manager.post(reverse("fundingcharter:clore", args=[charter.pk]), {"notify": "on", "note": "Fin"})
    assert "La formation n’est plus sur le site" in last_mail(1).text
    registration_html = client.get(extract_link(last_mail(1), "/inscription/")).text
    assert f"/formations/{course.slug}/" not in registration_html, "that page is gone"


def test_other_change_than_date_place_or_link_waits_for_staff(site, course, manager):
    session = training_factories.create_session(course)
    register_people(session, create_professional())
    approval.close(charter=FundingCharter.objects.get())
    assert changes.notify_all_session_changes(later()) == 0
    assert "Aucun e-mail ne partira" in manager.get(session.get_backoffice_url()).text


@pytest.mark.parametrize(("data", "kind"), [({}, "confirmed"), ({"notify": "on"}, "programme")])
def test_new_programme_is_emailed_only_on_request(site, course, manager, data, kind):
    session = training_factories.create_session(course)
    register_people(session, create_professional())
    training_factories.add_funding_line(course, training_factories.create_funder())
    charter = training_factories.read_and_sign(training_factories.complete_next_charter(course))
    manager.post(reverse("fundingcharter:publier", args=[charter.pk]), data)
    assert last_mail(1).kind == f"registration.{kind}"
    assert session.registrations.get().can_cancel_freely


def test_cancellation_notice_lists_other_dates_and_no_health_data(site, course, manager):
    """The reason must come from a fixed list, so that it cannot reveal a trainer's health."""
    session = training_factories.create_session(course)
    other = training_factories.create_session(course, days=40, city="Rodez")
    register_people(session, create_professional())
    url = reverse("coursesession:annuler", args=[session.pk])
    assert "Sélectionnez un choix valide" in manager.post(url, {"reason": "Intervenante souffrante"}).text
    manager.post(url, {"reason": CANCELLATION_REASONS[1]})
    assert CANCELLATION_REASONS[1] in last_mail(1).text
    assert "Rodez" in last_mail(1).text
    assert reverse("session_sign_up", args=[other.pk]) in last_mail(1).text
