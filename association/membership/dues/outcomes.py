"""What the end of a membership does to its dues, and what an undo leaves to correct."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from decimal import Decimal
from typing import Any

from django.db.models import Q, QuerySet

from association.finance.customer_accounts import Account
from association.finance.models import Invoice
from association.finance.recipients import list_invoice_addresses
from association.finance.services.invoices import Customer, check_can_invoice, reverse_write_off
from association.involvements.events import Change, Outcome, Undoing
from association.life_events.plans import is_allowed
from association.life_events.undoing import NOT_ALLOWED_MESSAGE
from association.membership.dues.services import dues, leaving
from association.membership.dues.services.leaving import UnpaidDuesOutcome
from association.membership.models import Due, Membership
from association.membership.outcomes import END_STAGE
from association.people.models import User
from cms.core.dated import get_last_day, today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import euros
from cms.core.modules import is_available

MANAGE_PERMISSION = "membership.manage_due"
CALL_AGAIN = "« Lever l’exonération », puis sur « Envoyer l’appel ». Ce qui a été payé en sera déduit."


@dataclass(frozen=True)
class Settlement:
    """What an outcome did to one due. A list of these is its result.

    Attributes:
        call: The key of its invoice afterwards.
        is_issued: Whether a credit note or an invoice was issued.
        is_reduced: Whether it was reduced before its call.
        is_written_off: Whether its call was written off.
    """

    due: int
    call: int | None
    is_issued: bool = False
    is_reduced: bool = False
    is_written_off: bool = False

    @classmethod
    def compare(cls, before: Due, after: Due) -> Settlement:
        is_credited = before.invoice_id is not None and before.net_amount != after.net_amount
        return cls(
            after.pk,
            after.invoice_id,
            is_issued=is_credited or before.invoice_id != after.invoice_id,
            is_reduced=before.reduction != after.reduction,
            is_written_off=before.written_off_sum != after.written_off_sum,
        )

    def check_undo(self) -> None:
        """Raise BusinessRuleError while the due's call is one that was issued from the outcome."""
        due = Due.objects.with_balance().filter(pk=self.due, invoice__isnull=False).first()
        if due is None:
            return
        if self.is_issued and due.invoice_id == self.call:
            fact = f"a été facturée à « {due.transferred_to} »" if due.transferred_to else "a un avoir"
        elif self.is_reduced and due.reduction:
            fact = "a été appelée depuis, avec cette réduction"
        else:
            return
        cancellation = "« Réduire le montant » et saisissez 0. Cliquez ensuite sur " if due.net_amount else ""
        raise BusinessRuleError(
            f"La cotisation {due.year} {fact} : ce qui est émis ne change pas. Pour la demander de nouveau à "
            f"l’adhérent, ouvrez-la et cliquez sur {cancellation}{CALL_AGAIN}"
        )


def is_later(due: Due, change: Change) -> bool:
    """Return whether a due is the member's own, for a year that begins after its membership."""
    return due.year > get_last_day(change.on).year and due.membership.organisation_id == change.record.pk


def is_chased_before(due: Due, change: Change) -> bool:
    """Return whether a call would be late, and so reminded, before the membership ends."""
    return bool(due.outstanding and due.due_on and due.due_on < get_last_day(change.on))


class DuesOutcome[Row: (Due, Membership)](Outcome[Row]):
    """The base class of the outcomes whose result is a list of `Settlement`."""

    def list_call_addresses(self, row: Row, call: Invoice, change: Change) -> list[str]:
        """Return who gets a credit note on a call: from the day of a merger, the absorbing organisation."""
        is_early = change.on > today() and self.applies_at_once(row, change)
        if change.new_organisation is None or is_early:
            return list_invoice_addresses(call)
        return list_invoice_addresses(Customer.from_organisation(change.new_organisation))

    def check_undo(self, undoing: Undoing) -> None:
        if not is_allowed(self, undoing.user):
            raise BusinessRuleError(NOT_ALLOWED_MESSAGE)
        for values in undoing.result:
            Settlement(**values).check_undo()

    def undo(self, undoing: Undoing) -> None:
        settlements = [Settlement(**values) for values in undoing.result]
        rows = Due.objects.filter(pk__in=[settlement.due for settlement in settlements])
        # A due that was called since, or corrected after a document was issued, is as it should be.
        is_issued = any(settlement.is_issued for settlement in settlements)
        if not is_issued and not rows.exclude(invoice=None).exists():
            undoing.restore_rows()
        keys = [settlement.call for settlement in settlements if settlement.is_written_off]
        for call in Invoice.objects.filter(Q(pk__in=keys) | Q(transferred_to__in=keys)).with_balance():
            if call.written_off:
                reverse_write_off(invoice=call, user=undoing.user)


class CancelLaterDue(DuesOutcome[Due]):
    code = "cancel"
    label = "Est annulée, car cette année commence après son départ"
    stage = END_STAGE - 20

    def is_possible(self, row: Due, change: Change) -> bool:
        return is_available(Due) and is_later(row, change) and not get_refusal(dues.check_reducible, row)

    def applies_at_once(self, row: Due, change: Change) -> bool:
        return is_chased_before(row, change)

    def get_details(self, row: Due, change: Change) -> list[str]:
        details = [f"Un avoir de {euros(row.net_amount)} est émis."] if row.invoice_id else []
        if row.paid:
            details.append(f"Ce qui a été payé, {euros(row.paid)}, devient un trop-perçu.")
        return details

    def get_told(self, row: Due, change: Change) -> list[str]:
        return self.list_call_addresses(row, row.invoice, change) if row.invoice else []

    def apply(self, row: Due, change: Change, user: User | None) -> list[dict[str, Any]]:
        leaving.cancel_later_due(due=row, on=change.on, user=user)
        return [asdict(Settlement.compare(row, dues.lock_due(row)))]


