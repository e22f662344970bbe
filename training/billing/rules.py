"""Billing rules for proration and the kinds of document."""

from __future__ import annotations

from decimal import Decimal

from django.db.models import TextChoices

from cms.core.french import round_to_cents
from training.registration.rules.lifecycle import State


def prorate(price: Decimal, attended_hours: Decimal, session_hours: Decimal) -> Decimal:
    """Return the share of a price that is due for the hours attended, in euros, to the cent.

    Quotes and agreements promise that only what was attended is invoiced (Code du travail, L6354-1).
    """
    if attended_hours >= session_hours:
        return price
    return round_to_cents(price * attended_hours / session_hours)


class BillingDocumentKind(TextChoices):
    QUOTE = "quote", "Devis"
    AGREEMENT = "agreement", "Convention"
    INVOICE = "invoice", "Facture"


#: The registration states that each kind of document can list. A quote can be requested before the seat is
#: confirmed. An agreement requires a confirmed seat, and can still be issued after the session if it was
#: forgotten. Only attendees are invoiced, except at a flat price: see `Fee.can_be_listed_on()`.
ELIGIBLE_STATES_BY_KIND: dict[str, frozenset[State]] = {
    BillingDocumentKind.QUOTE: State.upcoming(),
    BillingDocumentKind.AGREEMENT: frozenset({State.CONFIRMED, State.ATTENDED}),
    BillingDocumentKind.INVOICE: frozenset({State.ATTENDED}),
}


def get_document_label(kind: str, payer_kind: str) -> str:
    """Return the French name of a document. Whoever pays for themselves signs a contract (L6353-3)."""
    is_contract = kind == BillingDocumentKind.AGREEMENT and payer_kind == "person"
    return "Contrat" if is_contract else BillingDocumentKind(kind).label
