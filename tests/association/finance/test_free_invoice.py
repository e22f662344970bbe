"""Tests of the free invoice."""

from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.backoffice.free_invoice import FreeInvoiceForm
from association.finance.journal.models import JournalLine
from association.finance.models import Invoice
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.mail.models import Message
from tests.association.finance.factories import set_finance_settings
from tests.factories import OrganisationFactory

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]


def fill(**values):
    return {
        "token": "a",
        "customer_name": "Laboratoire Exemple",
        "customer_address": "2 rue Basse\n75001 Paris",
        "email": "achats@labo.invalid",
        "subject": "Journée régionale",
        "label_1": "Stand",
        "total_1": "1200,00",
        "vat_regime": "small",
        "due_on": today(),
    } | values


def test_invoice_is_issued_as_previewed_and_once(staff_client):
    client = staff_client(Role.ACCOUNTANT)
    url = reverse("invoice:free")
    assert "il faut d’abord le n° de TVA" in client.get(url).text
    set_finance_settings(iban="", vat_number="FR44732829320")
    data = fill(vat_regime="full")
    assert "il faut d’abord le n° de TVA" not in client.get(url).text
    data["previewed"] = client.post(url, data).context["digest"]
    assert "comment payer" in client.post(url, data).text
    set_finance_settings()
    assert "Aperçu" in client.post(url, data | {"total_1": "12"}).text and not Invoice.objects.exists()
    for _ in range(2):
        page = client.post(url, data, follow=True).text
    invoice = Invoice.objects.get()
    assert "déjà établie" in page and (invoice.net, invoice.vat) == (1200, 240)
    assert Message.objects.get(kind="finance.invoice").address == "achats@labo.invalid"
    assert JournalLine.objects.filter(account="708000").count() == 1
    assert "Stand" in client.get(invoice.get_backoffice_url()).text


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"customer_address": ""}, "le nom et l’adresse"),
        ({"label_2": "Repas"}, "Chaque ligne"),
        ({"total_2": "5"}, "Chaque ligne"),
        ({"label_2": "Repas", "total_2": "9999999"}, "trop élevé"),
        ({"vat_regime": "full"}, "n° de TVA"),
        ({"siret": "123"}, "SIRET"),
    ],
)
def test_incomplete_form_is_refused(values, message):
    assert message in str(FreeInvoiceForm(fill(**values)).errors)


def test_organisation_gives_its_service_code_but_not_the_order_number_of_its_dues():
    hospital = OrganisationFactory(service_code="DAF", order_number="EJ-1")
    assert "pas les deux" in str(FreeInvoiceForm(fill(organisation=hospital.pk)).errors)
    form = FreeInvoiceForm(fill(organisation=hospital.pk, customer_name="", customer_address="", email=""))
    assert form.is_valid() and [line.total for line in form.lines] == [Decimal(1200)]
    assert (form.customer.service_code, form.customer.order_number) == ("DAF", "")
