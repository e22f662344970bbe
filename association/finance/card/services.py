"""Services that start a checkout, then record what HelloAsso's API says: payment, refunds and dispute."""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from django.db import transaction
from django.db.models import Model, Sum
from django.utils import timezone

from association.finance.card import helloasso
from association.finance.card.models import FOLLOW_UP_INTERVAL, MAX_REUSE_AGE, Checkout
from association.finance.card.rules import list_refunds
from association.finance.models import Invoice, Payment
from association.finance.rules import Source
from association.finance.services.payments import (
    cancel_payment,
    record_forced_refund,
    record_payment,
    record_prepayment,
    restore_payment,
)
from cms.core.dated import today
from cms.core.french import ZERO_EUROS, round_to_cents
from cms.core.locks import lock_record

logger = logging.getLogger(__name__)

#: The job, which runs every five minutes, reads at most this many recorded payments again.
MAX_FOLLOW_UPS_PER_RUN = 5
#: The states in which HelloAsso has taken no money, or has given it all back.
UNPAID_STATES = {
    *("Init", "Pending", "Waiting", "WaitingAuthentication", "WaitingBankValidation", "WaitingBankWithdraw"),
    *("Abandoned", "Canceled", "Deleted", "Error", "Refused", "Refunded"),
}
#: The states of a recorded payment that the ledger follows.
FOLLOWED_STATES = {"Authorized", "Refunding", "Refunded", "Contested"}
#: For each kind of target, by model label, a function that takes its primary key when the money has arrived.
#: It returns the invoice to settle, which it may issue. If nothing is owed any more, it returns an unsaved
#: invoice that only names the customer, or None if the customer is unknown.
INVOICE_GETTERS: dict[str, Callable[[int], Invoice | None]] = {
    "finance.invoice": lambda pk: Invoice.objects.filter(pk=pk).first()
}


def start_checkout(*, target: Model, amount: Decimal, label: str, page_url: str) -> str:
    """Return the URL of HelloAsso's payment page: that of a new checkout, or of one just opened for as much.

    Args:
        target: What is paid. Its model is in `INVOICE_GETTERS`.
        amount: Euros, without what the payer may choose to give to HelloAsso.
        label: What HelloAsso shows. It must name nobody: the payer gives HelloAsso their own details.
        page_url: The `PaymentPage` that the payer comes back to. HelloAsso learns its link.

    Raises:
        BusinessRuleError: HelloAsso is unavailable.
    """
    recent = Checkout.objects.for_target(target).open().filter(created_at__gt=timezone.now() - MAX_REUSE_AGE)
    same = recent.filter(amount=amount).first()
    if same:
        intent = helloasso.call_checkouts("GET", f"/{same.intent_id}")
        if url := intent.get("redirectUrl"):
            return url
    checkout = Checkout(target_model=target._meta.label_lower, target_id=target.pk, amount=amount)
    cents = int(amount * 100)
    body = {
        "totalAmount": cents,
        "initialAmount": cents,
        "itemName": label,
        "backUrl": page_url,
        "errorUrl": f"{page_url}?retour=1",
        "returnUrl": f"{page_url}?retour=1",
        "containsDonation": False,
        "metadata": {"reference": str(checkout.reference)},
    }
    intent = helloasso.call_checkouts("POST", body=body)
    checkout.intent_id = intent["id"]
    checkout.save()
    return intent["redirectUrl"]


def get_checkouts_to_read() -> list[Checkout]:
    """Return what one run of the job reads: the open checkouts that are due, then a few paid ones."""
    if not helloasso.is_configured():
        return []
    overpayments = Payment.objects.filter(means=Payment.Means.HELLOASSO).unallocated().values("pk")
    paid = Checkout.objects.to_follow(overpayments)[:MAX_FOLLOW_UPS_PER_RUN]
    return [*Checkout.objects.to_read(), *paid]


def read_soon(*, payment_number: int) -> None:
    """Put a payment at the end of the job's queue. Anybody can guess its number, so this calls nothing."""
    due_at = timezone.now() - FOLLOW_UP_INTERVAL
    Checkout.objects.paid().filter(payment_number=payment_number, read_at__gt=due_at).update(read_at=due_at)


def read_checkouts(checkouts: Iterable[Checkout]) -> None:
    """Ask HelloAsso about some checkouts, and record their payments, refunds and disputes, each once.

    One that fails stays open, and its error is raised once the others are read. One that HelloAsso does not
    know counts as unpaid.

    Raises:
        BusinessRuleError: HelloAsso is unavailable.
    """
    failure = None
    for checkout in checkouts:
        asked_at = timezone.now()
        try:
            if checkout.payment_number:
                _read_payment(checkout, checkout.payment_number, asked_at)
            else:
                _read_intent(checkout, asked_at)
        except Exception as error:
            if (timezone.now() - asked_at).total_seconds() >= helloasso.TIMEOUT_SECONDS:
                raise  # Waiting as long for each of the others would hold up the worker.
            failure = failure or error
    if failure:
        raise failure


def _read_intent(checkout: Checkout, asked_at: datetime) -> None:
    intent = helloasso.call_checkouts("GET", f"/{checkout.intent_id}")
    if paid := _find_payment(checkout, intent):
        _record(checkout, paid)
    else:
        Checkout.objects.filter(pk=checkout.pk).update(read_at=asked_at)


