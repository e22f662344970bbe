"""Rows of the ledger written without its services, so without entries in the journal, and ways to read it."""

from datetime import timedelta
from decimal import Decimal
from itertools import count

from association.finance.card.models import Checkout
from association.finance.journal.models import JournalLine
from association.finance.models import BankLine, Invoice, Payment
from cms.core.dated import today

RANKS = count(5000)


def ago(days):
    return today() - timedelta(days=days)


def create_invoice(total=100, **fields):
    """Create an invoice that was issued 90 days ago and is overdue since yesterday."""
    defaults = {
        "number": f"F2020-{next(RANKS)}",
        "customer_name": "OPCO Santé",
        "source": "training",
        "subject": "Annonce du diagnostic",
        "issued_on": ago(90),
        "due_on": ago(1),
        "seller": {"siret": "73282932000074"},
        "vat_regime": "exempt",
    }
    return Invoice.objects.create(net=total, vat=0, total=total, **defaults | fields)


def create_credit_note(invoice, total=10, **fields):
    copied = {"organisation": invoice.organisation, "siret": invoice.siret, "source": invoice.source}
    return create_invoice(total, corrected_invoice=invoice, due_on=None, reason="Remise", **copied | fields)


def create_payment(*invoices, amount=100, **fields):
    """Create a payment of today, shared equally between some invoices."""
    defaults = {
        "number": f"R2020-{next(RANKS)}",
        "customer_name": "OPCO Santé",
        "received_on": today(),
        "recorded_on": today(),
        "cancellation_reason": "Rejet" if fields.get("cancelled_on") else "",
    }
    payment = Payment.objects.create(amount=amount, **defaults | fields)
    for invoice in invoices:
        payment.allocations.create(invoice=invoice, amount=Decimal(amount) / len(invoices))
    return payment


def create_line(amount, label="VIR", payments=(), **fields):
    """Create a line of today's statement, and return it with its state. A debit is a return by default."""
    defaults = {"booked_on": today(), "kind": "return" if amount < 0 else ""}
    line = BankLine.objects.create(amount=amount, label=label, **defaults | fields)
    line.payments.add(*payments)
    return reload_line(line)


def create_checkout(amount=100, **fields):
    defaults = {"intent_id": 1, "target_model": "finance.invoice", "target_id": 0}
    return Checkout.objects.create(amount=amount, **defaults | fields)


def reload_line(line):
    return BankLine.objects.with_state().get(pk=line.pk)


def get_shares(payment):
    """Return the euros that a payment settles, by invoice."""
    return {row.invoice: row.amount for row in payment.allocations.select_related("invoice")}


def get_balances(column="role"):
    """Return the balances of the journal that are not zero, by role or by item. A credit is negative."""
    balances = {}
    for key, amount in JournalLine.objects.exclude(**{column: ""}).values_list(column, "amount"):
        balances[key] = balances.get(key, 0) + amount
    return {key: amount for key, amount in balances.items() if amount}
