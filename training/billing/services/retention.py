"""Deletion of billing documents at the end of their legal retention period."""

from __future__ import annotations

from functools import partial

from django.db import transaction
from django.db.models import QuerySet

from cms.storage.private_storage import private_storage
from training.billing.models import BillingDocument, BillingDocumentLine, InvoicePayment


@transaction.atomic
def purge_billing_documents(documents: QuerySet[BillingDocument]) -> int:
    """Delete documents with their lines, payments and signed copies, and return the number of documents.

    Credit notes are deleted before the invoices that they reference.
    """
    document_ids = list(documents.values_list("pk", flat=True))
    signed_file_names = list(documents.exclude(signed="").values_list("signed", flat=True))
    for name in signed_file_names:
        transaction.on_commit(partial(private_storage().delete, name))
    lines = BillingDocumentLine.objects.filter(document__in=document_ids)
    InvoicePayment.objects.filter(invoice__in=document_ids).delete()
    lines.exclude(credited_line=None).delete()
    lines.delete()
    BillingDocument.objects.filter(pk__in=document_ids).exclude(corrected_invoice=None).delete()
    BillingDocument.objects.filter(pk__in=document_ids).delete()
    return len(document_ids)
