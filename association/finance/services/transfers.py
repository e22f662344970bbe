"""The service that gives the balance of an invoice to another customer."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q

from association.finance.models import Invoice, InvoiceLine
from association.finance.services.invoices import (
    Customer,
    check_unpaid,
    issue_credit_note,
    issue_invoice,
    lock_invoices,
)

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def transfer_balance(
    *,
    invoice: Invoice,
    customer: Customer,
    subject: str,
    reason: str,
    due_on: date | None = None,
    sends_credit_note: bool = True,
    user: User | None = None,
) -> Invoice:
    """Cancel what is left to pay on an invoice, and return the new invoice that asks it of a customer.

    The payments stay on the first invoice. It points at the new one, and so do those that it had taken over.

    Args:
        reason: It is printed on the credit note.

    Raises:
        BusinessRuleError: Nothing is outstanding.
    """
    [invoice] = lock_invoices([invoice])
    check_unpaid(invoice)
    issue_credit_note(
        invoice=invoice, amount=invoice.outstanding, reason=reason, send=sends_credit_note, user=user
    )
    description = f"Solde dû par « {invoice.customer_name} » ({invoice.name_for_customer})"
    successor = issue_invoice(
        customer=customer,
        source=invoice.source,
        subject=subject,
        lines=[InvoiceLine(label=subject, description=description, total=invoice.outstanding)],
        vat_regime=invoice.vat_regime,
        due_on=due_on,
        income_year=invoice.income_year,
        user=user,
    )
    Invoice.objects.filter(Q(pk=invoice.pk) | Q(transferred_to=invoice)).update(transferred_to=successor)
    return successor
