"""Tests of the rules and services of the ledger."""

import pytest
from django.core.exceptions import ValidationError

from association.finance.models import FinanceSettings
from association.merging.services.merging import merge
from association.merging.services.undoing import get_undo_blockers
from tests.association.finance.factories import (
    IBAN,
    make_invoice,
    pay,
)
from tests.factories import OrganisationFactory

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]


def test_settings_check_and_format_the_iban():
    settings = FinanceSettings(iban=IBAN.replace(" ", "").lower(), bic="agrifrpp")
    settings.full_clean()
    assert f"IBAN {IBAN}, BIC AGRIFRPP" in settings.payment_instructions
    with pytest.raises(ValidationError, match="IBAN"):
        FinanceSettings(iban=IBAN[:-1] + "0").full_clean()


def test_merge_cannot_be_undone_once_a_moved_invoice_is_paid():
    survivor = OrganisationFactory()
    duplicate = OrganisationFactory(finess=None, siret=None)
    invoice = make_invoice(organisation=duplicate)
    done = merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=duplicate.pk, user=None)
    assert get_undo_blockers(done) == []
    pay(invoice)
    assert "relie les comptes" in get_undo_blockers(done)[0]
