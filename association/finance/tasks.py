"""Periodic jobs of the ledger."""

from association.finance.card.services import get_checkouts_to_read, read_checkouts
from association.finance.models import Invoice
from association.finance.rules import Series
from association.finance.services.files import store_invoice_pdf
from cms.documents.stored_pdfs import select_files_to_store
from cms.ops.jobs.registry import periodic


@periodic("finance.store_files", label="Archiver les PDF des factures", cron="*/5 * * * *")
def store_missing_files() -> None:
    """Store the PDF of the invoices that have none, such as those of version 1.0, the latest first."""
    invoices = Invoice.objects.filter(files=None).exclude(number__startswith=Series.IMPORTED)
    for invoice in select_files_to_store(invoices):
        store_invoice_pdf(invoice=invoice)


@periodic("finance.checkouts", label="Paiements par carte à vérifier", cron="*/5 * * * *")
def read_open_checkouts() -> None:
    """Record what a lost notification would have announced. The job fails while HelloAsso is unavailable."""
    read_checkouts(get_checkouts_to_read())
