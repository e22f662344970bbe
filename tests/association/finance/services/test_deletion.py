"""Tests of deletion from the ledger."""

import pytest

from association.finance.models import Invoice, Payment
from association.finance.services.deletion import delete_invoices, delete_payments
from tests.association.finance.rows import create_credit_note, create_invoice, create_payment, get_shares

pytestmark = pytest.mark.django_db


def test_invoice_goes_with_its_credit_notes_and_the_payments_that_settle_nothing_else():
    deleted = create_invoice()
    kept = create_invoice()
    create_credit_note(deleted)
    kept_note = create_credit_note(kept)
    create_payment(deleted)
    shared = create_payment(deleted, kept)
    advance = create_payment()
    assert delete_invoices(Invoice.objects.filter(pk=deleted.pk)) == 1
    assert set(Invoice.objects.all()) == {kept, kept_note}
    assert (set(Payment.objects.all()), get_shares(shared)) == ({shared, advance}, {kept: 50})


def test_payment_goes_with_its_refunds():
    deleted = create_payment()
    kept = create_payment()
    create_payment(refunded_payment=deleted)
    kept_refund = create_payment(refunded_payment=kept)
    assert delete_payments(Payment.objects.filter(pk=deleted.pk)) == 1
    assert set(Payment.objects.all()) == {kept, kept_refund}
