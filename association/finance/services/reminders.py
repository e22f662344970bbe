"""Services that remind customers of overdue invoices, and say which reminders would be unfair."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction

from association.finance.bank import rules as bank_rules
from association.finance.bank.services import match_lines
from association.finance.models import BankLine, FinanceSettings, Invoice, Payment
from association.finance.recipients import find_invoice_addresses, format_billing_address, get_invoice_emails
from association.finance.rules import InvoiceState
from association.finance.services.invoices import lock_invoices
from association.finance.services.sending import NO_ADDRESS, check_payment_instructions, queue_invoice_email
from association.organisations.models import Organisation
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import ZERO_EUROS, euros, format_count
from cms.reminders import can_remind

if TYPE_CHECKING:
    from association.people.models import User

IMPORTED_DOUBT = (
    "Appel importé : vérifiez qu’il a été envoyé et qu’il reste dû. La relance ne cite ni numéro ni échéance."
)
IMPORTED_PUBLIC_DOUBT = (
    f"{IMPORTED_DOUBT} S’il n’a pas été déposé sur Chorus Pro, cet établissement public ne peut pas le "
    "payer : cliquez sur « Refaire l’appel », sur la fiche de la cotisation."
)


@dataclass(frozen=True)
class Reminder:
    """An overdue invoice, as the person who sends reminders must see it.

    Attributes:
        recipients: The address that would be written to and those in copy, or "".
        doubt: Why the customer may be unable to pay, or may have paid. The user decides.
        refusal: Why it cannot be reminded today.
    """

    invoice: Invoice
    recipients: str
    doubt: str
    refusal: str


def prepare_reminders(invoices: Sequence[Invoice]) -> list[Reminder]:
    """Describe overdue invoices, loaded by `with_balance()`, with what the bank and the ledger know."""
    settings = FinanceSettings.current()
    bank_doubts = _get_bank_doubts(invoices)
    in_credit = {payment.customer_key for payment in Payment.objects.unallocated()}
    reminders = []
    for invoice, (email, copied) in zip(invoices, find_invoice_addresses(invoices), strict=True):
        doubts = []
        if invoice.pk in bank_doubts:
            doubts.append(bank_doubts[invoice.pk])
        if invoice.refund_to_explain:
            doubts.append("Un remboursement par carte reste à expliquer.")
        if invoice.is_imported:
            doubts.append(IMPORTED_PUBLIC_DOUBT if _is_public(invoice) else IMPORTED_DOUBT)
        if invoice.customer_key in in_credit:
            doubts.append("Ce client a un trop-perçu, à affecter ou à rembourser.")
        refusal = get_refusal(_check_delay, invoice, today(), settings) if email else NO_ADDRESS
        recipients = format_billing_address(email, copied)
        reminders.append(Reminder(invoice, recipients, " ".join(doubts), refusal))
    return reminders


def _is_public(invoice: Invoice) -> bool:
    return invoice.organisation is not None and invoice.organisation.sector == Organisation.Sector.PUBLIC


def _get_bank_doubts(invoices: Sequence[Invoice]) -> dict[int, str]:
    """Return, by primary key of invoice, a sentence about a credit that is not reconciled and may pay it."""
    lines = list(BankLine.objects.credits().pending().order_by("booked_on", "pk"))
    by_amount = _index_by_payable_amount(invoices) if lines else {}
    named = {}
    unnamed = {}
    for line, match in zip(lines, match_lines(lines), strict=True):
        day = f"{line.booked_on:%d/%m/%Y}"
        likely = _get_likely_invoices(line, match)
        for candidate in likely:
            named[candidate.pk] = f"Un paiement du {day} attend dans le rapprochement bancaire."
        if likely or match.is_exact or match.payout:
            continue
        for invoice in by_amount.get(line.remainder, ()):
            if invoice.issued_on <= line.booked_on:
                unnamed[invoice.pk] = (
                    f"Un encaissement de {euros(line.remainder)} du {day}, dont le payeur est inconnu, "
                    "attend dans le rapprochement bancaire."
                )
    return unnamed | named


def _index_by_payable_amount(invoices: Sequence[Invoice]) -> dict[Decimal, list[Invoice]]:
    """Return the invoices that each amount would settle: one alone, or all those of a customer."""
    by_amount = defaultdict(list)
    by_customer = defaultdict(list)
    for invoice in invoices:
        by_amount[invoice.outstanding].append(invoice)
        by_customer[invoice.customer_key].append(invoice)
    for debts in by_customer.values():
        if len(debts) > 1:
            by_amount[sum((invoice.outstanding for invoice in debts), ZERO_EUROS)] += debts
    return by_amount


def _get_likely_invoices(line: BankLine, match: bank_rules.Match) -> list[bank_rules.Candidate]:
    """Return the proposed invoices whose number or customer a credit names. An equal amount is not enough."""
    if not match.suggestions or any(candidate.is_payment for candidate in match.suggestions[0]):
        return []
    if match.is_exact or match.has_number:
        return list(match.suggestions[0])
    words = bank_rules.get_words(line.label)
    likely = []
    for suggestion in match.suggestions:
        has_amount = bank_rules.get_total(suggestion) == line.remainder
        for candidate in suggestion:
            is_similar = has_amount and candidate.count_shared_words(words) > 0
            if not candidate.is_payment and (is_similar or candidate.is_named_in(words)):
                likely.append(candidate)
    return likely


@transaction.atomic
def send_reminders(*, invoices: Iterable[Invoice], on: date | None = None, user: User | None = None) -> int:
    """E-mail each debtor one reminder of its overdue invoices, and return the number of e-mails.

    An invoice that has an address of its own is reminded there, and does not reveal the others.

    Raises:
        BusinessRuleError: The network has not said how to pay, or an invoice is not overdue, was reminded too
            recently or has no address. Nothing is then sent.
    """
    on = on or today()
    settings = FinanceSettings.current()
    check_payment_instructions()
    keys = [invoice.pk for invoice in lock_invoices(invoices)]
    rows = Invoice.objects.with_balance(on).filter(pk__in=keys).select_related("organisation", "person")
    locked = list(rows.order_by("deadline", "pk"))
    by_debtor: dict[tuple, list[Invoice]] = {}
    for invoice, email in zip(locked, get_invoice_emails(locked), strict=True):
        check_late(invoice)
        _check_delay(invoice, on, settings)
        if not email:
            raise BusinessRuleError(f"{invoice.number} : {NO_ADDRESS}")
        by_debtor.setdefault((invoice.customer_key, email.casefold()), []).append(invoice)
    for debts in by_debtor.values():
        template = "reminder" if len(debts) == 1 else "grouped_reminder"
        queue_invoice_email(debts, kind="reminder", template=template)
    for invoice in locked:
        audit.record(invoice, "finance.remind", user=user, changes={"reminded_on": [invoice.reminded_on, on]})
    Invoice.objects.filter(pk__in=keys).update(reminded_on=on)
    return len(by_debtor)


def get_invoices_to_remind() -> list[Invoice]:
    """Return the overdue invoices that have had no recent reminder, the oldest first."""
    settings = FinanceSettings.current()
    late = Invoice.objects.late().order_by("deadline", "pk")
    return [invoice for invoice in late if not get_refusal(_check_delay, invoice, today(), settings)]


def check_late(invoice: Invoice) -> None:
    """Raise BusinessRuleError unless an invoice is overdue."""
    if invoice.state != InvoiceState.LATE:
        raise BusinessRuleError(f"« {invoice} » n’est pas en retard.")


def _check_delay(invoice: Invoice, on: date, settings: FinanceSettings) -> None:
    if not can_remind(invoice.reminded_on, on, min_days=max(settings.reminder_days, 1)):
        raise BusinessRuleError(
            f"Une relance a été envoyée le {invoice.reminded_on:%d/%m/%Y} : le délai entre deux relances est "
            f"de {format_count(settings.reminder_days, 'jour')}."
        )
