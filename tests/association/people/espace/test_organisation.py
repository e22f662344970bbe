"""Organisation pages of Mon espace: what representatives can do, and access control."""

from datetime import date

import pytest
from django.utils import timezone

from association.membership.confirmations.rules import hash_proposed_changes
from association.membership.confirmations.services import proposals
from association.membership.models import ChangeProposal
from association.membership.representatives.services import representatives
from association.organisations.models import OrganisationContact
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.cms.forms.helpers import read_form
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

EMPTY = {"contacts-TOTAL_FORMS": 0, "contacts-INITIAL_FORMS": 0}


@shared_fixture
def hospital(site):
    organisation = factories.OrganisationFactory(
        name="CLINIQUE DES ESSAIS", display_name="Clinique des Essais", street="1 rue Vieille",
        phone="05 36 49 00 01", notes="Note interne", cancer_status="authorised",
    )  # fmt: skip
    factories.create_member(organisation, factories.CollegeFactory(name="Collège des cliniques"))
    return organisation


@pytest.fixture
def mine(person, hospital):
    """Make Anne Martin a representative of the clinic."""
    return factories.create_representative(person, hospital)


def organisation_url(organisation, page=""):
    return f"/espace/organisation/{organisation.pk}/{page}"


def form_data(organisation, **changes):
    """Return the POST data of the unchanged form, with the given overrides."""
    names = ("display_name", "short_name", "street", "address_extra", "postcode", "city", "phone", "email",
             "website")  # fmt: skip
    values = {name: getattr(organisation, name) for name in names}
    return values | {"comment": ""} | EMPTY | changes


def test_representative_sees_organisation_data(client, person, mine, hospital):
    deputy = factories.PersonFactory(first_name="Hugo", last_name="Petit")
    factories.create_representative(deputy, hospital, "deputy")
    factories.OrganisationFactory(kind="site", parent=hospital, display_name="Site des Essais")
    OrganisationContact.objects.create(organisation=hospital, label="Secrétariat", phone="05 36 49 00 09")
    page = client.get("/espace/organisation/", follow=True)
    text = get_html(page)
    for expected in (
        "CLINIQUE DES ESSAIS", "1 rue Vieille", "Secrétariat", "Site des Essais", "Membre du réseau",
        "Collège", "Charte du réseau", "Anne Martin", "Hugo Petit", "suppléant", "1er avril 2024",
    ):  # fmt: skip
        assert expected in text, expected
    for hidden in ("Note interne", "Autorisé"):
        assert hidden not in text


def test_menu_item_is_shown_to_current_representatives_only(client, person, hospital):
    assert "Mon organisation" not in client.get("/espace/").text
    assert client.get("/espace/organisation/").status_code == 404
    row = factories.create_representative(person, hospital)
    assert "Mon organisation" in client.get("/espace/").text
    representatives.end(row=row, on=timezone.localdate())
    assert "Mon organisation" not in client.get("/espace/").text


def test_several_organisations_are_listed(client, person, mine):
    other = factories.OrganisationFactory(display_name="Association des Essais")
    factories.create_representative(person, other, "deputy")
    text = client.get("/espace/organisation/").text
    assert "Clinique des Essais" in text
    assert "Association des Essais" in text


def test_two_proposals_from_the_same_page_are_merged(client, person, mine, hospital):
    url = organisation_url(hospital, "proposer/")
    opened = read_form(client.get(url))
    contact = {"contacts-TOTAL_FORMS": 1, "contacts-0-label": "Accueil", "contacts-0-phone": "05 36 49 00 09"}
    client.post(url, opened | contact | {"short_name": "CDE"})
    client.post(url, opened | {"street": "2 rue Neuve"})
    assert set(ChangeProposal.objects.get().values) == {"contacts", "short_name", "street"}


def test_other_organisation_is_not_found(client, person, mine):
    other = factories.OrganisationFactory()
    proposal = ChangeProposal.objects.create(organisation=other)
    for page in ("", "professionnels/", "proposer/"):
        assert client.get(organisation_url(other, page)).status_code == 404, page
    for page in ("proposer/", "retirer/"):
        assert client.post(organisation_url(other, page), form_data(other, city="Albi")).status_code == 404, (
            page
        )
    assert list(ChangeProposal.objects.waiting()) == [proposal]


