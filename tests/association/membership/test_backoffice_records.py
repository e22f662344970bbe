"""Tests of the back-office screens for colleges, founding texts, partnerships, vocabularies and settings."""

import pytest
from django.urls import reverse
from django.utils.html import escape

from association.membership.models import FoundingText
from association.organisations.models import (
    OrganisationType,
    Partnership,
    Region,
    TerritorySettings,
)
from association.people.models import Profession
from cms.core.models import AuditEntry
from tests.cms.backoffice.helpers import get_edit_data
from tests.factories import CollegeFactory, OrganisationFactory, create_founding_texts, create_member

pytestmark = pytest.mark.django_db


def test_college_page_counts_members_and_links_to_their_list(backoffice_client):
    college = CollegeFactory()
    membership = create_member(OrganisationFactory(display_name="Clinique des Tilleuls"), college)
    page = backoffice_client.get(reverse("college:inspect", args=[college.pk])).text
    url = reverse("membership:index", query={"college": college.pk, "status": "active"})
    assert escape(url) in page
    assert list(backoffice_client.get(url).context["object_list"]) == [membership]
    listed = {row.pk: row for row in backoffice_client.get(reverse("college:index")).context["object_list"]}
    assert listed[college.pk].member_count == 1


def test_a_version_of_a_text_is_added_and_shows_its_signatures(backoffice_client):
    url = reverse("foundingtext:add")
    data = get_edit_data(backoffice_client, url, kind="statutes", version="3", adopted_on="12/03/2024")
    assert backoffice_client.post(url, data).status_code == 302
    assert FoundingText.objects.get(kind="statutes").adopted_on.isoformat() == "2024-03-12"
    agreement = create_founding_texts()[0]
    create_member(OrganisationFactory(display_name="Clinique des Tilleuls"))
    page = backoffice_client.get(reverse("foundingtext:inspect", args=[agreement.pk])).text
    assert "Clinique des Tilleuls" in page


def test_overlapping_partnership_is_refused_in_french(backoffice_client):
    url = reverse("partnership:add")
    organisation = OrganisationFactory()
    data = {"organisation": organisation.pk, "kind": "network", "start_on": "01/01/2024"}
    assert backoffice_client.post(url, data).status_code == 302
    assert "Ce partenariat est déjà en cours." in backoffice_client.post(url, data).text
    assert Partnership.objects.count() == 1


def test_retiring_vocabulary_value_is_saved_and_logged(backoffice_client):
    organisation_type = OrganisationType.objects.first()
    url = reverse("organisationtype:edit", args=[organisation_type.pk])
    data = get_edit_data(backoffice_client, url)
    data.pop("in_use")
    assert backoffice_client.post(url, data).status_code == 302
    organisation_type.refresh_from_db()
    assert not organisation_type.in_use
    assert AuditEntry.objects.for_instance(organisation_type).get().values == {"in_use": [True, False]}


def test_a_vocabulary_is_searched_without_accents(backoffice_client):
    Profession.objects.create(code="essai", label="Éducateur spécialisé")
    page = backoffice_client.get(reverse("profession:index") + "?q=educateur").text
    assert "Éducateur spécialisé" in page


def test_a_change_of_territory_is_logged_with_its_values(backoffice_client):
    region = Region.objects.first() or Region.objects.create(code="76", name="Occitanie")
    settings = TerritorySettings.load()
    url = f"/admin/settings/organisations/territorysettings/{settings.pk}/"
    assert backoffice_client.post(url, {"region": region.pk, "authority": ""}).status_code == 302
    assert AuditEntry.objects.for_instance(settings).get().values == {"region": [None, str(region)]}
