"""Tests of the public catalogue: faceted search, course pages and the actions offered for each session."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.people.models import Profession
from cms.site.pages.models import EventIndexPage
from cms.site.search import index_rebuild
from cms.site.search.models import SearchEntry
from tests.public_site import add_page
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.catalogue import services
from training.catalogue.models import Course
from training.charter.services.versions import update_charter

pytestmark = pytest.mark.django_db


@shared_fixture
def offer(site):
    """Two published courses in two towns, and one course with an unsigned charter."""
    nurse = Profession.objects.get(code="60")
    on_site_course = training_factories.create_course()
    on_site_course.professions = [nurse]
    on_site_course.save()
    training_factories.publish_with_charter(on_site_course)
    training_factories.create_session(on_site_course, days=40, city="Albi")
    remote_course = training_factories.create_course("Traitements oraux", themes=("medicaments",), team=True)
    training_factories.publish_with_charter(remote_course)
    training_factories.create_session(remote_course, days=80, city="Nîmes", modality="remote")
    training_factories.create_course("Secrète")
    return site


def test_only_courses_with_signed_charter_are_listed(offer, client):
    text = client.get("/formations/").text
    assert "Annoncer une maladie grave" in text
    assert "Secrète" not in text
    for query, message in (
        ("theme=medicaments&page=zz", "1 formation "),
        ("q=xylophone", "Aucune formation ne"),
    ):
        assert message in client.get(f"/formations/?{query}").text
    assert client.get("/formations/secrete/").status_code == 404


def test_course_page_shows_trainers_and_funders(offer, client):
    text = client.get("/formations/annoncer-une-maladie-grave/").text
    for expected_text in (
        "Aucun lien d’intérêts déclaré",
        "Aucun financement industriel",
        "lu et signé",
        "Référente handicap",
        "Albi",
    ):
        assert expected_text in text
    assert '"@type": "Course"' in text
    assert "relus et signés" not in client.get("/formations/").text


@pytest.mark.search_index
def test_remote_session_link_is_never_public(site, client):
    course = training_factories.create_published_course("À distance")
    session = training_factories.create_session(course, remote_link="https://visio.invalid/secret")
    for path in (
        "/formations/", f"/formations/{course.slug}/", f"/formations/session-{session.pk}.ics",
        "/formations/formations.ics", "/recherche/?q=distance",
    ):  # fmt: skip
        assert "visio.invalid" not in client.get(path).text


def test_each_session_shows_available_action(site, client):
    course = training_factories.create_published_course("Quatre dates")
    training_factories.create_session(course, external_seats_taken=20)
    training_factories.create_session(course, external_seats_taken=18)
    training_factories.create_session(course, opens_at=timezone.now() + timedelta(days=9))
    training_factories.create_session(course, closes_at=timezone.now() - timedelta(days=1))
    cancelled = services.cancel_session(
        session=training_factories.create_session(course), reason="Salle inondée"
    )
    assert "STATUS:CANCELLED" in client.get(f"/formations/session-{cancelled.pk}.ics").text
    text = client.get(f"/formations/{course.slug}/").text
    for expected_text in (
        "Complète",
        "2 places",
        "Ouvre le",
        "Inscriptions closes",
        "Annulée",
        "Salle inondée",
    ):
        assert expected_text in text


def test_catalogue_names_a_later_date_with_places_only_when_the_first_is_full(site, client):
    course = training_factories.create_published_course("Deux dates")
    first, second = (training_factories.create_session(course, days=days) for days in (30, 60))

    for session, is_said in ((first, True), (second, False)):
        session.external_seats_taken = 20
        session.save()
        assert ("Des places le" in client.get("/formations/").text) == is_said


@pytest.mark.search_index
def test_sessions_appear_in_agenda_and_search(offer, client):
    add_page(offer.home, EventIndexPage(title="Agenda", slug="agenda"))
    index_rebuild.rebuild()
    course = Course.objects.get(title="Annoncer une maladie grave")
    course.title = "Pas encore signé"
    course.save()
    update_charter(course=course)
    text = client.get("/agenda/").text
    assert text.count("Annoncer une maladie grave") == 1
    assert "Pas encore signé" not in text
    assert "/formations/annoncer-une-maladie-grave/" in client.get("/recherche/?q=annoncer").text
    assert "Secrète" not in client.get("/recherche/?q=secrete").text
    notices = SearchEntry.objects.filter(title="Annoncer une maladie grave").values_list("notice", flat=True)
    assert notices.get() == ""
    course.sessions.update(starts_at=timezone.now() - timedelta(days=9), ends_at=timezone.now())
    index_rebuild.rebuild()
    assert notices.get() == "Aucune date à venir"


def test_course_list_is_loaded_in_bulk(offer, client):
    """One query per course would trigger the guard in tests/guards.py."""
    payer = training_factories.create_funder()
    for number in range(4):
        course = training_factories.create_course(f"Formation {number}")
        training_factories.publish_with_charter(course, payers=[payer])
        training_factories.create_session(course)
    assert "6 formations" in client.get("/formations/").text
    assert client.get("/financements/").status_code == 200
