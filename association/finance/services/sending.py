"""Services that e-mail invoices, credit notes and reminders, with the document attached."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.tasks import task
from django.utils import timezone

from association.finance.card import helloasso
from association.finance.credits import get_amount_owed_back, get_past_payments
from association.finance.customer_accounts import get_credit_to_offer
from association.finance.links import InvoiceLink
from association.finance.models import FinanceSettings, Invoice
from association.finance.recipients import (
    Addressee,
    get_addressee,
    get_copied_organisation,
    get_copy_role,
    get_invoice_recipient,
    get_link_reader,
)
from association.finance.services.files import store_invoice_pdf
from association.people.organisation_links import get_page_url, send_copies
from association.people.recipients import Recipient
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS, euros
from cms.core.locks import lock_record
from cms.mail.services import AttachmentFile, queue_email

if TYPE_CHECKING:
    from association.people.models import User
    from cms.mail.models import Message


NO_ADDRESS = "Aucune adresse e-mail n’est connue : imprimez le document et envoyez-le par courrier."
#: The worker lets a large call finish first, because SQLite has one writer at a time.
BACKGROUND_DELAY = timedelta(seconds=10)


def send_invoice(invoice: Invoice, key: str | None = None) -> Message | None:
    """Queue the e-mail of a new document, loaded by `with_balance()`.

    Returns:
        None if no address is known, or for the credit note of an invoice that it has kept from leaving.
    """
    if invoice.corrected_invoice_id and _is_cancelled_unsent(invoice.corrected_invoice_id):
        return None
    return queue_invoice_email([invoice], kind="invoice", template="invoice", key=key)


def _is_cancelled_unsent(pk: int) -> bool:
    """Return whether an invoice was cancelled before its e-mail left. One that was paid must leave anyway."""
    invoice = Invoice.objects.filter(pk=pk, awaits_email=True).with_balance().first()
    if invoice is None or not invoice.is_cancelled:
        return False
    return not get_past_payments(Invoice.objects.filter(pk=pk)).exists()


def queue_invoice_email(
    invoices: Sequence[Invoice], *, kind: str, template: str, key: str | None = None
) -> Message | None:
    """Queue one e-mail about invoices that have the same recipient. Return None if no address is known.

    Every invoice, credit note and reminder leaves from here. An imported call has no attachment: the customer
    had another document, and could book this one too. The other billing contacts get a copy or, if there is
    none, the correspondents.

    Args:
        invoices: Loaded by `with_balance()`. A failed delivery is shown on the first.
    """
    first = invoices[0]
    addressee = get_addressee(first)
    recipient = get_invoice_recipient(addressee)
    if recipient is None:
        return None
    attachments = [
        AttachmentFile(f"{invoice.number}.pdf", "application/pdf", store_invoice_pdf(invoice=invoice))
        for invoice in invoices
        if not invoice.is_imported
    ]
    has_one_reply_address = all(invoice.reply_to == first.reply_to for invoice in invoices)
    template = f"association/finance/emails/{template}.html"
    successor = addressee.organisation if addressee.organisation != first.organisation else None
    context = _get_email_context(invoices) | {"name": recipient.name, "successor": successor}
    organisation = get_copied_organisation(addressee)
    page_url = get_page_url(organisation, recipient.reader) if organisation and first.outstanding else ""
    links = _get_links_context(invoices, addressee, recipient)
    message = queue_email(
        kind=f"finance.{kind}",
        key=key,
        to=recipient.address,
        template=template,
        context=context | links | {"organisation_page_url": page_url},
        recipient=recipient.record,
        related_record=first,
        attachments=attachments,
        reply_to=first.reply_to if has_one_reply_address else "",
    )
    if organisation:
        send_copies(
            message,
            organisation=organisation,
            template=template,
            context=context,
            get_own_context=lambda address: _get_links_context(
                invoices, addressee, Recipient(address, "", organisation)
            ),
            addressee=recipient.name,
            attachments=attachments,
            role=get_copy_role(organisation),
        )
    return message


def _get_links_context(
    invoices: Sequence[Invoice], addressee: Addressee, recipient: Recipient
) -> dict[str, object]:
    rows = []
    for invoice in invoices:
        link = InvoiceLink(invoice, get_link_reader(addressee, recipient))
        rows.append({"invoice": invoice, "url": link.url, "outstanding": euros(invoice.outstanding)})
    return {"url": rows[0]["url"], "rows": rows}


def _get_email_context(invoices: Sequence[Invoice]) -> dict[str, object]:
    how_to_pay = FinanceSettings.current().payment_instructions
    printed = {invoice.seller.get("how_to_pay") or how_to_pay for invoice in invoices}
    return {
        "invoice": invoices[0],
        "has_dues": any(invoice.is_unpaid_call for invoice in invoices),
        "has_attachments": not all(invoice.is_imported for invoice in invoices),
        "takes_cards": helloasso.is_configured(),
        "total": euros(sum((invoice.total for invoice in invoices), ZERO_EUROS)),
        "outstanding": euros(sum((invoice.outstanding for invoice in invoices), ZERO_EUROS)),
        "left_after_credit": _get_balance_after_credit(invoices[0]),
        "owed_back": _get_amount_owed_back(invoices[0]),
        "deducted": _sum_deductions(invoices[0]),
        "credit": get_credit_to_offer(invoices[0]),
        "is_cancelled": invoices[0].is_cancelled,
        "how_to_pay": how_to_pay,
        "has_new_instructions": bool(how_to_pay) and printed != {how_to_pay},
    }


def _sum_deductions(invoice: Invoice) -> Decimal:
    """Return the euros of the customer's credit that an invoice took when it was issued."""
    if not invoice.paid:
        return ZERO_EUROS
    shares = invoice.allocations.filter(is_deducted=True, payment__cancelled_on=None)
    return sum((share.amount for share in shares), ZERO_EUROS)


