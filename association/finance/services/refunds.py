"""Services by which staff explain a refund that was made at HelloAsso before any credit note.

Until they do, its invoice is owed again in the books, but its customer is not asked to pay. Any credit note
explains a refund up to its own amount.
"""

from __future__ import annotations

from collections.abc import Collection
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction

from association.finance.models import Invoice, InvoiceLine
from association.finance.rules import spread
from association.finance.services.invoices import check_unchanged, issue_credit_note, lock_invoices
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS

if TYPE_CHECKING:
    from association.people.models import User


def check_has_refund_to_explain(invoice: Invoice) -> None:
    """Raise BusinessRuleError unless an invoice, loaded by `with_balance()`, has such a refund."""
    if not invoice.refund_to_explain:
        raise BusinessRuleError(f"« {invoice} » : aucun remboursement n’est à expliquer.")


def lock_refunded_invoice(invoice: Invoice, seen: Decimal | None) -> Invoice:
    """Lock an invoice and return it, if its refund to explain is still the one that the user has seen."""
    [invoice] = lock_invoices([invoice])
    check_has_refund_to_explain(invoice)
    check_unchanged(seen, invoice.refund_to_explain)
    return invoice


@transaction.atomic
def credit_refund(
    *, invoice: Invoice, lines: Collection[InvoiceLine], seen: Decimal | None = None, user: User | None = None
) -> Invoice:
    """Take a refund off some lines of its invoice, in their order, and return the credit note.

    What exceeds these lines stays to explain.

    Args:
        seen: The refund to explain, as the form showed it. See `check_unchanged()`.
    """
    invoice = lock_refunded_invoice(invoice, seen)
    chosen = list(invoice.lines.uncredited().filter(pk__in=[line.pk for line in lines]).order_by("pk"))
    shares = spread(invoice.refund_to_explain, (line.remainder for line in chosen))
    amounts = {line.pk: share for line, share in zip(chosen, shares, strict=True)}
    return issue_credit_note(
        invoice=invoice, reason="Remboursement par carte", line_amounts=amounts, in_background=True, user=user
    )


@transaction.atomic
def keep_refund_owed(*, invoice: Invoice, seen: Decimal | None = None, user: User | None = None) -> None:
    """Record that the customer must pay a refunded sum again, for instance by other means."""
    invoice = lock_refunded_invoice(invoice, seen)
    changes: dict[str, list] = {"amount": [None, invoice.refund_to_explain]}
    invoice.unexplained_refund = ZERO_EUROS
    invoice.save(update_fields=["unexplained_refund"])
    audit.record(invoice, "finance.keep_refund_owed", user=user, changes=changes)
