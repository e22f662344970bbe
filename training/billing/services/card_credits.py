"""What was paid by card for seats before they had an invoice, and what is left of it.

A card also pays the claims of an order, which are never invoiced. Their price stays a credit until their
seat joins the order. If it does not, the credit is to be refunded.
"""

from __future__ import annotations

from collections.abc import Collection
from decimal import Decimal

from django.db.models import QuerySet

from association.finance.card.models import Checkout, CheckoutQuerySet
from association.finance.credits import sum_credit
from association.finance.models import Payment
from association.finance.querysets import PaymentQuerySet
from cms.core.french import ZERO_EUROS
from training.billing.models import Fee
from training.registration.models import Registration
from training.registration.rules.lifecycle import State


def get_checkouts(fees: QuerySet[Fee]) -> CheckoutQuerySet:
    """Return the checkouts that were started for some fees, and not for an invoice."""
    return Checkout.objects.filter(target_model=Fee._meta.label_lower, target_id__in=fees.values("pk"))


def get_order_card_payments(order_ids: Collection[int]) -> PaymentQuerySet:
    """Return what some orders paid by card, without what their participants paid for themselves."""
    checkouts = get_checkouts(Fee.objects.filter(registration__order__in=order_ids))
    return Payment.objects.received().filter(checkout__in=checkouts, person=None)


def get_payable_claims() -> QuerySet[Registration]:
    """Return the claims that await an answer and look like confirmed seats, which a card pays."""
    return Registration.objects.awaiting_answer().filter(ordered_state=State.CONFIRMED)


def get_credit_held_for_claims(order_id: int) -> Decimal:
    """Return the euros of an order's card credit that will pay its claims if they are accepted."""
    credit = sum_credit(get_order_card_payments([order_id]).unallocated())
    if not credit:
        return ZERO_EUROS
    claimed = Fee.objects.filter(registration__in=get_payable_claims().filter(order=order_id))
    price = sum((fee.price for fee in claimed), ZERO_EUROS)
    return min(credit, price)


def get_card_refund(order_id: int) -> Decimal:
    """Return the euros that an order paid by card, and that neither an invoice nor a claim needs."""
    credit = sum_credit(get_order_card_payments([order_id]).unallocated())
    return credit - get_credit_held_for_claims(order_id)
