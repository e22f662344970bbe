"""What cancelling some seats would credit and refund, to be read before confirming."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal
from typing import TYPE_CHECKING

from association.finance.models import Invoice, InvoiceLine
from cms.core.french import ZERO_EUROS, elide, euros

if TYPE_CHECKING:
    from training.registration.models import Registration


@dataclass(frozen=True)
class PlannedCredit:
    """One of the credit notes that `credit_seats()` would issue. The amounts are in euros."""

    invoice: Invoice
    amount: Decimal

    @property
    def refund(self) -> Decimal:
        """The part that is already paid, and so becomes a refund to make."""
        unpaid = self.invoice.outstanding + self.invoice.written_off
        return max(self.amount - unpaid, ZERO_EUROS)

    def __str__(self) -> str:
        customer = elide("à", self.invoice.customer_name)
        refund = f"{euros(self.refund)} seront à rembourser" if self.refund else "rien n’est à rembourser"
        return f"Un avoir de {euros(self.amount)} est adressé {customer} ({self.invoice}) : {refund}."


def plan_credits(registrations: Iterable[Registration]) -> list[PlannedCredit]:
    """Return one credit for each invoice that still charges some of the seats."""
    amounts: dict[int, Decimal] = defaultdict(Decimal)
    for line in InvoiceLine.objects.uncredited().filter(seat__registration__in=registrations, total__gt=0):
        amounts[line.invoice_id] += line.remainder
    invoices = Invoice.objects.filter(pk__in=amounts).with_balance().order_by("pk")
    return [PlannedCredit(invoice, amounts[invoice.pk]) for invoice in invoices]
