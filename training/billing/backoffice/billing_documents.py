"""Back-office list, detail page and actions for billing documents (« Devis et factures »)."""

from decimal import Decimal

import django_filters
from django import forms
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.views.generic import View
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.views.generic import PermissionCheckedMixin

from association.membership.dues.backoffice.dues_actions import DuesReasonForm, PaymentForm
from association.membership.dues.espace import pdf_download_response as pdf_response
from cms.backoffice.display import AbsoluteDateColumn, EuroColumn, link_to_record
from cms.backoffice.fields import DatePickerField
from cms.backoffice.filters import CHECKBOXES, checkbox_filter
from cms.backoffice.mail.undelivered import UndeliveredStatusColumn, get_undelivered_notices, with_email_state
from cms.backoffice.search import Number
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.uploaded_documents import DocumentField, FileView
from cms.backoffice.views.inspection import SUMMARY_TAB, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import euros, french_date
from training.billing.backoffice.fee_form import EditFeeView
from training.billing.backoffice.session_sales import SessionSalesView
from training.billing.documents import render_billing_pdf
from training.billing.models import BillingDocument, BillingDocumentLine, InvoicePayment
from training.billing.rules import NUMBER_PREFIXES, BillingDocumentKind, InvoiceState
from training.billing.services import issuing, payments, sending

# Actions on one billing document: record a payment or an acceptance, resend it, issue a credit note.


class BillingDocumentTransition(TransitionView):
    permission_required = "manage"
    service_argument = "document"


class RecordPaymentView(BillingDocumentTransition):
    slug, label, icon = "payer", "Enregistrer un paiement", "plus"
    service = staticmethod(payments.record_payment)
    form_class = PaymentForm
    is_primary = True
    success_message = "le paiement est enregistré."

    @classmethod
    def is_possible(cls, document):
        return document.kind == BillingDocumentKind.INVOICE and document.balance.outstanding > 0

    def get_initial(self):
        return super().get_initial() | dict.fromkeys(("amount", "owed"), self.object.balance.outstanding)

    def get_consequences(self):
        return [
            f"Reste à payer : {euros(self.object.balance.outstanding)}. Le paiement ne peut pas dépasser ce "
            "montant."
        ]


class RecordAcceptanceForm(forms.Form):
    by = forms.CharField(
        label="Accord donné par",
        max_length=135,
        help_text="Exemple : « Claude Petit, directrice ».",
    )
    on = DatePickerField("Reçu le", initial=today)
    signed = DocumentField(
        label="Document signé",
        required=False,
        help_text="Seul le document signé engage le payeur. Vous pouvez aussi le joindre plus tard.",
    )


class RecordAcceptanceView(BillingDocumentTransition):
    slug, label, icon = "accord", "Enregistrer l’accord", "check"
    service = staticmethod(issuing.record_acceptance_by_staff)
    form_class = RecordAcceptanceForm
    is_primary = True
    success_message = "l’accord est enregistré."
    consequences = [
        "Le document mentionnera que l’accord a été enregistré par le réseau. Le payeur sera prévenu s’il "
        "a une adresse e-mail."
    ]

    @classmethod
    def is_possible(cls, document):
        return (
            document.kind in (BillingDocumentKind.QUOTE, BillingDocumentKind.AGREEMENT)
            and document.agreed_on is None
        )


class AttachSignedCopyForm(forms.Form):
    signed = DocumentField(label="Document signé", help_text="Fichier PDF ou photo lisible.")


class AttachSignedCopyView(BillingDocumentTransition):
    slug, label, icon = "joindre", "Joindre le document signé", "upload"
    service = staticmethod(issuing.attach_signed_copy)
    form_class = AttachSignedCopyForm
    is_primary = True
    success_message = "le document signé est joint."
    consequences = ["Vérifiez le fichier : une fois joint, il ne pourra plus être remplacé."]

    @classmethod
    def is_possible(cls, document):
        return document.lacks_signed_copy


class SignedCopyDownloadView(FileView):
    model = BillingDocument
    column = "signed"


class ResendDocumentView(BillingDocumentTransition):
    slug, label, icon = "envoyer", "Renvoyer par e-mail", "mail"
    service = staticmethod(sending.send_again)
    success_message = "l’e-mail est en cours d’envoi."

    def get_consequences(self):
        recipient = sending.recipient_for(self.object)
        if recipient is None:
            return [
                "Aucune adresse e-mail n’est enregistrée : imprimez le document et envoyez-le par courrier."
            ]
        return [f"Le document sera envoyé par e-mail à {recipient.address}."]


