"""PDF rendering of quotes and agreements, from the data stored when they were issued."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.finance.documents import get_amounts_data
from cms.core.french import french_date
from cms.documents import pdf
from cms.documents.stored_pdfs import read_file
from training.billing.rules import BillingDocumentKind

if TYPE_CHECKING:
    from training.billing.models import BillingDocument


def get_billing_pdf(document: BillingDocument) -> bytes:
    """Return the PDF as it was issued. Until the worker has stored it, it is rendered from the same data."""
    return read_file(document.file) if document.file else render_billing_pdf(document)


def render_billing_pdf(document: BillingDocument) -> bytes:
    """Render a quote or an agreement. A self-funded trainee signs a contract (Code du travail, L6353-3)."""
    is_self_funded = document.content["payer_kind"] == "person"
    is_quote = document.kind == BillingDocumentKind.QUOTE
    title = document.label if is_quote else f"{document.label} de formation"
    template = (
        "training/billing/documents/quote.typ" if is_quote else "training/billing/documents/agreement.typ"
    )
    amounts = get_amounts_data(list(document.lines.all()), document.content["vat_regime"])
    acceptance = ""
    if document.agreed_on:
        acceptance = f"Accord de {document.agreed_by}, le {french_date(document.agreed_on)}."
    details = {
        "title": f"{title} n° {document.number}",
        "alone": is_self_funded,
        "issued_on": document.issued_on,
        "due_on": document.due_on,
        "payer": document.payer.splitlines(),
        "siret": document.siret,
        "agreed": acceptance,
    }
    return pdf.compile(template, document.content | amounts | details)
