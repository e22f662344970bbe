"""Services that follow the deposit of invoices on Chorus Pro, the portal of French public buyers."""

from __future__ import annotations

import io
import zipfile
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet

from association.finance.document_kinds import INVOICE
from association.finance.documents import render_invoice
from association.finance.factur_x import Variant
from association.finance.journal.models import FinancialYear, JournalLine
from association.finance.journal.posting import get_customer_code
from association.finance.models import FinanceSettings, Invoice
from association.finance.rules import MAX_ORDER_NUMBER_LENGTH
from association.finance.services.invoices import Customer, lock_invoices
from association.organisations.models import Organisation
from association.organisations.services.contacts import set_billing_email
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.models import AuditEntry
from cms.documents.services import add_version, describe_replacement, store_document

if TYPE_CHECKING:
    from association.people.models import User


#: The fields of an invoice that route it to its buyer. The organisation has fields of the same names.
REFERENCES = ("siret", "service_code", "order_number")
#: The files of a batch are rendered during one request.
MAX_BATCH_SIZE = 100


def get_missing_references(invoice: Invoice | Customer) -> list[str]:
    """Return the French names of the references without which the buyer would reject an invoice."""
    buyer = invoice.organisation
    missing = []
    if isinstance(invoice, Invoice) and not invoice.seller["siret"]:
        missing.append("SIRET du réseau")
    if not invoice.siret:
        missing.append("n° SIRET")
    if buyer and buyer.requires_service_code and not invoice.service_code:
        missing.append("code service")
    if buyer and buyer.requires_order_number and not invoice.order_number:
        missing.append("n° d’engagement")
    if len(invoice.order_number) > MAX_ORDER_NUMBER_LENGTH:
        missing.append(f"n° d’engagement de {MAX_ORDER_NUMBER_LENGTH} caractères au plus")
    return missing


def get_missing_details(organisation: Organisation, dues_year: int | None = None) -> list[str]:
    """Return the French names of what to complete for an organisation's next invoice to be accepted.

    Args:
        dues_year: The year, if that invoice is a call for dues.
    """
    missing = get_missing_references(Customer.from_organisation(organisation, dues_year))
    # The SIRET of a public body would have given its sector.
    if organisation.sector == Organisation.Sector.UNKNOWN and not organisation.siret:
        return ["secteur", *missing]
    if organisation.sector == Organisation.Sector.PUBLIC:
        return missing
    return []


def get_customers_of_unknown_sector() -> QuerySet[Organisation]:
    """Return the members and debtors that may await their invoices on Chorus Pro without our knowing."""
    debtors = Invoice.objects.unpaid().order_by().values("organisation")
    members = Organisation.objects.members().order_by().values("pk")
    return Organisation.objects.filter(
        Q(pk__in=debtors) | Q(pk__in=members), sector=Organisation.Sector.UNKNOWN, siret=None
    )


@transaction.atomic
def update_customer(
    *, organisation: Organisation, values: Mapping[str, object], user: User | None = None
) -> None:
    """Save billing details of an organisation, and give its invoices to deposit the references they lack."""
    organisation = lock_record(organisation)
    if changes := _get_changes(organisation, values):
        for name, (_, value) in changes.items():
            if name == "billing_email":
                set_billing_email(organisation=organisation, email=value)
            else:
                setattr(organisation, name, value)
        # The next import of FINESS must not undo a correction.
        protected = changes.keys() & {"sector", "siret"}
        organisation.manual_fields = sorted({*organisation.manual_fields, *protected})
        organisation.save()
        audit.record(organisation, "wagtail.edit", user=user, changes=changes)
    complete_references(invoices=organisation.invoices.to_deposit(), user=user)


def get_known_references(invoice: Invoice) -> dict[str, str]:
    """Return the references that an invoice lacks and that its organisation now has."""
    if invoice.organisation is None:
        return {}
    customer = Customer.from_organisation(invoice.organisation, dues_year=get_dues_year(invoice))
    known = {name: getattr(customer, name) for name in REFERENCES}
    return {name: value for name, value in known.items() if value and not getattr(invoice, name)}


