"""Periodic jobs of billing."""

from cms.documents.stored_pdfs import select_files_to_store, store_pdf
from cms.ops.jobs.registry import periodic
from training.billing.documents import render_billing_pdf
from training.billing.models import BillingDocument
from training.billing.services import card


@periodic("billing.store_files", label="Archiver les PDF des devis et conventions", cron="*/5 * * * *")
def store_missing_files() -> None:
    """Store the PDF of the documents that were not e-mailed or date from version 1.0, the latest first."""
    for document in select_files_to_store(BillingDocument.objects.filter(file="")):
        store_pdf(document, render_billing_pdf)


@periodic("billing.unpaid_seats", label="Places non payées par carte à libérer", cron="*/5 * * * *")
def release_unpaid_seats() -> None:
    card.release_unpaid_seats()
