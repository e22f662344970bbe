"""Back-office views shared by all directories: create, edit and confirm an entry, and check proposals."""

import django_filters
from django import forms
from django.utils.functional import cached_property
from django.utils.html import format_html
from wagtail.admin.filters import WagtailFilterSet

from care.entries.forms import ChangeReviewForm, EntryForm
from care.entries.services import changes
from care.entries.services.confirmations import (
    check_can_confirm,
    record_reported_confirmation,
)
from care.entries.status import OFFLINE_STATUS, get_entry_status, get_unpublished_reasons, open_changes
from care.facilities.record_forms import get_requested_facility
from care.missing_sections import get_missing_section_notice
from care.models import Change, DirectorySettings
from cms.backoffice.display import display_value, link_to_record, status_tag, tone_by
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import (
    CollapsedTableSection,
    FieldsSection,
    Notice,
    RecordInspectView,
    TableSection,
)
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from cms.core.primary_keys import parse_pk


class EntryFormMixin:
    """A view mixin that displays the viewset's `entry_form` in fieldsets and saves it as staff."""

    template_name = "care/entries/backoffice/entry_form.html"
    button_label = "Enregistrer"
    object = None

    def get_form_class(self):
        return self.viewset.entry_form

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"entry": self.object, "user": self.request.user, "staff": True}

    def get_consequences(self):
        if not (self.object and self.object.validated_on):
            return [
                "Une fois complète, la fiche est ajoutée au prochain lot. Elle est publiée après validation."
            ]
        if DirectorySettings.is_strict():
            return [
                "Toute modification est soumise à l’autorité de tutelle. En attendant, la version validée "
                "reste en ligne."
            ]
        return [
            "Les informations pratiques (contacts, lieu, horaires, suspension) sont publiées immédiatement.",
            "Les modifications de l’offre (établissements, type, localisations, fermeture) sont ajoutées "
            "au prochain lot.",
        ]

    def perform(self, data):
        return self.form.save()


class CreateEntryView(EntryFormMixin, ActionView):
    permission_required = "add"
    success_message = "la fiche est créée."

    @property
    def label(self):
        return self.viewset.add_label

    def get_form(self):
        form = super().get_form()
        if facility := get_requested_facility(self.request):
            form.initial["organisation"] = facility
        return form


class EditEntryView(EntryFormMixin, TransitionView):
    slug = "modifier"
    label = "Modifier"
    icon = "edit"
    is_primary = True
    guard = staticmethod(changes.check_can_edit)
    edits_record = True


class CheckChangesForm(ChangeReviewForm):
    read = forms.CharField(widget=forms.HiddenInput)

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.initial["read"] = " ".join(str(line.pk) for line in self.lines)

    def clean_read(self):
        return [parse_pk(text) for text in self.cleaned_data["read"].split()]


class CheckChangesView(TransitionView):
    slug = "verifier"
    label = "Vérifier les modifications"
    icon = "check"
    is_primary = True
    button_label = "Enregistrer la vérification"
    form_class = CheckChangesForm
    template_name = "care/entries/backoffice/change_review_form.html"
    guard = staticmethod(changes.check_has_proposals)

    @cached_property
    def lines(self):
        return [change for change in self.object.changes.all() if change.state == Change.State.PROPOSED]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"lines": self.lines}

    def get_consequences(self):
        later = [
            line.label for line in self.lines if changes.needs_authority_validation(self.object, line.field)
        ]
        now = [line.label for line in self.lines if line.label not in later]
        consequences = []
        if now:
            consequences.append(f"Publication immédiate, sauf refus : {', '.join(now)}.")
        if later:
            consequences.append(f"Ajout au prochain lot, sauf refus : {', '.join(later)}.")
        consequences.append("Chaque refus et son motif sont envoyés par e-mail au responsable de la fiche.")
        return consequences

    def perform(self, data):
        refusal_reasons_by_change_id = self.form.refusal_reasons_by_change_id()
        changes.check_proposals(
            entry=self.object,
            read=data["read"],
            refusal_reasons_by_change_id=refusal_reasons_by_change_id,
            user=self.request.user,
        )
        return self.object


