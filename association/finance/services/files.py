"""Services that hand out the PDF of an invoice or of a receipt, as it was issued."""

from association.finance.document_kinds import INVOICE, RECEIPT
from association.finance.documents import render_invoice
from association.finance.models import Invoice, Payment
from association.finance.receipts import get_receipt_data
from cms.documents.services import issue_if_changed, read_document, store_document


def store_invoice_pdf(*, invoice: Invoice) -> bytes:
    """Return the PDF of an invoice, after storing it if it has none.

    The statement of an imported call is never stored, because it was not issued.
    """
    if invoice.is_imported:
        return render_invoice(invoice)
    return store_document(kind=INVOICE, record=invoice).read()


def get_invoice_pdf(invoice: Invoice) -> bytes:
    """Return the PDF of an invoice for a download, without writing anything."""
    return read_document(INVOICE, invoice)


def issue_receipt(*, payment: Payment) -> bytes:
    """Return the PDF receipt of a payment: a new version once it is cancelled, refunded or used otherwise."""
    return issue_if_changed(kind=RECEIPT, record=payment, data=get_receipt_data(payment)).read()