def test_deputy_proposes_a_new_address(client, person, hospital):
    factories.create_representative(person, hospital, "deputy")
    data = form_data(hospital, street="2 rue Neuve", postcode="30 000", city="Nîmes", comment="Depuis lundi")
    page = client.post(organisation_url(hospital, "proposer/"), data, follow=True)
    text = get_html(page)
    assert "Votre proposition est transmise" in text
    assert "Modifications en attente de validation" in text
    proposal = ChangeProposal.objects.get()
    assert proposal.values == {
        "street": ["1 rue Vieille", "2 rue Neuve"],
        "postcode": ["31000", "30000"],
        "city": ["Toulouse", "Nîmes"],
    }
    assert (proposal.proposed_by, proposal.comment) == (person.user, "Depuis lundi")
    hospital.refresh_from_db()
    assert hospital.street == "1 rue Vieille"
    assert "Clinique des Essais" in get_html(client.get("/espace/")), "the home page says it waits"


def test_representative_can_access_sites_of_organisation(client, person, mine, hospital):
    site = factories.OrganisationFactory(kind="site", parent=hospital, display_name="Site des Essais")
    assert "Clinique des Essais" in get_html(client.get(organisation_url(site)))
    client.post(organisation_url(site, "proposer/"), form_data(site, phone="0536490005"))
    assert ChangeProposal.objects.get().organisation == site
    site.closed_on = date(2025, 1, 1)
    site.save()
    assert client.get(organisation_url(site)).status_code == 404


def test_site_representative_cannot_access_legal_entity(client, person, hospital):
    site = factories.OrganisationFactory(kind="site", parent=hospital)
    factories.create_representative(person, site)
    page = client.get(organisation_url(site))
    assert page.status_code == 200
    assert organisation_url(hospital) not in page.text
    assert client.get(organisation_url(hospital)).status_code == 404


def test_invalid_value_shows_field_error(client, person, mine, hospital):
    cases = [
        ({"phone": "123456"}, "10 chiffres"),
        ({"postcode": "ABC"}, "5 chiffres"),
        ({"email": "nulle part"}, "adresse e-mail n’est pas valide"),
        ({"website": "pas un site"}, "adresse de site internet n’est pas valide"),
        ({"display_name": ""}, "Champ requis"),
        ({}, "Aucune modification"),
    ]
    for changes, message in cases:
        page = client.post(organisation_url(hospital, "proposer/"), form_data(hospital, **changes))
        assert page.status_code == 200, changes
        assert message in get_html(page), changes
        assert not ChangeProposal.objects.exists(), changes


def test_pending_proposal_can_be_edited(client, person, mine, hospital):
    client.post(organisation_url(hospital, "proposer/"), form_data(hospital, city="Albi"))
    page = client.get(organisation_url(hospital, "proposer/"))
    assert "Modifier ma proposition" in page.text
    assert page.context["form"]["city"].value() == "Albi"
    client.post(organisation_url(hospital, "proposer/"), form_data(hospital, city="Foix"))
    assert ChangeProposal.objects.get().values == {"city": ["Toulouse", "Foix"]}


def test_pending_proposal_can_be_withdrawn(client, person, mine, hospital):
    client.post(organisation_url(hospital, "proposer/"), form_data(hospital, city="Albi"))
    page = client.post(organisation_url(hospital, "retirer/"), follow=True)
    assert "Votre proposition est retirée" in page.text
    assert ChangeProposal.objects.get().state == "withdrawn"
    assert client.post(organisation_url(hospital, "retirer/")).status_code == 404


