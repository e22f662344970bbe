"""Services that record, allocate, refund and cancel payments."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import F

from association.finance.journal import posting
from association.finance.journal.models import Journal, JournalEntry
from association.finance.models import Allocation, Invoice, Payment
from association.finance.querysets import round_sum
from association.finance.rules import Series, Source, spread
from association.finance.services.invoices import (
    check_amount,
    check_unchanged,
    lock_invoices,
    release_allocation,
)
from association.finance.services.numbering import take_number
from cms.core import audit
from cms.core.dated import check_not_future, today
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def record_payment(
    *,
    invoices: Sequence[Invoice],
    amount: Decimal,
    received_on: date,
    means: str = Payment.Means.TRANSFER,
    reference: str = "",
    owed: Decimal | None = None,
    imported: bool = False,
    on: date | None = None,
    cash_role: str = "bank",
    user: User | None = None,
) -> Payment:
    """Record a payment and allocate it to invoices, earliest due first. The rest is the customer's credit.

    Args:
        invoices: At least one, all of the same customer. They may be already paid.
        owed: The balance of the first invoice, as the form showed it. See `check_unchanged()`.
        imported: The payment was recorded before Maillage. It is numbered apart, and has no receipt.
        on: The day of entry, which dates and numbers the receipt. It defaults to today.
        cash_role: The account that is debited, among `posting.CASH_ROLES`.

    Raises:
        BusinessRuleError: The amount is not valid, the date is in the future, the invoices have several
            customers, or the balance has changed.
    """
    check_amount(amount)
    locked = lock_invoices(invoices)
    first = locked[locked.index(invoices[0])]
    check_payable(first)
    check_unchanged(owed, first.outstanding)
    _check_same_customer(first, locked)
    payment = Payment(
        amount=amount, received_on=received_on, means=means, reference=reference, recorded_on=on or today()
    )
    _save_numbered(payment, first, Series.IMPORTED if imported else Series.RECEIPT, user)
    _allocate(payment, amount, locked, user)
    history = JournalEntry.objects.filter(reference=first.number, journal=Journal.HISTORY)
    posting.post_payment(payment, is_history=imported and history.exists(), cash_role=cash_role)
    if not imported:
        _recover_refunds(payment, user)
    return payment


@transaction.atomic
def record_prepayment(
    *, customer: Invoice, amount: Decimal, received_on: date, means: str, reference: str
) -> Payment:
    """Record money that came without an invoice. All of it is the customer's credit.

    Args:
        customer: An unsaved invoice, with its `source` and the fields that name its customer.
    """
    payment = Payment(
        amount=amount, received_on=received_on, means=means, reference=reference, recorded_on=today()
    )
    _save_numbered(payment, customer, Series.RECEIPT, None)
    posting.post_payment(payment)
    return payment


def _recover_refunds(payment: Payment, user: User | None) -> None:
    """Move to a new payment the refunds that its customer owes back, if its credit covers them in full."""
    refunds = Payment.objects.for_customer(payment)
    for refund in refunds.owed_back():
        returned = refund.refunded_payment
        if returned and refund.amount <= _lock_payment(payment).credit:
            posting.post_refund_transfer(refund, returned, payment)
            refunds.filter(pk=refund.pk).update(refunded_payment=payment)
            audit.record(refund, "finance.allocate", user=user, changes={"amount": [None, refund.amount]})


def _save_numbered(payment: Payment, customer: Invoice | Payment, series: Series, user: User | None) -> None:
    check_not_future(payment.received_on)
    posting.lock_journal()
    payment.source = customer.source
    payment.organisation_id = customer.organisation_id
    payment.person_id = customer.person_id
    payment.customer_name = customer.customer_name
    payment.recorded_by = user
    numbered_on = payment.received_on if series == Series.IMPORTED else payment.recorded_on
    payment.number = take_number(series, numbered_on)
    payment.save()
    changes: dict[str, list] = {"amount": [None, payment.amount], "received_on": [None, payment.received_on]}
    audit.record(payment, "finance.record", user=user, changes=changes)


def _check_same_customer(record: Invoice | Payment, invoices: Sequence[Invoice]) -> None:
    if any(invoice.customer_key != record.customer_key for invoice in invoices):
        raise BusinessRuleError("Un paiement ne peut régler que les factures d’un même client.")


def _allocate(
    payment: Payment, amount: Decimal, invoices: Sequence[Invoice], user: User | None
) -> dict[Invoice, Decimal]:
    shares = spread(amount, (invoice.outstanding for invoice in invoices))
    for invoice, share in zip(invoices, shares, strict=True):
        if share:
            allocation = payment.allocations.filter(invoice=invoice).first()
            if allocation is None:
                allocation = Allocation(payment=payment, invoice=invoice, amount=ZERO_EUROS)
            allocation.amount += share
            allocation.save()
            audit.record(invoice, "finance.allocate", user=user, changes={"amount": [None, share]})
            if invoice.source != Source.TRAINING and payment.source == Source.TRAINING:
                payment.source = invoice.source
                payment.save(update_fields=["source"])
    return dict(zip(invoices, shares, strict=True))


@transaction.atomic
def allocate_payment(*, payment: Payment, invoices: Sequence[Invoice], user: User | None = None) -> None:
    """Choose again the invoices that a payment settles, earliest due first. The rest is credit.

    The invoices that it already settles keep their share if they are listed, and lose it otherwise.

    Raises:
        BusinessRuleError: The payment is cancelled or is a refund, or an invoice is another customer's.
    """
    payment = _lock_payment(payment)
    check_allocatable(payment)
    dropped = list(
        Invoice.objects.filter(allocations__payment=payment).exclude(pk__in=[row.pk for row in invoices])
    )
    locked = lock_invoices([*invoices, *dropped])
    settled = set(payment.allocations.values_list("invoice", flat=True))
    _check_same_customer(payment, [invoice for invoice in locked if invoice.pk not in settled])
    released = payment.allocations.filter(invoice__in=dropped)
    changes = {allocation.invoice: -allocation.amount for allocation in released}
    released.delete()
    audit.record_all(dropped, "finance.deallocate", user=user)
    to_settle = [invoice for invoice in locked if invoice not in dropped]
    changes |= _allocate(payment, _lock_payment(payment).credit, to_settle, user)
    posting.post_reallocation(payment, changes, today())


@transaction.atomic
def carry_payment_over(*, payment: Payment, invoice: Invoice, user: User | None = None) -> None:
    """Settle with a payment's credit an invoice that replaces one that it had paid.

    The caller vouches that the payer is the same, since the invoice may bear a corrected name. The receipt
    keeps its own, and the journal moves the amount from one auxiliary account to the other.
    """
    payment = _lock_payment(payment)
    check_allocatable(payment)
    locked = lock_invoices([invoice])
    changes = _allocate(payment, _lock_payment(payment).credit, locked, user)
    posting.post_reallocation(payment, changes, today())


def carry_payments_over(*, payment_ids: Sequence[int], invoice: Invoice, user: User | None = None) -> None:
    """Apply `carry_payment_over()` to those of some payments that have a credit, until it is settled."""
    for payment in Payment.objects.filter(pk__in=payment_ids).unallocated().order_by("received_on", "pk"):
        if Invoice.objects.filter(pk=invoice.pk).unpaid().exists():
            carry_payment_over(payment=payment, invoice=invoice, user=user)


@transaction.atomic
def refund_payment(
    *,
    payment: Payment,
    amount: Decimal,
    received_on: date,
    means: str = Payment.Means.TRANSFER,
    reference: str = "",
    credit: Decimal | None = None,
    user: User | None = None,
) -> Payment:
    """Record that some of a payment's credit was given back to the customer, and return the refund.

    Args:
        received_on: The date of the refund.
        credit: The payment's credit, as the form showed it. See `check_unchanged()`.

    Raises:
        BusinessRuleError: The amount exceeds the credit, or the date is in the future or before the payment.
    """
    payment = _lock_payment(payment)
    check_unchanged(credit, payment.credit)
    check_refundable(payment)
    check_amount(amount, payment.credit)
    if received_on < payment.received_on:
        raise BusinessRuleError("Le remboursement ne peut pas précéder le paiement.")
    refund = Payment(
        refunded_payment=payment,
        amount=amount,
        received_on=received_on,
        means=means,
        reference=reference,
        recorded_on=today(),
    )
    _save_numbered(refund, payment, Series.REFUND, user)
    posting.post_payment(refund)
    return refund


@transaction.atomic
def record_forced_refund(*, payment: Payment, amount: Decimal, on: date) -> Decimal:
    """Record a refund that has already been made by the payment's own means, whether or not it was owed.

    What the payment's credit does not cover is taken from its invoices, the latest settled first. They are
    owed again, and staff are asked why: see services/refunds.py.

    Returns:
        The euros recorded. They are fewer than `amount` if other refunds have left less of the payment.
    """
    _lock_payment(payment)
    lock_invoices(Invoice.objects.filter(allocations__payment=payment))
    payment = _lock_payment(payment)  # A credit note may have added to its credit meanwhile.
    on = min(max(on, payment.received_on), today())
    allocations = list(payment.allocations.select_related("invoice").order_by("-pk"))
    amount = min(amount, payment.credit + sum(allocation.amount for allocation in allocations))
    shortfall = max(amount - payment.credit, ZERO_EUROS)
    shares = spread(shortfall, (allocation.amount for allocation in allocations))
    for allocation, share in zip(allocations, shares, strict=True):
        if share:
            release_allocation(allocation, share, on)
            refunded = Invoice.objects.filter(pk=allocation.invoice_id)
            refunded.update(unexplained_refund=round_sum(F("unexplained_refund") + share))
            audit.record(allocation.invoice, "finance.deallocate", changes={"amount": [share, None]})
    if amount:
        refund_payment(
            payment=payment, amount=amount, received_on=on, means=payment.means, reference=payment.reference
        )
    return amount


@transaction.atomic
def restore_payment(*, payment: Payment) -> Payment:
    """Record that the money of a cancelled payment has come back, as a new payment of today, and return it.

    It settles what is still owed of the same invoices, or of those that replace them. The rest is credit.
    """
    settled = Invoice.objects.filter(allocations__payment=payment)
    invoices = lock_invoices(invoice.get_latest_version() for invoice in settled)
    restored = Payment(
        amount=payment.amount,
        received_on=today(),
        means=payment.means,
        reference=payment.reference,
        checkout_id=payment.checkout_id,
        recorded_on=today(),
    )
    Payment.objects.filter(pk=payment.pk).update(checkout=None)
    _save_numbered(restored, payment, Series.RECEIPT, None)
    refunds = payment.refunds.filter(cancelled_on=None)
    refunded = sum((refund.amount for refund in refunds), ZERO_EUROS)
    _allocate(restored, restored.amount - refunded, invoices, None)
    posting.post_payment(restored)
    _recover_refunds(restored, None)
    return restored


@transaction.atomic
def cancel_payment(
    *,
    payment: Payment,
    reason: str,
    on: date | None = None,
    cash_role: str = "bank",
    user: User | None = None,
) -> Payment:
    """Cancel a payment or a refund that was entered by mistake or rejected by the bank.

    The invoices that it settled are owed again. Its receipt keeps its number, and is marked as cancelled.
    What was refunded out of it did leave the bank: the customer owes it until a new payment covers it.

    Args:
        on: The day of the bank's return, which dates the opposite entry. It defaults to today, and is never
            before the payment.
        cash_role: The account that gives the money back, among `posting.CASH_ROLES`.

    Raises:
        BusinessRuleError: It is already cancelled, or the day is in the future.
    """
    payment = _lock_payment(payment)
    on = max(on or today(), payment.received_on)
    check_not_future(on)
    posting.reverse_documents([payment.number], on, history_journal=Journal.BANK, cash_role=cash_role)
    payment.cancelled_on = on
    payment.cancellation_reason = reason.strip()
    payment.save(update_fields=["cancelled_on", "cancellation_reason"])
    audit.record(payment, "finance.cancel", user=user, changes={"reason": [None, reason]})
    audit.record_all(Invoice.objects.filter(allocations__payment=payment), "finance.cancel", user=user)
    return payment


def check_payable(invoice: Invoice) -> None:
    """Refuse a credit note. A paid invoice may be paid again by mistake, and that money must be recorded."""
    if invoice.is_credit_note:
        raise BusinessRuleError(f"« {invoice} » : un avoir ne se paie pas.")


def check_not_cancelled(payment: Payment) -> None:
    """Raise BusinessRuleError if a payment or a refund is cancelled."""
    if payment.cancelled_on:
        raise BusinessRuleError(f"« {payment} » est déjà annulé.")


def check_allocatable(payment: Payment) -> None:
    """Raise BusinessRuleError for a cancelled payment or a refund."""
    check_not_cancelled(payment)
    if payment.is_refund:
        raise BusinessRuleError("Un remboursement ne règle pas de facture.")


def check_refundable(payment: Payment) -> None:
    """Raise BusinessRuleError if a payment has no credit. It needs `with_credit()`."""
    if not payment.credit:
        raise BusinessRuleError(f"« {payment} » : il n’y a pas de trop-perçu à rembourser.")


def _lock_payment(payment: Payment) -> Payment:
    """Lock a payment until the transaction ends, and return it with its credit, unless it is cancelled."""
    check_not_cancelled(lock_record(payment, full=True))
    return Payment.objects.with_credit().get(pk=payment.pk)
