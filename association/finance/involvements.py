"""What a record tells of its invoices and payments, and its line « Reste dû »."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property, lru_cache, partial
from typing import Any

from django.db.models import F, Model, OuterRef, Q, QuerySet, Subquery
from django.db.models.lookups import GreaterThan
from django.urls import reverse
from django.utils.html import format_html

from association.finance.credits import sum_credit
from association.finance.customer_accounts import Account, describe_account
from association.finance.models import Invoice, Payment
from association.finance.outcomes import KeepCredit, KeepOwed, ReaddressInvoice, WriteOffInvoice
from association.finance.querysets import (
    IS_OWED_BACK,
    WHOLE_LEDGER_PERMISSION,
    InvoiceQuerySet,
    build_credit,
    build_is_unpaid,
)
from association.finance.resending import ResendInvoice
from association.finance.rules import InvoiceState, Source
from association.involvements.asking import Asking, Link, Period
from association.involvements.columns import Total
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, PERSON_EVENTS, Change, EventKind
from association.involvements.qualifiers import Case, Cases, Choices, NumberRange
from association.involvements.registry import Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.resending import on_new_address
from association.involvements.sentences import offer_transitions
from association.organisations.involvements import BorneAddresses
from association.people.models import User
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.backoffice.link_permissions import link_if_allowed
from cms.core.dated import today
from cms.core.french import ZERO_EUROS, euros, french_date

VIEW_PERMISSION = "finance.view_invoice"
#: The events after which a customer may no longer be there to pay, or to be refunded.
CLOSING_EVENTS = frozenset({EventKind.DEATH, EventKind.LEAVING, EventKind.ABSORPTION})


def describe_owed(account: Account, scope: str = "") -> str:
    """Return in French what an account owes, and how much of it is overdue.

    Args:
        scope: The words for a part of the ledger, such as « les formations ».
    """
    text = euros(account.owed) if account.owed else "Rien"
    if scope:
        text += f" pour {scope}"
    if not account.overdue:
        return text
    if account.overdue == account.owed:
        return format_html("{} {}", text, status_tag("En retard", Tone.DANGER))
    return format_html("{} {}", text, status_tag(f"Dont {euros(account.overdue)} en retard", Tone.DANGER))


def link_to_statement(text: str, customer: Model) -> str:
    """Follow a text with the link to the statement of account of a person or an organisation."""
    url = reverse(f"invoice:{customer._meta.model_name}_account", args=[customer.pk])
    return format_html("{} · {}", text, link_if_allowed(url, "Relevé de compte"))


def describe_absorbed(body: Model, account: Account) -> str:
    return format_html("Au nom de « {} » : {}", link_to_record(body), describe_account(account))


@lru_cache(maxsize=1)
def _get_balances(day: date) -> QuerySet[Invoice]:
    """Return a queryset to filter. It is built once a day, because that takes longer than to run it."""
    return Invoice.objects.with_balance().annotate(successor_name=F("transferred_to__customer_name"))


@dataclass(frozen=True)
class Outstanding(NumberRange):
    """What is left to pay on an invoice or a due, on the day of the question."""

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        balances = super().filter(rows.model.objects.with_balance(asking.on), values, asking)
        return rows.filter(pk__in=balances.values("pk"))


def select_outstanding(asking: Asking) -> Subquery:
    return Subquery(
        Invoice.objects.with_balance(asking.on).filter(pk=OuterRef("pk")).values("outstanding_sum")
    )


def select_open(asking: Asking) -> InvoiceQuerySet:
    """Return the invoices that may have a balance on the day of a question."""
    return Invoice.objects.exclude(pk__in=Invoice.objects.paid_at_once(asking.on).values("pk"))


def build_state_filter(state: InvoiceState, asking: Asking) -> Q:
    return Q(pk__in=Invoice.objects.with_balance(asking.on).filter(state=state).values("pk"))


INVOICE_STATES = {
    "unpaid": Case("Impayée", lambda asking: Q(pk__in=select_open(asking).unpaid(asking.on).values("pk"))),
    "late": Case("En retard", lambda asking: Q(pk__in=select_open(asking).late(asking.on).values("pk"))),
    **{
        state.value: Case(str(state.label), partial(build_state_filter, state))
        for state in (InvoiceState.PARTLY, InvoiceState.PAID, InvoiceState.CREDITED, InvoiceState.WRITTEN_OFF)
    },
    "credit_note": Case("Avoir", Q(corrected_invoice__isnull=False)),
}
PAYMENT_STATES = {
    "received": Case("Encaissé", Q(refunded_payment=None, cancelled_on=None)),
    "credit": Case("Trop-perçu", lambda _: Q(GreaterThan(build_credit(Payment), 0))),
    "refund": Case("Remboursement", Q(refunded_payment__isnull=False, cancelled_on=None)),
    "cancelled": Case("Annulé", Q(cancelled_on__isnull=False)),
}


class LedgerInvolvement[Row: Model](Involvement[Row]):
    """Rows of the account of a customer. A site has its own."""

    topic = Topic.INVOICES
    person = ("person",)
    organisation = ("organisation",)
    includes_sites = False
    only_narrows = True
    line = Line.OWED

    def filter_readable(self, rows: QuerySet[Row], user: User) -> QuerySet[Row]:
        return rows.for_staff(user)  # type: ignore[attr-defined]

    def filter_by_record(self, rows: QuerySet[Row], reading: Reading) -> QuerySet[Row]:
        """Leave to an organisation the rows that name a person too, as `for_customer()` does."""
        rows = super().filter_by_record(rows, reading)
        return rows.filter(organisation=None) if reading.is_person else rows

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        (link,) = super().get_links(asking, period)
        return [replace(link, rows=link.rows.filter(organisation=None)) if asking.is_person else link]


@register
class Invoices(LedgerInvolvement[Invoice]):
    """Invoices, calls for dues and credit notes. Those that have a balance are current."""

    code = "invoice"
    label = "Factures"
    noun = "une facture"
    current_words = "à régler"
    past_values = {"state": sorted(INVOICE_STATES.keys() - {"unpaid", "late", InvoiceState.PARTLY})}
    qualifiers = (
        Cases("state", "Statut", INVOICE_STATES),
        Choices("source", "Nature", "source", Source.choices, permission=WHOLE_LEDGER_PERMISSION),
        NumberRange("total", "Montant, en euros", "total"),
        Outstanding("outstanding", "Reste dû, en euros", "outstanding_sum"),
    )
    model = Invoice
    permissions = (VIEW_PERMISSION,)
    start = "issued_on"
    position = 10
    columns = (Total("Reste dû", build_amount=select_outstanding),)
    outcomes = {
        **dict.fromkeys(CLOSING_EVENTS, (KeepOwed(), WriteOffInvoice())),
        **on_new_address(ResendInvoice()),
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)

    @cached_property
    def is_unpaid(self) -> Q:
        return build_is_unpaid(Invoice)

    def get_current_filter(self) -> Q:
        return self.is_unpaid

    def filter_current(self, rows: QuerySet[Invoice], asking: Asking) -> QuerySet[Invoice]:
        if asking.is_today:
            return rows.filter(self.is_unpaid)
        return rows.filter(INVOICE_STATES["unpaid"].build_filter(asking))

    def get_held_filter(self, change: Change) -> Q:
        """Leave the calls for dues to association.membership, which settles them when a member leaves."""
        if change.kind in CLOSING_EVENTS:
            return self.is_unpaid & ~Q(source=Source.DUES)
        return self.is_unpaid

    def prepare(self, rows: QuerySet[Invoice], reading: Reading) -> QuerySet[Invoice]:
        return _get_balances(today()).filter(pk__in=rows.values("pk"))

    def describe(self, row: Any, reading: Reading) -> Sentence:
        from association.finance.backoffice.actions import RecordPaymentView, RemindView
        from association.finance.backoffice.invoices import get_invoice_tone

        text = format_html("{} : {}", link_to_record(row), euros(row.total))
        if row.is_credit_note:
            return Sentence(text, details=[row.subject, f"Motif : {row.reason}"])
        status = status_tag(row.status_display, get_invoice_tone(row))
        details = [row.subject]
        if row.successor_name:
            details.append(f"Solde repris par « {row.successor_name} »")
        if not row.outstanding:
            return Sentence(text, details, status)
        balance = f"Reste {euros(row.outstanding)}, à payer {row.deadline_display}"
        if row.reminded_on:
            balance += f" · dernière relance le {french_date(row.reminded_on)}"
        actions = offer_transitions("invoice", row, [RecordPaymentView, RemindView], reading)
        return Sentence(text, [*details, balance], status, actions)

    def summarise(self, rows: Sequence[Invoice], reading: Reading) -> list[str]:
        record = reading.record
        ledger = Account.for_finance_staff(reading.user)
        account = ledger.for_person(record) if reading.is_person else ledger.for_organisation(record)
        account.unpaid = list(rows)
        scope = "" if reading.user.has_perm(WHOLE_LEDGER_PERMISSION) else "les formations"
        items = [link_to_statement(describe_owed(account, scope), record)]
        if not reading.is_person:
            for body, part in ledger.get_absorbed_accounts(record).items():
                items.append(link_to_statement(describe_absorbed(body, part), body))
            if record.parent_id:
                entity = link_to_record(record.parent, "entité juridique")
                items.append(format_html("Pour ce site seul : voir aussi son {}", entity))
        return items


@register
class InvoiceAddresses(BorneAddresses[Invoice]):
    """The unpaid invoices whose reminders go to a person's address, whoever their customer is."""

    code = "invoice_address"
    label = "Factures envoyées à son adresse"
    noun = "une facture envoyée à son adresse"
    model = Invoice
    permissions = (VIEW_PERMISSION,)
    topic = Topic.INVOICES
    position = 15
    outcomes = dict.fromkeys(MOVES | DEPARTURES | {EventKind.EMAIL}, (ReaddressInvoice(),))
    unaffected_by = PERSON_EVENTS - outcomes.keys()

    def filter_readable(self, rows: QuerySet[Invoice], user: User) -> QuerySet[Invoice]:
        return rows.for_staff(user)  # type: ignore[attr-defined]

    def get_held_filter(self, change: Change) -> Q:
        return super().get_held_filter(change) & build_is_unpaid(Invoice)

    def describe(self, row: Invoice, reading: Reading) -> Sentence:
        return Sentence(format_html("{} : {}", link_to_record(row), row.customer_name), [row.email])


