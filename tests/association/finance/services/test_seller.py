"""Tests of the service that completes what invoices say about the network."""

import pytest

from association.finance.models import FinanceSettings
from association.finance.services.seller import complete_seller
from cms.site.pages.models import NetworkSettings
from tests.association.finance.factories import IBAN, set_finance_settings
from tests.effects import record_effects

pytestmark = pytest.mark.django_db


def test_given_values_are_saved_and_logged_and_blank_ones_change_nothing():
    set_finance_settings()
    with record_effects() as effects:
        complete_seller(values={"siret": "73282932000074", "iban": "", "address": ""})
    settings = FinanceSettings.current()
    assert (settings.siret, settings.iban) == ("73282932000074", IBAN)
    assert "Toulouse" in NetworkSettings.objects.get().address
    assert [entry.data["fields"] for entry in effects.entries] == [["siret"]]
    assert effects.emails == []
