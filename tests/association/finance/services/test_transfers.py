"""Tests of the service that gives the balance of an invoice to another customer."""

import pytest

from association.finance.services.invoices import Customer
from association.finance.services.transfers import transfer_balance
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import make_invoice, pay, reload_invoice
from tests.association.finance.rows import get_balances
from tests.effects import record_effects

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]


def test_balance_goes_once_to_the_other_customer_and_the_payment_stays():
    first = make_invoice(source="dues", income_year=2020)
    pay(first, amount=30)
    values = {"customer": Customer("CHU", email="compta@chu.invalid"), "subject": "Solde", "reason": "Fusion"}
    with record_effects() as effects:
        second = transfer_balance(invoice=first, **values)
    first = reload_invoice(first)
    assert (first.paid, first.transferred_to, second.income_year) == (30, second, 2020)
    assert get_balances("item") == {second.number: 70}
    assert effects.actions == ["finance.issue", "finance.credit", "finance.issue"]
    assert effects.emails == [("finance.invoice", "compta@chu.invalid")]
    with pytest.raises(BusinessRuleError, match="rien à payer"):
        transfer_balance(invoice=first, **values)