def _read_payment(checkout: Checkout, number: int, asked_at: datetime) -> None:
    """Read a recorded payment again. If this fails, it goes to the end of the queue all the same."""
    rows = Checkout.objects.filter(pk=checkout.pk)
    rows.update(read_at=asked_at)
    paid = helloasso.get_payment(number)
    with transaction.atomic():
        locked = lock_record(checkout)
        # An answer that a later reading has overtaken could end a dispute that has just begun.
        if paid and locked.read_at <= asked_at:
            _follow(locked, paid)


def _find_payment(checkout: Checkout, intent: dict[str, Any]) -> dict[str, Any] | None:
    """Return the authorised payment of an intent, if it has our reference and our amount."""
    is_ours = intent.get("metadata") == {"reference": str(checkout.reference)}
    order = intent.get("order") or {}
    for paid in order.get("payments") or ():
        if paid["state"] == "Authorized":
            # The description does not say whether `amount` includes the contribution to HelloAsso.
            contribution = paid.get("amountTip") or 0
            amounts = (paid["amount"], paid["amount"] - contribution)
            if is_ours and checkout.amount * 100 in amounts:
                return paid
            logger.error(
                "Paiement HelloAsso n° %s non enregistré : montant ou référence inattendus.", paid["id"]
            )
        elif paid["state"] not in UNPAID_STATES:
            _report_state(paid)
    return None


def _report_state(paid: dict[str, Any]) -> None:
    logger.error(
        "Un paiement par carte est dans un état inattendu. Vérifiez-le chez HelloAsso : n° %s (%s)",
        paid["id"],
        paid["state"],
    )


def _get_local_day(text: str) -> date:
    """Return the network's day of an ISO 8601 instant, whatever the offset in which it is written."""
    instant = datetime.fromisoformat(text)
    return timezone.localdate(instant) if timezone.is_aware(instant) else instant.date()


@transaction.atomic
def _record(checkout: Checkout, paid: dict[str, Any]) -> None:
    """Record a checkout's payment, unless it exists. What no invoice needs is a credit, to be refunded."""
    checkout = lock_record(checkout)
    if Payment.objects.filter(checkout=checkout).exists():
        return
    invoice = INVOICE_GETTERS[checkout.target_model](checkout.target_id)
    values: dict[str, Any] = {
        "amount": checkout.amount,
        "received_on": min(_get_local_day(paid["date"]), today()),
        "means": Payment.Means.HELLOASSO,
        "reference": f"HelloAsso n° {paid['id']}",
    }
    if invoice and invoice.pk:
        payment = record_payment(invoices=[invoice.get_latest_version()], **values)
    else:
        unknown = Invoice(customer_name=values["reference"], source=Source.OTHER)
        payment = record_prepayment(customer=invoice or unknown, **values)
    Payment.objects.filter(pk=payment.pk).update(checkout=checkout)
    checkout.payment_number = paid["id"]
    checkout.read_at = timezone.now()
    _follow(checkout, paid)


def _follow(checkout: Checkout, paid: dict[str, Any]) -> None:
    """Bring the ledger in line with a payment as HelloAsso describes it, and save the locked checkout.

    HelloAsso takes disputed money back at once, so the payment is cancelled. The dispute is won if the
    payment is authorised again, and lost if it is refunded.
    """
    payment = Payment.objects.select_for_update(of=("self",)).filter(checkout=checkout).first()
    if payment is None:
        return
    state = paid["state"]
    if state not in FOLLOWED_STATES:
        _report_state(paid)
    is_disputed = checkout.dispute == Checkout.Dispute.OPEN
    if is_disputed and state == "Authorized":
        checkout.dispute = Checkout.Dispute.WON
        payment = restore_payment(payment=payment)
    elif is_disputed and state == "Refunded":
        checkout.dispute = Checkout.Dispute.LOST
    if not payment.cancelled_on:
        _record_refunds(checkout, payment, paid)
    if state == "Contested" and checkout.dispute != Checkout.Dispute.LOST:
        checkout.dispute = Checkout.Dispute.OPEN
        if not payment.cancelled_on:
            cancel_payment(payment=payment, reason="Contesté par le titulaire de la carte, selon HelloAsso.")
    checkout.save()


def _record_refunds(checkout: Checkout, payment: Payment, paid: dict[str, Any]) -> None:
    """Record what HelloAsso has refunded beyond what was already read, or entered by staff."""
    entered = payment.refunds.filter(cancelled_on=None, means=Payment.Means.HELLOASSO)
    for refund in list_refunds(paid, int(checkout.amount * 100)):
        total = Decimal(refund.cumulative_cents) / 100
        if total <= checkout.refunded_amount:
            continue
        entered_total = entered.aggregate(total=Sum("amount", default=ZERO_EUROS))["total"]
        missing = total - max(round_to_cents(entered_total), checkout.refunded_amount)
        checkout.refunded_amount = total
        if missing <= 0:
            continue
        day = _get_local_day(refund.made_at) if refund.made_at else today()
        if record_forced_refund(payment=payment, amount=missing, on=day) < missing:
            logger.error(
                "Paiement HelloAsso n° %s remboursé deux fois : par HelloAsso, et par un autre moyen.",
                checkout.payment_number,
            )
