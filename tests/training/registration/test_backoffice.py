"""Tests of the training manager's actions: bulk decisions, messages and registration by telephone."""

import pytest
from django.urls import reverse

from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from tests import factories
from tests.cms.mail.reading import mailed
from tests.training import making
from tests.training.registration.writing import professional, signed_up
from training.registration.models import SignUpTerms

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


@pytest.fixture
def manager(staff_client):
    return staff_client(Role.TRAINING_MANAGER)


@pytest.fixture
def asking(site, course):
    """A two-seat session of a moderated course, with three pending requests."""
    SignUpTerms.objects.create(course=course, is_moderated=True)
    session = making.session(course, capacity=2)
    signed_up(session, *map(professional, (1, 2, 3)))
    return session


def test_list_of_a_session_follows_its_waiting_list(manager, site, course):
    session = making.session(course, capacity=1)
    seated, first, favoured = signed_up(session, *map(professional, (1, 2, 3)))
    signed_up(making.session(course, days=40), professional(4))
    session.registrations.filter(pk=favoured.pk).update(priority=1)
    page = manager.get(reverse("registration:index"), {"session": session.pk})
    assert list(page.context["object_list"]) == [seated, favoured, first]
    assert "En liste d’attente (n° 2)" in page.text
    assert "1 / 1" in manager.get(reverse("coursesession:index")).text


def test_selected_registrations_are_cancelled(manager, asking):
    keys = list(asking.registrations.values_list("pk", flat=True))
    manager.post(reverse("registration:annuler_bulk"), {"selected": keys[:2]})
    assert asking.registrations.not_withdrawn().get().pk == keys[2]


def test_approval_from_the_list_reports_who_is_on_the_waiting_list(manager, asking):
    url = reverse("registration:valider_bulk")
    data = {"selected": list(asking.registrations.order_by("pk").values_list("pk", flat=True))}
    assert manager.get(url, data).text.count("s’il reste une place") == 3
    outcomes = manager.post(url, data, follow=True).context["outcomes"]
    assert [outcome.sentences for outcome in outcomes] == [
        ["L’inscription est confirmée."],
        ["L’inscription est confirmée."],
        ["La personne est en liste d’attente."],
    ]


def test_seat_added_for_person_bypasses_waiting_list(manager, site, course):
    session = making.session(course, capacity=1)
    *_, last = signed_up(session, *map(professional, (1, 2, 3)))
    url = reverse("registration:placer", args=[last.pk])
    assert "Ajouter une place si" in manager.get(url).text
    assert "Aucune place n’est libre" in manager.post(url).text
    manager.post(url, {"one_more": "on"})
    states = session.registrations.order_by("pk").values_list("state", flat=True)
    assert list(states) == ["confirmed", "waiting", "confirmed"]
    session.refresh_from_db()
    assert session.capacity == session.registered_seats == 2


def test_message_is_sent_to_selected_people(manager, asking):
    url = reverse("registration:ecrire_bulk")
    first = asking.registrations.order_by("pk").first()
    form_data = {"selected": [first.pk]}
    assert manager.post(url, form_data).context["form"].errors
    manager.post(url, form_data | {"subject": "Venir en train", "text": "La gare est à dix minutes."})
    assert mailed("pro1@exemple.invalid")[-1].subject == "Venir en train"
    assert AuditEntry.objects.get(action="registration.write").user
    assert len(mailed("pro2@exemple.invalid")) == 1


def test_staff_registration_skips_moderation_and_rejects_duplicate(manager, asking):
    person = factories.person(email="tel@exemple.invalid")
    url = reverse("registration:sign_up", args=[asking.pk])
    manager.post(url, {"person": person.pk})
    assert person.registrations.get().state == "confirmed"
    assert "a déjà une inscription" in manager.post(url, {"person": person.pk}).text
