"""The invariants of the ledger, after any sequence of actions and under concurrent ones."""

from collections import Counter
from contextlib import ExitStack, suppress
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from functools import partial
from threading import Event
from unittest import mock

import pytest
from django.db import transaction
from django.db.models import QuerySet
from django.test import TransactionTestCase
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule, run_state_machine_as_test

from association.finance.bank import services as bank
from association.finance.bank.rules import Candidate
from association.finance.journal import closing, posting
from association.finance.journal.models import FinancialYear, JournalEntry, JournalExport, JournalLine
from association.finance.models import BankLine, Invoice, NumberSeries, Payment
from association.finance.rules import VatRegime
from association.finance.services import invoices, payments
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import (
    make_invoice,
    pay,
    read_fec,
    reload_invoice,
    set_finance_settings,
)
from tests.concurrency import run_race, select_without_lock, without_locks

CUSTOMERS = [invoices.Customer("ANFH"), invoices.Customer("OPCO Santé")]
#: Each action takes some of a customer's invoices, one of their payments, an amount and a past day.
ACTIONS = {
    "pay": lambda rows, payment, amount, day: pay(*rows, amount=amount, received_on=day),
    "credit": lambda rows, payment, amount, day: invoices.issue_credit_note(
        invoice=rows[-1], amount=amount, reason="Geste", send=False
    ),
    "write off": lambda rows, payment, amount, day: invoices.write_off(invoice=rows[0], reason="Perte"),
    "reverse": lambda rows, payment, amount, day: invoices.reverse_write_off(invoice=rows[0]),
    "allocate": lambda rows, payment, amount, day: payments.allocate_payment(payment=payment, invoices=rows),
    "refund": lambda rows, payment, amount, day: payments.refund_payment(
        payment=payment, amount=amount, received_on=day
    ),
    "return": lambda rows, payment, amount, day: payments.cancel_payment(
        payment=payment, reason="Rejet", on=day
    ),
}
AMOUNTS = st.integers(1, 15000).map(lambda cents: Decimal(cents) / 100)
DELAYS = st.sampled_from([0, 20, 400]).map(timedelta)


def add_up(rows, key):
    """Return the balances of FEC rows that are not zero, by the value of a column."""
    sums = Counter()
    for row in rows:
        sums[row[key]] += row["Debit"] - row["Credit"]
    return {name: total for name, total in sums.items() if total}


def without_letters(rows):
    return sorted(repr(row | {"EcritureLet": "", "DateLet": ""}) for row in rows)


