"""Services that start a checkout, and record its payment once HelloAsso's API confirms it."""

from __future__ import annotations

import logging
from collections.abc import Callable
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from django.db import transaction
from django.db.models import Model, QuerySet
from django.utils import timezone

from association.finance.card import helloasso
from association.finance.card.models import MAX_REUSE_AGE, Checkout
from association.finance.models import Invoice, Payment
from association.finance.rules import Source
from association.finance.services.payments import record_payment, record_prepayment
from cms.core.dated import today

logger = logging.getLogger(__name__)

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


def read_checkouts(checkouts: QuerySet[Checkout]) -> None:
    """Ask HelloAsso about some checkouts, and record the payments that it has authorised, each once.

    One that fails stays open, and its error is raised once the others are read. One that HelloAsso does not
    know counts as unpaid.

    Raises:
        BusinessRuleError: HelloAsso is unavailable.
    """
    failure = None
    for checkout in checkouts:
        asked_at = timezone.now()
        try:
            intent = helloasso.call_checkouts("GET", f"/{checkout.intent_id}")
            if paid := _find_payment(checkout, intent):
                _record(checkout, paid)
            else:
                Checkout.objects.filter(pk=checkout.pk).update(read_at=asked_at)
        except Exception as error:
            if (timezone.now() - asked_at).total_seconds() >= helloasso.TIMEOUT_SECONDS:
                raise  # Waiting as long for each of the others would hold up the worker.
            failure = failure or error
    if failure:
        raise failure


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
    return None


def _get_local_day(text: str) -> date:
    """Return the network's day of an ISO 8601 instant, whatever the offset in which it is written."""
    instant = datetime.fromisoformat(text)
    return timezone.localdate(instant) if timezone.is_aware(instant) else instant.date()


@transaction.atomic
def _record(checkout: Checkout, paid: dict[str, Any]) -> None:
    """Record a checkout's payment, unless it exists. What no invoice needs is a credit, to be refunded."""
    Checkout.objects.select_for_update().get(pk=checkout.pk)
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
