"""The money that came in and went out for an invoice, as its pages list it for staff and for the customer."""

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from django.db.models import Q

from association.finance.credits import Released, get_past_payments, trace_released
from association.finance.models import Invoice, Payment
from cms.core.french import ZERO_EUROS


@dataclass(frozen=True)
class Movement:
    """A payment, a refund, or a part of a payment that the invoice does not use."""

    payment: Payment
    label: str
    #: In euros. It is negative for all but a payment.
    amount: Decimal
    #: None for a part of a payment.
    on: date | None = None


def list_movements(invoice: Invoice) -> list[Movement]:
    """Return each payment that ever settled an invoice, oldest first, followed by what was taken from it.

    Without the cancelled payments, the amounts add up to `invoice.paid`. A payment that also settled other
    invoices counts for its share, and names none of them.
    """
    allocated = dict(invoice.allocations.values_list("payment", "amount"))
    past = get_past_payments(Invoice.objects.filter(pk=invoice.pk))
    payments = Payment.objects.filter(Q(pk__in=allocated) | Q(pk__in=past.values("pk")))
    movements = []
    for payment in payments.prefetch_related("refunds").order_by("received_on", "pk"):
        released = Released() if payment.cancelled_on else trace_released(payment, [invoice.number])
        amount = allocated.get(payment.pk, ZERO_EUROS) + released.total
        label = "Paiement (annulé)" if payment.cancelled_on else "Paiement"
        movements.append(Movement(payment, label, amount, payment.received_on))
        for refund in reversed(payment.refunds.all()):
            if refunded := released.refunds.get(refund.number):
                movements.append(Movement(refund, "Remboursement", -refunded, refund.received_on))
        if released.moved:
            movements.append(Movement(payment, "Reporté sur une autre facture", -released.moved))
        if released.held:
            movements.append(Movement(payment, "Trop-perçu, à déduire ou à rembourser", -released.held))
    return movements
