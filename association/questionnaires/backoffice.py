"""The back-office screens of questionnaires: their list, their editor, their preview and their results."""

from dataclasses import dataclass
from typing import Any, cast

from django import forms
from django.db import transaction
from django.db.models import QuerySet, prefetch_related_objects
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, ObjectList
from wagtail.admin.ui.tables import Column

from association.people.models import User
from association.questionnaires import services
from association.questionnaires.models import CHOICE_SEPARATOR, TEXT_TYPES, Questionnaire, Response
from association.questionnaires.results import QuestionResult, build_export, get_results
from cms.backoffice.display import AbsoluteDateColumn, Tone, link_to_record, status_tag
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.base import AuthenticatedRequest, PermissionCheckedMixin, ViewSetMixin
from cms.backoffice.views.editing import RecordEditView
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.core.french import format_count, format_list, french_date
from cms.documents.exports import spreadsheet_response
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind
from cms.requests.rules import MIN_PAUSE
from cms.site.pages.models.form import CONDITION_PANEL
from cms.site.pages.public_forms.conditions import check_conditions, get_conditions
from cms.site.pages.templatetags.typography import typographic

MAX_QUESTIONS = 50
MAX_SHOWN_RECIPIENTS = 200


def format_state(questionnaire: Questionnaire) -> str:
    if not questionnaire.sent_on:
        return status_tag("Brouillon", Tone.NEUTRAL)
    if questionnaire.closed_on or questionnaire.due_on < today():
        return status_tag("Terminé", Tone.SUCCESS)
    return status_tag("En cours", Tone.WARNING)


def list_pending_addresses(questionnaire: Questionnaire) -> list[tuple[Any, str]]:
    """Return each record that sending would ask, and its address. Those that have none come first."""
    field = questionnaire.subject_field
    records = list(services.get_new_recipients(questionnaire, questionnaire.pending_keys))
    if field == "person":
        prefetch_related_objects(records, "emails")
    unsaved = [Response(pk=record.pk, **{field: record}) for record in records]
    recipients = get_kind(Response).get_recipients(unsaved)
    addresses = {key: mailboxes[0].address for key, mailboxes in recipients.items()}
    rows = [(record, addresses.get(record.pk, "")) for record in records]
    return sorted(rows, key=lambda row: bool(row[1]))


class QuestionnaireForm(WagtailAdminModelForm):
    class Media:
        css = {"all": ["association/questionnaires/questionnaires.css"]}

    def clean(self) -> dict[str, Any] | None:
        if refusal := get_refusal(services.check_is_draft, self.instance):
            raise forms.ValidationError(refusal)
        rows = self.formsets["questions"]
        check_conditions(rows)
        if rows.has_changed():
            # A deletion shifts the ranks, which name the questions, and only the rows that changed are saved.
            for row in rows.initial_forms:
                row.changed_data.append("ORDER")
        return super().clean()


class QuestionnaireEditView(RecordEditView):
    """The editor of a draft. If it was sent meanwhile, the form refuses, and shows what was typed."""

    submit_button_label = "Enregistrer le brouillon"  # type: ignore[assignment]

    def get_queryset(self) -> QuerySet[Questionnaire]:
        return Questionnaire.objects.visible_to(self.request.user)

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        questionnaire = self.get_object()
        if refusal := get_refusal(services.check_is_draft, questionnaire):
            messages.warning(request, refusal)
            return redirect(questionnaire.get_backoffice_url())
        return super().get(request, *args, **kwargs)


class SendView(TransitionView):
    slug = "envoyer"
    label = "Envoyer"
    icon = "mail"
    is_primary = True
    guard = staticmethod(services.check_has_pending_recipients)
    service = staticmethod(services.send_questionnaire)
    service_argument = "questionnaire"
    success_message = "l’envoi commence."

    def get_consequences(self) -> list[str]:
        addresses = [address for _, address in list_pending_addresses(self.object)]
        missing = addresses.count("")
        sentences = [
            f"Un lien personnel est envoyé à {format_count(len(addresses) - missing, 'destinataire')}, pour "
            f"répondre jusqu’au {french_date(self.object.due_on)} inclus.",
        ]
        days = (self.object.due_on + offset for offset in get_kind(Response).schedule)
        if reminders := [f"le {french_date(day, 'j F')}" for day in days if day >= today() + MIN_PAUSE]:
            sentences.append(f"Sans réponse, un rappel part {format_list(reminders)}.")
        if missing:
            sentences.append(
                f"Sans adresse e-mail : {format_count(missing, 'destinataire')}. Vous pourrez indiquer une "
                "adresse, ou noter une réponse donnée par téléphone."
            )
        if not self.object.sent_on:
            sentences.append("Les questions ne pourront plus être modifiées.")
        return sentences