def _get_balance_after_credit(invoice: Invoice) -> str:
    """Return the euros left to pay on the invoice that a credit note corrects, or "" if there are none."""
    if invoice.corrected_invoice_id is None:
        return ""
    outstanding = Invoice.objects.with_balance().get(pk=invoice.corrected_invoice_id).outstanding
    return euros(outstanding) if outstanding > 0 else ""


def _get_amount_owed_back(invoice: Invoice) -> str:
    """Return the euros that a credit note has left to refund, or "" if there are none."""
    credit = get_amount_owed_back(invoice) if invoice.is_credit_note else None
    return euros(credit) if credit else ""


def send_invoice_later(invoice: Invoice) -> None:
    """Leave the PDF and the e-mail of a new invoice to the worker. Call it in the issuing transaction."""
    Invoice.objects.filter(pk=invoice.pk).update(awaits_email=True)
    store_and_send_invoice.using(run_after=timezone.now() + BACKGROUND_DELAY).enqueue(invoice.pk)


@task(backend="background")
def store_and_send_invoice(pk: int) -> None:
    """Store the PDF of an invoice and e-mail it, once even if the task restarts after a crash.

    One that was cancelled meanwhile is only stored, and so is its credit note.
    """
    with transaction.atomic():
        # A credit note takes the same lock, so that both documents leave or neither does.
        lock_record(pk, Invoice.objects, full=True)
        is_dropped = _is_cancelled_unsent(pk)
        Invoice.objects.filter(pk=pk).update(awaits_email=is_dropped)
    invoice = Invoice.objects.with_balance().get(pk=pk)
    if is_dropped or send_invoice(invoice, key=f"finance.invoice:{pk}") is None:
        store_invoice_pdf(invoice=invoice)


@transaction.atomic
def resend_invoice(*, invoice: Invoice, email: str = "", user: User | None = None) -> None:
    """Send an invoice or a credit note again.

    Args:
        email: The address for this e-mail and the later reminders, or "" for the customer's address on file.

    Raises:
        BusinessRuleError: No address is known.
    """
    invoice = Invoice.objects.with_balance().get(pk=invoice.pk)
    changes = {"email": [invoice.email, email]} if email != invoice.email else None
    invoice.email = email
    invoice.awaits_email = False
    invoice.save(update_fields=["email", "awaits_email"])
    if queue_invoice_email([invoice], kind="invoice", template="invoice") is None:
        raise BusinessRuleError(NO_ADDRESS)
    audit.record(invoice, "finance.resend", user=user, changes=changes)


@transaction.atomic
def readdress_invoice(*, invoice: Invoice, email: str, user: User | None = None) -> None:
    """Set the address of an invoice's later reminders, or "" for its customer's. Nothing is sent."""
    invoice = lock_record(invoice)
    audit.record(invoice, "finance.readdress", user=user, changes={"email": [invoice.email, email]})
    invoice.email = email
    invoice.save(update_fields=["email"])


def check_payment_instructions() -> None:
    """Raise BusinessRuleError if the network has not said how to pay it."""
    if not FinanceSettings.current().payment_instructions:
        raise BusinessRuleError(
            "Le réseau n’a pas indiqué comment payer. Saisissez son IBAN dans les réglages des factures."
        )
