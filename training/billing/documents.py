"""PDF rendering of quotes and agreements, from the data stored at issue, and of payers' statements."""

from __future__ import annotations

from decimal import Decimal
from typing import TYPE_CHECKING

from association.finance.documents import get_amounts_data
from cms.core.dated import today
from cms.core.french import format_hours, french_date
from cms.documents import pdf
from training.billing.rules import BillingDocumentKind

if TYPE_CHECKING:
    from training.billing.models import BillingDocument


def render_billing_pdf(document: BillingDocument) -> bytes:
    """Render a quote or an agreement. A self-funded trainee signs a contract (Code du travail, L6353-3)."""
    is_self_funded = document.content["payer_kind"] == "person"
    is_quote = document.kind == BillingDocumentKind.QUOTE
    title = document.label if is_quote else f"{document.label} de formation"
    template = (
        "training/billing/documents/quote.typ" if is_quote else "training/billing/documents/agreement.typ"
    )
    amounts = get_amounts_data(list(document.lines.all()), document.content["vat_regime"])
    details = {
        "title": f"{title} n° {document.number}",
        "duration": format_hours(Decimal(document.content["course"]["hours"].replace(",", "."))),
        "alone": is_self_funded,
        "issued_on": document.issued_on,
        "due_on": document.due_on,
        "payer": document.payer.splitlines(),
        "siret": document.siret,
    }
    return pdf.compile(template, document.content | amounts | details, made_on=document.issued_on)


def render_statement(data: dict) -> bytes:
    """Render a payer's statement of attendance, dated today."""
    return pdf.compile("cms/documents/tables.typ", data | {"about": f"Au {french_date(today())}"})