class ClearRecipientsView(TransitionView):
    slug = "retirer-les-destinataires"
    label = "Retirer des destinataires choisis"
    icon = "cross"
    guard = staticmethod(services.check_has_pending_recipients)
    service = staticmethod(services.clear_recipients)
    service_argument = "questionnaire"
    consequences = [
        "Pour en choisir d’autres, filtrez la même liste, puis cliquez sur « Poser des questions »."
    ]

    def get_form(self, form_class: type[forms.BaseForm] | None = None) -> forms.BaseForm:
        form = forms.Form(**self.get_form_kwargs())
        records = services.get_new_recipients(self.object, self.object.pending_keys)
        form.fields["keys"] = forms.TypedMultipleChoiceField(
            label="Destinataires à retirer",
            help_text="Si vous n’en cochez aucun, tous sont retirés.",
            required=False,
            choices=[(record.pk, str(record)) for record in records],
            coerce=int,
            widget=forms.CheckboxSelectMultiple,
        )
        return form


class EraseAnswersView(TransitionView):
    slug = "effacer-une-reponse"
    label = "Effacer une réponse ou un texte"
    icon = "bin"
    button_label = "Effacer"
    is_destructive = True
    guard = staticmethod(services.check_is_sent)
    success_message = "ce que vous avez coché est effacé."
    consequences = [
        "Un texte qui parle d’un patient est effacé définitivement. Les autres réponses restent.",
        "Une réponse entière, notée par erreur, est effacée définitivement : elle est de nouveau attendue.",
    ]

    def get_form(self, form_class: type[forms.BaseForm] | None = None) -> forms.BaseForm:
        questions = self.object.questions.filter(field_type__in=TEXT_TYPES)
        kind = get_kind(Response)
        choices = []
        for response in kind.get_requests(self.object).exclude(answered_at=None).order_by(*kind.name_lookups):
            choices.append((f"{response.pk}:", f"{response} : toute la réponse"))
            choices += [
                (f"{response.pk}:{question.name}", f"{response} : « {text} »")
                for question in questions
                if (text := response.read(question))
            ]
        form = forms.Form(**self.get_form_kwargs())
        form.fields["parts"] = forms.MultipleChoiceField(
            label="À effacer",
            help_text="" if choices else "Personne n’a encore répondu.",
            choices=choices,
            widget=forms.CheckboxSelectMultiple,
        )
        return form

    @transaction.atomic
    def perform(self, data: dict[str, Any]) -> Questionnaire:
        for part in data["parts"]:
            key, name = part.split(":")
            response = get_object_or_404(self.object.responses, pk=key)
            services.erase_answer(response=response, question_name=name, user=self.request.user)
        return self.object


class DeleteDraftView(TransitionView):
    slug = "supprimer"
    label = "Supprimer le brouillon"
    icon = "bin"
    is_destructive = True
    guard = staticmethod(services.check_is_draft)
    success_message = "le brouillon est supprimé."
    consequences = ["Le brouillon et ses questions sont supprimés définitivement."]

    def perform(self, data: dict[str, Any]) -> None:
        services.delete_draft(questionnaire=self.object, user=self.request.user)

    def form_valid(self, form: forms.Form) -> HttpResponse:
        response = super().form_valid(form)
        return response if form.errors else redirect("questionnaire:index")


class QuestionnaireReadView(ViewSetMixin, PermissionCheckedMixin, TemplateView):
    request: AuthenticatedRequest
    permission_required = "view"

    @cached_property
    def questionnaire(self) -> Questionnaire:
        return get_object_or_404(Questionnaire.objects.visible_to(self.request.user), pk=self.kwargs["pk"])


class PreviewView(QuestionnaireReadView):
    """The page that a recipient will see, with a button that does nothing."""

    template_name = "association/questionnaires/preview.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        form = self.questionnaire.get_form_class()()
        return {"campaign": self.questionnaire, "form": form, "kind": get_kind(Response)}


class ExportView(QuestionnaireReadView):
    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:  # type: ignore[override]
        file_format = "csv" if request.GET.get("format") == "csv" else "xlsx"
        name = f"Réponses au questionnaire {self.questionnaire.pk} {today():%Y-%m-%d}"
        return spreadsheet_response(file_format, name, *build_export(self.questionnaire), title="Réponses")


@dataclass
class ResultsSection:
    results: list[QuestionResult]
    export_url: str
    heading = "Résultats"
    tab = "Résultats"
    template_name = "association/questionnaires/backoffice/results.html"


