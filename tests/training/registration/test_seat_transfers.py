"""Tests of seats given to a named person: walk-in attendees and substitutes for a colleague."""

from datetime import timedelta
from functools import partial

import pytest
import time_machine
from django.test import Client
from django.urls import reverse

from cms.backoffice.roles import Role
from tests import factories
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people, run_notifications_inline
from training.quality.yearly_figures import get_trainee_rows
from training.registration.models import Certificate, Registration
from training.registration.services import attendance

pytestmark = pytest.mark.django_db


@pytest.fixture
def committed(monkeypatch, django_capture_on_commit_callbacks):
    """Send the notifications when each block ends, as a commit would."""
    run_notifications_inline(monkeypatch)
    return partial(django_capture_on_commit_callbacks, execute=True)


@pytest.fixture
def session(site, course, committed):
    """A one-seat session, held by a hospital employee, with one person on the waiting list."""
    new_session = training_factories.create_session(course, capacity=1)
    hospital = factories.OrganisationFactory(display_name="CH d’essai")
    first = create_professional(1)
    second = create_professional(2)
    factories.create_affiliation(first, hospital, main=True)
    with committed():
        holder, _ = register_people(new_session, first, second)
    Registration.objects.filter(pk=holder.pk).update(organisation=hospital)
    return new_session


def states(session):
    rows = session.registrations.order_by("pk").select_related("person")
    return [(row.state, row.seat) for row in rows]


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def build_form_data(address, **names):
    form_data = {"last_name": "Petit", "first_name": "Noé", "email": address} | names
    return form_data | {"profession": create_professional(9).professions.get().pk}


def test_walk_in_attendee_gets_certificate(session, committed, create_staff_user):
    manager = create_staff_user(Role.TRAINING_MANAGER)
    url = reverse("registration:walk_in", args=[session.pk])
    morning, afternoon = session.slots.all()
    assert url not in signed_in(manager).get(session.get_backoffice_url()).text
    with time_machine.travel(morning.starts_at + timedelta(minutes=5), tick=False):
        client = signed_in(manager)
        assert url in client.get(session.get_backoffice_url()).text
        form_data = {"first_name": "Noé", "last_name": "Petit", "email": "noe@exemple.invalid"}
        assert "sans son arrivée" in client.post(url, form_data, follow=True).text
        assert not attendance.get_presences(session)
        assert "existait déjà" in client.post(url, form_data | {"has_arrived": "on"}, follow=True).text
    with time_machine.travel(session.ends_at + timedelta(hours=2), tick=False), committed():
        client = signed_in(manager)
        for slot in (morning, afternoon):
            for row in attendance.get_expected_registrations(session):
                attendance.record_attendance(
                    registration=row, slot=slot, present=True, method="paper", user=manager
                )
            attendance.sign(slot=slot, signatory="Dr Anne Martin")
        assert attendance.close(session=session) == 2
        assert "aussitôt" in client.get(url).text
        waiting = session.registrations.get(state="waiting").person
        form_data = {
            "first_name": waiting.first_name,
            "last_name": waiting.last_name,
            "slots": [morning.pk, afternoon.pk],
        }
        assert "Est-ce une personne déjà connue" in client.post(url, form_data).text
        client.post(url, form_data | {"namesake": waiting.pk})
    assert [certificate.content["hours"] for certificate in Certificate.objects.order_by("pk")] == [
        "7",
        "7",
        "7",
    ]
    assert len(get_trainee_rows(session.starts_at.year)) == 3
    assert "Votre certificat" in get_emails_to("pro2@exemple.invalid")[-1].subject
    session.refresh_from_db()
    assert session.capacity == session.registered_seats == 3


def test_participant_transfers_seat_to_colleague(client, session, committed):
    link = extract_link(get_emails_to("pro1@exemple.invalid")[0], "/inscription/")
    with committed():
        page = client.post(
            link, build_form_data("noe@exemple.invalid") | {"operation": "replace"}, follow=True
        )
    assert "Votre place a été transférée à Noé Petit" in page.text
    assert states(session) == [("cancelled", None), ("waiting", None), ("confirmed", 1)]
    assert "attribuée à Noé Petit" in get_emails_to("pro1@exemple.invalid")[-1].text
    assert "Vous y remplacez" in get_emails_to("noe@exemple.invalid")[0].text
    new = session.registrations.get(state="confirmed")
    assert str(new.organisation) == "CH d’essai"
    assert not new.person.affiliations.exists(), "who leaves does not say who works at the hospital"
    assert "Transférer ma place" not in client.get(link).text


def test_staff_can_substitute_participant(client, session, create_staff_user):
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    holder = session.registrations.get(state="confirmed")
    waiting = session.registrations.get(state="waiting")
    url = reverse("registration:remplacer", args=[holder.pk])
    person = waiting.person
    client.post(
        url, {"first_name": person.first_name, "last_name": person.last_name, "email": person.preferred_email}
    )
    assert states(session) == [("cancelled", None), ("confirmed", 1)]
    assert "Place transférée à un collègue" in client.get(holder.get_backoffice_url()).text
