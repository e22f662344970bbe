"""Back-office views of validation batches (« Lots de validation »): create, send, answer and withdraw."""

from datetime import timedelta

from django import forms
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html_join
from django.views.generic import View
from wagtail.admin.ui.tables import Column

from care.entries import batch_documents
from care.entries.forms import ChangeReviewForm, native_date_field
from care.entries.request_kinds import VALIDATION_LINK_MAX_AGE
from care.entries.services import batches
from care.models import ValidationBatch
from cms.backoffice.display import AbsoluteDateColumn, display_value, link
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.uploaded_documents import DocumentField, FileView, file_link
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import format_count
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind

DEFAULT_ANSWER_TIME = timedelta(days=30)


class CreateBatchView(ActionView):
    label = "Préparer un lot"
    button_label = "Préparer le lot"
    permission_required = "add"
    template_name = "care/entries/backoffice/make_batch.html"
    success_message = "il reste à l’envoyer à l’autorité."

    @cached_property
    def obstacle(self):
        return batches.get_batch_blocker()

    @cached_property
    def lines(self):
        return (
            []
            if self.obstacle
            else list(batches.get_next_batch_lines().select_related("entry__organisation"))
        )

    def get_consequences(self):
        if self.obstacle:
            return []
        return [
            f"Le lot réunit {format_count(len(self.lines), 'ligne')}, avec l’ancienne valeur et la nouvelle.",
            "Rien n’est envoyé à cette étape : vous pourrez relire le lot, puis envoyer son lien ou son PDF.",
        ]

    def perform(self, data):
        return batches.make_batch(user=self.request.user)


class OpenBatchActionView(TransitionView):
    """The base view of the actions on a batch that has no answer yet."""

    permission_required = "manage"
    service_argument = "batch"
    guard = staticmethod(batches.check_batch_is_open)


class SendBatchForm(forms.Form):
    to = forms.EmailField(label="Adresse e-mail de votre correspondant à l’autorité", max_length=254)
    due_on = native_date_field(
        "Date limite",
        required=False,
        help_text="Un rappel part trois jours avant. Sans date, il n’y en a pas.",
    )


class SendBatchView(OpenBatchActionView):
    slug = "envoyer"
    label = "Envoyer le lien"
    icon = "mail"
    form_class = SendBatchForm
    success_message = "l’e-mail à l’autorité de tutelle est en cours d’envoi."
    service = staticmethod(batches.send_link)
    consequences = (
        "Ce lien permet d’accepter ou de refuser chaque ligne, sans compte, pendant "
        f"{VALIDATION_LINK_MAX_AGE.days} jours.",
        "Le lien déjà envoyé pour ce lot sera désactivé.",
    )

    @classmethod
    def is_next_step(cls, batch):
        return not batch.address

    def get_initial(self):
        addresses = ValidationBatch.objects.exclude(address="").values_list("address", flat=True)
        return {"to": addresses.first(), "due_on": today() + DEFAULT_ANSWER_TIME}


class WrittenAnswerForm(ChangeReviewForm):
    on = native_date_field("Date de la lettre", initial=today)
    signatory = forms.CharField(label="Signée par (nom et fonction)", max_length=200)
    file = DocumentField(label="Lettre ou e-mail de réponse (PDF)")


class WrittenAnswerView(OpenBatchActionView):
    slug = "reponse"
    label = "Enregistrer une réponse écrite"
    icon = "doc-full"
    form_class = WrittenAnswerForm
    template_name = "care/entries/backoffice/change_review_form.html"
    consequences = (
        "Les lignes sans motif de refus sont publiées immédiatement. Cette réponse est définitive.",
        "Les refus et leur motif sont envoyés par e-mail au responsable de chaque fiche.",
    )

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"lines": batch_documents.get_batch_lines(self.object)}

    def perform(self, data):
        answer = {name: data[name] for name in ("on", "signatory", "file")}
        return batches.record_answer(
            batch=self.object,
            refusal_reasons_by_change_id=self.form.refusal_reasons_by_change_id(),
            user=self.request.user,
            **answer,
        )


class WithdrawBatchView(OpenBatchActionView):
    slug = "retirer"
    label = "Retirer le lot"
    icon = "cross"
    is_destructive = True
    success_message = "le lot est retiré."
    consequences = (
        "Le lien du lot sera désactivé. Prévenez l’autorité de tutelle si elle l’a reçu.",
        "Ses lignes sont reportées au prochain lot, sauf celles remplacées par une demande plus récente.",
    )

    def perform(self, data):
        batches.withdraw_batch(batch=self.object, user=self.request.user)
        self.object = None

    def get_back_url(self):
        return super().get_back_url() if self.object else reverse(self.index_url_name)


class BatchDownloadView(PermissionCheckedMixin, View):
    model = None
    permission_required = "view"

    def get(self, request, pk):
        kind = "xlsx" if request.GET.get("format") == "xlsx" else "pdf"
        return batch_documents.make_download_response(get_object_or_404(ValidationBatch, pk=pk), kind)


class BatchDetailView(RecordInspectView):
    @cached_property
    def lines(self):
        return batch_documents.get_batch_lines(self.object)

    def get_summary(self):
        return batch_documents.format_summary(self.object, self.lines)

    def get_sections(self):
        rows = [
            [link(row[0], line.entry.get_backoffice_url()), *map(display_value, row[1:])]
            for line, row in zip(
                self.lines, batch_documents.get_table_rows(self.object, self.lines), strict=True
            )
        ]
        sections = super().get_sections()
        if self.object.address and not self.object.answered_at:
            sections.append(RequestsSection(get_kind(ValidationBatch), self.object, self.request.user))
        return [*sections, TableSection("Lignes", batch_documents.COLUMN_HEADINGS, rows)]


def render_download_links(batch: ValidationBatch) -> str:
    url = reverse("validationbatch:pdf", args=[batch.pk])
    kinds = (("pdf", "PDF"), ("xlsx", "Tableur"))
    return format_html_join(" · ", '<a href="{}?format={}">{}</a>', ((url, *kind) for kind in kinds))


class BatchViewSet(RecordViewSet):
    model = ValidationBatch
    icon = "tasks"
    add_label = "Préparer un lot"
    add_view_class = CreateBatchView
    inspect_view_class = BatchDetailView
    edit_enabled = False
    list_display = [
        "__str__",
        AbsoluteDateColumn("sent_on", label="Dernier e-mail le"),
        AbsoluteDateColumn("answered_on", label="Réponse du"),
        Column("signatory", label="Signée par"),
    ]
    export = [
        ("Intitulé", str),
        ("Préparé le", "asked_on"),
        ("Dernier e-mail le", "sent_on"),
        ("Réponse du", "answered_on"),
        ("Signée par", "signatory"),
    ]
    sections = [
        (
            "Envoi et réponse",
            [
                ("Télécharger", render_download_links),
                "created_by",
                ("Lien envoyé à", "address"),
                ("Dernier e-mail le", "sent_on"),
                ("Réponse du", "answered_on"),
                "signatory",
                ("Réponse enregistrée par", "noted_by"),
                ("Lettre", file_link),
            ],
        )
    ]
    transitions = (SendBatchView, WrittenAnswerView, WithdrawBatchView)
    extra_views = (("document/<int:pk>/", BatchDownloadView, "pdf"), ("lettre/<int:pk>/", FileView, "file"))


validation_batches = BatchViewSet()
