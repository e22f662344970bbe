"""The e-mail that tells the author of an order that its proof can be downloaded."""

from django_tasks import task

from cms.mail.services import queue_email
from cms.ops.jobs.recovery import resumable
from training.billing.payer_proof import PayerProof
from training.registration.models import Registration, SignUpRequest
from training.registration.services.guests import OrderLink


@resumable
@task(backend="background")
def announce_proofs_later(session_id: int) -> None:
    """E-mail, once each, the authors of the orders that paid for seats of a closed session."""
    seats = Registration.objects.filter(session=session_id)
    for order in SignUpRequest.objects.filter(pk__in=seats.values("order")).select_related("session__course"):
        proof = PayerProof.for_order(order)
        if proof.is_ready:
            queue_email(
                kind="registration.order_proof",
                to=order.email,
                template="training/registration/emails/order_proof.html",
                context={
                    "session": order.session,
                    "title": order.session.course.public_title(),
                    "is_invoiced": proof.invoices.exists(),
                    "address": OrderLink(order).url,
                },
                key=f"order:{order.pk}:proof",
                reply_to=order.session.course.contact_email,
            )
