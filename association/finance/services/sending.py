"""Services that e-mail invoices, credit notes and reminders, with the document attached."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone
from django_tasks import task

from association.finance.card import helloasso
from association.finance.links import InvoiceLink
from association.finance.models import FinanceSettings, Invoice, Payment
from association.finance.recipients import get_invoice_recipient
from association.finance.rules import InvoiceState
from association.finance.services.files import store_invoice_pdf
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import euros, format_count
from cms.mail.services import AttachmentFile, queue_email
from cms.reminders import can_remind

if TYPE_CHECKING:
    from association.people.models import User
    from cms.mail.models import Message


NO_ADDRESS = "Aucune adresse e-mail n’est connue : imprimez le document et envoyez-le par courrier."
#: The worker lets a large call finish first, because SQLite has one writer at a time.
BACKGROUND_DELAY = timedelta(seconds=10)


def send_invoice(invoice: Invoice, template: str = "invoice", key: str | None = None) -> Message | None:
    """Queue an e-mail with an invoice loaded by `with_balance()`. Return None if no address is known.

    An imported call has no attachment: the customer had another document, and could book this one too.
    """
    recipient = get_invoice_recipient(invoice)
    if recipient is None:
        return None
    attachments = []
    if not invoice.is_imported:
        content = store_invoice_pdf(invoice=invoice)
        attachments.append(AttachmentFile(f"{invoice.number}.pdf", "application/pdf", content))
    how_to_pay = FinanceSettings.current().payment_instructions
    printed_how_to_pay = invoice.seller.get("how_to_pay")
    has_new_instructions = bool(how_to_pay and printed_how_to_pay) and how_to_pay != printed_how_to_pay
    return queue_email(
        kind=f"finance.{template}",
        key=key,
        to=recipient.address,
        template=f"association/finance/emails/{template}.html",
        context={
            "invoice": invoice,
            "name": recipient.name,
            "url": InvoiceLink(invoice).url,
            "takes_cards": helloasso.is_configured(),
            "total": euros(invoice.total),
            "outstanding": euros(invoice.outstanding),
            "how_to_pay": how_to_pay,
            "has_new_instructions": has_new_instructions,
        },
        recipient=recipient.record,
        related_record=invoice,
        attachments=attachments,
        reply_to=invoice.reply_to,
    )


def send_invoice_later(invoice: Invoice) -> None:
    """Leave the PDF and the e-mail of a new invoice to the worker. Call it in the issuing transaction."""
    store_and_send_invoice.using(run_after=timezone.now() + BACKGROUND_DELAY).enqueue(invoice.pk)


@task(backend="background")
def store_and_send_invoice(pk: int) -> None:
    """Store the PDF of an invoice and e-mail it, once even if the task restarts after a crash."""
    invoice = Invoice.objects.with_balance().get(pk=pk)
    if send_invoice(invoice, key=f"finance.invoice:{pk}") is None:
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
    invoice.save(update_fields=["email"])
    if send_invoice(invoice) is None:
        raise BusinessRuleError(NO_ADDRESS)
    audit.record(invoice, "finance.resend", user=user, changes=changes)


@transaction.atomic
def send_reminder(*, invoice: Invoice, on: date | None = None, user: User | None = None) -> None:
    """E-mail a reminder for an overdue invoice.

    Raises:
        BusinessRuleError: The invoice is not overdue, the last reminder is too recent, the network has not
            said how to pay, or no address is known.
    """
    on = on or today()
    settings = FinanceSettings.current()
    Invoice.objects.select_for_update(of=("self",)).get(pk=invoice.pk)
    invoice = Invoice.objects.with_balance(on).get(pk=invoice.pk)
    check_late(invoice)
    if not can_remind(invoice.reminded_on, on, min_days=max(settings.reminder_days, 1)):
        raise BusinessRuleError(
            f"Une relance a été envoyée le {invoice.reminded_on:%d/%m/%Y} : le délai entre deux relances est "
            f"de {format_count(settings.reminder_days, 'jour')}."
        )
    check_payment_instructions()
    if send_invoice(invoice, "reminder") is None:
        raise BusinessRuleError(NO_ADDRESS)
    audit.record(invoice, "finance.remind", user=user, changes={"reminded_on": [invoice.reminded_on, on]})
    Invoice.objects.filter(pk=invoice.pk).update(reminded_on=on)


def get_invoices_to_remind() -> list[Invoice]:
    """Return the overdue invoices that have had no recent reminder, the oldest first.

    Customers who have a credit are left out: it must be allocated or refunded first.
    """
    min_days = max(FinanceSettings.current().reminder_days, 1)
    late = Invoice.objects.late().order_by("due_on", "pk")
    in_credit = {payment.customer_key for payment in Payment.objects.unallocated()}
    return [
        invoice
        for invoice in late
        if invoice.customer_key not in in_credit
        and can_remind(invoice.reminded_on, today(), min_days=min_days)
    ]


def check_late(invoice: Invoice) -> None:
    """Raise BusinessRuleError unless an invoice is overdue."""
    if invoice.state != InvoiceState.LATE:
        raise BusinessRuleError(f"« {invoice} » n’est pas en retard.")


def check_payment_instructions() -> None:
    """Raise BusinessRuleError if the network has not said how to pay it."""
    if not FinanceSettings.current().payment_instructions:
        raise BusinessRuleError(
            "Le réseau n’a pas indiqué comment payer. Saisissez son IBAN dans les réglages des factures."
        )
