"""Tests of declarations of interests in the back office: lists hide the content; reading needs a reason."""

from datetime import timedelta
from uuid import uuid4

import pytest

from association.people.models import DeclarationAccess, InterestDeclaration
from association.people.services.declarations import declare_interests
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from tests import factories
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

LINK = {"company": "Laboratoire d’essai", "nature": "speaking", "start_on": factories.date(2025, 3, 1),
        "amount_band": "under_1000"}  # fmt: skip


@pytest.fixture
def secretary(staff_client):
    return staff_client(Role.GOVERNANCE_SECRETARY)


def create_declaration(days_ago=0, person=None, **options):
    person = (
        person
        or factories.create_affiliation(factories.create_person(email=f"{uuid4().hex}@chu.invalid")).person
    )
    options = {"links": [LINK], "nothing_to_declare": False} | options
    on = factories.today() - timedelta(days=days_ago)
    return declare_interests(person=person, source="space", on=on, **options)


def test_reading_requires_reason_visible_to_the_person(secretary, client):
    declaration = create_declaration()
    url = f"/admin/declarations/{declaration.pk}/consulter/"
    assert "Laboratoire" not in secretary.get(url).text
    assert "Laboratoire" not in secretary.post(url, {"reason": "  "}).text
    assert not DeclarationAccess.objects.exists()
    page = secretary.post(url, {"reason": "Relecture du référentiel sein"}).text
    assert "Laboratoire d’essai" in page
    reading = DeclarationAccess.objects.get()
    assert reading.reason == "Relecture du référentiel sein"
    assert AuditEntry.objects.filter(action="people.read_interests").exists()
    declaration.person.user = factories.UserFactory(email=declaration.person.preferred_email)
    declaration.person.save()
    client.force_login(declaration.person.user)
    own_page = client.get(f"/espace/interets/{declaration.pk}/").text
    assert "Relecture du référentiel sein" in own_page
    assert str(reading.reader) in own_page


def test_other_role_sees_no_link_to_read_declaration(backoffice_client):
    declaration = create_declaration()
    assert "consulter" not in backoffice_client.get(f"/admin/person/inspect/{declaration.person_id}/").text


@shared_fixture
def four():
    people = {}
    for name, days_ago in (("valid", 10), ("expiring", 350), ("expired", 400), ("missing", None)):
        person = factories.create_person(first_name="Alix", last_name=name.title())
        factories.create_affiliation(person)
        if days_ago is not None:
            create_declaration(days_ago, person)
        people[name] = person
    renewed = factories.create_person(first_name="Alix", last_name="Renewed")
    create_declaration(400, renewed)
    create_declaration(1, renewed)
    return people


def test_list_is_filtered_by_status(secretary, four):
    for status in ["valid", "expiring", "expired", "missing"]:
        page = secretary.get("/admin/declarations/", {"etat": status}).text
        for name, person in four.items():
            assert (str(person) in page) == (name == status)
        assert ("Alix Renewed" in page) == (status == "valid"), status
        assert "Alix Missing" in secretary.get("/admin/declarations/", {"q": "missing"}).text, status


def test_export_has_names_and_expiry_but_no_content(secretary, four):
    response = secretary.get("/admin/declarations/", {"export": "csv"})
    lines = response.getvalue().decode("utf-8-sig").splitlines()
    assert len(lines) == 6
    assert "Laboratoire" not in "".join(lines)
    assert any("Alix;" in line and "Expire bientôt" in line for line in lines)


def signed_form_data(**fields):
    links = {f"liens-0-{name}": value for name, value in {
        "company": "Laboratoire d’essai", "nature": "trial", "subject": "", "start_on": "2025-01-01",
        "end_on": "", "amount_band": "none"}.items()}  # fmt: skip
    return links | {"on": "01/06/2026", "liens-TOTAL_FORMS": 1, "liens-INITIAL_FORMS": 0} | fields


def test_signed_paper_form_can_be_entered(secretary):
    person = factories.create_person()
    url = f"/admin/person/declaration/{person.pk}/"
    assert secretary.get(url).status_code == 200
    redisplayed = secretary.post(url, signed_form_data(add="")).text
    assert "Lien n° 2" in redisplayed
    assert "Laboratoire d’essai" in redisplayed
    response = secretary.post(url, signed_form_data())
    assert response.status_code == 302, response.context["form"].errors
    declaration = InterestDeclaration.objects.get()
    assert (declaration.source, declaration.links.get().nature) == ("paper", "trial")
    assert declaration.recorded_by is not None


def test_inconsistent_form_is_refused(secretary):
    url = f"/admin/person/declaration/{factories.create_person().pk}/"
    for fields, message in (
        ({"on": "01/06/2099"}, "dans le futur"),
        ({"liens-TOTAL_FORMS": 0}, "Ajoutez au moins un lien"),
        ({"liens-0-company": ""}, "Champ requis"),
        ({"liens-0-end_on": "2024-01-01"}, "doit être postérieure"),
    ):
        assert message in secretary.post(url, signed_form_data(**fields)).text, fields
    assert not InterestDeclaration.objects.exists()


def test_paper_declaration_can_state_no_interests(secretary):
    person = factories.create_person()
    url = f"/admin/person/declaration/{person.pk}/"
    assert "pas à la fois" in secretary.post(url, signed_form_data(nothing="on")).text
    secretary.post(url, signed_form_data(nothing="on", **{"liens-0-DELETE": "on"}))
    assert InterestDeclaration.objects.get().nothing_to_declare
    assert not InterestDeclaration.objects.get().links.exists()