class QuestionnaireDetailView(RecordInspectView):
    object: Questionnaire

    def get_template_names(self) -> list[str]:
        return ["association/questionnaires/backoffice/detail.html"]

    def get_summary(self) -> str:
        if self.object.sent_on:
            return f"Envoyé le {french_date(self.object.sent_on)}"
        return f"Brouillon · date limite le {french_date(self.object.due_on)}"

    @cached_property
    def is_being_sent(self) -> bool:
        """Whether the worker has yet to create the responses of a long list."""
        is_sent_today = self.object.sent_on == today() and not self.object.pending_keys
        return is_sent_today and not self.object.responses.exists()

    def get_notices(self) -> list[Notice]:
        if self.is_being_sent:
            return [Notice("L’envoi se prépare : rechargez cette page dans un instant.", "info")]
        if not self.object.pending_keys:
            return []
        text = "Les destinataires choisis n’ont encore rien reçu : relisez, puis cliquez sur « Envoyer »."
        return [Notice(text, "info", ("Voir le formulaire", self.preview_url))]

    @property
    def preview_url(self) -> str:
        return reverse("questionnaire:preview", args=[self.object.pk])

    def get_sections(self) -> list[Any]:
        if not self.object.sent_on:
            return [self.build_questions_section(), self.build_recipients_section()]
        if self.is_being_sent:
            return [self.build_questions_section()]
        export_url = reverse("questionnaire:export", args=[self.object.pk])
        return [
            self.build_recipients_section() if self.object.pending_keys else None,
            RequestsSection(get_kind(Response), self.object, self.request.user),
            ResultsSection(get_results(self.object), export_url),
            self.build_questions_section(),
        ]

    def build_questions_section(self) -> TableSection:
        questions = list(self.object.questions.all())
        conditions = get_conditions(questions)
        rows = [
            [
                typographic(question.label),
                CHOICE_SEPARATOR.join(question.get_possible_answers()) or question.get_field_type_display(),
                "Oui" if question.required else "Non",
                typographic(conditions.get(question.name, "")),
            ]
            for question in questions
        ]
        headings = ["Question", "Réponse", "Obligatoire", "Condition"]
        edit_url = self.get_edit_url()
        preview = ("Voir le formulaire", self.preview_url)
        button = ("Modifier les questions", edit_url) if edit_url else preview
        return TableSection("Questions", headings, rows, "Aucune question pour l’instant.", add_link=button)

    def build_recipients_section(self) -> TableSection:
        recipients = list_pending_addresses(self.object)
        rows = [
            [link_to_record(record), address or status_tag("Sans adresse e-mail", Tone.WARNING)]
            for record, address in recipients[:MAX_SHOWN_RECIPIENTS]
        ]
        if others := recipients[MAX_SHOWN_RECIPIENTS:]:
            rows.append([f"et {format_count(len(others), 'autre')}", ""])
        empty = "Aucun : filtrez la liste, puis cliquez sur « Poser des questions »."
        return TableSection(f"Destinataires choisis ({len(recipients)})", ["Nom", "E-mail"], rows, empty)


class QuestionnaireIndexView(RecordIndexView):
    @cached_property
    def no_results_message(self) -> str:
        return (
            "Aucun questionnaire. Pour en créer un, filtrez une liste de personnes ou d’organisations, puis "
            "choisissez « Poser des questions » dans le menu « Agir »."
        )


class QuestionnaireViewSet(RecordViewSet):
    model = Questionnaire
    icon = "form"
    add_enabled = False
    index_view_class = QuestionnaireIndexView
    edit_view_class = QuestionnaireEditView
    inspect_view_class = QuestionnaireDetailView
    search_fields = ("title",)
    ordering = ("-pk",)
    transitions = (SendView, ClearRecipientsView, EraseAnswersView, DeleteDraftView)
    extra_views = [("apercu/<int:pk>/", PreviewView, "preview"), ("reponses/<int:pk>/", ExportView, "export")]
    list_display = [
        "title",
        Column("state", label="Statut", accessor=format_state),
        AbsoluteDateColumn("due_on", label="Date limite", sort_key="due_on"),
        Column(
            "progress", label="Réponses", accessor=lambda row: f"{row.answered_count} / {row.asked_count}"
        ),
    ]
    edit_handler = ObjectList(
        [
            FieldPanel("title"),
            FieldPanel("introduction"),
            FieldPanel("due_on", help_text="Date incluse. Vous pourrez la repousser."),
            InlinePanel(
                "questions",
                heading="Questions",
                label="question",
                min_num=1,
                max_num=MAX_QUESTIONS,
                panels=[
                    FieldPanel("label", heading="Intitulé", help_text="La question, telle qu’elle sera lue."),
                    FieldRowPanel([FieldPanel("field_type"), FieldPanel("required", heading="Obligatoire")]),
                    FieldPanel(
                        "choices",
                        heading="Réponses proposées",
                        help_text="Une par ligne.",
                        classname="questionnaire-choices",
                    ),
                    FieldPanel("help_text"),
                    CONDITION_PANEL,
                ],
            ),
        ],
        base_form_class=QuestionnaireForm,
    )

    def get_queryset(self, request: HttpRequest) -> QuerySet[Questionnaire]:
        return get_kind(Response).add_counts(Questionnaire.objects.visible_to(cast(User, request.user)))

    def can_edit(self, record: Questionnaire) -> bool:
        return not get_refusal(services.check_is_draft, record)
