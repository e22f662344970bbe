"""Services that import a bank statement, and turn its lines into payments."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q

from association.finance.bank import rules
from association.finance.bank.models import BankLine, BankLineState
from association.finance.bank.rules import Candidate, Transaction
from association.finance.bank.statements import read_statement
from association.finance.models import MAX_AMOUNT, FinanceSettings, Invoice, Payment
from association.finance.services.invoices import lock_invoices
from association.finance.services.payments import record_payment
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS, euros

if TYPE_CHECKING:
    from association.people.models import User


@dataclass(frozen=True)
class ImportCounts:
    """The number of credits that were new, of credits already imported, and of debits, which are left out."""

    new: int
    known: int
    debits: int


def import_statement(*, content: bytes, user: User | None = None) -> ImportCounts:
    """Store the credits of a statement, except those that an earlier statement had. No payment is recorded.

    Raises:
        BusinessRuleError: The file cannot be read in full. Nothing is stored.
    """
    file_format, transactions = read_statement(content)
    credits = [line for line in transactions if line.amount > 0]
    days = [line.booked_on for line in transactions]
    with transaction.atomic():
        # The row of the settings serves as a lock, so that two uploads cannot both find a line new.
        FinanceSettings.objects.select_for_update().get(pk=FinanceSettings.load().pk)
        stored = BankLine.objects.filter(booked_on__range=(min(days), max(days)))
        same_format, other_formats = (
            [Transaction(*row) for row in lines.values_list("booked_on", "amount", "label")]
            for lines in (stored.filter(file_format=file_format), stored.exclude(file_format=file_format))
        )
        new = BankLine.objects.bulk_create(
            BankLine(**vars(line), file_format=file_format)
            for line in rules.get_new_transactions(credits, same_format, other_formats)
        )
        audit.record_all(new, "finance.import_statement", user=user)
    return ImportCounts(len(new), len(credits) - len(new), len(transactions) - len(credits))


def get_candidates(lines: Sequence[BankLine]) -> list[Candidate]:
    """Return what these lines may match: unpaid or quoted invoices, and payments without a line."""
    if not lines:
        return []
    numbers = {number for line in lines for number in rules.find_invoice_numbers(line.label)}
    invoices = Invoice.objects.with_balance().filter(Q(outstanding_sum__gt=0) | Q(number__in=numbers))
    first_day = min(line.booked_on for line in lines)
    payments = Payment.objects.received().filter(
        bank_lines=None, received_on__gte=first_day - timedelta(days=rules.MAX_PAYMENT_GAP_DAYS)
    )
    candidates = [
        Candidate(
            row.pk, row.number, row.outstanding, row.issued_on, _get_names(row), frozenset([row.number])
        )
        for row in invoices.select_related("organisation").order_by("customer_name", "due_on", "pk")
    ]
    for row in payments.select_related("organisation").prefetch_related("allocations__invoice"):
        settled = frozenset(allocation.invoice.number for allocation in row.allocations.all())
        candidates.append(
            Candidate(row.pk, row.number, row.amount, row.received_on, _get_names(row), settled, True)
        )
    return candidates


def _get_names(record: Invoice | Payment) -> tuple[str, ...]:
    organisation = record.organisation
    return (record.customer_name, *((str(organisation), organisation.name) if organisation else ()))


def match_lines(lines: Sequence[BankLine]) -> list[rules.Match]:
    """Return the match of what remains of each line. The lines need `with_state()`."""
    remainders = [Transaction(line.booked_on, line.remainder, line.label) for line in lines]
    matches = rules.match_transactions(remainders, get_candidates(lines))
    # A cancelled payment was a wrong match, or was rejected by the bank.
    cancelled = Payment.objects.filter(bank_lines__in=lines, cancelled_on__isnull=False)
    doubtful_ids = set(cancelled.values_list("bank_lines", flat=True))
    for line, match in zip(lines, matches, strict=True):
        match.is_sure = match.is_sure and line.pk not in doubtful_ids
    return matches


@transaction.atomic
def reconcile(*, line: BankLine, candidates: Sequence[Candidate], user: User | None = None) -> None:
    """Link a line to payments already entered, and record the rest of it as the payment of invoices.

    Raises:
        BusinessRuleError: The line is not pending, a payment or a balance has changed since the candidates
            were read, the payments exceed the line, or it cannot be divided between several customers.
    """
    line = _lock_pending(line)
    chosen = Payment.objects.filter(pk__in=[item.pk for item in candidates if item.is_payment])
    list(chosen.select_for_update(of=("self",)).order_by("pk").values_list("pk"))
    payments = list(chosen.received().filter(bank_lines=None))
    invoices = lock_invoices(Invoice(pk=item.pk) for item in candidates if not item.is_payment)
    entered = sum((payment.amount for payment in payments), ZERO_EUROS)
    if entered + _get_outstanding(invoices) != rules.get_total(candidates):
        raise BusinessRuleError("Une facture ou un paiement choisi vient de changer : vérifiez votre choix.")
    rest = line.remainder - entered
    if rest < 0 or (invoices and not rest):
        raise BusinessRuleError(f"Votre choix dépasse le montant à rapprocher, {euros(line.remainder)}.")
    line.payments.add(*payments, *_pay_invoices(line, rest, invoices, user))
    audit.record(line, "finance.reconcile", user=user)


def _pay_invoices(
    line: BankLine, amount: Decimal, invoices: list[Invoice], user: User | None
) -> list[Payment]:
    """Record one payment per customer. A single customer may pay less or more than they owe."""
    by_customer: dict[object, list[Invoice]] = {}
    for invoice in invoices:
        by_customer.setdefault(invoice.customer_key, []).append(invoice)
    is_shared = len(by_customer) > 1
    if is_shared and amount != _get_outstanding(invoices):
        raise BusinessRuleError(
            f"Ces factures de plusieurs clients totalisent {euros(_get_outstanding(invoices))}, et non "
            f"{euros(amount)}. Enregistrez le paiement de chacun sur sa facture, puis cochez-les ici."
        )
    if amount > MAX_AMOUNT and invoices:
        raise BusinessRuleError(f"Un paiement ne peut pas dépasser {euros(MAX_AMOUNT)}.")
    words = rules.get_words(line.label)
    is_only_payer = not is_shared and amount == line.amount  # A receipt must not name other customers.
    return [
        record_payment(
            invoices=group,
            amount=share,
            received_on=line.booked_on,
            means=Payment.Means.CHEQUE if words & {"cheque", "cheques", "chq"} else Payment.Means.TRANSFER,
            reference=line.label[:100] if is_only_payer else "",
            user=user,
        )
        for group in by_customer.values()
        if (share := _get_outstanding(group) if is_shared else amount)
    ]


def _get_outstanding(invoices: Iterable[Invoice]) -> Decimal:
    return sum((invoice.outstanding for invoice in invoices), ZERO_EUROS)


@transaction.atomic
def ignore_line(*, line: BankLine, user: User | None = None) -> None:
    """Mark a pending line as paying no invoice: a grant, or interest."""
    BankLine.objects.filter(pk=_lock_pending(line).pk).update(is_ignored=True)
    audit.record(line, "finance.ignore_line", user=user)


@transaction.atomic
def reopen_line(*, line: BankLine, user: User | None = None) -> None:
    """Make a line pending again. Its payments stay recorded, and can be linked to any line."""
    BankLine.objects.filter(pk=line.pk).update(is_ignored=False)
    line.payments.clear()
    audit.record(line, "finance.reopen_line", user=user)


def check_pending(line: BankLine) -> None:
    if line.state != BankLineState.PENDING:
        raise BusinessRuleError(f"Cet encaissement est déjà {line.status_display.lower()}.")


def _lock_pending(line: BankLine) -> BankLine:
    BankLine.objects.select_for_update().get(pk=line.pk)
    line = BankLine.objects.with_state().get(pk=line.pk)
    check_pending(line)
    return line
