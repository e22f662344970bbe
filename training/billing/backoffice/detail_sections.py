"""Billing information for a session's detail page, its list of trainees and a registration's detail page."""

from __future__ import annotations

from collections import defaultdict
from decimal import Decimal
from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html, format_html_join

from association.finance.models import Invoice, Payment
from association.finance.rules import InvoiceState
from cms.backoffice.bars import BarPart, BarsSection, SummaryBar
from cms.backoffice.display import Tone, link, link_to_record
from cms.backoffice.issued_documents import build_issued_section
from cms.backoffice.link_permissions import link_if_allowed
from cms.backoffice.views.inspection import DeferredSections, FieldsSection, Notice, TableSection
from cms.core.french import ZERO_EUROS, elide, euros, format_count
from cms.core.modules import is_available
from training.billing.backoffice.prerequisites import list_invoicing_prerequisites
from training.billing.document_kinds import STATEMENT
from training.billing.models import Fee, InvoicedSeat
from training.billing.seat_payments import SeatPayment, Stage, get_seat_payments
from training.billing.services.card_credits import get_checkouts
from training.billing.services.corrections import get_misdated_invoices
from training.billing.services.fees import get_outdated_invoice_lines, get_session_invoices
from training.billing.services.payers import UNKNOWN_PAYER_LABEL, get_session_payers
from training.catalogue.backoffice.detail_parts import DetailPart
from training.registration.rules.lifecycle import State

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession
    from training.registration.models import Registration


BILLING_TAB = "Facturation"
#: The label and the colour of each amount in the bar of payments.
AMOUNT_PARTS = {
    "paid": ("Payé", Tone.SUCCESS),
    "invoiced": ("Facturé, à encaisser", Tone.INFO),
    "to_invoice": ("À facturer", Tone.WARNING),
    "expected": ("À facturer après la formation", Tone.NEUTRAL),
    "to_refund": ("À rembourser", Tone.DANGER),
}


class PricePart(DetailPart):
    """The list, on the page of a course or an event, of all that is missing to invoice its seats."""

    def notices(self):
        back_url = reverse("course:inspect", args=[self.record.pk])
        items = list_invoicing_prerequisites(self.record, back_url)
        if not items:
            return []
        links = format_html_join(" · ", "{}", ((link_if_allowed(url, label),) for label, url in items))
        return [Notice(format_html("Pour facturer les places et les faire payer par carte : {}", links))]


