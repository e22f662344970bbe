"""The invariants of the ledger, after any sequence of actions and under concurrent ones."""

from contextlib import ExitStack, suppress
from decimal import Decimal
from functools import partial

import pytest
from django.test import TransactionTestCase
from hypothesis import given, settings
from hypothesis import strategies as st
from hypothesis.extra.django import TestCase

from association.finance.journal.models import JournalLine
from association.finance.journal.posting import get_customer_code
from association.finance.models import Invoice, NumberSeries, Payment, WriteOff
from association.finance.rules import VatRegime
from association.finance.services import invoices, payments
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import make_invoice, pay, reload, set_finance_settings
from tests.racing import run_race, without_locks

CUSTOMERS = [invoices.Customer("ANFH"), invoices.Customer("OPCO Santé")]
#: Each action takes some of a customer's invoices, one of their payments, and an amount.
ACTIONS = {
    "pay": lambda rows, payment, amount: pay(*rows, amount=amount),
    "credit": lambda rows, payment, amount: invoices.issue_credit_note(
        invoice=rows[0], amount=amount, reason="Geste", send=False
    ),
    "write off": lambda rows, payment, amount: invoices.write_off(invoice=rows[0], reason="Perte"),
    "reverse": lambda rows, payment, amount: invoices.reverse_write_off(invoice=rows[0]),
    "allocate": lambda rows, payment, amount: payments.allocate_payment(payment=payment, invoices=rows),
    "refund": lambda rows, payment, amount: payments.refund_payment(
        payment=payment, amount=amount, received_on=today()
    ),
    "cancel": lambda rows, payment, amount: payments.cancel_payment(payment=payment, reason="Erreur"),
}
STEPS = st.tuples(
    st.sampled_from(list(ACTIONS)),
    st.sampled_from(CUSTOMERS),
    st.integers(0, 5),
    st.integers(1, 15000).map(lambda cents: Decimal(cents) / 100),
)


@pytest.mark.slow
class TestAnySequence(TestCase):
    @settings(max_examples=25, deadline=None)
    @given(st.lists(STEPS, min_size=6, max_size=14))
    def test_each_balance_is_the_sum_of_the_customers_entries(self, steps):
        set_finance_settings(vat=VatRegime.FULL)
        for customer in CUSTOMERS:
            pay(make_invoice("70.10", "30.23", customer=customer), amount="120.20")
            make_invoice("90.03", customer=customer, source="dues")
        for name, customer, choice, amount in steps:
            rows = list(Invoice.objects.for_customer(customer).filter(corrected_invoice=None))
            entries = list(Payment.objects.for_customer(customer))
            with suppress(BusinessRuleError):
                ACTIONS[name](rows[choice % 2 :], entries[choice % len(entries)], amount)
        journal = JournalLine.objects.all()
        assert sum(line.amount for line in journal) == 0
        for customer in CUSTOMERS:
            documents = Invoice.objects.for_customer(customer).with_balance()
            entries = Payment.objects.for_customer(customer).filter(cancelled_on=None).with_credit()
            losses = WriteOff.objects.filter(invoice__customer_name=customer.customer_name, reversed_on=None)
            owed, credits = [row.outstanding for row in documents], [row.credit for row in entries]
            assert min(owed + credits) >= 0
            assert sum(owed) - sum(credits) == (
                sum(row.sign(row.total) for row in documents)
                - sum(row.amount for row in losses)
                - sum(row.signed_amount for row in entries)
            )
            account = [line for line in journal if line.customer_code == get_customer_code(documents[0])]
            assert sum(line.amount for line in account) == sum(owed) - sum(credits)


@pytest.mark.postgresql
class TestRaces(TransactionTestCase):
    """Each race is first run without locks, to prove that the harness reproduces it."""

    def test_concurrent_payments_never_overpay_an_invoice(self):
        for locks, outstanding in ((without_locks(), -100), (ExitStack(), 0)):
            invoice = make_invoice()
            # The receipts are in two series, whose locks therefore do not put the payments in turn.
            actions = [partial(pay, invoice, amount=100, imported=imported) for imported in (False, True)]
            with locks:
                run_race(*actions, before=[(payments, "_save_numbered")])
            assert reload(invoice).outstanding == outstanding

    def test_concurrent_invoices_get_different_numbers(self):
        make_invoice()
        for locks, outcome in ((without_locks(), "IntegrityError"), (ExitStack(), "done")):
            with locks:
                assert run_race(make_invoice, make_invoice, before=[(NumberSeries, "save")]) == [
                    outcome,
                    "done",
                ]
