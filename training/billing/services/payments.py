"""Recording and cancelling the payments of training invoices."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction

from association.membership.dues.services.payments import check_balance_unchanged
from association.membership.models import Payment
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from training.billing.models import BillingDocument, InvoicePayment
from training.billing.rules import is_valid_payment_amount

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def record_payment(
    *,
    document: BillingDocument,
    amount: Decimal,
    received_on: date,
    means: str = Payment.Means.TRANSFER,
    reference: str = "",
    owed: Decimal | None = None,
    user: User | None = None,
) -> InvoicePayment:
    """Record a payment against an invoice and add it to the audit log.

    Args:
        document: The invoice.
        amount: Euros, at most the outstanding balance.
        owed: The outstanding balance that the user saw, to detect a double submission. None skips the check.

    Raises:
        BusinessRuleError: The date is in the future, the amount is out of range, or the balance differs from
            `owed`.
    """
    invoice = _lock_invoice(document)
    if received_on > today():
        raise BusinessRuleError("La date ne peut pas être dans le futur.")
    if not is_valid_payment_amount(invoice.balance, amount):
        outstanding = max(invoice.balance.outstanding, Decimal(0))
        raise BusinessRuleError(
            f"Le montant doit être positif et ne pas dépasser le reste à payer ({euros(outstanding)})."
        )
    check_balance_unchanged(owed, invoice.balance.outstanding)
    payment = InvoicePayment.objects.create(
        invoice=invoice,
        amount=amount,
        received_on=received_on,
        means=means,
        reference=reference.strip(),
        recorded_by=user,
    )
    changes: dict[str, list] = {"amount": [None, amount], "received_on": [None, received_on]}
    audit.record(invoice, "billing.record_payment", user=user, changes=changes)
    return payment


@transaction.atomic
def cancel_payment(*, payment: InvoicePayment, reason: str, user: User | None = None) -> InvoicePayment:
    """Cancel a payment that was entered by mistake or refunded.

    Raises:
        BusinessRuleError: The payment is already cancelled.
    """
    invoice = _lock_invoice(payment.invoice)
    payment = InvoicePayment.objects.get(pk=payment.pk)
    if payment.cancelled_on:
        raise BusinessRuleError("Ce paiement est déjà annulé.")
    payment.cancelled_on, payment.cancellation_reason = today(), reason.strip()
    payment.save(update_fields=["cancelled_on", "cancellation_reason"])
    changes = {"amount": [payment.amount, None], "reason": [None, payment.cancellation_reason]}
    audit.record(invoice, "billing.cancel_payment", user=user, changes=changes)
    return payment


def _lock_invoice(invoice: BillingDocument) -> BillingDocument:
    """Lock an invoice until the end of the transaction, and return it with its current balance."""
    BillingDocument.objects.select_for_update(of=("self",)).get(pk=invoice.pk)
    return BillingDocument.objects.with_balance().get(pk=invoice.pk)
