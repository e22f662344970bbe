"""The PDF of an invoice, a call for dues or a credit note."""

from association.finance.models import FinanceSettings, Invoice
from cms.core.french import euros
from cms.documents import pdf


def render_invoice(invoice: Invoice) -> bytes:
    """Render an invoice as a PDF, from what was stored on the day of issue."""
    return pdf.compile(
        "invoice",
        {
            "title": f"{invoice.title} n° {invoice.number}",
            "subject": invoice.subject,
            "customer": invoice.customer_lines,
            "total": euros(invoice.total),
            "how_to_pay": FinanceSettings.current().payment_instructions,
        },
    )
