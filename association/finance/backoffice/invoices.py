"""The list and the detail page of invoices, calls for dues and credit notes."""

from collections.abc import Callable
from functools import partial
from itertools import pairwise

import django_filters
from django.db.models import Model
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.text import capfirst
from django.views.generic import View
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton

from association.finance.backoffice import actions
from association.finance.backoffice.accounts import (
    AccountView,
    OrganisationAccountView,
    PersonAccountView,
    link_to_customer,
)
from association.finance.backoffice.chorus_pro import (
    CorrectReferencesView,
    DepositListView,
    RecordRejectionView,
)
from association.finance.backoffice.customers import BillingDetailsView, SectorsView, link_to_billing_details
from association.finance.backoffice.free_invoice import FreeInvoiceView
from association.finance.backoffice.refunds import ExplainRefundView
from association.finance.card.models import Checkout
from association.finance.credits import sum_credit
from association.finance.document_kinds import INVOICE
from association.finance.documents import render_invoice
from association.finance.factur_x import Variant
from association.finance.models import Invoice, Payment
from association.finance.movements import Movement, list_movements
from association.finance.querysets import WHOLE_LEDGER_PERMISSION
from association.finance.rules import InvoiceState, Source
from association.finance.services.files import get_invoice_pdf
from association.finance.services.reminders import get_invoices_to_remind
from cms.backoffice.display import AbsoluteDateColumn, EuroColumn, link, link_to_record, tone_by
from cms.backoffice.filters import CHECKBOXES, checkbox_filter
from cms.backoffice.issued_documents import get_download_url
from cms.backoffice.mail.undelivered import UndeliveredStatusColumn, get_undelivered_notices, with_email_state
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.search import Number
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import SUMMARY_TAB, Notice, RecordInspectView, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import euros, french_date
from cms.documents.models import IssuedDocument
from cms.documents.services import get_versions

#: A number such as F2026-0001, with or without its dash.
LEDGER_NUMBER = Number(r"(?P<number__startswith>[A-Z]{1,2}\d{4})(?P<number__endswith>\d{4,5})")
#: The end of the file name of each variant that the portal of Chorus Pro takes.
DEPOSIT_SUFFIXES: dict[str, str] = {Variant.CHORUS_PRO: "chorus_pro", Variant.PLAIN: "simple"}
#: By source, the function that finds the record which an invoice charges. The higher apps add theirs.
origin_finders: dict[str, Callable[[Invoice], Model | None]] = {Source.OTHER: lambda invoice: None}


class InvoicePdfView(PermissionCheckedMixin, View):
    model = Invoice
    permission_required = "view"

    def get(self, request, pk):
        invoice = get_object_or_404(Invoice.objects.for_staff(request.user).with_balance(), pk=pk)
        variant = request.GET.get("variant", "")
        if variant in DEPOSIT_SUFFIXES:
            content = render_invoice(invoice, Variant(variant))
            return generated_file_response(content, f"{invoice.number}_{DEPOSIT_SUFFIXES[variant]}.pdf")
        return generated_file_response(get_invoice_pdf(invoice), f"{invoice.number}.pdf")


def link_to_former_file(former: IssuedDocument, invoice: Invoice) -> str:
    return link(f"Ancien PDF, {former.version_name}", get_download_url(former))


def describe_deadline(invoice: Invoice) -> str:
    """Return the last day to pay, and the date that the document prints if Chorus Pro has moved it."""
    if invoice.due_on is None:
        return ""
    printed = french_date(invoice.due_on)
    if invoice.deadline == invoice.due_on:
        return printed
    return f"{capfirst(invoice.deadline_display)} (le document indique le {printed})"


def describe_movement(movement: Movement) -> list[str]:
    """Return the date, the operation, the amount and the note of a row of « Paiements et avoirs »."""
    payment = movement.payment
    if movement.on is None:
        return ["", movement.label, euros(movement.amount), link_to_record(payment)]
    return [french_date(movement.on), link_to_record(payment), euros(movement.amount), payment.status_display]


