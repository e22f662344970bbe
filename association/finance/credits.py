"""What the network owes back to a customer out of the payments of some invoices."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from decimal import Decimal

from django.db.models import Q, QuerySet

from association.finance.journal.models import JournalEntry, JournalLine
from association.finance.models import Invoice, Payment
from association.finance.querysets import PaymentQuerySet
from cms.core.french import ZERO_EUROS


def get_past_payments(invoices: QuerySet[Invoice]) -> PaymentQuerySet:
    """Return the payments that ever settled one of the invoices. Only the journal remembers them all."""
    lines = JournalLine.objects.filter(item__in=invoices.values("number"))
    return Payment.objects.received().filter(number__in=lines.values("entry__reference"))


def get_payments_of_all_versions(invoice: Invoice) -> PaymentQuerySet:
    """Return the payments that ever settled an invoice, or those of the same customer that it replaces."""
    return get_past_payments(Invoice.objects.filter(pk__in=_list_version_ids(invoice)))


def _list_version_ids(invoice: Invoice) -> list[int]:
    ids = [invoice.pk]
    for replaced in invoice.get_own_replaced_invoices():
        ids += _list_version_ids(replaced)
    return ids


@dataclass
class Released:
    """What has become of the euros that a payment no longer uses for some invoices."""

    #: They are still the payment's credit.
    held: Decimal = ZERO_EUROS
    #: They have settled other invoices.
    moved: Decimal = ZERO_EUROS
    #: They were given back, by number of refund.
    refunds: dict[str, Decimal] = field(default_factory=dict)

    @property
    def total(self) -> Decimal:
        return self.held + self.moved + sum(self.refunds.values(), ZERO_EUROS)


def trace_released(payment: Payment, numbers: Collection[str]) -> Released:
    """Follow in the journal what some invoices, given by number, gave back to a payment that stands.

    Credit is spent in the reverse order of its release. An overpayment belongs to the invoices too, unless
    the payment has also settled others.
    """
    concerned = Q(entry__reference=payment.number) | Q(item=payment.number)
    lines = JournalLine.objects.filter(concerned, role="customer", entry__in=JournalEntry.objects.standing())
    moves = list(lines.order_by("entry_id", "-amount").values_list("entry__reference", "item", "amount"))
    is_sole = {item for _, item, _ in moves} <= {*numbers, payment.number}
    parts = [(is_sole, payment.amount)]
    released = Released()
    for reference, item, amount in moves:
        if item != payment.number and amount > 0:
            parts.append((item in numbers, amount))
        elif item in numbers:
            _spend(parts, -amount)
        elif item != payment.number:
            released.moved += _spend(parts, -amount)
        elif reference != payment.number and (refunded := _spend(parts, amount)):
            released.refunds[reference] = refunded
    released.held = sum((amount for is_ours, amount in parts if is_ours), ZERO_EUROS)
    return released


def _spend(parts: list[tuple[bool, Decimal]], amount: Decimal) -> Decimal:
    """Take euros from the last parts of a credit, and return how many came from those that are marked."""
    marked = ZERO_EUROS
    while parts and amount > 0:
        is_marked, part = parts.pop()
        taken = min(part, amount)
        amount -= taken
        if is_marked:
            marked += taken
        if taken < part:
            parts.append((is_marked, part - taken))
    return marked


def sum_credit_from(invoices: QuerySet[Invoice], payments: PaymentQuerySet) -> Decimal:
    """Return the euros of some payments' credit that come from some invoices, and not from others."""
    numbers = set(invoices.values_list("number", flat=True))
    return sum((trace_released(payment, numbers).held for payment in payments.unallocated()), ZERO_EUROS)


def get_amount_owed_back(credit_note: Invoice) -> Decimal:
    """Return the euros that one credit note has left to refund.

    The first credit notes of an invoice cancel what was unpaid, so what is overpaid belongs to the last ones.
    """
    invoice = Invoice.objects.filter(credit_notes=credit_note)
    held = sum_credit_from(invoice, get_past_payments(invoice))
    if not held:
        return ZERO_EUROS
    later = Invoice.objects.filter(corrected_invoice=credit_note.corrected_invoice_id, pk__gt=credit_note.pk)
    left = held - sum(later.values_list("total", flat=True), ZERO_EUROS)
    return min(max(left, ZERO_EUROS), credit_note.total)


def sum_credit(payments: Iterable[Payment]) -> Decimal:
    """Return the euros that are neither allocated nor refunded. The payments need `with_credit()`."""
    return sum((payment.credit for payment in payments), ZERO_EUROS)
