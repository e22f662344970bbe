"""Back-office views for read acknowledgements (« Prises de connaissance »)."""

from datetime import timedelta

from django import forms
from django.db.models import Exists, F, OuterRef
from wagtail.admin.ui.tables import Column

from association.groups.models import WorkingGroup
from association.membership.models import FoundingText
from cms.backoffice.display import AbsoluteDateColumn, Tone, status_tag
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import format_count, french_date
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


class OpenRoundTransitionView(TransitionView):
    """The base view of the actions that are only available while a round is open."""

    service_argument = "round"
    guard = staticmethod(services.check_round_is_open)


class AskNewcomersView(OpenRoundTransitionView):
    slug = "nouveaux"
    label = "Envoyer aux nouveaux arrivants"
    icon = "mail"
    service = staticmethod(services.ask_newcomers)

    def get_consequences(self):
        return [
            "La demande est envoyée à "
            f"{format_count(len(services.build_missing_acknowledgements(self.object)), 'personne')} de "
            "plus."
        ]


class RecordAcknowledgementsView(OpenRoundTransitionView):
    slug = "noter"
    label = "Enregistrer des lectures"
    icon = "edit"
    consequences = [
        "Pour les lectures confirmées en réunion ou sur papier. Votre nom sera indiqué sur la fiche."
    ]

    @classmethod
    def is_next_step(cls, round):
        return round.read < round.asked

    def get_form(self):
        form = super().get_form()
        form.fields["acknowledgements"] = forms.ModelMultipleChoiceField(
            services.get_pending_acknowledgements(self.object),
            label="Personnes",
            widget=forms.CheckboxSelectMultiple,
        )
        form.fields["on"] = DatePickerField("Date")
        return form

    def form_valid(self, form):
        if form.cleaned_data["on"] > today():
            form.add_error("on", "La date ne peut pas être dans le futur.")
            return self.form_invalid(form)
        return super().form_valid(form)

    def perform(self, data):
        services.acknowledge(round=self.object, noted_by=self.request.user, **data)
        return self.object


class CloseReadingRoundView(OpenRoundTransitionView):
    slug = "clore"
    label = "Clore"
    icon = "lock"
    service = staticmethod(services.close_reading_round)
    consequences = ["Les confirmations et les relances sont arrêtées. La liste est conservée."]

    @classmethod
    def is_next_step(cls, round):
        return round.read == round.asked


def describe_acknowledgement_status(acknowledgement: Acknowledgement) -> str:
    if not acknowledgement.read_on:
        label = "En attente" if acknowledgement.address else "En attente, sans adresse e-mail"
        return status_tag(label, Tone.WARNING)
    byline = f", enregistré par {acknowledgement.noted_by}" if acknowledgement.noted_by else ""
    return status_tag(f"Lu le {french_date(acknowledgement.read_on)}{byline}", Tone.SUCCESS)


class AcknowledgementRoundDetailView(RecordInspectView):
    def get_summary(self):
        return f"{self.object.readers} · lu par {self.object.read} sur {self.object.asked}"

    def get_notices(self):
        if self.object.is_open or self.object.closed_on:
            return []
        return [Notice("Cette version est remplacée ou retirée : plus personne n’est relancé.")]

    def get_action_buttons(self):
        newcomers = services.build_missing_acknowledgements(self.object) if self.object.is_open else []
        return [
            action
            for action in super().get_action_buttons()
            if newcomers or action["label"] != AskNewcomersView.label
        ]

    def get_sections(self):
        acknowledgements = self.object.acknowledgements.select_related("person", "account", "noted_by")
        rows = [
            [str(acknowledgement), describe_acknowledgement_status(acknowledgement)]
            for acknowledgement in acknowledgements.prefetch_related("person__emails")
        ]
        return [*super().get_sections(), TableSection("Suivi des lectures", ["Personne", "Statut"], rows)]


class RoundViewSet(RecordViewSet):
    model = AcknowledgementRound
    icon = "check"
    add_label = RequestReadingView.label
    add_view_class = RequestReadingView
    inspect_view_class = AcknowledgementRoundDetailView
    edit_enabled = False
    search_fields = ("version__page__title", "founding_text__version", "group__name")
    ordering = ("-pk",)
    transitions = (AskNewcomersView, RecordAcknowledgementsView, CloseReadingRoundView)
    list_display = [
        "__str__",
        Column("readers", label="Destinataires"),
        AbsoluteDateColumn("due_on", label="Échéance", sort_key="due_on", classname="bo-wide"),
        Column("progress", label="Lu", accessor=lambda round: f"{round.read} / {round.asked}"),
    ]
    export = [
        ("Texte", str),
        ("Destinataires", "readers"),
        ("Échéance", "due_on"),
        ("Demandé à", "asked"),
        ("Lu", "read"),
    ]
    sections = [("Demande", ["opened_on", "due_on", "closed_on"])]

    def get_queryset(self, request):
        return AcknowledgementRound.objects.with_texts()


acknowledgement_round_viewset = RoundViewSet()
