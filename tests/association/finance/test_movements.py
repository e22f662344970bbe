"""Tests of what an invoice lists as paid and refunded, and of what each credit note leaves to refund."""

from decimal import Decimal

import pytest

from association.finance.credits import get_amount_owed_back
from association.finance.movements import list_movements
from association.finance.services.invoices import issue_credit_note
from association.finance.services.payments import (
    allocate_payment,
    cancel_payment,
    record_forced_refund,
    refund_payment,
)
from cms.core.dated import today
from tests.association.finance.factories import make_invoice, pay, set_finance_settings

pytestmark = pytest.mark.django_db


@pytest.fixture
def invoice(site):
    set_finance_settings()
    return make_invoice()


def describe(invoice):
    return [(movement.label.split()[0], movement.amount) for movement in list_movements(invoice)]


def credit(invoice, amount):
    return issue_credit_note(invoice=invoice, reason="Annulation", amount=Decimal(amount), send=False)


def refund(payment, amount):
    return refund_payment(payment=payment, amount=Decimal(amount), received_on=today())


def test_invoice_lists_what_was_paid_and_each_refund_even_once_all_is_given_back(invoice):
    payment = pay(invoice, amount=110)
    credit(invoice, 30)
    cancel_payment(payment=refund(payment, 5), reason="Erreur")
    refund(payment, 25)
    assert describe(invoice) == [("Paiement", 110), ("Remboursement", -25), ("Trop-perçu,", -15)]
    record_forced_refund(payment=payment, amount=Decimal(85), on=today())
    assert describe(invoice) == [("Paiement", 110), ("Remboursement", -25), ("Remboursement", -85)]


def test_shared_payment_counts_for_its_share_and_its_refund_goes_to_the_invoice_that_released_it(invoice):
    other, later = make_invoice(), make_invoice()
    payment = pay(invoice, other)
    credit(invoice, 60)
    refund(payment, 40)
    allocate_payment(payment=payment, invoices=[invoice, other, later])
    assert describe(invoice) == [("Paiement", 100), ("Remboursement", -40), ("Reporté", -20)]
    assert (describe(other), describe(later)) == ([("Paiement", 100)], [("Paiement", 20)])


def test_cancelled_payment_stays_listed(invoice):
    cancel_payment(payment=pay(invoice), reason="Rejet")
    assert [(row.label, row.amount) for row in list_movements(invoice)] == [("Paiement (annulé)", 100)]


def test_each_credit_note_owes_back_only_its_own_part(invoice):
    payment = pay(invoice, amount=90)
    notes = [credit(invoice, 30), credit(invoice, 30)]
    assert [get_amount_owed_back(note) for note in notes] == [20, 30]
    refund(payment, 20)
    assert [get_amount_owed_back(note) for note in notes] == [0, 30]
