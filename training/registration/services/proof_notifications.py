"""The e-mail that tells the author of an order, or an employer, that its proof can be downloaded."""

from django.tasks import task

from association.finance.links import InvoiceLink
from association.finance.models import Invoice, InvoiceLine
from association.finance.recipients import get_invoice_recipient, get_link_reader
from cms.mail.services import queue_email
from cms.ops.jobs.recovery import resumable
from training.billing.models import Fee
from training.billing.payer_proof import PayerProof
from training.catalogue.models import CourseSession
from training.registration.models import Registration, SignUpRequest
from training.registration.services.guests import OrderLink


@resumable
@task(backend="background")
def announce_proofs_later(session_id: int) -> None:
    """E-mail, once each, the authors of a closed session's orders and the payers invoiced outside them."""
    session = CourseSession.objects.select_related("course").filter(pk=session_id).first()
    if session is None:
        return
    seats = Registration.objects.filter(session=session_id)
    for order in SignUpRequest.objects.filter(pk__in=seats.values("order")):
        proof = PayerProof.for_order(order)
        if proof.is_ready:
            _announce_proof(
                session,
                to=order.email,
                url=OrderLink(order).url,
                key=f"order:{order.pk}:proof",
                is_order=True,
                is_invoiced=proof.invoices.exists(),
            )
    lines = InvoiceLine.objects.uncredited().filter(seat__registration__in=seats.filter(order=None))
    lines = lines.exclude(seat__payer_kind=Fee.Payer.PERSON)
    for invoice in Invoice.objects.filter(pk__in=lines.values("invoice")):
        recipient = get_invoice_recipient(invoice)
        if recipient and PayerProof.for_invoice(invoice).is_ready:
            _announce_proof(
                session,
                to=recipient.address,
                url=InvoiceLink(invoice, get_link_reader(invoice, recipient)).url,
                key=f"invoice:{invoice.pk}:proof",
                is_order=False,
                is_invoiced=True,
            )


def _announce_proof(
    session: CourseSession, *, to: str, url: str, key: str, is_order: bool, is_invoiced: bool
) -> None:
    queue_email(
        kind="registration.order_proof",
        to=to,
        template="training/registration/emails/order_proof.html",
        context={
            "session": session,
            "title": session.course.public_title(),
            "is_order": is_order,
            "is_invoiced": is_invoiced,
            "address": url,
        },
        key=key,
        reply_to=session.course.contact_email,
    )
