"""Tests of a customer's account, and of the credit that is deducted or named before more is asked."""

from dataclasses import replace

import pytest

from association.finance.customer_accounts import Account, describe_account, get_credit_to_offer
from association.finance.services.files import get_invoice_pdf
from association.finance.services.invoices import Customer
from cms.mail.models import Message
from tests import factories
from tests.association.finance.factories import make_invoice, pay, reload_invoice
from tests.association.finance.rows import create_invoice, create_payment, get_balances
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def clinic():
    return factories.OrganisationFactory(billing_email="compta@clinique.invalid")


def overpay(organisation, source, excess):
    return pay(make_invoice(10, organisation=organisation, source=source), amount=10 + excess)


def read_email():
    return " ".join(Message.objects.get().text.split())


def test_debt_and_credit_are_both_stated(clinic):
    assert describe_account(Account.of_ledger()) == "soldé"
    create_invoice(organisation=clinic)
    create_payment(organisation=clinic)
    returned = create_payment(organisation=clinic, cancelled_on=factories.today())
    create_payment(amount=5, organisation=clinic, refunded_payment=returned)
    create_payment(amount=7)
    sentence = " ".join(describe_account(Account.of_ledger().for_organisation(clinic)).split())
    assert sentence == "100,00 € à recevoir, 5,00 € de remboursement à récupérer, 100,00 € de trop-perçu"
    assert (Account.of_ledger().get_credits(), Account.of_dues().get_credits()) == ({clinic.pk: 100}, {})


def test_overpaid_dues_are_deducted_from_the_next_call_before_it_leaves(clinic):
    overpay(factories.OrganisationFactory(), "dues", 1)
    for excess in (20, 10):
        overpay(clinic, "dues", excess)
    call = make_invoice(organisation=clinic, source="dues", send=True)
    assert (reload_invoice(call).outstanding, get_balances("item")[call.number]) == (70, 70)
    assert "déduit 30,00 €" in read_email() and "Merci de régler 70,00 €" in read_email()
    assert "Il reste 70,00 €" in " ".join(parse_pdf(get_invoice_pdf(call)).text.split())


@pytest.mark.usefixtures("blank_invoices")
def test_call_that_the_credit_covers_asks_nothing_and_an_imported_one_takes_none(clinic):
    overpay(clinic, "dues", 130)
    make_invoice(organisation=clinic, source="dues", imported=True)
    make_invoice(organisation=clinic, source="dues", send=True)
    account = Account.of_ledger()
    assert (account.owed, account.credit) == (100, 30)
    assert "Il ne reste rien à régler" in read_email() and "Merci de régler" not in read_email()


@pytest.mark.usefixtures("blank_invoices")
@pytest.mark.parametrize(("overpaid", "invoiced"), [("training", "dues"), ("dues", "training")])
def test_other_credit_is_named_but_not_to_the_address_of_one_invoice(clinic, overpaid, invoiced):
    overpay(clinic, overpaid, 30)
    make_invoice(organisation=clinic, source=invoiced, send=True)
    assert "trop-perçu de 30,00 €" in read_email() and "Merci de régler 100,00 €" in read_email()
    customer = replace(Customer.from_organisation(clinic), email="anne@ailleurs.invalid")
    assert get_credit_to_offer(make_invoice(customer=customer)) == 0
