"""Tests of the back-office views of organisations."""

import pytest
from django.urls import reverse

from association.organisations.models import Department, Organisation, TerritorySettings
from cms.backoffice.roles import Role
from tests.cms.backoffice.helpers import get_edit_data, get_html
from tests.factories import OrganisationFactory, create_candidate, create_member

pytestmark = pytest.mark.django_db


def get_detail_page(client, organisation):
    return get_html(client.get(reverse("organisation:inspect", args=[organisation.pk])))


def test_detail_warns_of_missing_legal_entity_and_position(backoffice_client):
    page = get_detail_page(backoffice_client, OrganisationFactory(kind="site", city="Nulle-Part"))
    assert "Site sans entité juridique : il adhère en son nom propre." in page
    assert "Absente de la carte" in page


def test_detail_shows_when_position_is_only_the_town(backoffice_client):
    page = get_detail_page(backoffice_client, OrganisationFactory(postcode="22500", city="Paimpol"))
    assert "Centre de la commune (position approximative)" in page
    assert "Absente de la carte" not in page


def test_detail_shows_address_sites_and_memberships(backoffice_client):
    parent = OrganisationFactory(street="12 rue <des> Fleurs", latitude="43.60426", longitude="-1.44367")
    OrganisationFactory(kind="site", parent=parent, display_name="Site de Blagnac")
    create_member(parent)
    page = get_detail_page(backoffice_client, parent)
    assert "12 rue &lt;des&gt; Fleurs<br>31000 Toulouse" in page
    assert "43,60426° nord, 1,44367° ouest" in page
    assert "Site de Blagnac" in page
    assert "15 mars 2024" in page


def test_half_a_position_and_an_invalid_number_are_refused(backoffice_client):
    url = reverse("organisation:edit", args=[OrganisationFactory().pk])
    data = get_edit_data(backoffice_client, url, latitude="4", finess="310781407")
    page = get_html(backoffice_client.post(url, data))
    assert "à la fois la latitude et la longitude" in page
    assert "FINESS n’est pas valide" in page


def test_application_is_offered_only_when_eligible(backoffice_client):
    label = "Ajouter aux adhérents"
    parent = OrganisationFactory()
    assert label in get_detail_page(backoffice_client, parent)
    assert label not in get_detail_page(backoffice_client, OrganisationFactory(kind="site", parent=parent))
    create_candidate(parent)
    assert label not in get_detail_page(backoffice_client, parent)


def test_adding_organisation_redirects_to_detail_page(backoffice_client):
    url = reverse("organisation:add")
    data = get_edit_data(
        backoffice_client, url, name="CLINIQUE DES TILLEULS", display_name="", finess="310781406"
    )
    response = backoffice_client.post(url, data, follow=True)
    organisation = Organisation.objects.get()
    assert response.request["PATH_INFO"] == reverse("organisation:inspect", args=[organisation.pk])
    assert "Ajout enregistré" in get_html(response)


def test_town_without_postcode_is_located_in_region(backoffice_client):
    TerritorySettings.objects.create(region=Department.objects.get(code="14").region)
    url = reverse("organisation:add")
    backoffice_client.post(url, get_edit_data(backoffice_client, url, name="Clinique", city="Bayeux"))
    assert Organisation.objects.get().map_position


def test_several_organisations_can_have_no_finess(backoffice_client):
    for name in ("Une", "Deux"):
        url = reverse("organisation:add")
        assert (
            backoffice_client.post(url, get_edit_data(backoffice_client, url, name=name)).status_code == 302
        )
    assert Organisation.objects.filter(finess=None).count() == 2


def test_site_is_created_under_its_legal_entity(backoffice_client):
    parent = OrganisationFactory(kind="legal_entity")
    url = reverse("organisation:add")
    backoffice_client.post(
        url, get_edit_data(backoffice_client, url, name="Annexe", kind="site", parent=parent.pk)
    )
    assert parent.sites.get().name == "Annexe"


def test_member_cannot_be_given_a_parent_by_plain_edit(backoffice_client):
    site = create_member(OrganisationFactory(kind="site")).organisation
    parent = OrganisationFactory()
    url = reverse("organisation:edit", args=[site.pk])
    response = backoffice_client.post(url, get_edit_data(backoffice_client, url, parent=parent.pk))
    assert "Cette organisation a sa propre adhésion en cours" in get_html(response)
    site.refresh_from_db()
    assert site.parent is None


def test_pasted_identifiers_may_contain_spaces(backoffice_client):
    organisation = OrganisationFactory()
    url = reverse("organisation:edit", args=[organisation.pk])
    assert 'maxlength="14"' not in backoffice_client.get(url).text
    pasted = {"siret": "356 000 000 00048", "finess": "31\u202f078\u202f140\u202f6", "postcode": "31 000"}
    assert backoffice_client.post(url, get_edit_data(backoffice_client, url, **pasted)).status_code == 302
    organisation.refresh_from_db()
    assert (organisation.siret, organisation.finess) == ("35600000000048", "310781406")
    assert organisation.postcode == "31000"


def test_new_postcode_changes_the_department_as_a_proposal_does(staff_client):
    organisation = OrganisationFactory(postcode="31000", department_id="31")
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    url = reverse("organisation:edit", args=[organisation.pk])
    assert client.post(url, get_edit_data(client, url, postcode="30000")).status_code == 302
    organisation.refresh_from_db()
    assert organisation.department_id == "30"
