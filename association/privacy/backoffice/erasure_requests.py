"""Back-office views for erasure requests (« Demandes d’effacement »): list, detail page and actions."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any, cast

from django import forms
from django.core.validators import RegexValidator
from django.db.models import Model
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.html import format_html, format_html_join
from django.utils.text import capfirst
from wagtail.admin import messages
from wagtail.admin.admin_url_finder import AdminURLFinder
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton

from association.correspondence.models import Correspondence
from association.people.accounts.middleware import ReauthenticationRequiredMixin
from association.people.backoffice.fields import PersonField
from association.privacy.backoffice.review_forms import ReviewForm
from association.privacy.models import ErasureRequest
from association.privacy.rules import format_time_left, is_request_urgent
from association.privacy.services import remaining_mentions, requests, unread_files
from association.privacy.services.endings import Ending, describe_endings
from association.privacy.services.erasure import get_erasure_plan
from association.privacy.services.erasure_choices import ErasureChoices
from association.privacy.services.history_cleanup import check_erased, clear_histories
from cms.backoffice.display import (
    AbsoluteDateColumn,
    StatusColumn,
    detail_url_names,
    link,
    link_to_record,
    tone_by,
)
from cms.backoffice.fields import DatePickerField
from cms.backoffice.link_permissions import can_view_model, link_if_allowed
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import SUMMARY_TAB, Notice, RecordInspectView, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.cleaners import clean_phone
from cms.core.dated import today
from cms.core.modules import describe_modules_to_enable, is_available
from cms.mail.models import Attachment
from cms.privacy.table_policies import Erasure, get_table_policies

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


CONFIRMATION_WORD = "EFFACER"
HAS_LETTERS = RegexValidator(r"[^\W\d_]", "Le nom doit contenir des lettres.")
WAITING = ErasureRequest.State.WAITING
DONE = ErasureRequest.State.DONE
MANUAL_CORRECTION_NOTICE = (
    "Un texte que vous corrigez à la main reste dans son historique : quand tout est corrigé, "
    "terminez par « Effacer des historiques ». Un document remplacé garde son nom de fichier et "
    "ses anciennes versions : supprimez-le plutôt."
)
POSTAL_REPLY_NOTICE = "Sans adresse e-mail à son nom : répondez par courrier."
SETTLED_NOTICE = (
    "La dernière recherche n’a plus rien trouvé à corriger. Elle ne porte que sur ce que vous avez saisi : "
    "refaites-la si la personne avait un autre nom, une autre adresse ou un autre téléphone."
)


def get_requester_name(request: ErasureRequest) -> str:
    """Return the requester's name, or a placeholder once they have been erased."""
    return str(request.person or request.user or request.name or request.email or "Personne effacée")


def needs_postal_reply(request: ErasureRequest) -> bool:
    """Return whether the site knows no e-mail address to which it could send its answer."""
    person = request.person
    if request.user:
        return False
    if person is None:
        return not requests.get_requester_email(request)
    return not person.preferred_email


def get_specific_model(record: Model) -> type[Model]:
    """Return the model of a record or, for a page, its page type."""
    return getattr(record, "specific_class", None) or type(record)


def format_record_link(record: Model, finder: AdminURLFinder) -> str:
    """Return a link to the record if the current user may open it, or else its primary key.

    A row that has no page of its own, such as a contact, also links to the record that it belongs to.
    """
    if type(record) in detail_url_names and can_view_model(type(record)):
        return link_to_record(record)
    if isinstance(record, Correspondence):
        readable = Correspondence.objects.visible_to(finder.user)
        if readable.filter(pk=record.pk).exists():
            return link(str(record), record.get_backoffice_url())
    if isinstance(record, Attachment) and (entry := unread_files.get_readable_entry(record, finder.user)):
        return link(record.name, entry.get_backoffice_url())
    url = finder.get_edit_url(record) if is_available(get_specific_model(record)) else None
    if url:
        return link(record, url)
    for field in record._meta.concrete_fields:
        parent_model = cast("type[Model]", field.related_model)
        if parent_model in detail_url_names and not field.null and can_view_model(parent_model):
            return format_html("n° {} ({})", record.pk, link_to_record(getattr(record, field.name)))
    return f"n° {record.pk}"


