"""Services that keep the PDF of each invoice, so that everybody gets the file that was issued."""

from django.core.files.base import ContentFile
from django.db import transaction

from association.finance.documents import render_invoice
from association.finance.factur_x import Variant
from association.finance.models import Invoice
from association.finance.seller import get_seller


@transaction.atomic
def store_invoice_pdf(*, invoice: Invoice) -> bytes:
    """Return the stored PDF of an invoice. The first call renders it, once even if two calls race.

    The statement of an imported call is never stored, because it was not issued.
    """
    invoice = Invoice.objects.select_for_update(of=("self",)).get(pk=invoice.pk)
    if stored := invoice.files.filter(replaced_on=None).first():
        return stored.read()
    content = _render(invoice)
    if not invoice.is_imported:
        invoice.files.create(file=ContentFile(content, f"{invoice.number}.pdf"))
    return content


def get_invoice_pdf(invoice: Invoice) -> bytes:
    """Return the PDF of an invoice for a download, without writing anything.

    An invoice issued by version 1.0 has no file until the worker has stored it. It is meanwhile rendered
    from the same data. An imported call is always rendered.
    """
    stored = next((file for file in invoice.files.all() if file.replaced_on is None), None)
    return stored.read() if stored else _render(invoice)


def render_for_deposit(invoice: Invoice, variant: Variant) -> bytes:
    """Return a copy of an invoice for the portal of Chorus Pro. It is never stored."""
    return _render(invoice, variant)


def _render(invoice: Invoice, variant: Variant = Variant.PLATFORM) -> bytes:
    invoice.seller = get_seller(invoice)
    return render_invoice(invoice, variant)
