"""Deletion from the ledger, at the end of the retention period or when an import is undone."""

from django.db import transaction
from django.db.models import QuerySet
from django.dispatch import Signal

from association.finance.models import Allocation, Invoice, Payment

#: Sent with `invoice_ids`, while the balances of these invoices can still be read.
deleting_invoices = Signal()


@transaction.atomic
def delete_invoices(invoices: QuerySet[Invoice]) -> int:
    """Delete invoices with their credit notes and the payments that settle nothing else. Return how many."""
    ids = list(invoices.values_list("pk", flat=True))
    deleting_invoices.send(Invoice, invoice_ids=ids)
    others = Allocation.objects.exclude(invoice__in=ids).values("payment")
    delete_payments(Payment.objects.filter(allocations__invoice__in=ids).exclude(pk__in=others))
    Allocation.objects.filter(invoice__in=ids).delete()
    Invoice.objects.filter(corrected_invoice__in=ids).delete()
    Invoice.objects.filter(pk__in=ids).delete()
    return len(ids)


@transaction.atomic
def delete_payments(payments: QuerySet[Payment]) -> int:
    """Delete payments with their allocations and refunds, and return how many."""
    ids = set(payments.values_list("pk", flat=True))
    Payment.objects.filter(refunded_payment__in=ids).delete()
    Payment.objects.filter(pk__in=ids).delete()
    return len(ids)
