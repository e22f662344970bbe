"""What was invoiced and paid for funding lines. It is read from the ledger each time, and never stored."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from decimal import Decimal

from django.db.models import Exists, OuterRef

from association.finance.credits import get_past_payments, sum_credit_from
from association.finance.journal.models import JournalLine
from association.finance.models import Invoice
from cms.core.french import ZERO_EUROS
from training.charter.models.charters import FundingCharter
from training.charter.models.funding import FundingInvoice, FundingLine
from training.charter.rules.year_funding import LedgerAmounts


@dataclass(frozen=True)
class LineAccount:
    """The invoices of one line, oldest first and with their balance, and their sums."""

    invoices: Sequence[Invoice]
    amounts: LedgerAmounts


def get_line_accounts(course_ids: Collection[int]) -> dict[str, LineAccount]:
    """Return the accounts of the invoiced lines of some courses, by reference.

    Switching the billing module off changes nothing here, because it must not change a published figure.
    """
    ties = FundingInvoice.objects.filter(line__charter__course__in=course_ids)
    references = {tie.invoice_id: tie.line.reference for tie in ties.select_related("line")}
    if not references:
        return {}
    invoices = list(Invoice.objects.filter(pk__in=references).with_balance().order_by("pk"))
    with_credit = _find_invoices_with_credit(invoices)
    by_line = defaultdict(list)
    for invoice in invoices:
        by_line[references[invoice.pk]].append(invoice)
    return {reference: LineAccount(rows, _add_up(rows, with_credit)) for reference, rows in by_line.items()}


def get_ledger_amounts(course_ids: Collection[int]) -> dict[str, LedgerAmounts]:
    return {reference: account.amounts for reference, account in get_line_accounts(course_ids).items()}


def _find_invoices_with_credit(invoices: Sequence[Invoice]) -> set[str]:
    """Return the numbers of the credited invoices of which a payment is not wholly used or refunded."""
    credited = [invoice.pk for invoice in invoices if invoice.credited]
    if not credited:
        return set()
    payments = get_past_payments(Invoice.objects.filter(pk__in=credited)).unallocated()
    lines = JournalLine.objects.filter(entry__reference__in=payments.values("number"))
    return set(lines.values_list("item", flat=True))


def _add_up(invoices: Sequence[Invoice], with_credit: Collection[str]) -> LedgerAmounts:
    to_refund = ZERO_EUROS
    if any(invoice.number in with_credit for invoice in invoices):
        rows = Invoice.objects.filter(pk__in=[invoice.pk for invoice in invoices])
        to_refund = sum_credit_from(rows, get_past_payments(rows))
    return LedgerAmounts(
        invoiced=sum((invoice.total - invoice.credited for invoice in invoices), ZERO_EUROS),
        paid=sum((invoice.paid for invoice in invoices), ZERO_EUROS),
        outstanding=sum((invoice.outstanding for invoice in invoices), ZERO_EUROS),
        to_refund=to_refund,
    )


@dataclass(frozen=True)
class SignedLine:
    """A funding line as it was last signed, with its invoices.

    Attributes:
        is_withdrawn: A later signed version of the same year leaves it out.
        account: None if it was never invoiced.
        noted: The total received that was typed by hand and confirmed before any withdrawal, in euros.
    """

    line: FundingLine
    is_withdrawn: bool
    account: LineAccount | None
    noted: Decimal | None

    @property
    def invoiced(self) -> Decimal:
        return self.account.amounts.invoiced if self.account else ZERO_EUROS

    @property
    def left_to_invoice(self) -> Decimal:
        return max(self.line.amount - self.invoiced, ZERO_EUROS)


def get_signed_lines(**filters: object) -> dict[str, SignedLine]:
    """Return the lines that were ever signed, by reference.

    Args:
        filters: Lookups on FundingLine, which must not tell the versions of a line apart.
    """
    later = FundingCharter.objects.exclude(signed_at=None).filter(
        course=OuterRef("charter__course"),
        year=OuterRef("charter__year"),
        version__gt=OuterRef("charter__version"),
    )
    is_invoiced = Exists(FundingInvoice.objects.filter(line__charter__course=OuterRef("charter__course")))
    rows = FundingLine.objects.filter(charter__signed_at__isnull=False, **filters)
    rows = rows.select_related("funder", "charter__course").defer("charter__content")
    versions = rows.annotate(is_replaced=Exists(later), is_invoiced=is_invoiced).order_by("charter__version")
    latest = {line.reference: line for line in versions}
    noted = {
        line.reference: Decimal(line.charter.received[line.reference])
        for line in versions
        if line.reference in line.charter.received
    }
    accounts = get_line_accounts({line.charter.course_id for line in latest.values() if line.is_invoiced})
    return {
        reference: SignedLine(line, line.is_replaced, accounts.get(reference), noted.get(reference))
        for reference, line in latest.items()
    }


def get_signed_line(line: FundingLine) -> SignedLine | None:
    """Return any version of a line as it was last signed, or None if it never was."""
    return get_signed_lines(charter__course=line.charter.course_id).get(line.reference)
