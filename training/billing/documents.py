"""PDF rendering of billing documents, from the data stored when they were issued."""

from __future__ import annotations

from typing import TYPE_CHECKING

from cms.core.french import euros, french_date
from cms.documents import pdf
from training.billing.rules import BillingDocumentKind

if TYPE_CHECKING:
    from training.billing.models import BillingDocument


#: An agreement has its own template. The other kinds share the tabular "training_bill" template.
TEMPLATE_BY_KIND = {BillingDocumentKind.AGREEMENT: "training_agreement"}


def render_billing_pdf(document: BillingDocument) -> bytes:
    """Render a quote, agreement, invoice or credit note as a PDF."""
    is_self_funded = document.content["payer_kind"] == "person"
    lines, attendance = list(document.lines.all()), document.content.get("attendance", {})
    return pdf.compile(
        TEMPLATE_BY_KIND.get(document.kind, "training_bill"),
        document.content
        | {
            "title": f"{_get_document_title(document, is_self_funded)} n° {document.full_number}",
            "kind": document.kind,
            "alone": is_self_funded,
            "number": document.full_number,
            "issued_on": document.issued_on,
            "due_on": document.due_on,
            "payer": document.payer.splitlines(),
            "siret": document.siret,
            "corrects": _format_invoice_reference(document.corrected_invoice)
            if document.corrected_invoice
            else "",
            "reason": document.reason,
            "lines": [[line.label, *map(euros, (line.net, line.vat, line.total))] for line in lines],
            "attendance": [attendance.get(str(line.registration_id), "") for line in lines],
            "net": euros(document.net),
            "vat": euros(document.vat),
            "total": euros(document.total),
            "agreed": f"Accord de {document.agreed_by}, le {french_date(document.agreed_on)}."
            if document.agreed_on
            else "",
        },
    )


def _get_document_title(document: BillingDocument, is_self_funded: bool) -> str:
    """Return the title, which is « Contrat » for a self-funded trainee (Code du travail, L6353-3)."""
    if document.kind != BillingDocumentKind.AGREEMENT:
        return document.get_kind_display()
    return "Contrat de formation" if is_self_funded else "Convention de formation"


def _format_invoice_reference(invoice: BillingDocument) -> str:
    return f"Sur la facture n° {invoice.full_number} du {french_date(invoice.issued_on)}"
