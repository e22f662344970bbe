"""What each participant has paid or owes, as the check-in desk sees it, and the payments that it takes."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, TextChoices

from association.finance.models import Invoice, InvoiceLine, Payment
from association.finance.rules import InvoiceState
from association.finance.services.payments import record_payment
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS, euros
from training.billing.models import Fee
from training.billing.rules import BillingDocumentKind
from training.billing.seat_payments import SeatPayment, Stage, get_seat_payments
from training.billing.services.fees import correct_fee
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.registration.services.seats import lock_session

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession
    from training.registration.models import Registration

#: Taking money issues the invoice, then records its payment.
COLLECT_PERMISSIONS = ("billing.manage_billingdocument", "finance.manage_payment")
THIRD_PARTIES: dict[str, str] = {Fee.Payer.EMPLOYER: "à l’employeur", Fee.Payer.FUND: "au financeur"}


class DoorMeans(TextChoices):
    """The values of `Payment.Means` that the desk takes."""

    CHEQUE = "cheque", "Chèque"
    CASH = "cash", "Espèces"
    TRANSFER = "transfer", "Virement"


@dataclass(frozen=True)
class PaymentStatus:
    """Where the payment of one seat stands.

    Attributes:
        owed: What the participant can pay now, in euros. It is 0 if somebody else pays.
        invoice: The invoice that charges the seat, if any.
    """

    label: str
    is_paid: bool = False
    owed: Decimal = ZERO_EUROS
    invoice: Invoice | None = None


def get_payment_statuses(session: CourseSession) -> dict[int, PaymentStatus]:
    """Return the status of each seat that has a price, by registration ID, in a fixed number of queries."""
    payments = get_seat_payments(session)
    return {pk: _get_status(payment) for pk, payment in payments.items() if payment.fee.price}


def _get_status(payment: SeatPayment) -> PaymentStatus:
    fee = payment.fee
    if payment.invoice:
        return _get_invoiced_status(fee, payment.invoice)
    if payment.stage == Stage.BILLED_ELSEWHERE:
        return PaymentStatus("Facturé hors du site")
    is_owed_afterwards = payment.stage == Stage.EXPECTED and not fee.is_flat
    if payment.stage != Stage.TO_INVOICE and not is_owed_afterwards:
        return PaymentStatus("Rien à payer")
    if fee.payer in THIRD_PARTIES:
        return PaymentStatus(f"À facturer {THIRD_PARTIES[fee.payer]}")
    if fee.is_flat:
        return PaymentStatus(f"Doit {euros(payment.amount)}", owed=payment.amount)
    return PaymentStatus("À facturer après la formation")


def _get_invoiced_status(fee: Fee, invoice: Invoice) -> PaymentStatus:
    if invoice.state == InvoiceState.PAID:
        return PaymentStatus("Payé", is_paid=True, invoice=invoice)
    if invoice.outstanding <= 0:
        return PaymentStatus("Rien à payer", invoice=invoice)
    if invoice.owes_only_refund:
        return PaymentStatus("Remboursement à expliquer", invoice=invoice)
    if fee.payer in THIRD_PARTIES:
        return PaymentStatus(f"Facturé {THIRD_PARTIES[fee.payer]}", invoice=invoice)
    return PaymentStatus(f"Doit {euros(invoice.outstanding)}", owed=invoice.outstanding, invoice=invoice)


@transaction.atomic
def collect_payment(*, registration: Registration, amount: Decimal, means: str, user: User) -> Payment:
    """Record that a participant paid what they owe. A seat without an invoice gets one, which leaves paid.

    Args:
        amount: What the page showed as owed, in euros, so that a second click pays nothing.
        means: A `DoorMeans` value.

    Raises:
        BusinessRuleError: The person owes nothing or another amount, or the invoice cannot be issued.
    """
    session = lock_session(registration.session_id)
    status = get_payment_statuses(session).get(registration.pk)
    if status is None or not status.owed:
        raise BusinessRuleError(f"{registration.person} n’a plus rien à payer sur place.")
    if status.owed != amount:
        raise BusinessRuleError(
            f"{registration.person} doit maintenant {euros(status.owed)} : encaissez ce montant."
        )
    return record_payment(
        invoices=[status.invoice or _invoice_seat(session, registration, user)],
        amount=amount,
        received_on=today(),
        means=means,
        owed=amount,
        user=user,
    )


def _invoice_seat(session: CourseSession, registration: Registration, user: User) -> Invoice:
    """Invoice a seat to its holder, who becomes its payer if none was known."""
    fee = Fee.objects.get(registration=registration)
    if not fee.payer:
        correct_fee(fee=fee, payer=Fee.Payer.PERSON, user=user)
    only = Q(pk=fee.pk)
    [payer] = get_session_payers(session, only)
    issue(
        session=session,
        payer=payer.key,
        kind=BillingDocumentKind.INVOICE,
        in_background=True,
        only=[only],
        user=user,
    )
    return InvoiceLine.objects.uncredited().get(seat__registration=registration).invoice
