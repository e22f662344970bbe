"""Services that record and cancel dues payments, and issue their sequentially numbered receipts."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.membership.dues.rules import get_payment_error_code
from association.membership.dues.services.dues import lock_due
from association.membership.models import Due, Payment, Receipt, ReceiptBook
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS, euros
from cms.documents.numbering import lock_number_series

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def record_payment(
    *,
    due: Due,
    amount: Decimal,
    received_on: date,
    means: str = Payment.Means.TRANSFER,
    reference: str = "",
    owed: Decimal | None = None,
    user: User | None = None,
    today: date | None = None,
) -> Payment:
    """Record a payment for a due and issue its receipt.

    Args:
        amount: Euros, to the cent, greater than zero and at most the outstanding balance.
        owed: The outstanding balance that the form displayed. See check_balance_unchanged().

    Raises:
        BusinessRuleError: The amount is invalid, the due is exempt, the date is in the future, or the balance
            has changed.
    """
    today = today or timezone.localdate()
    due = lock_due(due)
    if received_on > today:
        raise BusinessRuleError("Cette date ne peut pas être dans le futur.")
    _raise_payment_error(get_payment_error_code(due.account, amount), due)
    check_balance_unchanged(owed, due.outstanding)
    payment = Payment.objects.create(
        due=due,
        amount=amount,
        received_on=received_on,
        means=means,
        reference=reference.strip(),
        recorded_by=user,
    )
    _issue_receipt(payment, today)
    data = {"payment": payment.pk}
    changes: dict[str, list] = {"amount": [None, amount], "received_on": [None, received_on]}
    audit.record(due, "membership.record_payment", user=user, data=data, changes=changes)
    return payment


def check_balance_unchanged(seen: Decimal | None, outstanding: Decimal) -> None:
    """Raise BusinessRuleError if the outstanding balance differs from the one that the user saw.

    Without this check, a partial payment submitted twice (a double click, or two colleagues) would be
    recorded twice.

    Args:
        seen: The balance displayed in the form, in euros. None skips the check.
    """
    if seen not in (None, outstanding):
        raise BusinessRuleError(
            "Le reste dû vient de changer : ce paiement est peut-être déjà enregistré. Retournez à la fiche "
            "pour le vérifier."
        )


@transaction.atomic
def cancel_payment(*, payment: Payment, reason: str, user: User | None = None) -> Payment:
    """Cancel a payment with a reversing entry of the same date, and return that entry.

    The receipt is kept, and its PDF is marked as cancelled.

    Raises:
        BusinessRuleError: The payment is itself a reversing entry, or is already cancelled.
    """
    due = lock_due(payment.due)
    payment = Payment.objects.select_for_update(of=("self",)).get(pk=payment.pk)
    if payment.cancels_id:
        raise BusinessRuleError(
            "Cette ligne est une annulation. Pour rétablir le paiement, enregistrez-le de nouveau."
        )
    if Payment.objects.filter(cancels=payment).exists():
        raise BusinessRuleError("Ce paiement est déjà annulé.")
    entry = Payment.objects.create(
        due=due,
        amount=-payment.amount,
        received_on=payment.received_on,
        means=payment.means,
        reference=payment.reference,
        cancels=payment,
        reason=reason.strip(),
        recorded_by=user,
    )
    data = {"payment": payment.pk, "entry": entry.pk}
    changes = {"amount": [payment.amount, ZERO_EUROS], "reason": [None, entry.reason]}
    audit.record(due, "membership.cancel_payment", user=user, data=data, changes=changes)
    return entry


def _issue_receipt(payment: Payment, day: date) -> Receipt:
    """Create a payment's receipt, with the year's next number and the payer's current billing details."""
    book = lock_number_series(ReceiptBook, year=day.year)
    organisation = payment.due.membership.organisation
    return Receipt.objects.create(
        payment=payment,
        book=book,
        number=book.receipts.count() + 1,
        issued_on=day,
        payer="\n".join(organisation.billing_lines),
    )


def _raise_payment_error(error_code: str, due: Due) -> None:
    """Raise the BusinessRuleError that matches a code from get_payment_error_code(), if there is one."""
    if error_code == "not_an_amount":
        raise BusinessRuleError("Saisissez un montant en euros supérieur à 0, avec deux décimales au plus.")
    if error_code == "exempt":
        raise BusinessRuleError(f"« {due} » est exonérée : levez d’abord l’exonération.")
    if error_code == "too_much" and not due.outstanding:
        raise BusinessRuleError(f"« {due} » est déjà réglée : il n’y a plus rien à recevoir.")
    if error_code == "too_much":
        raise BusinessRuleError(
            f"Il reste {euros(due.outstanding)} à payer : n’enregistrez que cette somme. Remboursez le "
            "trop-perçu à l’adhérent, ou reportez-le sur une autre année."
        )
