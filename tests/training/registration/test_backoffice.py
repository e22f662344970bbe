"""Tests of the training manager's actions: bulk decisions, messages and registration by telephone."""

import pytest
from django.urls import reverse

from association.correspondence.models import Correspondence
from cms.backoffice.roles import Role
from tests import factories
from tests.association.correspondence.helpers import queue_pending_messages
from tests.cms.mail.helpers import get_emails_to
from tests.queries import count_page_queries
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import create_professional, create_registration, register_people
from tests.training.rows import EMPLOYER, create_seat
from training.catalogue.models import Course
from training.registration.models import SignUpTerms

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


@pytest.fixture
def manager(staff_client):
    return staff_client(Role.TRAINING_MANAGER)


@shared_fixture
def asking(site, course):
    """A two-seat session of a moderated course, with three pending requests."""
    SignUpTerms.objects.create(course=course, is_moderated=True)
    session = training_factories.create_session(course, capacity=2)
    register_people(session, *map(create_professional, (1, 2, 3)))
    return session


def test_list_of_a_session_follows_its_waiting_list(manager, site, course):
    session = training_factories.create_session(course, capacity=1)
    seated, first, favoured = register_people(session, *map(create_professional, (1, 2, 3)))
    register_people(training_factories.create_session(course, days=40), create_professional(4))
    session.registrations.filter(pk=favoured.pk).update(priority=1)
    page = manager.get(reverse("registration:index"), {"session": session.pk})
    assert list(page.context["object_list"]) == [seated, favoured, first]
    assert "En liste d’attente (n° 2)" in page.text
    assert "1 / 1" in manager.get(reverse("coursesession:index")).text


def test_approval_from_the_list_reports_who_is_on_the_waiting_list(manager, asking):
    url = reverse("registration:valider_bulk")
    data = {"selected": list(asking.registrations.order_by("pk").values_list("pk", flat=True))}
    assert manager.get(url, data).text.count("s’il reste une place") == 3
    lines = manager.post(url, data, follow=True).context["lines"]
    assert [line.text for line in lines] == [
        "L’inscription est confirmée.",
        "L’inscription est confirmée.",
        "La personne est en liste d’attente.",
    ]


def test_message_reaches_a_status_and_a_workshop_once(manager, site, course):
    congress = make_congress(course)
    for person, state, option in (
        (create_professional(1), "confirmed", congress.food),
        (create_professional(2), "waiting", congress.food),
        (create_professional(3), "confirmed", congress.pain),
        (factories.create_person(email=None, last_name="Sansadresse"), "confirmed", congress.food),
    ):
        create_registration(congress.session, state, person=person).options.add(option)
    query = {"session": congress.session.pk, "state": "confirmed", "options": congress.food.pk}
    url = reverse("registration:write", query=query)
    context = manager.get(url).context
    assert len(context["mailboxes"]) == 1
    assert [addressee.person.last_name for addressee in context["unreachable"]] == ["Sansadresse"]
    for _ in range(2):
        manager.post(url, {"subject": "Salle", "body": "Au premier étage."})
    queue_pending_messages()
    assert [len(get_emails_to(f"pro{number}@exemple.invalid")) for number in (1, 2, 3)] == [1, 0, 0]


def test_message_is_not_sent_if_its_filter_fails(manager, asking):
    url = reverse("registration:write", query={"session": asking.pk, "options": 999})
    manager.post(url, {"subject": "Salle", "body": "Au premier étage."})
    assert not Correspondence.objects.exists()


def test_event_manager_writes_to_events_only_and_sees_no_address(staff_client, asking):
    client = staff_client(Role.COMMUNICATION_OFFICER)
    url = reverse("registration:write")
    message = {"subject": "Venir en train", "body": "La gare est à dix minutes."}
    client.post(url, message)
    assert not Correspondence.objects.exists()
    Course.objects.update(kind="event")
    client.post(url, message)
    page = client.get(url).text
    assert "Venir en train" in page
    assert "pro1@exemple.invalid" not in page


@pytest.mark.parametrize(
    ("role", "has_addresses"), [(Role.TRAINING_MANAGER, True), (Role.COMMUNICATION_OFFICER, False)]
)
def test_export_has_addresses_for_the_training_manager_only(staff_client, asking, role, has_addresses):
    Course.objects.update(kind="event")
    response = staff_client(role).get(reverse("registration:index"), {"session": asking.pk, "export": "csv"})
    text = response.getvalue().decode()
    assert (len(text.splitlines()), "pro1@exemple.invalid" in text) == (4, has_addresses)


def test_list_export_and_message_form_make_constant_queries(manager, site, course):
    congress = make_congress(course)
    counts = []
    query = f"?session={congress.session.pk}"
    index = reverse("registration:index") + query
    write = reverse("registration:write") + query
    for numbers in (range(2), range(2, 4)):
        for number in numbers:
            create_seat(congress.session, f"Roux{number}", fee=EMPLOYER, options=[congress.lunch])
        counts.append([count_page_queries(manager, url) for url in (index, f"{index}&export=csv", write)])
    assert counts[0] == counts[1]


def test_staff_registration_skips_moderation_and_rejects_duplicate(manager, asking):
    person = factories.create_person(email="tel@exemple.invalid")
    url = reverse("registration:sign_up", args=[asking.pk])
    manager.post(url, {"person": person.pk})
    assert person.registrations.get().state == "confirmed"
    assert "a déjà une inscription" in manager.post(url, {"person": person.pk}).text
