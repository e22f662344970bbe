"""The PDF receipt of a payment."""

from association.finance.models import Invoice, Payment
from cms.core.french import euros
from cms.documents import pdf


def get_receipt_data(payment: Payment) -> dict:
    """Return what a receipt says, such as that the payment was cancelled or partly refunded."""
    uses = [
        f"{_describe_invoice(row.invoice)} : {euros(row.amount)}"
        for row in payment.allocations.select_related("invoice")
    ]
    uses += [f"{refund} : {euros(refund.amount)}" for refund in payment.refunds.filter(cancelled_on=None)]
    return {
        "title": f"Reçu n° {payment.number}",
        "payer": payment.customer_name,
        "amount": euros(payment.amount),
        "received_on": payment.received_on,
        "means": payment.get_means_display().lower().replace("helloasso", "HelloAsso"),
        "payment_reference": payment.reference,
        "uses": uses,
        "issued_on": payment.recorded_on,
        "cancelled_on": payment.cancelled_on,
    }


def render_receipt(data: dict) -> bytes:
    return pdf.compile("association/finance/documents/receipt.typ", data)


def _describe_invoice(invoice: Invoice) -> str:
    return invoice.subject if invoice.is_imported else f"{invoice.subject} ({invoice})"
