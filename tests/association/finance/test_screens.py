"""Tests of the ledger's screens that the browser test does not cover."""

from datetime import date

import pytest
from django.urls import reverse

from association.finance.backoffice.accounts import build_account_section
from association.finance.rules import Source
from association.finance.services.files import store_invoice_pdf
from association.finance.services.invoices import Customer, issue_credit_note
from association.finance.services.payments import cancel_payment
from cms.backoffice.roles import Role
from tests.association.finance.factories import IBAN, make_invoice, pay, set_finance_settings
from tests.association.membership.confirmations.services.test_proposals import make_representative
from tests.association.membership.dues_factories import create_called_due
from tests.cms.backoffice.helpers import get_html
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


def test_list_filters_searches_and_exports_credit_notes_as_negative(staff_client):
    client = staff_client(Role.ACCOUNTANT)
    late = make_invoice(on=date(2024, 3, 1))
    paid = make_invoice(customer=Customer("ANFH"))
    pay(paid)
    issue_credit_note(invoice=paid, reason="Annulation", send=False)
    for query in ({"unpaid": "yes"}, {"state": "late"}, {"q": "f2024 0001"}, {"q": "opco"}):
        assert list(client.get(reverse("invoice:index"), query).context["object_list"]) == [late], query
    assert "-100" in client.get(reverse("invoice:index"), {"export": "csv"}).getvalue().decode()


def test_account_shows_an_unpaid_cheque_and_its_return(create_staff_user):
    invoice = make_invoice()
    cancel_payment(payment=pay(invoice, means="cheque"), reason="Revenu impayé")
    rows = build_account_section(invoice, create_staff_user(Role.ACCOUNTANT)).rows
    assert [" ".join(" ".join(row[2:]).split()) for row in rows[:2]] == [
        "Annulation : Revenu impayé 100,00 € 100,00 €",
        "Chèque -100,00 € 0,00 €",
    ]


def test_only_the_representative_sees_invoices_and_receipts(client):
    set_finance_settings()
    clinic = OrganisationFactory()
    invoice = make_invoice(organisation=clinic)
    payment = pay(invoice, amount=30)
    rejected = pay(invoice, amount=5)
    cancel_payment(payment=rejected, reason="Rejet")
    urls = [reverse("espace_receipt", args=[row.pk]) for row in (payment, rejected)]
    for organisation, status in ((clinic, 200), (OrganisationFactory(), 404)):
        client.force_login(make_representative(organisation))
        text = get_html(client.get(reverse("espace_invoices")))
        assert {part in text for part in ("70,00 €", IBAN, payment.number)} == {status == 200}
        assert {client.post(url).status_code for url in urls} == {status}
        assert client.get(reverse("espace_invoice", args=[invoice.pk])).status_code == status


def test_training_manager_cannot_reach_dues(staff_client):
    call = make_invoice(source=Source.DUES)
    client = staff_client(Role.TRAINING_MANAGER)
    payment = pay(call, amount=10)
    urls = [reverse(f"invoice:{name}", args=[call.pk]) for name in ("inspect", "pdf", "perte")]
    urls.append(reverse("payment:inspect", args=[payment.pk]))
    assert {client.get(url).status_code for url in urls} == {404}
    assert client.post(reverse("payment:receipt", args=[payment.pk])).status_code == 404
    store_invoice_pdf(invoice=call)
    refusal = client.get(reverse("issued_document", args=[call.issued_documents.get().pk]))
    assert refusal.status_code == 302


def test_payment_is_the_main_button_of_an_invoice_and_its_due_only_until_it_is_paid(staff_client):
    due = create_called_due()
    client = staff_client(Role.ACCOUNTANT)
    urls = [record.get_backoffice_url() for record in (due, due.invoice)]
    for url in urls:
        assert client.get(url).context["primary_action"]["label"] == "Enregistrer un paiement"
    pay(due.invoice)
    assert [client.get(url).context["primary_action"] for url in urls] == [None, None]
