"""Tests of the training manager's dashboard: this week's sessions, calls to make and unclosed sessions."""

import pytest

from cms.backoffice.roles import Role
from tests import factories
from tests.queries import count_page_queries
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, create_registration, register_people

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


def test_person_without_email_is_listed_until_they_are_called(manager, course):
    session = training_factories.create_session(course)
    person = factories.create_person(last_name="Petit", phone="05 61 00 00 00")
    registration = create_registration(session, person=person, needs_notification=True)
    create_registration(session, needs_notification=True)

    [(label, url)] = get_panel(manager, "Personnes à prévenir par téléphone").lines
    assert "Petit" in label and "00 00 00" in " ".join(label.split())
    assert "confirmée" in manager.get(url).text
    manager.post(url)

    registration.refresh_from_db()
    assert not registration.needs_notification


def test_query_count_is_independent_of_session_count(manager, course):
    def count_with_more(sessions):
        for days in range(1, sessions + 1):
            create_registration(training_factories.create_session(course, days=days))
        return count_page_queries(manager, HOME)

    assert count_with_more(4) == count_with_more(2)
