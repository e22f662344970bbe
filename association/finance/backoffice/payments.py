"""The list and the detail page of payments and refunds."""

import django_filters
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.views.generic import View
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column

from association.finance.backoffice import actions
from association.finance.backoffice.accounts import link_to_customer
from association.finance.backoffice.invoices import LEDGER_NUMBER
from association.finance.bank.backoffice import describe_bank_lines
from association.finance.document_kinds import RECEIPT
from association.finance.journal.models import JournalEntry
from association.finance.models import Payment
from association.finance.receipt_download import get_receipt_response
from cms.backoffice.display import AbsoluteDateColumn, EuroColumn, StatusColumn, Tone, link_to_record
from cms.backoffice.filters import CHECKBOXES, checkbox_filter
from cms.backoffice.issued_documents import build_issued_section, download_button
from cms.backoffice.search import Number
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import euros


class ReceiptView(PermissionCheckedMixin, View):
    model = Payment
    permission_required = "view"

    def post(self, request, pk):
        return get_receipt_response(get_object_or_404(Payment.objects.for_staff(request.user), pk=pk))


class PaymentInspectView(RecordInspectView):
    def get_summary(self):
        payment = self.object
        return f"{payment.customer_name} · {euros(payment.amount)} · {payment.status_display}"

    def get_sections(self):
        payment = self.object
        receipt = download_button("Télécharger (PDF)", reverse("payment:receipt", args=[payment.pk]))
        fields = [
            ("Client", link_to_customer),
            "received_on",
            "means",
            "reference",
            ("Contestation", lambda _: payment.checkout.get_dispute_display() if payment.checkout else ""),
            "refunded_payment",
            ("Relevé bancaire", lambda _: describe_bank_lines(payment, self.request.user)),
            ("Reçu", lambda _: receipt if payment.has_receipt else ""),
            ("Écritures", describe_entries),
            "cancelled_on",
            "cancellation_reason",
            "recorded_by",
        ]
        uses = [
            [link_to_record(row.invoice), row.invoice.subject, euros(row.amount)]
            for row in payment.allocations.select_related("invoice")
        ]
        uses += [
            [link_to_record(row), row.status_display, euros(row.amount)] for row in payment.refunds.all()
        ]
        if payment.credit:
            uses.append(["Trop-perçu", "À affecter ou à rembourser", euros(payment.credit)])
        sections = [self.build_fields_section("Informations", fields)]
        if uses:
            sections.append(TableSection("Affectation", ["Document", "Objet", "Montant"], uses))
        return [*sections, build_issued_section(payment, self.request.user, RECEIPT, heading="Reçus remis")]


def describe_entries(payment: Payment) -> str:
    entries = JournalEntry.objects.exportable().filter(reference=payment.number)
    return ", ".join(f"{entry.number} du {entry.booked_on:%d/%m/%Y}" for entry in entries)


def get_payment_tone(payment: Payment) -> Tone:
    if payment.cancelled_on or payment.is_refund:
        return Tone.NEUTRAL
    return Tone.WARNING if payment.credit else Tone.SUCCESS


class PaymentFilterSet(WagtailFilterSet):
    credit = checkbox_filter("Trop-perçus", lambda queryset, name, value: queryset.unallocated())
    means = django_filters.MultipleChoiceFilter(label="Moyen", choices=Payment.Means, widget=CHECKBOXES)
    received_on = django_filters.DateFromToRangeFilter(label="Date")


class PaymentViewSet(RecordViewSet):
    """The viewset of payments, which are recorded from an invoice or from a bank statement."""

    model = Payment
    icon = "tag"
    add_enabled = False
    edit_enabled = False
    form_fields = []
    inspect_view_class = PaymentInspectView
    filterset_class = PaymentFilterSet
    search_fields = ("customer_name", "reference", "number")
    search_numbers = (LEDGER_NUMBER, Number.stored_in("reference"))
    search_order = 56
    ordering = ("-received_on", "-pk")
    transitions = (actions.AllocateView, actions.RefundView, actions.CancelPaymentView)
    extra_views = (("recu/<int:pk>/", ReceiptView, "receipt"),)
    list_display = [
        "number",
        Column("customer_name", label="Client", sort_key="customer_name"),
        AbsoluteDateColumn("received_on", label="Date", sort_key="received_on"),
        EuroColumn("signed_amount", label="Montant", sort_key="amount"),
        EuroColumn(
            "credit", label="Trop-perçu", accessor=lambda row: row.credit or None, classname="bo-wide"
        ),
        StatusColumn("status_display", label="Statut", tone=get_payment_tone, classname="bo-wide"),
    ]
    export = [
        ("Numéro", "number"),
        ("Client", "customer_name"),
        ("Date", "received_on"),
        ("Montant", "signed_amount"),
        ("Trop-perçu", "credit"),
        ("Moyen", "get_means_display"),
        ("Référence", "reference"),
        ("Statut", "status_display"),
    ]

    def get_queryset(self, request):
        return Payment.objects.for_staff(request.user).with_credit()


payment_viewset = PaymentViewSet()