class SettlingOutcome[Row: (Due, Membership)](DuesOutcome[Row]):
    """The base class of the three ways to settle what is unpaid. Only the first needs no decision."""

    stage = END_STAGE - 10

    def __init__(self, choice: UnpaidDuesOutcome) -> None:
        self.code = choice.value
        self.label = str(choice.label)
        self.permission = "" if choice == UnpaidDuesOutcome.KEEP else MANAGE_PERMISSION

    def get_amounts(self, row: Row, change: Change) -> list[tuple[Due, Decimal]]:
        """Return each due of the row, with its amount in euros after any earlier reduction."""
        raise NotImplementedError

    def get_shares(self, row: Row, change: Change) -> list[Decimal]:
        """Return the euros to which a pro rata would reduce those of its dues that it concerns."""
        shares = []
        for due, amount in self.get_amounts(row, change):
            share = leaving.get_last_share(due, change.on)
            if share and share.amount < amount:
                shares.append(share.amount)
        return shares

    def is_possible(self, row: Row, change: Change) -> bool:
        if not is_available(Due):
            return False
        if self.code == UnpaidDuesOutcome.PRO_RATA:
            return bool(self.get_shares(row, change))
        return bool(self.get_amounts(row, change))

    def is_transferred(self, change: Change) -> bool:
        is_owed = self.code != UnpaidDuesOutcome.WRITE_OFF
        return is_owed and change.new_organisation is not None and not get_refusal(check_can_invoice)

    def get_label(self, row: Row, change: Change) -> str:
        if not self.is_transferred(change):
            return self.label
        if self.code == UnpaidDuesOutcome.KEEP:
            return "Est facturée à l’organisation absorbante"
        return f"{self.label}, puis facturée à l’organisation absorbante"

    def get_details(self, row: Row, change: Change) -> list[str]:
        details = []
        if self.code == UnpaidDuesOutcome.PRO_RATA:
            details += [f"Nouveau montant : {euros(share)}." for share in self.get_shares(row, change)]
        if credit := Account.of_dues().for_organisation(change.record).credit:
            details.append(f"Son trop-perçu de {euros(credit)} en est d’abord déduit.")
        return details

    def get_told(self, row: Row, change: Change) -> list[str]:
        if not self.is_transferred(change):
            return []
        return list_invoice_addresses(Customer.from_organisation(change.new_organisation))

    def settle(self, due: Due, change: Change, user: User | None) -> dict[str, Any]:
        into = change.new_organisation if change.on <= today() else None
        leaving.settle_due(due=due, outcome=self.code, on=change.on, into=into, user=user)
        return asdict(Settlement.compare(due, dues.lock_due(due)))


class SettleDue(SettlingOutcome[Due]):
    def get_amounts(self, row: Due, change: Change) -> list[tuple[Due, Decimal]]:
        return [(row, row.net_amount)] if row.outstanding and not is_later(row, change) else []

    def applies_at_once(self, row: Due, change: Change) -> bool:
        """Return whether waiting would have the member called, or reminded, for what it need not pay."""
        if self.code == UnpaidDuesOutcome.KEEP or self.is_transferred(change):
            return False
        return row.invoice_id is None or is_chased_before(row, change)

    def issues_credit_note(self, row: Due, change: Change) -> bool:
        is_credited = self.code == UnpaidDuesOutcome.PRO_RATA or self.is_transferred(change)
        return row.invoice_id is not None and is_credited

    def get_details(self, row: Due, change: Change) -> list[str]:
        details = super().get_details(row, change)
        if self.issues_credit_note(row, change):
            details.append("Un avoir est émis sur son appel.")
        elif row.invoice_id and self.code == UnpaidDuesOutcome.WRITE_OFF:
            details.append(f"Le solde, {euros(row.outstanding)}, est passé en perte.")
        return details

    def get_told(self, row: Due, change: Change) -> list[str]:
        told = super().get_told(row, change)
        if row.invoice and self.issues_credit_note(row, change):
            told += self.list_call_addresses(row, row.invoice, change)
        return list(dict.fromkeys(told))

    def apply(self, row: Due, change: Change, user: User | None) -> list[dict[str, Any]]:
        return [self.settle(row, change, user)]


def get_unasked_dues(membership: Membership, change: Change) -> list[Due]:
    return [due for due in leaving.get_unprepared_dues(membership) if not is_later(due, change)]


class SettleUnaskedDues(SettlingOutcome[Membership]):
    """It prepares them at once, so that they can be called while the organisation is still a member."""

    is_dated = True

    def get_amounts(self, row: Membership, change: Change) -> list[tuple[Due, Decimal]]:
        return [(due, due.amount) for due in get_unasked_dues(row, change)]

    def get_details(self, row: Membership, change: Change) -> list[str]:
        amounts = self.get_amounts(row, change)
        details = [f"Pour {due.year} : {euros(amount)}, à appeler." for due, amount in amounts]
        return details + super().get_details(row, change)

    def get_watched_rows(self, row: Membership, change: Change) -> list[QuerySet]:
        return [Due.objects.filter(membership=row)]

    def apply(self, row: Membership, change: Change, user: User | None) -> list[dict[str, Any]]:
        years = [due.year for due in get_unasked_dues(row, change)]
        prepared = [dues.prepare_member_due(membership=row, year=year, user=user) for year in years]
        return [self.settle(due, change, user) for due in prepared]
