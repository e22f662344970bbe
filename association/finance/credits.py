"""What the network owes back to a customer out of the payments of some invoices."""

from collections.abc import Iterable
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


def sum_credit_from(invoices: QuerySet[Invoice], payments: PaymentQuerySet) -> Decimal:
    """Return the euros of some payments' credit that come from some invoices, and not from others."""
    numbers = set(invoices.values_list("number", flat=True))
    return sum((_get_credit_from(numbers, payment) for payment in payments.unallocated()), ZERO_EUROS)


def _get_credit_from(numbers: set[str], payment: Payment) -> Decimal:
    """Return a payment's credit or, if it also settled other invoices, what these ones gave back to it."""
    concerned = Q(entry__reference=payment.number) | Q(item=payment.number)
    lines = JournalLine.objects.filter(concerned, role="customer", entry__in=JournalEntry.objects.standing())
    moves = list(lines.order_by("entry_id", "amount").values_list("item", "amount"))
    if {item for item, _ in moves} <= {*numbers, payment.number}:
        return payment.credit
    credit = ZERO_EUROS
    released = ZERO_EUROS
    for item, amount in moves:
        if item in numbers:
            released = max(released + amount, ZERO_EUROS)
        elif item == payment.number:
            credit -= amount
            released = min(released, credit)  # The rest was refunded, or has settled another invoice.
    return released


def sum_credit(payments: Iterable[Payment]) -> Decimal:
    """Return the euros that are neither allocated nor refunded. The payments need `with_credit()`."""
    return sum((payment.credit for payment in payments), ZERO_EUROS)
