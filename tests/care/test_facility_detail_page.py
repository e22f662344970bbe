"""The lists that the directories add to the detail page of a facility."""

import pytest
from django.urls import reverse

from association.organisations.models import CancerActivity
from care.models import AssociatedSite, DccDeployment, DeclaredActivity
from cms.backoffice.roles import Role
from tests.care import factories as care_factories

pytestmark = pytest.mark.django_db
HEADINGS = {"Rattachements aux 3C", "Sites associés", "Activité déclarée", "Déploiement du DCC"}


def get_sections(client, organisation):
    sections = client.get(organisation.get_backoffice_url()).context["sections"]
    return {section.heading: section for section in sections if section.heading in HEADINGS}


def test_facility_lists_are_shown_to_directory_managers_only(staff_client):
    hospital = care_factories.create_facility()
    care_factories.create_centre(hospital)
    AssociatedSite.objects.create(
        directory="associatedsite",
        slug="chimio",
        organisation=care_factories.create_facility(),
        partner=hospital,
    )
    DeclaredActivity.objects.create(
        organisation=hospital, activity=CancerActivity.objects.first(), year=2025, count=80
    )
    DccDeployment.objects.create(organisation=hospital, stage=DccDeployment.Stage.values[0])
    sections = get_sections(staff_client(Role.DIRECTORY_MANAGER), hospital)
    assert {heading: len(section.rows) for heading, section in sections.items()} == dict.fromkeys(HEADINGS, 1)
    assert get_sections(staff_client(Role.MEMBERSHIP_ADMINISTRATOR), hospital) == {}


def test_forms_return_to_the_facility(staff_client):
    hospital = care_factories.create_facility()
    manager = staff_client(Role.DIRECTORY_MANAGER)
    data = {"organisation": hospital.pk, "stage": "prevu", "trained_count": 0, "accounts": 0}
    added = manager.post(reverse("dccdeployment:add"), data)
    edited = manager.post(reverse("dccdeployment:edit", args=[DccDeployment.objects.get().pk]), data)
    assert added.url == edited.url == f"{hospital.get_backoffice_url()}#onglet-offre-de-soins"


def test_forms_preselect_the_facility_and_list_no_other(staff_client):
    hospital = care_factories.create_facility("Hôpital du Lac", finess="310781406")
    care_factories.create_facility("Clinique des Monts")
    manager = staff_client(Role.DIRECTORY_MANAGER)
    for section in get_sections(manager, hospital).values():
        _, url = section.add_link
        page = manager.get(url).text
        assert "Hôpital du Lac" in page and "Clinique des Monts" not in page, url
