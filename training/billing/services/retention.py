"""Deletion of quotes and agreements at the end of their legal retention period."""

from __future__ import annotations

from functools import partial

from django.db import transaction
from django.db.models import QuerySet

from cms.storage.private_storage import private_storage
from training.billing.models import BillingDocument, BillingDocumentLine


@transaction.atomic
def purge_billing_documents(documents: QuerySet[BillingDocument]) -> int:
    """Delete documents with their lines, PDFs and signed copies, and return the number of documents."""
    document_ids = list(documents.values_list("pk", flat=True))
    for name in documents.exclude(signed="").values_list("signed", flat=True):
        transaction.on_commit(partial(private_storage().delete, name))
    BillingDocumentLine.objects.filter(document__in=document_ids).delete()
    BillingDocument.objects.filter(pk__in=document_ids).delete()
    return len(document_ids)
