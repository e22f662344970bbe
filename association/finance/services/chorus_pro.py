"""Services that follow the deposit of invoices on Chorus Pro, the portal of French public buyers."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.finance.models import Invoice
from association.finance.services.invoices import lock_invoices
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User


def get_missing_references(invoice: Invoice) -> list[str]:
    """Return the French names of the references without which the buyer would reject an invoice."""
    buyer = invoice.organisation
    is_missing = {
        "n° SIRET": not invoice.siret,
        "code service": buyer and buyer.requires_service_code and not invoice.service_code,
        "n° d’engagement": buyer and buyer.requires_order_number and not invoice.order_number,
    }
    return [name for name, missing in is_missing.items() if missing]


@transaction.atomic
def record_deposit(*, invoices: Collection[Invoice], deposited_on: date, user: User | None = None) -> None:
    """Record the day on which invoices were deposited. Those that already have one keep it.

    Raises:
        BusinessRuleError: The date is in the future, or before the date of an invoice.
    """
    for invoice in lock_invoices(invoices):
        if invoice.deposited_on is None:
            _update(invoice, {"deposited_on": deposited_on}, user)


@transaction.atomic
def correct_references(
    *,
    invoice: Invoice,
    siret: str,
    service_code: str,
    order_number: str,
    deposited_on: date | None,
    user: User | None = None,
) -> None:
    """Correct the references that route an invoice, which a buyer often gives only once it has seen it.

    Names and amounts never change. Its credit notes that await deposit take the same references.

    Args:
        deposited_on: None puts the invoice back among those to deposit, after Chorus Pro has rejected it.

    Raises:
        BusinessRuleError: The date is in the future, or before the date of the invoice.
    """
    [invoice] = lock_invoices([invoice])
    check_not_for_person(invoice)
    references = {"siret": siret, "service_code": service_code, "order_number": order_number}
    _update(invoice, references | {"deposited_on": deposited_on}, user)
    for credit_note in invoice.credit_notes.filter(deposited_on=None):
        _update(credit_note, references, user)


def check_not_for_person(invoice: Invoice) -> None:
    if invoice.person_id:
        raise BusinessRuleError("Une facture au nom d’une personne ne porte pas ces références.")


def _update(invoice: Invoice, values: dict, user: User | None) -> None:
    if (day := values.get("deposited_on")) and not invoice.issued_on <= day <= today():
        raise BusinessRuleError(
            f"« {invoice} » : la date de dépôt doit être comprise entre le "
            f"{invoice.issued_on:%d/%m/%Y} et aujourd’hui."
        )
    changes = {
        name: [getattr(invoice, name), value]
        for name, value in values.items()
        if getattr(invoice, name) != value
    }
    if changes:
        Invoice.objects.filter(pk=invoice.pk).update(**values)
        audit.record(invoice, "finance.chorus_pro", user=user, changes=changes)
