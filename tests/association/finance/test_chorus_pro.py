"""Tests of the list of invoices to deposit on Chorus Pro."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.models import Invoice
from association.finance.services.chorus_pro import record_deposit
from association.finance.services.invoices import issue_credit_note
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import make_invoice, pay, reload
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


@pytest.fixture
def hospital():
    return OrganisationFactory(sector="public", siret="73282932000074", requires_order_number=True)


def test_only_what_a_public_body_awaits_is_to_deposit(hospital):
    unpaid, paid, cancelled, deposited = (make_invoice(organisation=hospital) for _ in range(4))
    make_invoice(organisation=OrganisationFactory(sector="private"))
    make_invoice(organisation=hospital, imported=True)
    pay(paid)
    record_deposit(invoices=[deposited], deposited_on=today())
    issue_credit_note(invoice=cancelled, reason="Erreur")
    partial = issue_credit_note(invoice=unpaid, amount=Decimal(10), reason="Remise")
    full = issue_credit_note(invoice=deposited, reason="Erreur")
    assert set(Invoice.objects.to_deposit()) == {unpaid, partial, full}


def test_deposit_cannot_be_in_the_future(hospital):
    with pytest.raises(BusinessRuleError, match="date de dépôt"):
        record_deposit(
            invoices=[make_invoice(organisation=hospital)], deposited_on=today() + timedelta(days=1)
        )


def test_invoice_is_completed_deposited_and_listed_again_after_a_rejection(hospital, staff_client):
    invoice, client = make_invoice(organisation=hospital), staff_client(Role.ACCOUNTANT)
    list_url, form_url = reverse("invoice:chorus"), reverse("invoice:references", args=[invoice.pk])
    assert "À compléter" in client.get(list_url).text
    references = {"siret": hospital.siret, "order_number": "EJ-42"}
    page = client.post(f"{form_url}?liste", references, follow=True).text
    assert "Engagement EJ-42" in page and "À compléter" not in page
    for _ in range(2):
        page = client.post(list_url, {"invoices": [invoice.pk], "deposited_on": today()}, follow=True).text
    assert "Aucun document à déposer" in page and reload(invoice).deposited_on == today()
    client.post(form_url, references)
    assert invoice in Invoice.objects.to_deposit()
