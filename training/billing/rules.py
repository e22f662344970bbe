"""Billing rules for VAT, proration, invoice balances and kinds of document."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from django.db.models import TextChoices

from cms.core.french import ONE_CENT, ZERO_EUROS, round_to_cents
from training.registration.rules.lifecycle import State

# Amounts and VAT. In every line and every sum, net + VAT = total, to the cent.


class VatRegime(TextChoices):
    """The VAT regime of the network's training courses, which its invoices must state."""

    EXEMPT = "exempt", "Exonérée : formation professionnelle (CGI, art. 261-4-4° a)"
    SMALL = "small", "Non applicable : franchise en base (CGI, art. 293 B)"
    FULL = "full", "20 %"


VAT_RATES = {VatRegime.EXEMPT: Decimal(0), VatRegime.SMALL: Decimal(0), VatRegime.FULL: Decimal("0.20")}
VAT_LEGAL_NOTICES = {
    VatRegime.EXEMPT: "TVA non applicable : formation professionnelle exonérée, art. 261-4-4° a du CGI.",
    VatRegime.SMALL: "TVA non applicable, art. 293 B du CGI.",
    VatRegime.FULL: "",
}


@dataclass(frozen=True)
class TaxedAmount:
    """An amount split into net and VAT, in euros, to the cent."""

    net: Decimal = ZERO_EUROS
    vat: Decimal = ZERO_EUROS

    @property
    def total(self) -> Decimal:
        return self.net + self.vat

    def __add__(self, other: TaxedAmount) -> TaxedAmount:
        return TaxedAmount(self.net + other.net, self.vat + other.vat)


def split_vat(price: Decimal, vat: VatRegime) -> TaxedAmount:
    """Split a price into its net amount and its VAT. Prices are always displayed and paid VAT included."""
    net = round_to_cents(price / (1 + VAT_RATES[vat]))
    return TaxedAmount(net, round_to_cents(price) - net)


def sum_amounts(amounts: Iterable[TaxedAmount]) -> TaxedAmount:
    """Add up the net amounts and the VAT separately. VAT is never recomputed from the total."""
    return sum(amounts, TaxedAmount())


def prorate(price: Decimal, attended_hours: Decimal, session_hours: Decimal) -> Decimal:
    """Return the share of a price that is due for the hours attended, in euros, to the cent.

    Quotes and agreements promise that only what was attended is invoiced (Code du travail, L6354-1).
    """
    return (
        price if attended_hours >= session_hours else round_to_cents(price * attended_hours / session_hours)
    )


# The state of an invoice, which is computed from its payments and credit notes and never stored.


class InvoiceState(TextChoices):
    TO_PAY = "to_pay", "À payer"
    PARTLY = "partly", "Payée en partie"
    LATE = "late", "En retard"
    PAID = "paid", "Payée"
    CREDITED = "credited", "Annulée par un avoir"
    TO_REFUND = "to_refund", "À rembourser"


@dataclass(frozen=True)
class InvoiceBalance:
    """The balance of an invoice. Amounts are in euros, to the cent, and `due_on` is the last day to pay."""

    total: Decimal
    credited: Decimal = ZERO_EUROS
    paid: Decimal = ZERO_EUROS
    due_on: date | None = None

    @property
    def outstanding(self) -> Decimal:
        """Return the amount still to be paid. A negative amount is owed to the payer."""
        return self.total - self.credited - self.paid

    def state(self, on: date) -> InvoiceState:
        if self.outstanding < 0:
            return InvoiceState.TO_REFUND
        if self.outstanding == 0:
            return InvoiceState.PAID if self.paid else InvoiceState.CREDITED
        if self.due_on is not None and on > self.due_on:
            return InvoiceState.LATE
        return InvoiceState.PARTLY if self.paid else InvoiceState.TO_PAY


def is_valid_payment_amount(balance: InvoiceBalance, amount: Decimal) -> bool:
    """Return whether a payment is in whole cents, greater than zero and at most the outstanding amount."""
    return amount == amount.quantize(ONE_CENT) and 0 < amount <= balance.outstanding


# The kinds of billing document and the registrations that each one can list.


class BillingDocumentKind(TextChoices):
    QUOTE = "quote", "Devis"
    AGREEMENT = "agreement", "Convention"
    INVOICE = "invoice", "Facture"
    CREDIT = "credit", "Avoir"


#: The first character of the document number.
NUMBER_PREFIXES = {
    BillingDocumentKind.QUOTE: "D",
    BillingDocumentKind.AGREEMENT: "C",
    BillingDocumentKind.INVOICE: "F",
    BillingDocumentKind.CREDIT: "A",
}
#: The registration states that each kind of document can list. A quote can be requested before the seat is
#: confirmed. An agreement requires a confirmed seat, and can still be issued after the session if it was
#: forgotten. Only attendees are invoiced.
ELIGIBLE_STATES_BY_KIND: dict[str, frozenset[State]] = {
    BillingDocumentKind.QUOTE: State.upcoming(),
    BillingDocumentKind.AGREEMENT: frozenset({State.CONFIRMED, State.ATTENDED}),
    BillingDocumentKind.INVOICE: frozenset({State.ATTENDED}),
}