class SalesPart(DetailPart):
    """The billing part of a session's detail page, empty without fees or the billing permission."""

    record: CourseSession

    def __init__(self, record, user):
        super().__init__(record, user)
        can_manage = user.has_perm("billing.manage_billingdocument")
        self.payers = get_session_payers(record) if can_manage else []
        # The queries of balances take long to build, even if they find nothing.
        is_invoiced = can_manage and InvoicedSeat.objects.filter(registration__session=record).exists()
        self.invoices = list(get_session_invoices(record)) if is_invoiced and is_available(Fee) else []
        self.outdated_lines = get_outdated_invoice_lines(record) if is_invoiced else []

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
        if not self.record.has_ended() and get_misdated_invoices(self.record, self.payers):
            label = "Les dates ou les horaires ont changé : voir les factures qui indiquent les anciens"
            tasks.append((label, reverse("billingdocument:session", args=[self.record.pk])))
        for document in self.invoices:
            if document.refund_to_explain:
                label = f"{document} : indiquer quelle place a été remboursée"
                tasks.append((label, reverse("invoice:remboursement", args=[document.pk])))
            elif document.state == InvoiceState.LATE:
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

    @cached_property
    def amounts(self) -> dict[str, Decimal]:
        """The euros that are paid, invoiced and unpaid, to invoice now or later, and to refund."""
        if not self.payers and not self.invoices:
            return {}
        invoices = [invoice for invoice in self.invoices if not invoice.is_credit_note]
        seats = get_seat_payments(self.record).values()
        owed = [seat.amount for seat in seats if seat.stage == Stage.TO_INVOICE]
        confirmed = [seat for seat in seats if seat.fee.registration.state == State.CONFIRMED]
        expected = [seat.amount for seat in confirmed if seat.stage == Stage.EXPECTED]
        return {
            "paid": sum((invoice.paid for invoice in invoices), ZERO_EUROS),
            "invoiced": sum((invoice.outstanding for invoice in invoices), ZERO_EUROS),
            "to_invoice": sum(owed, ZERO_EUROS),
            "expected": sum(expected, ZERO_EUROS),
            "to_refund": self._sum_to_refund(invoices),
        }

    def _sum_to_refund(self, invoices: list[Invoice]) -> Decimal:
        """Add up the credit of the customers, up to what they were credited or overpaid by card here."""
        credited: dict[tuple, Decimal] = defaultdict(Decimal)
        for invoice in invoices:
            if invoice.credited:
                credited[_get_customer_key(invoice)] += invoice.credited
        credits: dict[tuple, Decimal] = defaultdict(Decimal)
        for payment in Payment.objects.unallocated() if credited else ():
            credits[_get_customer_key(payment)] += payment.credit
        refunds = {key: min(amount, credits[key]) for key, amount in credited.items()}
        checkouts = get_checkouts(Fee.objects.filter(registration__session=self.record.pk))
        by_card: dict[tuple, Decimal] = defaultdict(Decimal)
        for payment in Payment.objects.filter(checkout__in=checkouts).unallocated():
            by_card[_get_customer_key(payment)] += payment.credit
        for key, amount in by_card.items():
            refunds[key] = max(amount, refunds.get(key, ZERO_EUROS))
        return sum(refunds.values(), ZERO_EUROS)

    def sections(self):
        if not any(self.amounts.values()) and not self.payers:
            return []
        parts = [
            BarPart(label, euros(self.amounts[name]), int(self.amounts[name] * 100), tone=tone)
            for name, (label, tone) in AMOUNT_PARTS.items()
            if name != "expected" or self.amounts[name]
        ]
        sales = sum((amount for name, amount in self.amounts.items() if name != "to_refund"), ZERO_EUROS)
        bar = SummaryBar(f"Places vendues : {euros(sales)}", parts)
        tables = DeferredSections(BILLING_TAB, self._build_tables)
        return [BarsSection("Paiements", [bar]), tables]

    def _build_tables(self) -> list[TableSection | None]:
        statements = build_issued_section(
            self.record, self.user, STATEMENT, heading="Relevés remis aux payeurs", tab=BILLING_TAB
        )
        return [self._build_payers_table(), self._build_invoices_table(), statements]

    def _build_payers_table(self) -> TableSection:
        rows = [[str(payer), len(payer.fees), euros(payer.total)] for payer in self.payers]
        url = reverse("billingdocument:session", args=[self.record.pk])
        return TableSection(
            "Payeurs",
            ["Payeur", "Places", "Montant"],
            rows,
            "Aucune place payante.",
            tab=BILLING_TAB,
            add_link=("Établir des devis ou des factures", url),
        )

    def _build_invoices_table(self) -> TableSection:
        rows = [
            [
                link_to_record(invoice),
                invoice.customer_name,
                euros(invoice.sign(invoice.total)),
                invoice.status_display,
            ]
            for invoice in self.invoices
        ]
        headings = ["Document", "Client", "Montant", "Statut"]
        return TableSection("Factures et avoirs", headings, rows, "Aucune facture.", tab=BILLING_TAB)


def _get_customer_key(record: Invoice | Payment) -> tuple:
    if record.organisation_id:
        return ("organisation", record.organisation_id)
    return ("person", record.person_id) if record.person_id else ("name", record.customer_name)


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
    return {pk: describe_seat_payment(payment) for pk, payment in get_seat_payments(session).items()}


def describe_seat_payment(payment: SeatPayment) -> str:
    amount = euros(payment.amount)
    if payment.invoice and payment.invoice.owes_only_refund:
        return f"{amount}, facture payée, remboursement à expliquer"
    if payment.invoice:
        return f"{amount}, facture {payment.invoice.status_display.lower()}"
    if payment.stage == Stage.BILLED_ELSEWHERE:
        return f"{amount}, facturé hors du site"
    if payment.stage == Stage.WAIVED:
        return "Rien à payer, facture annulée par un avoir"
    if payment.stage == Stage.NOT_OWED:
        return "Rien à payer"
    return f"{amount}, {describe_payer(payment.fee)}"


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
