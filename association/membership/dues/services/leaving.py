"""What becomes of the dues of a member that leaves."""

from __future__ import annotations

from contextlib import suppress
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet, TextChoices

from association.finance.customer_accounts import Account
from association.finance.models import Invoice, InvoiceLine
from association.finance.rules import Source
from association.finance.services.invoices import Customer, check_can_invoice, issue_invoice, write_off
from association.finance.services.payments import carry_payment_over
from association.finance.services.transfers import transfer_balance
from association.membership.dues.rules import ProRata, prorate
from association.membership.dues.services import dues
from association.membership.dues.services.years import is_called
from association.membership.models import Due, Membership
from cms.core import audit
from cms.core.dated import get_last_day, today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import ZERO_EUROS

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User


class UnpaidDuesOutcome(TextChoices):
    KEEP = "keep", "Reste due"
    PRO_RATA = "pro_rata", "Est réduite au prorata des jours d’adhésion"
    WRITE_OFF = "write_off", "Est abandonnée"


def get_unpaid_dues(organisation: Organisation) -> QuerySet[Due]:
    """Return the dues that a member has to pay, called or not, oldest first. A merger may have added some."""
    to_call = Due.objects.filter(membership__organisation=organisation).to_call()
    is_debtor = Q(invoice__organisation=organisation) | Q(pk__in=to_call.values("pk"))
    return (
        Due.objects.filter(is_debtor).with_balance().filter(outstanding_sum__gt=Decimal(0)).order_by("year")
    )


def get_unprepared_dues(membership: Membership) -> list[Due]:
    """Return, unsaved, the dues that a member was never asked: this year's, and last year's if it had a call.

    A year whose amount is unknown or zero is left out.
    """
    if membership.active_from is None:
        return []
    this_year = today().year
    years = [this_year - 1, this_year] if is_called(this_year - 1) else [this_year]
    prepared = set(membership.dues.values_list("year", flat=True))
    unprepared = []
    for year in years:
        if year >= membership.active_from.year and year not in prepared:
            with suppress(BusinessRuleError):
                unprepared.append(dues.build_member_due(membership, year))
    return [due for due in unprepared if due.amount]


@transaction.atomic
def settle_due(
    *, due: Due, outcome: str, on: date, into: Organisation | None = None, user: User | None = None
) -> None:
    """Apply an UnpaidDuesOutcome to a due of a membership that is about to end.

    What the member has overpaid in dues settles it first. A pro rata leaves an earlier year as it is. A due
    that was never called is exempted instead of written off, since it is not in the ledger.

    Args:
        on: The first day after the membership.
        into: The absorbing organisation. It is invoiced for what stays owed, if the network can invoice.
    """
    due = dues.lock_due(due)
    share = get_last_share(due, on) if outcome == UnpaidDuesOutcome.PRO_RATA else None
    if share and share.amount < due.net_amount:
        dues.reduce_due(due=due, amount=share.amount, reason=share.reason, user=user)
    due = _apply_credit(due, user)
    if not due.outstanding:
        return
    if outcome == UnpaidDuesOutcome.WRITE_OFF:
        _abandon(due, _describe_end(on), user)
    elif into and not get_refusal(check_can_invoice):
        _transfer(due, into, user)


def get_last_share(due: Due, on: date) -> ProRata | None:
    """Return the pro rata of a due for a membership that ends on the eve of `on`, if it is of that year."""
    if due.year != get_last_day(on).year or due.transferred_to:
        return None
    return prorate(due.amount, due.year, due.membership.active_from, on)


@transaction.atomic
def cancel_later_due(*, due: Due, on: date, user: User | None = None) -> None:
    """Cancel the due of a year that begins after a membership, whose end is the eve of `on`."""
    due = dues.lock_due(due)
    if not get_refusal(dues.check_reducible, due):
        dues.reduce_due(due=due, amount=ZERO_EUROS, reason=_describe_end(on), user=user)


def _describe_end(on: date) -> str:
    return f"Fin de l’adhésion le {get_last_day(on):%d/%m/%Y}"


def _apply_credit(due: Due, user: User | None) -> Due:
    """Settle a called due with what its debtor has overpaid in dues, and return it, locked."""
    if due.invoice:
        overpayments = Account.of_dues().for_customer(due.invoice).payments.unallocated()
        for payment in overpayments.order_by("received_on", "pk"):
            carry_payment_over(payment=payment, invoice=due.invoice, user=user)
    return dues.lock_due(due)


def _abandon(due: Due, reason: str, user: User | None) -> None:
    if due.invoice is None:
        dues.exempt_due(due=due, reason=reason, user=user)
        return
    for call in Invoice.objects.filter(Q(pk=due.invoice.pk) | Q(transferred_to=due.invoice)).unpaid():
        write_off(invoice=call, reason=reason, user=user)


@transaction.atomic
def transfer_due(*, due: Due, user: User | None = None) -> Due:
    """Invoice to the organisation that absorbed a member a due that is still in that member's name.

    Raises:
        BusinessRuleError: There is nothing to transfer, or the network cannot invoice yet.
    """
    due = dues.lock_due(due)
    check_transferable(due)
    check_can_invoice()
    due = _apply_credit(due, user)
    into = due.transferred_to or due.membership.merged_into
    if due.outstanding and into:
        _transfer(due, into, user)
    return due


def check_transferable(due: Due) -> None:
    """Raise BusinessRuleError unless an absorbed member still owes a due. It needs `with_balance()`."""
    if due.invoice and due.transferred_to:
        is_owed = Invoice.objects.filter(transferred_to=due.invoice).unpaid().exists()
    else:
        is_owed = bool(due.membership.merged_into_id and due.outstanding)
    if not is_owed:
        raise BusinessRuleError(f"« {due} » n’est pas due par une organisation absorbée.")


def _transfer(due: Due, into: Organisation, user: User | None) -> None:
    """Invoice the balance of a locked due to the organisation that takes over the debt. The due follows."""
    subject = f"Cotisation {due.year} : solde repris de « {due.membership} »"
    customer = Customer.from_organisation(into)
    if due.invoice is None and Account.of_dues().for_organisation(due.debtor).credit:
        due = dues.lock_due(dues.call_due(due=due, user=user))  # Only its own call can take that credit.
        if not due.outstanding:
            return
    if due.invoice:
        reason = f"Solde facturé à « {into} » après la fusion"
        due.invoice = transfer_balance(
            invoice=due.invoice, customer=customer, subject=subject, reason=reason, user=user
        )
    else:
        due.invoice = issue_invoice(
            customer=customer,
            source=Source.DUES,
            subject=subject,
            lines=[InvoiceLine(label=subject, total=due.outstanding)],
            income_year=due.year,
            user=user,
        )
    due.has_assumed_deadline = False
    due.save(update_fields=["invoice", "has_assumed_deadline", "updated_at"])
    audit.record(due, "membership.call_due", user=user, changes={"called_on": [due.called_on, today()]})