class InvoiceInspectView(RecordInspectView):
    def get_summary(self):
        invoice = self.object
        return f"{invoice.customer_name} · {euros(invoice.total)} · {invoice.status_display}"

    @cached_property
    def overpayments(self) -> list[Payment]:
        return list(Payment.objects.for_staff(self.request.user).for_customer(self.object).unallocated())

    @cached_property
    def is_to_deposit(self) -> bool:
        # A credit note is to deposit if its invoice is, so the queryset must see both.
        keys = [self.object.pk, self.object.corrected_invoice_id]
        return Invoice.objects.filter(pk__in=keys).to_deposit().filter(pk=self.object.pk).exists()

    @property
    def header_buttons(self):
        buttons = []
        if self.is_to_deposit and self.user_has_permission(DepositListView.permission_required):
            url = reverse("invoice:chorus")
            buttons.append(HeaderButton("Déposer sur Chorus Pro", url=url, icon_name="upload"))
        if self.overpayments:
            url = self.overpayments[-1].get_backoffice_url()
            buttons.append(HeaderButton("Voir le trop-perçu", url=url, icon_name="view"))
        return buttons

    def get_deposit_notices(self) -> list[Notice]:
        if not self.is_to_deposit:
            return []
        if not self.object.rejected_on:
            return [
                Notice("Ce client public attend ce document sur Chorus Pro : il reste à déposer.", "info")
            ]
        is_call = self.object.is_unpaid_call
        way_out = "choisissez « Refaire l’appel »" if is_call else "créez un avoir, puis une nouvelle facture"
        return [
            Notice(
                f"Rejet sur Chorus Pro : « {self.object.rejection_reason} ». Corrigez les références du "
                f"client, puis déposez de nouveau. Si le portail exige un nouveau numéro, {way_out}."
            )
        ]

    def get_dispute_notices(self) -> list[Notice]:
        notices = []
        way_out = "Relancez le client, créez un avoir ou passez le solde en perte."
        versions = [self.object, *self.object.replaced_invoices.all()]
        for checkout in Checkout.objects.filter(payment__allocations__invoice__in=versions).distinct():
            subject = f"Le paiement par carte n° {checkout.payment_number}"
            if checkout.dispute == Checkout.Dispute.OPEN:
                text = (
                    f"{subject} est contesté : la facture est de nouveau due. Répondez à HelloAsso. Si le "
                    f"réseau obtient gain de cause, le paiement sera rétabli. Sinon : {way_out.lower()}"
                )
                notices.append(Notice(text))
            elif checkout.dispute == Checkout.Dispute.LOST:
                notices.append(Notice(f"{subject} a été contesté, et rendu au payeur. {way_out}"))
        return notices

    def get_notices(self):
        notices = self.get_deposit_notices()
        if refunded := self.object.refund_to_explain:
            text = f"Un remboursement de {euros(refunded)} a été fait chez HelloAsso, sans avoir"
            notices.append(Notice(f"{text} : indiquez ce qu’il concerne."))
        if self.object.outstanding:
            notices += self.get_dispute_notices()
            notices += get_undelivered_notices(self.object)
        if credit := sum_credit(self.overpayments):
            notices.append(
                Notice(f"Ce client a un trop-perçu de {euros(credit)}, à affecter ou à rembourser.")
            )
        return notices

    def get_sections(self):
        invoice = self.object
        pdf_url = reverse("invoice:pdf", args=[invoice.pk])
        account_url = reverse("invoice:account", args=[invoice.pk])
        origin = origin_finders[invoice.source](invoice.corrected_invoice or invoice)
        subject = link_to_record(origin, invoice.subject) if origin else invoice.subject
        outstanding = euros(invoice.outstanding) if invoice.outstanding else ""
        former_files = [
            (f"Remplacé le {later.issued_on:%d/%m/%Y}", partial(link_to_former_file, former))
            for former, later in pairwise(get_versions(INVOICE, invoice))
        ]
        document = [
            ("Document", lambda _: link("Télécharger (PDF)", pdf_url)),
            *former_files,
            ("Objet", lambda _: subject),
            "issued_on",
            ("Échéance", describe_deadline),
            ("Reste dû", lambda _: outstanding),
            "reminded_on",
            "deposited_on",
            "rejected_on",
            "rejection_reason",
            "corrected_invoice",
            "replaced_by",
            "transferred_to",
            "reason",
            "issued_by",
        ]
        customer = [
            ("Au nom de", lambda _: link_to_customer(invoice)),
            "customer_address",
            "siret",
            "service_code",
            ("N° d’engagement ou de commande", "order_number"),
            "email",
            ("Compte", lambda _: link("Voir le compte du client", account_url)),
        ]
        if invoice.organisation and self.request.user.has_perm(WHOLE_LEDGER_PERMISSION):
            details = link_to_billing_details(
                invoice.organisation, "Modifier les coordonnées", self.request.path
            )
            customer.append(("Facturation", lambda _: details))
        lines = [[line.label, euros(line.total)] for line in invoice.lines.all()]
        sections = [
            self.build_fields_section("Informations", document),
            self.build_fields_section("Client", customer),
            TableSection("Détail", ["Désignation", "Montant"], lines, tab=SUMMARY_TAB),
        ]
        if not invoice.is_credit_note:
            sections.append(self.build_settlements_section())
        return sections

    def build_settlements_section(self) -> TableSection:
        invoice = self.object
        cells = [describe_movement(movement) for movement in list_movements(invoice)]
        cells += [
            [french_date(row.issued_on), link_to_record(row), euros(row.total), row.reason]
            for row in invoice.credit_notes.order_by("pk")
        ]
        cells += [
            [french_date(row.written_off_on), "Passage en perte", euros(row.amount), row.reason]
            for row in invoice.write_offs.filter(reversed_on=None)
        ]
        headings = ["Date", "Opération", "Montant", "Précision"]
        return TableSection("Paiements et avoirs", headings, cells, "Aucun paiement.", tab=SUMMARY_TAB)


class InvoiceIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        sources = Source if self.request.user.has_perm(WHOLE_LEDGER_PERMISSION) else [Source.TRAINING]
        url = get_reminder_url(*sources) if self.user_has_permission("manage") else ""
        buttons = [HeaderButton("Relancer les impayés", url=url, icon_name="mail")] if url else []
        if self.user_has_permission(FreeInvoiceView.permission_required):
            buttons.append(HeaderButton(FreeInvoiceView.label, url=reverse("invoice:free"), icon_name="plus"))
        return buttons


def get_reminder_url(*sources: str) -> str:
    """Return the URL that reminds everybody who is late for some sources, or "" if nobody can be."""
    if not any(invoice.source in sources for invoice in get_invoices_to_remind()):
        return ""
    return reverse("invoice:relancer_bulk", query={"source": sources})


get_invoice_tone = tone_by(
    "state",
    success=[InvoiceState.PAID],
    warning=[InvoiceState.TO_PAY, InvoiceState.PARTLY],
    danger=[InvoiceState.LATE],
)


class InvoiceFilterSet(WagtailFilterSet):
    unpaid = checkbox_filter("Impayées", lambda queryset, name, value: queryset.unpaid())
    disputed = checkbox_filter("Paiement contesté", lambda queryset, name, value: queryset.disputed())
    refunded = checkbox_filter(
        "Remboursement à expliquer", lambda queryset, name, value: queryset.with_refund_to_explain()
    )
    state = django_filters.MultipleChoiceFilter(
        label="Statut", choices=InvoiceState, widget=CHECKBOXES, distinct=False
    )
    source = django_filters.MultipleChoiceFilter(label="Origine", choices=Source, widget=CHECKBOXES)
    issued_on = django_filters.DateFromToRangeFilter(label="Date")


class InvoiceViewSet(RecordViewSet):
    """The viewset of invoices, which are issued for dues, a training session or freely, and never edited."""

    model = Invoice
    icon = "tag"
    add_enabled = False
    edit_enabled = False
    form_fields = []
    index_view_class = InvoiceIndexView
    inspect_view_class = InvoiceInspectView
    filterset_class = InvoiceFilterSet
    search_fields = ("customer_name", "subject", "number")
    search_numbers = (
        LEDGER_NUMBER,
        Number(r"(?P<siret__startswith>\d{9}|\d{14})"),
        Number.stored_in("order_number"),
    )
    search_order = 55
    ordering = ("-issued_on", "-pk")
    transitions = (
        ExplainRefundView,
        actions.RecordPaymentView,
        actions.RemindView,
        actions.ResendView,
        CorrectReferencesView,
        RecordRejectionView,
        actions.ReverseWriteOffView,
        actions.IssueCreditNoteView,
        actions.WriteOffView,
    )
    extra_views = (
        ("pdf/<int:pk>/", InvoicePdfView, "pdf"),
        ("compte/<int:pk>/", AccountView, "account"),
        ("compte/organisation/<int:pk>/", OrganisationAccountView, "organisation_account"),
        ("compte/personne/<int:pk>/", PersonAccountView, "person_account"),
        ("chorus-pro/", DepositListView, "chorus"),
        ("client/<int:pk>/", BillingDetailsView, "customer"),
        ("secteurs/", SectorsView, "sectors"),
        ("nouvelle/", FreeInvoiceView, "free"),
    )
    list_display = [
        "number",
        Column("customer_name", label="Au nom de", sort_key="customer_name"),
        Column("subject", label="Objet", classname="bo-wide"),
        AbsoluteDateColumn(
            "due_on", label="Échéance", accessor="deadline", sort_key="deadline", classname="bo-wide"
        ),
        EuroColumn("total", label="Montant", accessor=lambda row: row.sign(row.total), sort_key="total"),
        EuroColumn(
            "outstanding",
            label="Reste dû",
            accessor=lambda row: row.outstanding or None,
            classname="bo-wide",
        ),
        UndeliveredStatusColumn(
            "status_display",
            label="Statut",
            tone=get_invoice_tone,
            is_pending=lambda invoice: invoice.outstanding,
        ),
    ]
    export = [
        ("Numéro", "number"),
        ("Nature", "title"),
        ("Date", "issued_on"),
        ("Au nom de", "customer_name"),
        ("N° SIRET", "siret"),
        ("Objet", "subject"),
        ("Hors taxes", lambda invoice: invoice.sign(invoice.net)),
        ("TVA", lambda invoice: invoice.sign(invoice.vat)),
        ("Montant", lambda invoice: invoice.sign(invoice.total)),
        ("Payé", "paid"),
        ("Reste dû", "outstanding"),
        ("Échéance", "deadline"),
        ("Dernière relance", "reminded_on"),
        ("Dépôt sur Chorus Pro", "deposited_on"),
        ("Statut", "status_display"),
    ]

    def get_queryset(self, request):
        return with_email_state(Invoice.objects.for_staff(request.user).with_balance())


invoice_viewset = InvoiceViewSet()