def describe_correction(mention: remaining_mentions.RemainingMention) -> str:
    """Say in French what is left to do about the mentions in a table."""
    if mention.reason:
        return mention.reason
    if not mention.is_still_found:
        return "Réglé, selon la dernière recherche"
    if mention.model is Attachment:
        return "Leur contenu n’est pas lu : ouvrez-les, puis cliquez sur « Supprimer des pièces jointes »"
    if any(policy.is_history for policy in get_table_policies() if policy.model_class is mention.model):
        return "Corrigez les textes, puis cliquez sur « Effacer des historiques »"
    return "À relire, puis à corriger ou à supprimer"


def get_time_left_display(request: ErasureRequest) -> str:
    return format_time_left(request.due_on, today()) if request.state == WAITING else ""


def get_request_date(request: ErasureRequest) -> date:
    return timezone.localdate(request.requested_at)


def describe_name_redaction(subject: Subject, has_candidates: bool) -> str:
    """Explain in French which name the erasure will remove from free text, or why it will remove none."""
    if not (subject.person_id or subject.user_id):
        return "Seules les lignes cochées sont effacées. Les mentions qui restent seront ensuite listées."
    if not subject.names:
        return (
            "Son identité n’est pas confirmée : son nom ne sera pas effacé des textes libres, mais ses "
            "occurrences seront listées. Pour l’en effacer aussi, confirmez d’abord son identité sur sa "
            "fiche."
        )
    names = ", ".join(" ".join(name) for name in subject.names if all(name))
    if not names:
        return (
            "Sa fiche n’a pas de prénom : son nom seul n’est pas effacé des textes libres, mais ses "
            "occurrences seront listées. Si vous connaissez son prénom, ajoutez-le d’abord sur sa fiche."
        )
    if has_candidates:
        return f"« {names} » est effacé des textes cochés ci-dessous : décochez ceux d’un homonyme."
    return f"« {names} » est effacé des textes libres, même s’il y désigne un homonyme."


def get_endings(request: ErasureRequest, user: Any) -> list[Ending]:
    return describe_endings(request.person, user) if request.person else []


def describe_effects(ending: Ending) -> str:
    told = [f"E-mail à : {', '.join(ending.told)}."] if ending.told else []
    return " ".join([f"{ending.label}.", *ending.details, *told])


