"""The service that cancels the seats for which a card was refunded before any credit note."""

from __future__ import annotations

from collections.abc import Collection
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction

from association.finance.models import Invoice, InvoiceLine
from association.finance.services.refunds import lock_refunded_invoice
from cms.core.errors import BusinessRuleError
from training.billing.models import Fee
from training.billing.services.fees import credit_seats
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services.cancelling import cancel
from training.registration.services.seats import lock_session

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def cancel_refunded_seats(
    *, invoice: Invoice, lines: Collection[InvoiceLine], seen: Decimal | None = None, user: User | None = None
) -> None:
    """Cancel, at no cost, the seats that some lines of an invoice charge, and credit these lines in full.

    A seat that has already ended, by a late cancellation or with its session, is only credited.

    Args:
        seen: The refund to explain, as the form showed it. See `check_unchanged()`.

    Raises:
        BusinessRuleError: The refund is already explained, no line is a seat, or a holder has checked in.
    """
    seats = Registration.objects.filter(invoiced_seats__line__in=[line.pk for line in lines]).order_by("pk")
    for session_id in {seat.session_id for seat in seats}:  # An invoice covers one session.
        lock_session(session_id)
    lock_refunded_invoice(invoice, seen)
    if not seats:
        raise BusinessRuleError(
            "Ces lignes ne facturent aucune inscription : déduisez plutôt la somme du prix."
        )
    for seat in seats.all():
        if seat.state in State.upcoming():
            cancel(registration=seat, reason=Registration.CancellationReason.STAFF, by_staff=True, user=user)
        else:
            credit_seats([seat], "Place remboursée", user)
            Fee.objects.filter(registration=seat).update(is_cancelled_late=False)
