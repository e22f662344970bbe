"""Tests of the training manager's dashboard: this week's sessions, calls to make and unclosed sessions."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse

from association.people.models import PersonEmail
from cms.backoffice.roles import Role
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.cms.mail.helpers import get_emails_to
from tests.queries import count_page_queries
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.registration.models import Registration
from training.registration.services import attendance
from training.registration.services.changes import notify_session_changes
from training.registration.services.notifications import send_missed_notifications

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications", "site")]
HOME = "/admin/"


@pytest.fixture
def manager(staff_client):
    return staff_client(Role.TRAINING_MANAGER)


def get_panel(manager, title):
    """Return the dashboard panel with this title, or None, checking that its count matches its list."""
    panel = next(
        (
            candidate
            for candidate in manager.get(HOME).context["dashboard_panels"]
            if candidate.title == title
        ),
        None,
    )
    if panel:
        assert manager.get(panel.url).context["items_count"] == panel.count
    return panel


def get_panel_tasks(manager, title):
    """Return {task: URL} for the only session of a dashboard panel."""
    panel = get_panel(manager, title)
    return dict(panel.entries[0].lines) if panel else {}


def test_sessions_of_week_show_remaining_preparation(manager, course):
    title = "Sessions de la semaine"
    training_factories.create_session(course, days=9)
    assert get_panel(manager, title) is None
    session = training_factories.create_session(course, days=3)
    assert list(get_panel_tasks(manager, title)) == ["Annuler la session (aucun inscrit)"]
    register_people(session, create_professional())
    tasks = get_panel_tasks(manager, title)
    assert list(tasks) == [
        "Envoyer la feuille de présence aux intervenants",
        "Imprimer la feuille à signer (PDF)",
    ]
    send_url, print_url = tasks.values()
    assert manager.get(print_url).content.startswith(b"%PDF")
    manager.post(send_url)
    assert list(get_panel_tasks(manager, title)) == ["Imprimer la feuille à signer (PDF)"]
    assert "Envoyer la feuille aux intervenants" in manager.get(session.get_backoffice_url()).text


def test_past_session_is_listed_until_attendance_is_closed(staff_client, course):
    title = "Présences à clôturer"
    session = training_factories.create_session(course, days=3)
    register_people(session, create_professional())

    with time_machine.travel(session.ends_at + timedelta(hours=1)):
        manager = staff_client(Role.TRAINING_MANAGER)
        assert get_panel(manager, title).lines == [
            (str(session), reverse("registration:roll", args=[session.pk]))
        ]
        [row] = attendance.get_expected_registrations(session)
        for slot in session.slots.all():
            attendance.record_roll_call(
                slot=slot, entries={row: attendance.RollCallEntry(present=True)}, user=factories.UserFactory()
            )
            attendance.sign(slot=slot, signatory="Dr Anne Martin")
        attendance.close(session=session)
        assert get_panel(manager, title) is None


def test_person_without_email_is_listed_to_call_again_after_change(manager, course):
    title = "Personnes à prévenir par téléphone"
    session = training_factories.create_session(course)
    person = factories.create_person(last_name="Petit", phone="05 61 00 00 00")
    _, registration = register_people(session, create_professional(), person)
    [(label, url)] = get_panel(manager, title).lines
    assert "Petit" in label and "05 61 00 00 00" in label
    assert "confirmée" in manager.get(url).text
    manager.post(url)
    assert get_panel(manager, title) is None
    assert "prévenue" not in manager.get(registration.get_backoffice_url()).text

    session.city = "Rodez"
    session.save()
    assert notify_session_changes(session=type(session).objects.get(pk=session.pk)) == 1
    assert get_panel(manager, title).count == 1
    PersonEmail.objects.create(person=person, address="petit@exemple.invalid")
    assert get_panel(manager, title) is None
    Registration.objects.update(changed_at=factories.now() - timedelta(hours=1))
    assert send_missed_notifications() == 1
    assert "Rodez" in get_emails_to("petit@exemple.invalid")[0].text


def test_query_count_is_independent_of_session_count(manager, course):
    def more(sessions):
        for days in range(sessions):
            register_people(
                training_factories.create_session(course, days=1 + days % 6), create_professional(days)
            )

    more(4)
    baseline = count_page_queries(manager, HOME)
    more(8)
    assert count_page_queries(manager, HOME) == baseline
    assert reverse("coursesession:index") in get_html(manager.get(HOME))