def get_dues_year(invoice: Invoice) -> int | None:
    """Return the year of the dues that an invoice calls or credits, or None for any other document.

    The dues that a merger transfers were ordered by the absorbed organisation, so they have no year here.
    """
    due = getattr(invoice.corrected_invoice or invoice, "due", None)
    return due.year if due and not due.transferred_to else None


def can_complete(invoice: Invoice) -> bool:
    """Return whether an invoice may take its organisation's references without a person choosing them.

    It may not in a closed year, nor if it may have been issued to another entity, merged since.
    """
    if invoice.issued_on.year <= FinancialYear.get_last_closed():
        return False
    if invoice.siret and invoice.organisation and invoice.organisation.siret:
        return invoice.siret[:9] == invoice.organisation.siret[:9]
    lines = JournalLine.objects.filter(entry__reference=invoice.number, role="customer")
    return not lines.exclude(customer_code=get_customer_code(invoice)).exists()


@transaction.atomic
def complete_references(*, invoices: Iterable[Invoice], user: User | None = None) -> None:
    """Give invoices the references that they lack and that are now known, the network's SIRET included."""
    for invoice in filter(can_complete, lock_invoices(invoices)):
        _replace_references(invoice, get_known_references(invoice), user)


def build_batch(invoices: Collection[Invoice]) -> bytes:
    """Return the ZIP file that the portal takes as a batch: one Factur-X for each document, and no folder.

    Raises:
        BusinessRuleError: There are too many documents, or one lacks a reference or is not a Factur-X.
    """
    if len(invoices) > MAX_BATCH_SIZE:
        raise BusinessRuleError(f"Un lot compte {MAX_BATCH_SIZE} documents au plus : décochez les autres.")
    if incomplete := [invoice.number for invoice in invoices if get_missing_references(invoice)]:
        raise BusinessRuleError(
            f"Chorus Pro rejetterait ce lot : il manque des références à {', '.join(incomplete)}. "
            "Complétez ces documents, ou décochez-les."
        )
    if plain := [invoice.number for invoice in invoices if not invoice.is_factur_x]:
        raise BusinessRuleError(
            f"Décochez {', '.join(plain)} : l’avoir sur un appel importé se dépose à l’unité, en PDF simple."
        )
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as archive:
        for invoice in invoices:
            archive.writestr(f"{invoice.number}.pdf", render_invoice(invoice, Variant.CHORUS_PRO))
    return content.getvalue()


@transaction.atomic
def record_deposit(*, invoices: Collection[Invoice], deposited_on: date, user: User | None = None) -> None:
    """Record the day on which invoices were deposited, which ends a rejection. Those that have one keep it.

    Raises:
        BusinessRuleError: The date is in the future, or before the date of an invoice.
    """
    for invoice in lock_invoices(invoices):
        if invoice.deposited_on is None:
            _set_deposit_date(invoice, deposited_on, user)


@transaction.atomic
def correct_deposit_date(*, invoice: Invoice, deposited_on: date | None, user: User | None = None) -> None:
    """Change the day of a deposit or, with None, undo a deposit that was recorded by mistake.

    Raises:
        BusinessRuleError: The date is in the future, or before the date of the invoice.
    """
    [invoice] = lock_invoices([invoice])
    _set_deposit_date(invoice, deposited_on, user)


@transaction.atomic
def record_rejection(*, invoice: Invoice, reason: str, user: User | None = None) -> None:
    """Record that the portal or the buyer has sent a document back. It is then to deposit again.

    Raises:
        BusinessRuleError: The document is not deposited, or is paid.
    """
    [invoice] = lock_invoices([invoice])
    check_deposited(invoice)
    values = {"deposited_on": None, "rejected_on": today(), "rejection_reason": reason}
    Invoice.objects.filter(pk=invoice.pk).update(**values)
    audit.record(invoice, "finance.reject", user=user, changes=_get_changes(invoice, values))


