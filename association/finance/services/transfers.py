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
    If a payment of those has been returned since, their balance is transferred too.

    Args:
        reason: It is printed on the credit note.

    Raises:
        BusinessRuleError: Nothing is outstanding.
    """
    invoices = lock_invoices([invoice, *invoice.earlier_invoices.all()])
    check_unpaid(max(invoices, key=lambda row: row.outstanding))
    lines = []
    for row in invoices:
        if row.outstanding:
            issue_credit_note(
                invoice=row, amount=row.outstanding, reason=reason, send=sends_credit_note, user=user
            )
            description = f"Solde dû par « {row.customer_name} » ({row.name_for_customer})"
            lines.append(InvoiceLine(label=subject, description=description, total=row.outstanding))
    successor = issue_invoice(
        customer=customer,
        source=invoice.source,
        subject=subject,
        lines=lines,
        vat_regime=invoice.vat_regime,
        due_on=due_on,
        income_year=invoice.income_year,
        user=user,
    )
    Invoice.objects.filter(Q(pk=invoice.pk) | Q(transferred_to=invoice)).update(transferred_to=successor)
    return successor
