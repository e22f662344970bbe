"""The PDF of an invoice, a call for dues or a credit note."""

from collections.abc import Collection

from association.finance.factur_x import Variant, embed_invoice_data
from association.finance.models import Allocation, Invoice
from association.finance.rules import VAT_LEGAL_NOTICES, VAT_RATES, Source, compute_vat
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


def render_invoice(invoice: Invoice, variant: Variant = Variant.PLATFORM) -> bytes:
    """Render an invoice as a Factur-X PDF. To hand it to somebody, call `get_invoice_pdf()` instead.

    An imported call was issued elsewhere. It gives a mere statement, without data for a program to book.
    """
    original = invoice.corrected_invoice
    lines = list(invoice.lines.all())
    terms = NON_COMMERCIAL_TERMS if invoice.source == Source.DUES or invoice.person_id else PAYMENT_TERMS
    prepayment = _get_prepayment(invoice)
    title = "Relevé de cotisation" if invoice.is_imported else invoice.title
    correction = None
    if original:
        correction = f"Corrige : {original}, du {french_date(original.issued_on)}. Motif : {invoice.reason}"
    prepaid = None
    left_to_pay = invoice.total
    if prepayment:
        prepaid = {"amount": euros(prepayment.amount), "on": prepayment.payment.received_on}
        left_to_pay -= prepayment.amount
    data: dict = {
        "number": invoice.number,
        "issued_on": invoice.issued_on,
        "due_on": invoice.due_on,
        "seller": invoice.seller,
        "siret": invoice.siret,
        "service_code": invoice.service_code,
        "order_number": invoice.order_number,
        "subject": invoice.subject,
        "notes": invoice.notes,
        "title": f"{title} n° {invoice.number}",
        "is_statement": invoice.is_imported,
        "customer": invoice.customer_lines,
        "corrects": correction,
        "prepayment": prepaid,
        "left_to_pay": euros(left_to_pay) if left_to_pay else "",
        "how_to_pay": invoice.seller["how_to_pay"],
        "vat_notice": invoice.vat_notice,
        "terms": list(terms.values()),
    }
    data = get_amounts_data(lines, invoice.vat_regime) | data
    if variant == Variant.PLAIN:  # The portal may take any PDF/A-3 for a Factur-X.
        return pdf.compile(TEMPLATE, data)
    document = pdf.compile(TEMPLATE, data, standards=["a-3a"])
    if invoice.is_imported:
        return document
    return embed_invoice_data(document, invoice, lines, terms, prepayment, variant)


def _get_prepayment(invoice: Invoice) -> Allocation | None:
    """Return the share of the card payment that came before the invoice, and for which it was issued."""
    by_card = invoice.allocations.filter(payment__checkout__isnull=False, payment__cancelled_on=None)
    prepaid = by_card.exclude(payment__checkout__target_model="finance.invoice")
    return prepaid.select_related("payment").first()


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
