"""Tests of the back-office screens for colleges, founding texts, partnerships, vocabularies and settings."""

import pytest
from django.urls import reverse

from association.organisations.models import (
    Partnership,
    Region,
    TerritorySettings,
)
from cms.core.models import AuditEntry
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


def test_overlapping_partnership_is_refused_in_french(backoffice_client):
    url = reverse("partnership:add")
    organisation = OrganisationFactory()
    data = {"organisation": organisation.pk, "kind": "network", "start_on": "01/01/2024"}
    assert backoffice_client.post(url, data).status_code == 302
    assert "Ce partenariat est déjà en cours." in backoffice_client.post(url, data).text
    assert Partnership.objects.count() == 1


def test_a_change_of_territory_is_logged_with_its_values(backoffice_client):
    region = Region.objects.first() or Region.objects.create(code="76", name="Occitanie")
    settings = TerritorySettings.load()
    url = f"/admin/settings/organisations/territorysettings/{settings.pk}/"
    assert backoffice_client.post(url, {"region": region.pk, "authority": ""}).status_code == 302
    assert AuditEntry.objects.for_instance(settings).get().values == {"region": [None, str(region)]}