def get_corrected_since_rejection(invoices: Iterable[Invoice]) -> list[Invoice]:
    """Return the rejected documents, among some, whose references have changed since their rejection."""
    rejected = {str(invoice.pk): invoice for invoice in invoices if invoice.rejected_on}
    entries = AuditEntry.objects.get_for_model(Invoice).filter(
        object_id__in=rejected, action__in=["finance.reject", "finance.chorus_pro"]
    )
    last_actions = dict(entries.order_by("pk").values_list("object_id", "action"))
    return [rejected[key] for key, action in last_actions.items() if action != "finance.reject"]


@transaction.atomic
def correct_references(
    *,
    invoice: Invoice,
    siret: str | None = None,
    service_code: str | None = None,
    order_number: str | None = None,
    user: User | None = None,
) -> None:
    """Correct the references that route an invoice, which a buyer often gives only once it has seen it.

    A reference that is None stays as it is. Names, amounts and the deposit never change, and the former PDF
    is kept. Its credit notes that await deposit take the same references.

    Args:
        user: None when the buyer gives them by a personal link.

    Raises:
        BusinessRuleError: The invoice is made out to a person, or the SIRET is that of another legal entity.
    """
    [invoice] = lock_invoices([invoice])
    check_not_for_person(invoice)
    if siret is not None and not siret.startswith(invoice.siret[:9]):
        raise BusinessRuleError(
            f"Le SIRET doit commencer par le SIREN du client, {invoice.siret[:9]}. Pour facturer une autre "
            "entité, annulez ce document par un avoir, puis établissez une nouvelle facture."
        )
    given = {"siret": siret, "service_code": service_code, "order_number": order_number}
    references = {name: value for name, value in given.items() if value is not None}
    for document in lock_invoices([invoice, *invoice.credit_notes.filter(deposited_on=None)]):
        _replace_references(document, references, user)


def check_deposited(invoice: Invoice) -> None:
    """Raise BusinessRuleError unless a document is deposited and not paid. It needs `with_balance()`."""
    if invoice.deposited_on is None:
        raise BusinessRuleError(f"Le document {invoice.number} n’est pas noté comme déposé sur Chorus Pro.")
    if invoice.paid and not invoice.outstanding:
        raise BusinessRuleError(f"Le document {invoice.number} est déjà payé.")


def check_not_for_person(invoice: Invoice) -> None:
    """Raise BusinessRuleError if an invoice is made out to a person, who has no such references."""
    if invoice.person_id:
        raise BusinessRuleError("Une facture au nom d’une personne ne porte pas ces références.")


def _set_deposit_date(invoice: Invoice, day: date | None, user: User | None) -> None:
    if day and not invoice.issued_on <= day <= today():
        raise BusinessRuleError(
            f"« {invoice} » : la date de dépôt doit être comprise entre le "
            f"{invoice.issued_on:%d/%m/%Y} et aujourd’hui."
        )
    values: dict[str, object] = {"deposited_on": day}
    if day:
        values |= {"rejected_on": None, "rejection_reason": ""}
    if changes := _get_changes(invoice, values):
        Invoice.objects.filter(pk=invoice.pk).update(**values)
        audit.record(invoice, "finance.chorus_pro", user=user, changes=changes)


def _replace_references(invoice: Invoice, references: Mapping[str, str], user: User | None) -> None:
    """Change the references of a locked invoice and store its new PDF. The former one is kept."""
    seller = invoice.seller | {"siret": invoice.seller["siret"] or FinanceSettings.current().siret}
    changes = _get_changes(invoice, references)
    if seller != invoice.seller:
        changes["seller_siret"] = ["", seller["siret"]]
    if changes:
        former = store_document(kind=INVOICE, record=invoice)
        Invoice.objects.filter(pk=invoice.pk).update(seller=seller, **references)
        content = render_invoice(Invoice.objects.get(pk=invoice.pk), replacement=describe_replacement(former))
        add_version(kind=INVOICE, record=invoice, content=content, reason="Références corrigées")
        audit.record(invoice, "finance.chorus_pro", user=user, changes=changes)


def _get_changes(record: object, values: Mapping[str, object]) -> dict[str, list]:
    """Return {field name: [old value, new value]} for the values that differ."""
    changes = {}
    for name, new_value in values.items():
        old_value = getattr(record, name)
        if old_value != new_value:
            changes[name] = [old_value, new_value]
    return changes