class CreditNoteForm(forms.Form):
    lines = forms.ModelMultipleChoiceField(
        label="Participants concernés par l’avoir", queryset=None, widget=forms.CheckboxSelectMultiple
    )
    reason = forms.CharField(label="Motif", max_length=300, help_text="Le motif figure sur l’avoir.")

    def __init__(self, *args, lines, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["lines"].queryset = lines
        self.fields["lines"].initial = lines
        self.fields["lines"].label_from_instance = lambda line: f"{line.label}, {euros(line.total)}"


class IssueCreditNoteView(BillingDocumentTransition):
    slug, label, icon = "avoir", "Créer un avoir", "rotate"
    service = staticmethod(issuing.issue_credit_note)
    form_class = CreditNoteForm
    is_destructive = True
    success_message = "l’avoir est établi."
    consequences = [
        "Un avoir numéroté sera établi et envoyé. La facture n’est pas modifiée.",
        "Ces personnes peuvent ensuite être facturées de nouveau, à un autre prix ou à un autre payeur.",
    ]

    @classmethod
    def is_possible(cls, document):
        return document.kind == BillingDocumentKind.INVOICE and document.credited_sum < document.total

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {
            "lines": BillingDocumentLine.objects.filter(document=self.object, credited_by=None)
        }


BILLING_DOCUMENT_ACTION_VIEWS = (
    RecordPaymentView,
    RecordAcceptanceView,
    AttachSignedCopyView,
    ResendDocumentView,
    IssueCreditNoteView,
)


class CancelPaymentView(ActionView):
    label, icon = "Annuler un paiement", "cross"
    permission_required = "manage"
    form_class = DuesReasonForm
    is_destructive = True
    success_message = "le paiement est annulé."

    @cached_property
    def payment(self) -> InvoicePayment:
        return get_object_or_404(InvoicePayment.objects.select_related("invoice"), pk=self.kwargs["pk"])

    def get_consequences(self):
        description = f"{euros(self.payment.amount)} reçus le {french_date(self.payment.received_on)}"
        return [
            f"Le paiement ({description}) sera annulé et la facture sera de nouveau à payer. Il restera "
            "visible dans la liste."
        ]

    def get_page_subtitle(self):
        return str(self.payment.invoice)

    def get_back_url(self):
        return self.get_detail_url(self.payment.invoice)

    def perform(self, data):
        payments.cancel_payment(payment=self.payment, user=self.request.user, **data)
        return self.payment.invoice


class BillingDocumentPdfView(PermissionCheckedMixin, View):
    model = BillingDocument
    permission_required = "view"

    def get(self, request, pk):
        document = get_object_or_404(BillingDocument.objects.select_related("corrected_invoice"), pk=pk)
        return pdf_response(render_billing_pdf(document), document.full_number)


def format_total(document: BillingDocument) -> str:
    return euros(document.total)


def get_outstanding(document: BillingDocument) -> Decimal | None:
    """Return an invoice's outstanding amount, or None if it is zero or for other documents."""
    return (document.balance.outstanding or None) if document.kind == BillingDocumentKind.INVOICE else None


def format_outstanding(document: BillingDocument) -> str:
    owed = get_outstanding(document)
    return euros(owed) if owed else ""


def is_pending(document: BillingDocument) -> bool:
    """Return whether the payer still needs the document, unlike a paid invoice or an accepted quote."""
    return (
        bool(format_outstanding(document))
        if document.kind == BillingDocumentKind.INVOICE
        else not document.agreed_on
    )


def pdf_link(document: BillingDocument) -> str:
    return format_html(
        '<a href="{}">Télécharger (PDF)</a>', reverse("billingdocument:pdf", args=[document.pk])
    )


def signed_copy_link(document: BillingDocument) -> str:
    url = reverse("billingdocument:signed", args=[document.pk])
    return format_html('<a href="{}">Télécharger</a>', url) if document.signed else ""


class BillingDocumentInspectView(RecordInspectView):
    def get_summary(self):
        document = self.object
        return " · ".join(
            filter(None, [document.payer_name, format_total(document), document.status_display])
        )

    def get_notices(self):
        return get_undelivered_notices(self.object) if is_pending(self.object) else []

    def get_sections(self):
        return [
            self.build_fields_section(
                "Informations",
                [
                    ("Document", pdf_link),
                    "issued_on",
                    ("Au nom de", "payer"),
                    "siret",
                    ("Session", lambda document: link_to_record(document.session)),
                    (
                        "Facture d’origine",
                        lambda document: (
                            link_to_record(document.corrected_invoice) if document.corrected_invoice else ""
                        ),
                    ),
                    "reason",
                    (
                        "Avoirs",
                        lambda document: [
                            link_to_record(credit_note) for credit_note in document.credit_notes.all()
                        ],
                    ),
                    "due_on",
                    ("Reste à payer", format_outstanding),
                    "agreed_on",
                    "agreed_by",
                    ("Exemplaire signé", signed_copy_link),
                    "issued_by",
                ],
            ),
            self.lines(),
            *([self.payments()] if self.object.kind == BillingDocumentKind.INVOICE else []),
        ]

    def lines(self) -> TableSection:
        rows = [
            [line.label, euros(line.total), "annulée par un avoir" if hasattr(line, "credited_by") else ""]
            for line in self.object.lines.select_related("credited_by")
        ]
        return TableSection("Participants", ["Personne", "Montant", "Statut"], rows, tab=SUMMARY_TAB)

    def payments(self) -> TableSection:
        can_cancel = self.user_has_permission("manage")
        rows = [
            [
                french_date(payment.received_on),
                euros(payment.amount),
                payment.get_means_display(),
                payment.reference,
                render_payment_cancellation(payment, can_cancel),
                payment.recorded_by or "",
            ]
            for payment in self.object.payments.select_related("recorded_by")
        ]
        headings = ["Reçu le", "Montant", "Moyen", "Référence", "Statut", "Saisi par"]
        return TableSection("Paiements", headings, rows, "Aucun paiement.")


def render_payment_cancellation(payment: InvoicePayment, can_cancel: bool) -> str:
    """Return the date and reason of a payment's cancellation, or else a link to cancel it if allowed."""
    if payment.cancelled_on:
        return f"annulé le {french_date(payment.cancelled_on)} : {payment.cancellation_reason}"
    if not can_cancel:
        return ""
    url = reverse("billingdocument:cancel_payment", args=[payment.pk])
    return format_html(
        '<a href="{}">Annuler<span class="w-sr-only"> {}</span></a>', url, euros(payment.amount)
    )


class BillingDocumentFilterSet(WagtailFilterSet):
    kind = django_filters.MultipleChoiceFilter(label="Nature", choices=BillingDocumentKind, widget=CHECKBOXES)
    issued_on = django_filters.DateFromToRangeFilter(label="Date")
    unpaid = checkbox_filter("Factures à payer", "filter_unpaid")
    late = checkbox_filter("Factures en retard", "filter_late")

    class Meta:
        model = BillingDocument
        fields = []

    def filter_unpaid(self, queryset, name, value):
        return (
            queryset.filter(pk__in=BillingDocument.objects.unpaid().order_by().values("pk"))
            if value
            else queryset
        )

    def filter_late(self, queryset, name, value):
        return (
            queryset.filter(pk__in=BillingDocument.objects.late().order_by().values("pk"))
            if value
            else queryset
        )


class BillingDocumentViewSet(RecordViewSet):
    """The viewset for billing documents, which are issued from a session and cannot be edited."""

    model = BillingDocument
    icon = "tag"
    add_enabled = edit_enabled = False
    inspect_view_class = BillingDocumentInspectView
    filterset_class = BillingDocumentFilterSet
    search_fields = ("payer", "session__course__search_text")
    search_numbers = (
        *(
            Number(rf"{prefix}(?P<issued_on__year>20\d\d)(?P<number>\d{{4,5}})", kind=kind)
            for kind, prefix in NUMBER_PREFIXES.items()
        ),
        Number(r"(?P<siret__startswith>\d{9}|\d{14})"),
        Number.stored_in("payments__reference"),
    )
    search_order = 60
    ordering = ("-issued_on", "-pk")
    transitions = BILLING_DOCUMENT_ACTION_VIEWS
    extra_views = (
        ("pdf/<int:pk>/", BillingDocumentPdfView, "pdf"),
        ("signe/<int:pk>/", SignedCopyDownloadView, "signed"),
        ("paiements/<int:pk>/annuler/", CancelPaymentView, "cancel_payment"),
        ("session/<int:pk>/", SessionSalesView, "session"),
        ("place/<int:pk>/", EditFeeView, "fee"),
    )
    form_fields = []
    list_display = [
        "__str__",
        AbsoluteDateColumn("issued_on", label="Date", sort_key="issued_on"),
        Column("payer_name", label="Au nom de", accessor="payer_name"),
        Column("session", label="Session", accessor="session", classname="bo-wide"),
        EuroColumn("total", label="Montant", sort_key="total"),
        EuroColumn("outstanding", label="Reste à payer", accessor=get_outstanding, classname="bo-wide"),
        UndeliveredStatusColumn(
            "status_display",
            label="Statut",
            accessor="status_display",
            primary=lambda document: document.status_display == InvoiceState.PAID.label,
            is_pending=is_pending,
        ),
    ]
    export = [
        ("Numéro", "full_number"),
        ("Nature", "get_kind_display"),
        ("Date", "issued_on"),
        ("Au nom de", "payer_name"),
        ("N° SIRET", "siret"),
        ("Formation", "session.course"),
        ("Session", "session.starts_at"),
        ("Hors taxes", "net"),
        ("TVA", "vat"),
        ("Montant", "total"),
        ("Échéance", "due_on"),
        ("Statut", "status_display"),
    ]

    def get_queryset(self, request):
        return with_email_state(
            BillingDocument.objects.with_balance().select_related(
                "session__course", "corrected_invoice", "issued_by"
            )
        )


billing_document_viewset = BillingDocumentViewSet()