class RequestInspectView(RecordInspectView):
    def get_summary(self):
        return " · ".join(
            part for part in (get_requester_name(self.object), self.object.get_state_display()) if part
        )

    def get_notices(self):
        request = self.object
        if request.state != WAITING:
            return self.get_follow_up_notices()
        remaining = format_time_left(request.due_on, today())
        tone = "warning" if is_request_urgent(request.due_on, today()) else "info"
        notices = [
            Notice(
                f"Réponse à donner au plus tard le {request.due_on:%d/%m/%Y} : "
                f"{remaining} (RGPD, art. 12.3).",
                tone,
            )
        ]
        if needs_postal_reply(request):
            notices.append(Notice(POSTAL_REPLY_NOTICE, "info"))
        return notices

    @cached_property
    def mentions(self) -> list[remaining_mentions.RemainingMention]:
        return remaining_mentions.load_remaining_mentions(self.object.remaining_mentions or {})

    def get_follow_up_notices(self) -> list[Notice]:
        """Say whether some mentions are still to be corrected after the erasure."""
        if not self.mentions:
            return []
        if remaining_mentions.has_mentions_to_correct(self.object.remaining_mentions):
            return [Notice(MANUAL_CORRECTION_NOTICE, "info")]
        return [Notice(SETTLED_NOTICE, "info")]

    def get_sections(self):
        request = self.object
        facts = self.build_fields_section(
            "Demande",
            [
                ("Personne", lambda record: link_to_record(record.person) if record.person else record.name),
                "email",
                ("Compte", lambda record: record.user.email if record.user else ""),
                "requested_at",
                "due_on",
                "decided_at",
                "decided_by",
                "answer",
            ],
        )
        if request.state == WAITING:
            return [facts, *self.get_plan_sections()]
        return [facts, *self.get_outcome_sections()]

    def get_plan_sections(self) -> list[TableSection]:
        """Return the sections that preview the erasure, table by table."""
        plan = get_erasure_plan(ErasureChoices(requests.get_requester(self.object)).get_subject())
        headings = ["Données", "Lignes", "Précision"]
        sections = []
        if endings := get_endings(self.object, self.request.user):
            held = [[ending.sentence.text, describe_effects(ending)] for ending in endings]
            sections.append(
                TableSection("Ce qui prend fin", ["En cours", "Conséquence"], held, tab=SUMMARY_TAB)
            )
        for heading, lines in plan.groups:
            rows = [[line.policy.description, line.number, line.policy.reason] for line in lines]
            sections.append(TableSection(heading, headings, rows, tab=SUMMARY_TAB))
        return sections

    def get_outcome_sections(self) -> list[TableSection]:
        rows = []
        for erasure, lines in requests.describe_erasure_outcome(self.object.outcome).items():
            for line in lines:
                rows.append([erasure.label, line.policy.description, line.number, line.policy.reason])
        if not rows:
            return []
        return [
            *self.get_remaining_mention_sections(),
            TableSection("Résultat de l’effacement", ["Effet", "Données", "Lignes", "Précision"], rows),
        ]

    def get_remaining_mention_sections(self) -> list[TableSection]:
        """Return the section that lists where the person was still mentioned after the erasure."""
        if self.object.remaining_mentions is None:
            return []
        finder = AdminURLFinder(self.request.user)
        rows = []
        for mention in self.mentions:
            links = format_html_join(", ", "{}", ((format_record_link(row, finder),) for row in mention.rows))
            table_label = f"{capfirst(mention.model._meta.verbose_name_plural)} ({mention.number})"
            advice = describe_correction(mention)
            if hint := describe_modules_to_enable(*map(get_specific_model, mention.rows)):
                advice = f"{advice.removesuffix('.')}. {hint}"
            rows.append([table_label, links, ", ".join(mention.fields), advice])
        empty_message = (
            "Aucune mention trouvée : son nom, ses adresses et ses numéros ont été recherchés dans toute la "
            "base. La recherche ne couvre pas les adresses partagées, les initiales, un nom mal "
            "orthographié ou cité sans le prénom de sa fiche, les liens d’intérêts ni le contenu des "
            "fichiers."
        )
        headings = ["Donnée trouvée", "Emplacement", "Champ", "Action à mener"]
        return [
            TableSection("Mentions restantes de la personne", headings, rows, empty_message, tab=SUMMARY_TAB)
        ]


class ErasureDecisionView(TransitionView):
    """The base of the actions on an erasure request, which by default must be pending."""

    permission_required = "decide"
    is_destructive = True
    guard = staticmethod(requests.check_pending)

    def get_page_subtitle(self):
        return get_requester_name(self.object)


class ErasePersonForm(ReviewForm):
    confirmation = forms.CharField(
        label=f"Saisissez {CONFIRMATION_WORD} pour confirmer",
        widget=forms.TextInput(attrs={"autocomplete": "off", "autocapitalize": "characters"}),
    )

    def clean_confirmation(self):
        if self.cleaned_data["confirmation"].strip().upper() != CONFIRMATION_WORD:
            raise forms.ValidationError(f"Saisissez {CONFIRMATION_WORD}, en toutes lettres.")
        return CONFIRMATION_WORD


class ErasePersonView(ReauthenticationRequiredMixin, ErasureDecisionView):
    slug = "effacer"
    label = "Effacer les données de la personne"
    icon = "bin"
    is_primary = True
    form_class = ErasePersonForm
    success_message = "les données sont effacées."
    template_name = "association/privacy/backoffice/erase.html"

    @cached_property
    def choices(self) -> ErasureChoices:
        return ErasureChoices(requests.get_requester(self.object))

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"candidates": self.choices.candidates}

    def get_consequences(self):
        subject = self.choices.get_subject()
        plan = get_erasure_plan(subject)
        counts = {erasure: sum(line.number for line in plan.get_lines_for(erasure)) for erasure in Erasure}
        account = ["Le compte est supprimé et ses sessions sont fermées immédiatement."]
        reply = "Un dernier e-mail informe la personne du résultat."
        if needs_postal_reply(self.object):
            reply = POSTAL_REPLY_NOTICE
        return [
            f"Lignes supprimées : {counts[Erasure.DELETE]}. Rendues anonymes : {counts[Erasure.ANONYMISE]}. "
            f"Conservées : {counts[Erasure.KEEP]}.",
            *(
                format_html("{}. {}", ending.sentence.text, describe_effects(ending))
                for ending in get_endings(self.object, self.request.user)
            ),
            describe_name_redaction(subject, bool(self.choices.candidates)),
            *(account if subject.user_id else []),
            reply,
            "Cette action est irréversible.",
        ]

    def perform(self, data):
        form = cast(ErasePersonForm, self.form)
        return requests.grant_request(request=self.object, by=self.request.user, ticked=form.ticked)