class Ledger(RuleBasedStateMachine):
    """Two customers over several years, with a clock that only the rules move."""

    def __init__(self):
        super().__init__()
        self.now = datetime(2024, 12, 20, 12, tzinfo=UTC)
        self.closed = {}
        self.files = {}
        self.stack = ExitStack()
        self.stack.enter_context(transaction.atomic())
        self.stack.enter_context(mock.patch("django.utils.timezone.now", lambda: self.now))
        set_finance_settings(vat=VatRegime.FULL)
        for customer in CUSTOMERS:
            pay(make_invoice("70.10", "30.23", customer=customer), amount="120.20")
            make_invoice("90.03", customer=customer, source="dues", income_year=2025)

    def teardown(self):
        transaction.set_rollback(True)
        self.stack.close()

    @rule(
        names=st.lists(st.sampled_from(list(ACTIONS)), min_size=2, max_size=4),
        customer=st.sampled_from(CUSTOMERS),
        choice=st.integers(0, 5),
        amount=AMOUNTS,
        delay=DELAYS,
    )
    def operate(self, names, customer, choice, amount, delay):
        for name in names:
            rows = list(Invoice.objects.for_customer(customer).filter(corrected_invoice=None))
            entries = list(Payment.objects.for_customer(customer))
            with suppress(BusinessRuleError):
                ACTIONS[name](rows[choice % 2 :], entries[choice % len(entries)], amount, today() - delay)

    @rule(
        kind=st.sampled_from(["fee", "deposit", "return"]), fee=AMOUNTS, delay=DELAYS, is_undone=st.booleans()
    )
    def reconcile_a_bank_line(self, kind, fee, delay, is_undone):
        """The bank charges a fee, alone, out of a deposit that pays two invoices, or with a return."""
        candidates = []
        if kind == "deposit":
            unpaid = [make_invoice(100, customer=customer) for customer in CUSTOMERS]
            candidates = [
                Candidate(row.pk, row.number, row.total, row.issued_on, (), frozenset()) for row in unpaid
            ]
        elif kind == "return":
            candidates = [
                item for item in bank.get_origins() if item.is_payment and item.on <= today() - delay
            ][:1]
        amount = sum(item.amount for item in candidates) * (1 if kind == "deposit" else -1) - fee
        line = BankLine.objects.create(booked_on=today() - delay, amount=amount, label=kind)
        before = JournalEntry.objects.latest("pk").pk
        bank.reconcile(line=line, candidates=candidates, fee=fee)
        moves = JournalLine.objects.filter(entry__gt=before, account="512000")
        assert [move.amount for move in moves] == [amount]
        if is_undone:
            bank.reopen_line(line=line)

    @rule(customer=st.sampled_from(CUSTOMERS), excess=AMOUNTS, is_paid_again=st.booleans())
    def return_a_refunded_payment(self, customer, excess, is_paid_again):
        invoice = make_invoice(100, customer=customer)
        payment = pay(invoice, amount=100 + excess)
        with suppress(BusinessRuleError):  # The excess may have covered an earlier refund.
            payments.refund_payment(payment=payment, amount=excess, received_on=today())
        payments.cancel_payment(payment=payment, reason="Rejet")
        if is_paid_again:
            pay(invoice, amount=100 + excess)

    @rule(account=st.sampled_from(["411100", "411200"]))
    def close_the_year_and_change_a_setting(self, account):
        year = today().year
        self.now = self.now.replace(year=year + 1, month=1, day=10)
        closing.close_year(year=year)
        self.closed[year] = self.read_year(year)
        set_finance_settings(vat=VatRegime.FULL, customer_account=account)

    @rule()
    def export(self):
        with suppress(BusinessRuleError):
            for export in closing.export_new_entries(until=today()):
                self.files[export] = read_fec(export.entries.all())
        exported = [row for rows in self.files.values() for row in rows]
        whole = read_fec(JournalEntry.objects.filter(booked_on__lte=today()))
        assert without_letters(exported) == without_letters(whole)

    def read_year(self, year):
        return read_fec(JournalEntry.objects.filter(booked_on__year=year)), closing.get_open_items(
            date(year, 12, 31)
        )

    @invariant()
    def entries_and_letters_balance_and_numbers_follow_each_other(self):
        rows = read_fec()
        assert add_up(rows, "EcritureNum") == add_up(rows, "EcritureLet") == {}
        assert not {"487000", "511000"} & set(add_up(rows, "CompteNum"))
        for year in {row["EcritureDate"][:4] for row in rows}:
            numbers = list(
                dict.fromkeys(row["EcritureNum"] for row in rows if row["EcritureDate"][:4] == year)
            )
            assert numbers == [f"E{year}-{rank:04d}" for rank in range(1, len(numbers) + 1)]

    @invariant()
    def customers_account_is_what_is_owed(self):
        owed = {invoice.number: invoice.outstanding for invoice in Invoice.objects.with_balance()}
        credits = {payment.number: payment.credit for payment in Payment.objects.with_credit()}
        assert min((owed | credits).values()) >= 0
        expected = owed | {number: -credit for number, credit in credits.items()}
        for refund in Payment.objects.filter(cancelled_on=None, refunded_payment__cancelled_on__isnull=False):
            expected[refund.refunded_payment.number] += refund.amount
        items = closing.get_open_items(today())
        assert {item.number: item.amount for item in items} == {
            key: sum for key, sum in expected.items() if sum
        }
        lines = JournalLine.objects.filter(account__startswith="411")
        assert sum(line.amount for line in lines) == sum(expected.values())

    @invariant()
    def closed_years_and_past_exports_never_change(self):
        assert {year: self.read_year(year) for year in self.closed} == self.closed
        assert {export: read_fec(export.entries.all()) for export in self.files} == self.files