def test_contact_points_are_added_one_by_one(client, person, mine, hospital):
    OrganisationContact.objects.create(organisation=hospital, label="Accueil", phone="05 36 49 00 03")
    first = {"contacts-TOTAL_FORMS": 1, "contacts-INITIAL_FORMS": 1, "contacts-0-label": "Accueil",
             "contacts-0-phone": "05 36 49 00 03", "contacts-0-email": ""}  # fmt: skip
    page = client.post(organisation_url(hospital, "proposer/"), form_data(hospital, **first, add=""))
    assert "Contact n° 2" in page.text
    assert not ChangeProposal.objects.exists()
    second = {"contacts-TOTAL_FORMS": 2, "contacts-1-label": "3C", "contacts-1-email": "3c@clinique.invalid",
              "contacts-1-public": "on"}  # fmt: skip
    response = client.post(organisation_url(hospital, "proposer/"), form_data(hospital, **first | second))
    assert response.status_code == 302, get_html(response)
    (old, new) = ChangeProposal.objects.get().values["contacts"]
    assert [contact["label"] for contact in old] == ["Accueil"]
    assert [(contact["label"], contact["public"]) for contact in new] == [("Accueil", False), ("3C", True)]


def test_contact_point_is_removed_and_incomplete_one_rejected(client, person, mine, hospital):
    OrganisationContact.objects.create(organisation=hospital, label="Accueil", phone="05 36 49 00 03")
    contact_data = {"contacts-TOTAL_FORMS": 1, "contacts-INITIAL_FORMS": 1, "contacts-0-label": "Accueil"}
    page = client.post(organisation_url(hospital, "proposer/"), form_data(hospital, **contact_data))
    assert "un téléphone ou une adresse" in get_html(page)
    contact_data |= {"contacts-0-phone": "05 36 49 00 03", "contacts-0-DELETE": "on"}
    client.post(organisation_url(hospital, "proposer/"), form_data(hospital, **contact_data))
    assert ChangeProposal.objects.get().values["contacts"][1] == []


def test_proposal_decision_appears_in_history(client, person, mine, hospital):
    client.post(organisation_url(hospital, "proposer/"), form_data(hospital, city="Albi", phone="0536490002"))
    proposal = ChangeProposal.objects.get()
    proposals.decide(
        proposal=proposal,
        accepted=["phone"],
        answer="La commune est exacte.",
        seen=hash_proposed_changes(proposals.get_proposed_changes(proposal)),
        user=factories.UserFactory(),
    )
    text = get_html(client.get(organisation_url(hospital)))
    for expected in ("acceptée en partie", "non retenu", "La commune est exacte.", "05 36 49 00 02"):
        assert expected in text, expected


def test_employees_are_listed_with_name_and_position_only(client, person, mine, hospital):
    colleague = factories.create_person(
        first_name="Éva", last_name="Durand", email="eva@prive.invalid", phone="06 39 98 00 00",
        notes="Note interne",
    )  # fmt: skip
    factories.create_affiliation(colleague, hospital, function="Oncologue")
    factories.create_affiliation(organisation=hospital, function="Partie", end_on=date(2023, 1, 1))
    assert "1 professionnel rattaché" in get_html(client.get(organisation_url(hospital)))
    text = get_html(client.get(organisation_url(hospital, "professionnels/")))
    assert "Éva Durand" in text
    assert "Oncologue" in text
    for hidden in ("eva@prive.invalid", "06 39 98 00 00", "Note interne", "Partie"):
        assert hidden not in text


def test_large_organisation_is_listed_in_full(client, person, mine, hospital):
    for rank in range(7):
        factories.OrganisationFactory(kind="site", parent=hospital)
        colleague = factories.PersonFactory()
        factories.create_affiliation(colleague, hospital)
        factories.create_representative(colleague, hospital, "deputy")
        OrganisationContact.objects.create(organisation=hospital, label=f"Service {rank}", phone="15")
        ChangeProposal.objects.create(
            organisation=hospital, proposed_by=person.user, values={"city": ["", "Albi"]}, state="declined"
        )
    assert "Service 6" in client.get(organisation_url(hospital)).text
    assert str(colleague) in client.get(organisation_url(hospital, "professionnels/")).text


def test_account_without_person_is_redirected_home(client, hospital):
    client.force_login(factories.UserFactory())
    assert client.get(organisation_url(hospital)).url == "/espace/"