class ClearHistoriesForm(forms.Form):
    first_name = forms.CharField(
        label="Prénom",
        max_length=100,
        validators=[HAS_LETTERS],
        required=False,
        help_text="Laissez vide si le réseau ne le connaissait pas.",
    )
    last_name = forms.CharField(label="Nom", max_length=100, validators=[HAS_LETTERS])
    erases_last_name_alone = forms.BooleanField(
        label="Effacer aussi ce nom cité sans prénom",
        required=False,
        help_text="Il est effacé de l’historique des fiches que la demande liste, vos corrections comprises, "
        "même s’il y désigne quelqu’un d’autre. Une fiche qui porte ce nom n’est pas touchée.",
    )
    email = forms.EmailField(label="Adresse e-mail", required=False)
    phone = forms.CharField(label="Téléphone", max_length=30, required=False)

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        # The browser would suggest the user's own details, then remember these.
        for field in self.fields.values():
            field.widget.attrs["autocomplete"] = "off"

    def clean_phone(self):
        if not self.cleaned_data["phone"]:
            return ""
        try:
            phone = clean_phone(self.cleaned_data["phone"])
        except ValueError as error:
            raise forms.ValidationError(str(error)) from None
        if 0 < len(phone) < 10:  # A short number such as « 15 » would match dates.
            raise forms.ValidationError("Ce numéro est trop court.")
        return phone


class ClearHistoriesView(ReauthenticationRequiredMixin, ErasureDecisionView):
    slug = "historiques"
    label = "Effacer des historiques"
    icon = "history"
    form_class = ClearHistoriesForm
    success_message = "les historiques sont effacés, et la recherche est refaite."
    guard = staticmethod(check_erased)
    consequences = [
        "Son nom n’est plus enregistré : saisissez-le tel qu’il figurait dans les textes corrigés.",
        (
            "Il est effacé des journaux, des e-mails envoyés et des anciennes versions des pages, même s’il "
            "y désigne un homonyme."
        ),
        (
            "Les éléments de la corbeille, "
            "les redirections et les modifications d’annuaire en attente qui "
            "le contiennent sont supprimés."
        ),
        "Sans prénom, le nom n’est effacé que du journal, et seulement si vous cochez la case.",
        "Il est ensuite recherché dans toute la base, et les mentions restantes sont listées.",
        "Cette action est irréversible.",
    ]

    def perform(self, data):
        remaining = clear_histories(request=self.object, by=self.request.user, **data)
        if not any(data[name] for name in ("first_name", "erases_last_name_alone", "email", "phone")):
            self.success_message = "la recherche est refaite, et rien n’est effacé."
        mentions = remaining_mentions.load_remaining_mentions(remaining)
        tables = [capfirst(mention.model._meta.verbose_name_plural) for mention in mentions]
        if tables:
            message = f"Les informations saisies figurent encore dans : {', '.join(map(str, tables))}."
            if not (data["first_name"] or data["erases_last_name_alone"]):
                message += " Pour ôter son nom du journal, cochez « Effacer aussi ce nom cité sans prénom »."
            messages.warning(self.request, message)
        return self.object


class DismissMentionsView(ErasureDecisionView):
    slug = "classer"
    label = "Classer les mentions restantes"
    is_destructive = False
    service = staticmethod(requests.dismiss_mentions)
    service_argument = "request"
    guard = staticmethod(requests.check_has_mentions)
    success_message = "les mentions restantes sont classées."
    consequences = [
        "À faire si ce qui reste désigne un homonyme, ou doit être conservé.",
        "Rien n’est effacé, et la demande quitte vos tâches.",
    ]


class DeleteFilesForm(forms.Form):
    attachments = forms.ModelMultipleChoiceField(
        Attachment.objects.none(),
        label="Pièces jointes qui citent la personne",
        widget=forms.CheckboxSelectMultiple,
    )


