"""Back-office list, detail page and actions for quotes and agreements."""

import django_filters
from django import forms
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.views.generic import View
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column

from association.finance.backoffice.invoices import LEDGER_NUMBER, origin_finders
from association.finance.backoffice.refunds import seat_cancellers
from association.finance.rules import Source
from cms.backoffice.display import AbsoluteDateColumn, EuroColumn, link, link_to_record
from cms.backoffice.fields import DatePickerField
from cms.backoffice.filters import CHECKBOXES
from cms.backoffice.mail.undelivered import UndeliveredStatusColumn, get_undelivered_notices, with_email_state
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.search import Number
from cms.backoffice.transitions import TransitionView
from cms.backoffice.uploaded_documents import DocumentField, FileView
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import SUMMARY_TAB, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import euros
from training.billing.backoffice.payer_proof import OrganisationProofView
from training.billing.backoffice.session_sales import SessionSalesView
from training.billing.document_kinds import get_billing_pdf
from training.billing.models import BillingDocument
from training.billing.services import issuing, sending
from training.billing.services.refunds import cancel_refunded_seats
from training.billing.tones import get_status_tone
from training.catalogue.models import CourseSession

# Actions on one billing document: record its acceptance, attach the signed copy, resend it.


class BillingDocumentTransition(TransitionView):
    permission_required = "manage"
    service_argument = "document"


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
    slug = "accord"
    label = "Enregistrer l’accord"
    icon = "check"
    service = staticmethod(issuing.record_acceptance_by_staff)
    form_class = RecordAcceptanceForm
    guard = staticmethod(issuing.check_not_accepted)
    success_message = "l’accord est enregistré."
    consequences = [
        "La fiche mentionnera que l’accord a été enregistré par le réseau. Le payeur sera prévenu s’il a une "
        "adresse e-mail."
    ]

    @classmethod
    def is_next_step(cls, document: BillingDocument) -> bool:
        return document.awaits_agreement(today())


class AttachSignedCopyForm(forms.Form):
    signed = DocumentField(label="Document signé", help_text="Fichier PDF ou photo lisible.")


class AttachSignedCopyView(BillingDocumentTransition):
    slug = "joindre"
    label = "Joindre le document signé"
    icon = "upload"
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
    slug = "envoyer"
    label = "Renvoyer par e-mail"
    icon = "mail"
    service = staticmethod(sending.send_again)
    guard = staticmethod(sending.check_in_force)
    success_message = "l’e-mail est en cours d’envoi."

    def get_consequences(self):
        recipient = sending.recipient_for(self.object)
        if recipient is None:
            return [
                "Aucune adresse e-mail n’est enregistrée : imprimez le document et envoyez-le par courrier."
            ]
        return [f"Le document sera envoyé par e-mail à {recipient.address}."]


class BillingDocumentPdfView(PermissionCheckedMixin, View):
    model = BillingDocument
    permission_required = "view"

    def get(self, request, pk):
        document = get_object_or_404(BillingDocument, pk=pk)
        return generated_file_response(get_billing_pdf(document), f"{document.number}.pdf")


class BillingDocumentInspectView(RecordInspectView):
    def get_summary(self):
        document = self.object
        return f"{document.payer_name} · {euros(document.total)} · {document.status_display}"

    def get_notices(self):
        return get_undelivered_notices(self.object) if self.object.is_unanswered else []

    def get_sections(self):
        pdf_link = link("Télécharger (PDF)", reverse("billingdocument:pdf", args=[self.object.pk]))
        signed_url = reverse("billingdocument:signed", args=[self.object.pk])
        signed_link = link("Télécharger", signed_url) if self.object.signed else ""
        lines = [[line.label, euros(line.total)] for line in self.object.lines.all()]
        return [
            self.build_fields_section(
                "Informations",
                [
                    ("Document", lambda document: pdf_link),
                    "issued_on",
                    ("Au nom de", "payer"),
                    "siret",
                    ("Session", lambda document: link_to_record(document.session)),
                    "replaced_by",
                    ("Remplace", lambda document: document.content.get("replaces", "")),
                    "due_on",
                    "agreed_on",
                    "agreed_by",
                    ("Exemplaire signé", lambda document: signed_link),
                    "issued_by",
                ],
            ),
            TableSection("Participants", ["Personne", "Montant"], lines, tab=SUMMARY_TAB),
        ]


class BillingDocumentFilterSet(WagtailFilterSet):
    kind = django_filters.MultipleChoiceFilter(
        label="Nature", choices=BillingDocument._meta.get_field("kind").choices, widget=CHECKBOXES
    )
    issued_on = django_filters.DateFromToRangeFilter(label="Date")


class BillingDocumentViewSet(RecordViewSet):
    """The viewset for billing documents, which are issued from a session and cannot be edited."""

    model = BillingDocument
    icon = "tag"
    add_enabled = edit_enabled = False
    inspect_view_class = BillingDocumentInspectView
    filterset_class = BillingDocumentFilterSet
    search_fields = ("payer", "session__course__search_text")
    search_numbers = (LEDGER_NUMBER, Number(r"(?P<siret__startswith>\d{9}|\d{14})"))
    search_order = 60
    ordering = ("-issued_on", "-pk")
    transitions = (RecordAcceptanceView, AttachSignedCopyView, ResendDocumentView)
    extra_views = (
        ("pdf/<int:pk>/", BillingDocumentPdfView, "pdf"),
        ("justificatifs/<int:pk>/", OrganisationProofView, "proof"),
        ("signe/<int:pk>/", SignedCopyDownloadView, "signed"),
        ("session/<int:pk>/", SessionSalesView, "session"),
    )
    form_fields = []
    list_display = [
        "__str__",
        AbsoluteDateColumn("issued_on", label="Date", sort_key="issued_on"),
        Column("payer_name", label="Au nom de", accessor="payer_name"),
        Column("session", label="Session", accessor="session", classname="bo-wide"),
        EuroColumn("total", label="Montant", sort_key="total"),
        UndeliveredStatusColumn(
            "status_display",
            label="Statut",
            accessor="status_display",
            tone=get_status_tone,
            is_pending=lambda document: document.is_unanswered,
        ),
    ]
    export = [
        ("Numéro", "number"),
        ("Nature", "label"),
        ("Date", "issued_on"),
        ("Au nom de", "payer_name"),
        ("N° SIRET", "siret"),
        ("Formation", "session.course"),
        ("Session", "session.starts_at"),
        ("Montant", "total"),
        ("Valable jusqu’au", "due_on"),
        ("Statut", "status_display"),
    ]

    def get_queryset(self, request):
        return with_email_state(BillingDocument.objects.select_related("session__course", "issued_by"))


billing_document_viewset = BillingDocumentViewSet()


def find_invoiced_session(invoice):
    return CourseSession.objects.filter(registrations__invoiced_seats__line__invoice=invoice).first()


origin_finders[Source.TRAINING] = find_invoiced_session
seat_cancellers[Source.TRAINING] = cancel_refunded_seats
