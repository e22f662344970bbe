"""The ledger balances, agrees with the invoices and the payments, and equals the bank."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from decimal import Decimal

from association.finance.journal.models import JournalLine
from association.finance.models import BankLine, Invoice, Payment, WriteOff
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.memory import get_memory
from cms.core.models import AuditEntry

#: A shorter reference, unlike the number of a cheque, could be in the label of any operation.
MIN_REFERENCE_LENGTH = 7


def _add(amounts: Iterable[Decimal]) -> Decimal:
    """Add in Python, because SQLite adds decimals as floats."""
    return sum(amounts, Decimal())


def _get_balance(role: str) -> Decimal:
    return _add(JournalLine.objects.filter(role=role).values_list("amount", flat=True))


def _get_received(payment: Payment) -> Decimal:
    """Return what a payment leaves with the network: nothing if cancelled, and less than that if a refund."""
    if payment.cancelled_on:
        return Decimal()
    return -payment.amount if payment.refunded_payment_id else payment.amount


def check_entries(drill: Drill) -> None:
    """Report an entry whose debits and credits differ, and a customers' account that the documents deny."""
    totals: dict[int, Decimal] = defaultdict(Decimal)
    for entry_id, amount in JournalLine.objects.order_by("pk").values_list("entry", "amount"):
        totals[entry_id] += amount
    if unbalanced := {entry_id: total for entry_id, total in totals.items() if total}:
        drill.report("entry does not balance", f"Debit less credit, by entry: {unbalanced}")

    invoiced = _add(-row.total if row.corrected_invoice_id else row.total for row in Invoice.objects.all())
    lost = _add(WriteOff.objects.filter(reversed_on=None).values_list("amount", flat=True))
    paid = _add(map(_get_received, Payment.objects.all()))
    balance = _get_balance("customer")
    if balance != invoiced - lost - paid:
        detail = f"It shows {balance}, for {invoiced} invoiced, {lost} written off and {paid} paid."
        drill.report("customers' account is wrong", detail)


def _get_unbanked(payment: Payment) -> Decimal:
    """Return the part of a payment that is in the books, but that no line of a statement is matched with."""
    amounts = [line.amount for line in payment.bank_lines.all()]
    is_returned = any(amount < 0 for amount in amounts)
    # Cancelling a payment that the bank did not return leaves its credit to be matched again.
    is_credited = any(amount > 0 for amount in amounts) and (is_returned or not payment.cancelled_on)
    return _get_received(payment) - payment.amount * (is_credited - is_returned)


def check_bank(drill: Drill) -> None:
    """Reconcile the bank account of the ledger with the bank's own statements, as an auditor would."""
    memory = get_memory(drill)
    at_bank = _add(operation.amount for operation in memory.bank[: memory.imported_count])
    to_match = _add(line.remainder for line in BankLine.objects.with_state())
    payments = Payment.objects.exclude(means__in=("helloasso", "cash")).prefetch_related("bank_lines")
    unbanked = _add(map(_get_unbanked, payments))
    balance = _get_balance("bank")
    if balance != at_bank - to_match + unbanked:
        drill.report(
            "ledger differs from the bank",
            f"The ledger shows {balance}. The bank shows {at_bank}, of which {to_match} is left to match, "
            f"and {unbanked} of payments are on no statement.",
        )


def check_payments(drill: Drill) -> None:
    """Report a credit of the bank that several payments each record in full.

    The reconciliation cannot see it: the second payment passes for one that is on no statement yet.
    """
    credits = Counter((" ".join(label.split()), amount) for _, label, amount in get_memory(drill).bank)
    # Undoing a match keeps its payment, and staff may then choose to record another.
    undone = AuditEntry.objects.filter(action="finance.reopen_line").values_list("object_id", flat=True)
    reopened = BankLine.objects.filter(pk__in=list(undone)).values_list("label", flat=True)
    payments = [
        payment
        for payment in Payment.objects.filter(cancelled_on=None, refunded_payment=None).order_by("pk")
        if len(payment.reference) >= MIN_REFERENCE_LENGTH
    ]
    for label, amount in sorted(key for key in credits if key[0] not in reopened):
        found = [str(row) for row in payments if row.amount == amount and row.reference in label]
        if len(found) > sum(n for (other, total), n in credits.items() if other == label and total >= amount):
            drill.report("payment recorded twice", f"{', '.join(found)} record « {label} », of {amount}.")