@pytest.mark.slow
@pytest.mark.django_db
def test_ledger_keeps_its_invariants_after_any_sequence():
    run_state_machine_as_test(
        Ledger,
        settings=settings(
            max_examples=settings.default.max_examples // 10, stateful_step_count=10, deadline=None
        ),
    )


@pytest.mark.postgresql
class TestRaces(TransactionTestCase):
    """Each race is first run without locks, to prove that the harness reproduces it."""

    def test_concurrent_payments_never_overpay_an_invoice(self):
        for locks, outstanding in ((without_locks(), -100), (ExitStack(), 0)):
            invoice = make_invoice()
            # The receipts are in two series, whose locks therefore do not put the payments in turn.
            actions = [partial(pay, invoice, amount=100, imported=imported) for imported in (False, True)]
            # Nor must the journal: without its lock, one payment would fail on the number of its entry.
            with locks, mock.patch.object(posting, "post_payment"):
                run_race(*actions, before=[(payments, "_save_numbered")])
            assert reload_invoice(invoice).outstanding == outstanding

    def test_concurrent_invoices_get_different_numbers(self):
        make_invoice()
        for locks, outcome in ((without_locks(), "IntegrityError"), (ExitStack(), "done")):
            with locks:
                assert run_race(make_invoice, make_invoice, before=[(NumberSeries, "save")]) == [
                    outcome,
                    "done",
                ]

    def test_concurrent_entries_get_different_numbers(self):
        debits = {"bank_fee": Decimal(1), "bank": Decimal(-1)}
        post = partial(
            posting.post_entry, journal="BQ", on=today(), reference="R", label="Frais", debits=debits
        )
        post()
        for locks, outcome in ((without_locks(), "IntegrityError"), (ExitStack(), "done")):
            with locks:
                assert run_race(post, post, before=[(NumberSeries, "save")]) == [outcome, "done"]

    def test_year_is_closed_once(self):
        make_invoice()
        for year, locks, outcome in ((2023, without_locks(), "done"), (2024, ExitStack(), "refused")):
            close = partial(closing.close_year, year=year)
            with locks:
                outcomes = run_race(close, close, before=[(FinancialYear.objects, "update_or_create")])
            assert outcomes == ["done", outcome]

    def test_concurrent_exports_make_one_file(self):
        export = partial(closing.export_new_entries, until=today())
        for locks, outcome in ((without_locks(), "done"), (ExitStack(), "refused")):
            make_invoice()
            with locks:
                assert run_race(export, export, before=[(JournalExport, "save")]) == ["done", outcome]

    def test_payment_during_a_closing_never_enters_the_closed_year(self):
        for year, locks, is_stable in ((2023, without_locks(), False), (2024, ExitStack(), True)):
            invoice = make_invoice(on=date(year, 6, 1))
            counts = []
            entries = JournalEntry.objects.filter(booked_on__year=year)
            closed = Event()

            def close(year=year, entries=entries, counts=counts, closed=closed):
                closing.close_year(year=year)
                counts.append(entries.count())
                closed.set()

            @transaction.atomic
            def pay_slowly(invoice=invoice, closed=closed):
                pay(invoice, received_on=invoice.issued_on)
                closed.wait(timeout=1 if QuerySet.select_for_update is not select_without_lock else 10)

            with locks:
                before = [(FinancialYear.objects, "update_or_create"), (JournalEntry, "save")]
                assert run_race(close, pay_slowly, before=before) == ["done", "done"]
            assert (counts == [entries.count()]) == is_stable