class DeleteFilesView(ErasureDecisionView):
    slug = "fichiers"
    label = "Supprimer des pièces jointes"
    icon = "bin"
    form_class = DeleteFilesForm
    service = staticmethod(unread_files.delete_files)
    service_argument = "request"
    guard = staticmethod(unread_files.check_has_files)
    success_message = "les pièces jointes sont supprimées."
    consequences = ["Leurs messages et leurs courriers restent.", "Cette action est irréversible."]

    def get_form(self, form_class: Any = None) -> Any:
        form: Any = super().get_form(form_class)
        listed = unread_files.get_listed_files(self.object)
        readable = [file.pk for file in listed if unread_files.get_readable_entry(file, self.request.user)]
        form.fields["attachments"].queryset = listed.filter(pk__in=readable)
        return form


class RefuseErasureForm(forms.Form):
    reason = forms.CharField(
        label="Motif", widget=forms.Textarea(attrs={"rows": 4}), help_text="Il sera communiqué à la personne."
    )


class RefuseErasureView(ErasureDecisionView):
    slug = "refuser"
    label = "Refuser"
    icon = "cross"
    form_class = RefuseErasureForm
    success_message = "le refus est enregistré."
    consequences = [
        "Rien n’est effacé.",
        "Le motif est envoyé à la personne, avec les voies de recours (CNIL, juge).",
    ]

    def perform(self, data):
        return requests.refuse_request(request=self.object, reason=data["reason"], by=self.request.user)


class ReceptionForm(forms.Form):
    received_on = DatePickerField(
        "Reçue le",
        initial=timezone.localdate,
        help_text="Le délai d’un mois court à partir de cette date. Assurez-vous de l’identité de la "
        "personne.",
    )


class RecordErasureRequestForm(ReceptionForm):
    person = PersonField()
    field_order = ["person"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        search = link_if_allowed(reverse("privacy_search"), "Retrouver une personne")
        self.fields["person"].help_text = format_html("Si elle n’a pas de fiche, passez par {}.", search)


class RecordErasureRequestView(ActionView):
    """The form that records a request received by post, from a person who has no account."""

    model = ErasureRequest
    permission_required = "decide"
    label = "Enregistrer une demande"
    icon = "plus"
    header_icon = "bin"
    form_class: type[forms.BaseForm] = RecordErasureRequestForm
    success_message = "la demande est enregistrée."
    index_url_name = "erasurerequest:index"
    inspect_url_name = "erasurerequest:inspect"
    consequences = [
        "La demande est ajoutée à la liste, avec son délai de réponse.",
        "La personne en est prévenue par e-mail, si le réseau a une adresse où lui écrire.",
    ]

    def perform(self, data):
        return requests.receive_request(by=self.request.user, **data)


class RequestIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        buttons = list(super().header_buttons)
        if self.user_has_permission("decide"):
            buttons.append(
                HeaderButton("Enregistrer une demande", url=reverse("erasure_receive"), icon_name="plus")
            )
        return buttons


class RequestViewSet(RecordViewSet):
    model = ErasureRequest
    icon = "bin"
    add_enabled = False
    edit_enabled = False
    index_view_class = RequestIndexView
    inspect_view_class = RequestInspectView
    transitions = (
        ErasePersonView,
        RefuseErasureView,
        ClearHistoriesView,
        DeleteFilesView,
        DismissMentionsView,
    )
    select_related = ("person", "user", "decided_by")
    list_filter = ["state"]
    search_fields = ("person__last_name", "person__first_name", "user__email", "name", "email")
    list_display = [
        "__str__",
        Column("person", label="Personne", accessor=get_requester_name),
        AbsoluteDateColumn(
            "requested_at", label="Demandé le", accessor=get_request_date, sort_key="requested_at"
        ),
        AbsoluteDateColumn("due_on", label="Échéance", sort_key="due_on"),
        Column("left", label="Délai", accessor=get_time_left_display),
        StatusColumn(
            "state",
            label="Statut",
            accessor="get_state_display",
            tone=tone_by("state", warning=[WAITING], success=[DONE], danger=[ErasureRequest.State.REFUSED]),
        ),
    ]
    export = [
        ("N°", "pk"),
        ("Demandé le", "requested_at"),
        ("Échéance", "due_on"),
        ("Statut", "get_state_display"),
        ("Traitée le", "decided_at"),
    ]


erasure_requests = RequestViewSet()
