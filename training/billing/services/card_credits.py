"""What was paid by card for seats before they had an invoice."""

from __future__ import annotations

from collections.abc import Collection

from django.db.models import QuerySet

from association.finance.card.models import Checkout, CheckoutQuerySet
from association.finance.models import Payment
from association.finance.querysets import PaymentQuerySet
from training.billing.models import Fee


def get_checkouts(fees: QuerySet[Fee]) -> CheckoutQuerySet:
    """Return the checkouts that were started for some fees, and not for an invoice."""
    return Checkout.objects.filter(target_model=Fee._meta.label_lower, target_id__in=fees.values("pk"))


def get_order_card_payments(order_ids: Collection[int]) -> PaymentQuerySet:
    """Return what some orders paid by card, without what their participants paid for themselves."""
    checkouts = get_checkouts(Fee.objects.filter(registration__order__in=order_ids))
    return Payment.objects.received().filter(checkout__in=checkouts, person=None)
