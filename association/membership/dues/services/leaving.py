"""What becomes of the unpaid dues of a member that leaves."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet, TextChoices

from association.finance.models import InvoiceLine
from association.finance.rules import Source
from association.finance.services.invoices import Customer, issue_credit_note, issue_invoice, write_off
from association.membership.dues.rules import prorate
from association.membership.dues.services.dues import exempt_due, lock_due, reduce_due
from association.membership.models import Due, Membership
from cms.core import audit
from cms.core.dated import get_last_day, today

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User


class UnpaidDuesOutcome(TextChoices):
    KEEP = "keep", "Elles restent dues"
    PRO_RATA = "pro_rata", "Réduire celle de l’année de départ au prorata des jours d’adhésion"
    WRITE_OFF = "write_off", "Les abandonner (passage en perte)"
    TRANSFER = "transfer", "Les facturer à l’organisation absorbante"


def get_unpaid_dues(membership: Membership) -> QuerySet[Due]:
    """Return the dues of a membership that have a balance to pay, called or not, oldest first."""
    return (
        Due.objects.with_balance()
        .filter(membership=membership, outstanding_sum__gt=Decimal(0))
        .order_by("year")
    )


@transaction.atomic
def settle_unpaid_dues(
    *,
    membership: Membership,
    outcome: str,
    on: date,
    into: Organisation | None = None,
    user: User | None = None,
) -> None:
    """Apply an UnpaidDuesOutcome to the unpaid dues of a membership that is about to end.

    The years that begin after the membership are cancelled, unless the dues are kept. A pro rata leaves
    earlier years as they are. A due that was never called is exempted instead of written off, since it is not
    in the ledger.

    Args:
        on: The first day after the membership.
        into: The absorbing organisation, which a transfer requires.
    """
    for due in map(lock_due, get_unpaid_dues(membership)):
        if not due.outstanding:
            continue  # It was paid while the lock was awaited.
        is_not_owed = date(due.year, 1, 1) >= on and outcome != UnpaidDuesOutcome.KEEP
        if is_not_owed or (outcome == UnpaidDuesOutcome.PRO_RATA and due.year == on.year):
            share = prorate(due.amount, due.year, membership.active_from, on)
            if share.amount < due.net_amount:
                reduce_due(due=due, amount=share.amount, reason=share.reason, user=user)
        elif outcome == UnpaidDuesOutcome.WRITE_OFF:
            reason = f"Fin de l’adhésion le {get_last_day(on):%d/%m/%Y}"
            if due.invoice:
                write_off(invoice=due.invoice, reason=reason, user=user)
            else:
                exempt_due(due=due, reason=reason, user=user)
        elif outcome == UnpaidDuesOutcome.TRANSFER and into:
            _transfer_due(due, into, user)


def _transfer_due(due: Due, into: Organisation, user: User | None) -> None:
    """Invoice the balance of a due to the organisation that takes over the debt, and cancel it on the call.

    The due then follows the new invoice. What the call had settled is deducted from it, like a reduction.
    """
    if due.invoice:
        reason = f"Solde facturé à « {into} » après la fusion"
        issue_credit_note(invoice=due.invoice, amount=due.outstanding, reason=reason, user=user)
        settled = due.amount - due.outstanding
        if settled > due.reduction:
            due.reduction = settled
            due.reduction_reason = f"Payé ou réduit avant la fusion, sur l’appel {due.invoice.number}"
    subject = f"Cotisation {due.year}"
    line = InvoiceLine(label=subject, description=f"Solde dû par « {due.membership} »", total=due.outstanding)
    customer = Customer.from_organisation(into)
    due.invoice = issue_invoice(
        customer=customer,
        source=Source.DUES,
        subject=f"{subject} : solde repris de « {due.membership} »",
        lines=[line],
        income_year=due.year,
        user=user,
    )
    due.has_assumed_deadline = False
    due.save(update_fields=["invoice", "reduction", "reduction_reason", "has_assumed_deadline", "updated_at"])
    audit.record(due, "membership.call_due", user=user, changes={"called_on": [due.called_on, today()]})
