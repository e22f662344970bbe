"""Exclusion of facilities of other regions from a national file."""

import pytest
from django.urls import reverse

from association.organisations.models import Department, Organisation
from association.organisations.models.territory import TerritorySettings
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import stage_rows

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]


def test_out_of_region_rows_can_be_excluded_in_one_click(secretary_client):
    department = Department.objects.get(code="22")
    TerritorySettings.objects.update_or_create(defaults={"region": department.region})
    line = {"Nature": "Site géographique"}
    batch = stage_rows(
        "organisations",
        line | {"Raison sociale": "CH DE PAIMPOL", "Code postal": "22500"},
        line | {"Raison sociale": "CLINIQUE DU LAC", "Code postal": "81000"},
        line | {"Raison sociale": "SANS ADRESSE"},
    )
    preview_url = reverse("imports:batch", args=[batch.pk])
    assert "1 ligne hors de votre région" in get_html(secretary_client.get(preview_url))
    url = reverse("imports:out_of_scope", args=[batch.pk])
    assert "Créer 2 organisations, ignorer 1 ligne exclue" in get_html(
        secretary_client.post(url, {"retenir": "non"}, follow=True)
    )
    assert "Créer 3 organisations" in get_html(secretary_client.post(url, {"retenir": "oui"}, follow=True))
    secretary_client.post(url, {"retenir": "non"})
    secretary_client.post(reverse("imports:confirm", args=[batch.pk]))
    assert not Organisation.objects.filter(name="CLINIQUE DU LAC").exists()
