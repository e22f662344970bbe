"""Back-office views for read acknowledgements (« Prises de connaissance »)."""

from datetime import timedelta

from django import forms
from django.db.models import Exists, F, OuterRef
from wagtail.admin.ui.tables import Column

from association.groups.models import WorkingGroup
from association.membership.models import FoundingText
from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind
from cms.requests.services import is_open
from cms.site.pages.restrictions.public_documents import get_unrestricted_documents
from knowledge.models import GuidelinePage, GuidelineVersion
from steering.acknowledgements import services
from steering.models import Acknowledgement, AcknowledgementRound


def get_text_choices() -> dict[str, tuple[GuidelineVersion | FoundingText, str]]:
    """Return the procedures, protocols and founding texts in force, as (text, label) by choice value."""
    versions = GuidelineVersion.objects.filter(
        page__lifecycle__current_version=F("pk"), page__lifecycle__withdrawn_on=None
    )
    versions = (
        versions.exclude(page__family=GuidelinePage.Family.GUIDELINE).select_related("page").defer("content")
    )
    adopted = FoundingText.objects.filter(adopted_on__lte=today())
    later = adopted.filter(kind=OuterRef("kind"), adopted_on__gt=OuterRef("adopted_on"))
    founding = adopted.filter(~Exists(later), document__in=get_unrestricted_documents())
    return {f"v{text.pk}": (text, f"{text.page.title}, version {text.number}") for text in versions} | {
        f"t{text.pk}": (text, str(text)) for text in founding
    }


class ReadingRequestForm(forms.Form):
    text = forms.ChoiceField(
        label="Texte",
        help_text="Une procédure ou un protocole publié, ou un texte fondateur dont le document est public.",
    )
    audience = forms.ChoiceField(
        label="Destinataires", choices=AcknowledgementRound.Audience, widget=forms.RadioSelect
    )
    group = forms.ModelChoiceField(WorkingGroup.objects.all(), label="Groupe de travail", required=False)
    due_on = DatePickerField("À lire avant le", initial=lambda: today() + timedelta(days=21))

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.texts = get_text_choices()
        self.fields["text"].choices = [
            ("", "---------"),
            *((key, name) for key, (_, name) in self.texts.items()),
        ]

    def clean_text(self):
        return self.texts[self.cleaned_data["text"]][0]

    def clean(self):
        data = super().clean()
        if (data.get("audience") == AcknowledgementRound.Audience.GROUP) != bool(data.get("group")):
            self.add_error(
                "group", "Choisissez un groupe uniquement si les destinataires sont « Un groupe de travail »."
            )
        if data.get("due_on") and data["due_on"] <= today():
            self.add_error("due_on", "Choisissez une date future.")
        return data


class RequestReadingView(ActionView):
    label = "Demander la lecture d’un texte"
    button_label = "Envoyer la demande"
    permission_required = "add"
    form_class = ReadingRequestForm
    success_message = "la lecture est demandée."
    consequences = [
        "Chaque destinataire reçoit un lien personnel pour confirmer sa lecture, sans compte.",
        "Sans confirmation, une relance est envoyée à l’échéance, puis une semaine après.",
    ]

    def perform(self, data):
        return services.open_acknowledgement_round(user=self.request.user, **data)


class RecordAcknowledgementsView(TransitionView):
    slug = "noter"
    label = "Enregistrer plusieurs lectures"
    icon = "edit"
    consequences = [
        "Pour les lectures confirmées en réunion ou sur papier. Votre nom sera indiqué sur la fiche."
    ]

    @classmethod
    def is_possible(cls, round):
        return round.awaited_count > 0

    def get_form(self):
        form = super().get_form()
        form.fields["acknowledgements"] = forms.ModelMultipleChoiceField(
            get_kind(Acknowledgement).get_awaited(self.object),
            label="Personnes",
            widget=forms.CheckboxSelectMultiple,
        )
        form.fields["on"] = DatePickerField("Date")
        return form

    def perform(self, data):
        services.note_readings(user=self.request.user, **data)
        return self.object


class AcknowledgementRoundDetailView(RecordInspectView):
    def get_summary(self):
        return self.object.readers

    def get_notices(self):
        if self.object.closed_on or is_open(get_kind(Acknowledgement), self.object):
            return []
        return [Notice("Cette version est remplacée ou retirée : plus personne n’est relancé.")]

    def get_sections(self):
        return [RequestsSection(get_kind(Acknowledgement), self.object, self.request.user)]


class RoundViewSet(RecordViewSet):
    model = AcknowledgementRound
    icon = "check"
    add_label = RequestReadingView.label
    add_view_class = RequestReadingView
    inspect_view_class = AcknowledgementRoundDetailView
    edit_enabled = False
    search_fields = ("version__page__title", "founding_text__version", "group__name")
    ordering = ("-pk",)
    transitions = (RecordAcknowledgementsView,)
    list_display = [
        "__str__",
        Column("readers", label="Destinataires"),
        AbsoluteDateColumn("due_on", label="Échéance", sort_key="due_on", classname="bo-wide"),
        Column(
            "progress", label="Lu", accessor=lambda round: f"{round.answered_count} / {round.asked_count}"
        ),
    ]
    export = [
        ("Texte", str),
        ("Destinataires", "readers"),
        ("Échéance", "due_on"),
        ("Demandé à", "asked_count"),
        ("Lu", "answered_count"),
    ]

    def get_queryset(self, request):
        return get_kind(Acknowledgement).add_counts(AcknowledgementRound.objects.with_texts())


acknowledgement_round_viewset = RoundViewSet()
