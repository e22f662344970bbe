"""Billing information for a session's detail page, its list of trainees and a registration's detail page."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import reverse

from association.finance.models import Invoice, InvoiceLine
from association.finance.rules import InvoiceState
from association.finance.services.invoices import check_can_invoice
from cms.backoffice.display import link
from cms.backoffice.views.inspection import FieldsSection, Notice
from cms.core.errors import get_refusal
from cms.core.french import ZERO_EUROS, elide, euros, format_count
from cms.core.modules import is_available
from training.billing.models import Fee
from training.billing.rules import BillingDocumentKind
from training.billing.services.fees import fees_to_invoice, get_outdated_invoice_lines, get_session_invoices
from training.billing.services.payers import UNKNOWN_PAYER_LABEL, get_session_payers
from training.catalogue.backoffice.detail_parts import DetailPart
from training.registration.rules.lifecycle import State

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession
    from training.registration.models import Registration


class PricePart(DetailPart):
    """The warning, on a course's detail page, that its price cannot be invoiced."""

    def notices(self):
        is_sold = self.record.price and self.record.provider.is_network and is_available(Fee)
        if not is_sold:
            return []
        if reason := get_refusal(check_can_invoice):
            return [Notice(f"Les places ne peuvent être ni facturées ni payées par carte. {reason}")]
        return []


class SalesPart(DetailPart):
    """The billing part of a session's detail page, empty without fees or the billing permission."""

    def __init__(self, record, user):
        super().__init__(record, user)
        can_manage = user.has_perm("billing.manage_billingdocument")
        self.payers = get_session_payers(record) if can_manage else []
        self.invoices = get_session_invoices(record) if self.payers else []
        self.outdated_lines = get_outdated_invoice_lines(record) if can_manage else []

    def notices(self):
        incomplete_count = sum(len(payer.fees) for payer in self.payers if payer.missing_details_message)
        if not incomplete_count:
            return []
        return [
            Notice(
                "Le payeur ou son adresse est à renseigner pour "
                f"{format_count(incomplete_count, 'personne')}."
            )
        ]

    def to_do(self):
        tasks = []
        if any(payer.outdated_documents for payer in self.payers) and not self.record.has_ended():
            label = "La session ou ses participants ont changé : établir les devis et conventions modifiés"
            tasks.append((label, reverse("billingdocument:session", args=[self.record.pk])))
        for document in self.invoices:
            if document.state == InvoiceState.LATE:
                label = f"{document} : {document.customer_name} n’a pas payé à temps"
                tasks.append((label, document.get_backoffice_url()))
        for line in self.outdated_lines:
            label = (
                f"{line.invoice} : à refaire pour {line.label} ({euros(line.remainder)} facturés, "
                f"{euros(line.seat.registration.fee.amount_due)} dus d’après les présences)"
            )
            tasks.append((label, reverse("registration:correct", args=[line.seat.registration_id])))
        return tasks

    def get_action_buttons(self):
        if not self.payers:
            return []
        url = reverse("billingdocument:session", args=[self.record.pk])
        return [{"url": url, "label": "Devis et factures", "icon": "tag"}]

    def sections(self):
        if not self.payers:
            return []
        # The payers also count those who wait for a seat, because they may need a quote.
        fees = [fee for payer in self.payers for fee in payer.fees]
        sold = [
            fee
            for fee in fees
            if fee.registration.state == State.CONFIRMED or fee.can_be_listed_on(BillingDocumentKind.INVOICE)
        ]
        sales = sum((fee.amount_due for fee in sold), ZERO_EUROS)
        invoiced = sum((invoice.sign(invoice.total) for invoice in self.invoices), ZERO_EUROS)
        outstanding = sum((invoice.outstanding for invoice in self.invoices), ZERO_EUROS)
        rows = [
            ("Places vendues", euros(sales)),
            ("Facturé", euros(invoiced)),
            ("Reste dû", euros(outstanding)),
        ]
        return [FieldsSection("Facturation", rows)]


def describe_payer(fee: Fee) -> str:
    """Return who pays, as it reads after an amount: « à la charge de son employeur »."""
    label = fee.get_payer_display()
    if not label:
        return UNKNOWN_PAYER_LABEL.lower()
    payer = label[0].lower() + label[1:]
    return f"à la charge {elide('de', payer)}"


def get_billing_statuses(session: CourseSession) -> dict[int, str]:
    """Return a label such as « 180,00 €, facture payée » for each fee of a session, by registration ID."""
    if not is_available(Fee):
        return {}
    statuses = {}
    for fee in Fee.objects.filter(registration__session=session).select_related("registration"):
        if fee.registration.state in State.withdrawn() and not fee.is_cancelled_late:
            statuses[fee.registration_id] = "Rien à payer"
        else:
            statuses[fee.registration_id] = f"{euros(fee.price)}, {describe_payer(fee)}"
    if invoices := get_session_invoices(session).in_bulk():
        # Those that a credit note has not cancelled get the state of their invoice below.
        invoiced = session.registrations.filter(invoiced_seats__isnull=False)
        settled = invoiced.exclude(fee__in=fees_to_invoice().filter(registration__session=session))
        statuses |= dict.fromkeys(
            settled.values_list("pk", flat=True), "Rien à payer, facture annulée par un avoir"
        )
    for line in InvoiceLine.objects.uncredited().filter(invoice__in=invoices).select_related("seat"):
        status = invoices[line.invoice_id].status_display.lower()
        statuses[line.seat.registration_id] = f"{euros(line.remainder)}, facture {status}"
    return statuses


def get_fee_section(registration: Registration, user: User) -> FieldsSection:
    """Return the price section of a registration's detail page, empty without a fee or if billing is off."""
    fee = Fee.objects.filter(registration=registration).first() if is_available(Fee) else None
    if fee is None:
        return FieldsSection("Prix", [])
    invoices = Invoice.objects.filter(lines__seat__registration=registration).with_balance().order_by("pk")
    rows = [
        ("Prix convenu", euros(fee.price)),
        ("Payeur", fee.get_payer_display() or UNKNOWN_PAYER_LABEL),
        ("Statut", get_billing_statuses(registration.session)[registration.pk]),
    ]
    if fee.order_number:
        rows.append(("Référence de commande", fee.order_number))
    for invoice in invoices:
        description = f"{euros(invoice.total)}, {invoice.status_display.lower()}"
        can_open = user.has_perm("finance.view_invoice")
        rows.append(
            (str(invoice), link(description, invoice.get_backoffice_url()) if can_open else description)
        )
    return FieldsSection("Prix", rows)