class ConfirmEntryView(TransitionView):
    slug = "confirmer"
    label = "Enregistrer une confirmation"
    icon = "clipboard-list"
    consequences = (
        "L’établissement vous a confirmé aujourd’hui, par téléphone ou par écrit, que la fiche est exacte.",
        "La date de confirmation apparaîtra sur le site d’ici un quart d’heure.",
    )
    service = staticmethod(record_reported_confirmation)
    service_argument = "entry"
    guard = staticmethod(check_can_confirm)


class EntryFilterSet(WagtailFilterSet):
    state = django_filters.ChoiceFilter(
        label="Statut",
        method="filter_state",
        empty_label="Tous",
        choices=[
            *((state.value, state.label) for state in Change.PENDING_STATES),
            ("draft", "Pas encore publiée"),
        ],
    )

    def filter_state(self, entries, name, state):
        if state == "draft":
            return entries.filter(validated_on=None)
        return entries.filter(pk__in=Change.objects.filter(state=state).values("entry"))


class EntryDetailView(RecordInspectView):
    def get_summary(self):
        return get_entry_status(self.object)

    def get_notices(self):
        if get_entry_status(self.object) == OFFLINE_STATUS:
            return [get_missing_section_notice(self.object.PAGE_MODEL, self.request.user)]
        message = " ".join(get_unpublished_reasons(self.object))
        return [Notice(message, "info")] if message else []

    def get_sections(self):
        entry = self.object
        current = open_changes(self.object)
        past = [change for change in entry.changes.all() if change not in current][::-1]
        confirmed = entry.confirmations.first()
        confirmation = "Jamais"
        if confirmed:
            confirmation = f"{french_date(confirmed.on)} ({confirmed.get_method_display()})"
        validation = "Pas encore"
        if entry.validated_on and not entry.is_provisional:
            validation = french_date(entry.validated_on)
        dates = [
            ("Modifiée le", french_date(entry.changed_on)),
            ("Confirmée le", confirmation),
            ("Validée par l’autorité le", validation),
        ]

        sections = []
        if current:
            sections.append(_make_changes_section(TableSection, "Modifications en cours", current))
        sections += super().get_sections()
        sections.append(FieldsSection("Dates", dates))
        sections += self.get_directory_sections()
        if past:
            title = "Historique des modifications"
            sections.append(_make_changes_section(CollapsedTableSection, title, past, tab="Historique"))
        return sections

    def get_directory_sections(self):
        """Return the extra sections of a specific directory."""
        return []


get_change_tone = tone_by(
    "state",
    warning=[Change.State.PROPOSED],
    info=[Change.State.CHECKED, Change.State.SENT],
    success=[Change.State.ACCEPTED],
    danger=[Change.State.REFUSED],
)


def _make_changes_section(section_class, heading, lines, tab=""):
    rows = [
        [
            f"{line.proposed_on:%d/%m/%Y}",
            line.label,
            display_value(line.before),
            display_value(line.after),
            format_html("{} {}", status_tag(line.get_state_display(), get_change_tone(line)), line.reason),
            link_to_record(line.batch) if line.batch else "",
        ]
        for line in lines
    ]
    return section_class(
        heading, ["Demandée le", "Objet", "Avant", "Après", "Statut", "Validation"], rows, tab=tab
    )


class EntryViewSet(RecordViewSet):
    """The base viewset of a directory.

    Wagtail's edit view is disabled, because it would bypass validation by the authority.

    Attributes:
        entry_form: The EntryForm subclass that staff use.
    """

    entry_form: type[EntryForm]
    pk_path_converter = "record"
    edit_enabled = False
    add_view_class = CreateEntryView
    inspect_view_class = EntryDetailView
    filterset_class = EntryFilterSet
    search_fields: tuple[str, ...] = ("title", "organisation__search_text")
    transitions: tuple[type[TransitionView], ...] = (CheckChangesView, EditEntryView, ConfirmEntryView)

    def get_queryset(self, request):
        return super().get_queryset(request).with_public_page().prefetch_related("changes__batch")