@register
class Payments(LedgerInvolvement[Payment]):
    """Payments and refunds. A credit is current, and so is a refund whose payment was cancelled since."""

    code = "payment"
    label = "Paiements"
    noun = "un paiement"
    can_be_current = False  # The state « Trop-perçu » says it better.
    qualifiers = (
        Cases("state", "Statut", PAYMENT_STATES, default=("received",), default_words="encaissé"),
        Choices("means", "Moyen de paiement", "means", Payment.Means.choices),
        NumberRange("amount", "Montant, en euros", "amount"),
    )
    model = Payment
    permissions = (VIEW_PERMISSION, "finance.view_payment")
    start = "received_on"
    position = 20
    outcomes = dict.fromkeys(CLOSING_EVENTS, (KeepCredit(),))
    unaffected_by = ALL_EVENTS - CLOSING_EVENTS

    @cached_property
    def is_unsettled(self) -> Q:
        return Q(GreaterThan(build_credit(Payment), 0)) | IS_OWED_BACK

    def get_current_filter(self) -> Q:
        return self.is_unsettled

    def prepare(self, rows: QuerySet[Payment], reading: Reading) -> QuerySet[Payment]:
        return rows.with_credit().annotate(is_owed_back=IS_OWED_BACK)  # type: ignore[attr-defined]

    def describe(self, row: Any, reading: Reading) -> Sentence:
        from association.finance.backoffice.actions import AllocateView, RefundView

        text = format_html("{} : {}", link_to_record(row), euros(row.amount))
        details = [row.get_means_display()]
        if row.cancelled_on:
            details.append(f"Annulé le {french_date(row.cancelled_on)} : {row.cancellation_reason}")
            return Sentence(text, details, status_tag(row.status_display, Tone.NEUTRAL))
        if row.is_owed_back:
            details.append("Le paiement remboursé a été annulé depuis.")
            return Sentence(text, details, status_tag("À récupérer", Tone.WARNING))
        if not row.credit:
            return Sentence(text, details)
        status = status_tag(f"Trop-perçu de {euros(row.credit)}", Tone.WARNING)
        actions = offer_transitions("payment", row, [AllocateView, RefundView], reading)
        return Sentence(text, details, status, actions)

    def summarise(self, rows: Sequence[Payment], reading: Reading) -> list[str]:
        items = []
        if owed_back := sum((row.amount for row in rows if row.is_refund), ZERO_EUROS):
            items.append(f"Remboursement à récupérer : {euros(owed_back)}")
        if credit := sum_credit(rows):
            items.append(f"Trop-perçu : {euros(credit)}")
        return items
