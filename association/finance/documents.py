"""The PDF of an invoice, a call for dues or a credit note."""

from collections.abc import Collection

from django.db.models import Q

from association.finance.factur_x import Variant, embed_invoice_data
from association.finance.models import Allocation, Invoice, Payment
from association.finance.rules import VAT_LEGAL_NOTICES, VAT_RATES, Source, compute_vat
from association.finance.seller import get_seller
from cms.core.dated import today
from cms.core.french import euros, french_date
from cms.documents import pdf

TEMPLATE = "association/finance/documents/invoice.typ"
#: The terms that an invoice to a professional must state, by their subject code in Factur-X (UNTDID 4451).
PAYMENT_TERMS = {
    "AAB": "Pas d’escompte pour paiement anticipé.",
    "PMD": "Pénalités de retard : trois fois le taux d’intérêt légal (Code de commerce, L441-10).",
    "PMT": "Indemnité pour frais de recouvrement : 40 € (Code de commerce, D441-5).",
}
#: The French rules (BR-FR-05) want the three notes on every invoice: to a consumer or for dues too.
NON_COMMERCIAL_TERMS = PAYMENT_TERMS | {
    "PMD": "Pénalités de retard entre professionnels : sans objet.",
    "PMT": "Indemnité pour frais de recouvrement : sans objet.",
}
MEANS_PHRASES: dict[str, str] = {
    Payment.Means.TRANSFER: " par virement",
    Payment.Means.CHEQUE: " par chèque",
    Payment.Means.CASH: " en espèces",
    Payment.Means.CARD: " par carte bancaire",
    Payment.Means.HELLOASSO: " par carte bancaire",
}


def render_invoice(invoice: Invoice, variant: Variant = Variant.PLATFORM, replacement: str = "") -> bytes:
    """Render an invoice as a Factur-X PDF. To hand it to somebody, call `get_invoice_pdf()` instead.

    An imported call was issued elsewhere. It gives a mere statement, dated today, without its number, its
    deadline or data for a program to book. Its credit note has no such data either: they must give the number
    and the date of the call (BR-FR-CO-05), and the import reads no number and may have assumed the date.

    Args:
        replacement: The sentence that names the version that this one corrects.
    """
    seller = get_seller(invoice)
    original = invoice.corrected_invoice
    lines = list(invoice.lines.all())
    terms = NON_COMMERCIAL_TERMS if invoice.source == Source.DUES or invoice.person_id else PAYMENT_TERMS
    prepayments = _get_prepayments(invoice)
    title = "Relevé de cotisation" if invoice.is_imported else f"{invoice.title} n° {invoice.number}"
    correction = None
    if original and original.is_imported:
        correction = f"Corrige l’appel « {original.subject} ». Motif : {invoice.reason}"
    elif original:
        correction = f"Corrige : {original}, du {french_date(original.issued_on)}. Motif : {invoice.reason}"
    left_to_pay = invoice.total - sum(share.amount for share in prepayments)
    data: dict = {
        "number": invoice.payment_reference,
        "issued_on": today() if invoice.is_imported else invoice.issued_on,
        "due_on": None if invoice.is_imported else invoice.due_on,
        "seller": seller,
        "siret": invoice.siret,
        "service_code": invoice.service_code,
        "order_number": invoice.order_number,
        "subject": invoice.subject,
        "notes": invoice.notes,
        "title": title,
        "replacement": replacement,
        "is_statement": invoice.is_imported,
        "customer": invoice.customer_lines,
        "corrects": correction,
        "prepayments": [_describe_prepayment(share) for share in prepayments],
        "left_to_pay": euros(left_to_pay) if left_to_pay else "",
        "how_to_pay": seller["how_to_pay"],
        "vat_notice": invoice.vat_notice,
        "terms": list(terms.values()),
    }
    data = get_amounts_data(lines, invoice.vat_regime) | data
    if variant == Variant.PLAIN:  # The portal may take any PDF/A-3 for a Factur-X.
        return pdf.compile(TEMPLATE, data)
    document = pdf.compile(TEMPLATE, data, standards=["a-3a"])
    if not invoice.is_factur_x:
        return document
    return embed_invoice_data(document, invoice, lines, terms, prepayments, variant)


def _get_prepayments(invoice: Invoice) -> list[Allocation]:
    """Return the shares of the payments that came before the invoice, or in the same operation.

    These are a credit that it deducts, a card payment for which it was issued, what the invoices that it
    replaces had received, and what a participant paid at the door.
    """
    is_prepaid = Q(payment__checkout__isnull=False) & ~Q(payment__checkout__target_model="finance.invoice")
    is_prepaid |= Q(is_deducted=True)
    is_recorded = Q(payment__recorded_on__lte=invoice.issued_on)
    if invoice.source == Source.TRAINING and invoice.replaced_invoices.exists():
        is_prepaid |= is_recorded
    elif invoice.source == Source.TRAINING and invoice.person_id:
        is_prepaid |= is_recorded & Q(payment__checkout=None)
    return list(invoice.allocations.filter(is_prepaid, payment__cancelled_on=None).select_related("payment"))


def _describe_prepayment(share: Allocation) -> dict:
    payment = share.payment
    if share.is_deducted:
        return {
            "text": f"{euros(share.amount)} déduits du trop-perçu sur votre paiement reçu",
            "on": payment.received_on,
        }
    means = MEANS_PHRASES.get(payment.means, "")
    return {"text": f"{euros(share.amount)} payés{means}", "on": payment.received_on}


def get_amounts_data(lines: Collection, vat_regime: str) -> dict:
    """Return the data of the table of amounts in sale.typ, for the lines of an invoice or a quote."""
    amounts = compute_vat([line.total for line in lines], vat_regime)
    rounding = amounts.total - amounts.net - amounts.vat
    return {
        "lines": [
            {"label": line.label, "description": getattr(line, "description", ""), "net": euros(net)}
            for line, net in zip(lines, amounts.line_nets, strict=True)
        ],
        "taxed": VAT_RATES[vat_regime] > 0,
        "net": euros(amounts.net),
        "vat": euros(amounts.vat),
        "rounding": euros(rounding) if rounding else "",
        "total": euros(amounts.total),
        "vat_notice": VAT_LEGAL_NOTICES[vat_regime],
    }
