"""Back-office views for the charter text, the independence thresholds and the legal figures."""

from django import forms
from django.http import Http404
from wagtail.admin.panels import FieldRowPanel, InlinePanel, MultiFieldPanel
from wagtail.admin.ui.tables import Column
from wagtail.rich_text import RichText

from association.reference.backoffice import VocabularyViewSet
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, Tone
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.editing import RecordEditView
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from training.charter.models import CharterText, IndependenceThresholds, LegalFigure
from training.charter.services import texts


class PrepareCharterTextView(ActionView):
    model = CharterText
    label = "Créer une version"
    permission_required = "add"
    success_message = "la version est prête à être modifiée."
    consequences = [
        "La nouvelle version reprend le texte de la précédente.",
        "Rien ne change pour les formations ni les financeurs tant qu’elle n’est pas adoptée.",
    ]

    def perform(self, data):
        return texts.prepare(user=self.request.user)


class AdoptCharterTextForm(forms.Form):
    on = DatePickerField("Adoptée le")
    decision = forms.CharField(
        label="Décision", max_length=200, help_text="Exemple : « CA du 12 mars 2026, n° 2026-08 »."
    )
    read_as = forms.CharField(widget=forms.HiddenInput, required=False, empty_value=None)


class AdoptCharterTextView(TransitionView):
    slug = "adopter"
    label = "Enregistrer l’adoption"
    icon = "check"
    permission_required = "adopt"
    is_primary = True
    form_class = AdoptCharterTextForm
    service = staticmethod(texts.adopt)
    service_argument = "text"
    guard = staticmethod(texts.check_not_adopted)
    success_message = "la version est en vigueur."
    consequences = [
        "Le texte sera publié sur le site et ne pourra plus être modifié.",
        "Les financeurs devront signer cette version avant la signature de tout nouveau dossier.",
        "Les formations en ligne le restent jusqu’à l’échéance de leur dossier de financement.",
    ]

    def get_initial(self):
        return super().get_initial() | {"read_as": texts.hash_text(self.object)}


class TextEditView(RecordEditView):
    """Edit view for drafts only. An adopted text cannot change, because funders sign it."""

    def get_object(self, queryset=None):
        text = super().get_object(queryset)
        if text.adopted_on:
            raise Http404
        return text


class TextInspectView(RecordInspectView):
    def get_summary(self):
        return adoption_label(self.object)

    def get_notices(self):
        if self.object.adopted_on:
            return []
        message = (
            "En préparation. Faites-la relire par un juriste, puis adopter par le conseil d’administration."
        )
        return [Notice(message, "info")]

    def get_sections(self):
        signature_rows = [
            [str(row.funder), french_date(row.signed_on)]
            for row in self.object.signatures.select_related("funder")
        ]
        return [
            self.build_fields_section("Texte", [("Texte", lambda text: RichText(text.body)), "decision"]),
            TableSection("Engagements pris pour chaque formation", ["Engagement"],
                    [[row.sentence] for row in self.object.commitments.all()], "Aucun."),
            TableSection("Signée par", ["Financeur", "Date"], signature_rows, "Aucune signature."),
        ]  # fmt: skip


def adoption_label(text: CharterText) -> str:
    return f"Adoptée le {french_date(text.adopted_on)}" if text.adopted_on else "En préparation"


class CharterTextViewSet(RecordViewSet):
    model = CharterText
    icon = "doc-full"
    add_label = "Créer une version"
    add_view_class = PrepareCharterTextView
    edit_view_class = TextEditView
    inspect_view_class = TextInspectView
    ordering = "-version"
    transitions = (AdoptCharterTextView,)
    panels = [
        "body",
        InlinePanel("commitments", heading="Engagements pris pour chaque formation", label="engagement"),
    ]
    list_display = [
        "__str__",
        StatusColumn(
            "state",
            label="Statut",
            accessor=adoption_label,
            tone=lambda text: Tone.SUCCESS if text.adopted_on else Tone.NEUTRAL,
        ),
        Column("decision", label="Décision", classname="bo-wide"),
    ]
    export = [("Version", "version"), ("Adoptée le", "adopted_on"), ("Décision", "decision")]

    def get_add_view_kwargs(self, **kwargs):
        return {}

    def can_edit(self, text: CharterText) -> bool:
        return not text.adopted_on


class ThresholdsViewSet(RecordViewSet):
    model = IndependenceThresholds
    icon = "sliders"
    add_label = "Enregistrer une décision du conseil"
    ordering = "-start_on"
    panels = [
        FieldRowPanel(["start_on", "decision"]),
        MultiFieldPanel(
            [
                FieldRowPanel(["course_warning", "course_blocking"]),
                FieldRowPanel(["year_warning", "year_blocking"]),
                FieldRowPanel(["payer_warning", "payer_blocking"]),
            ],
            heading="Part des entreprises de produits de santé",
        ),
        "validity",
    ]
    list_display = [
        "__str__",
        Column("decision", label="Décision"),
        AbsoluteDateColumn("start_on", label="À partir du"),
    ]
    export = [
        ("À partir du", "start_on"),
        ("Décision", "decision"),
        ("Formation, alerte", "course_warning"),
        ("Formation, blocage", "course_blocking"),
        ("Année, alerte", "year_warning"),
        ("Année, blocage", "year_blocking"),
        ("Financeur, alerte", "payer_warning"),
        ("Financeur, blocage", "payer_blocking"),
    ]
    sections = [
        ("Décision", ["start_on", "decision", "validity"]),
        (
            "Seuils, en %",
            [
                "course_warning", "course_blocking", "year_warning", "year_blocking", "payer_warning",
                "payer_blocking",
            ],
        ),
    ]  # fmt: skip


class LegalFigureViewSet(VocabularyViewSet):
    model = LegalFigure
    own_fields = ("use", "value", "unit", "start_on", "end_on")

    @property
    def list_display(self) -> list[Column | str]:
        """The columns without the code, which would make the list wider than a laptop's screen."""
        return [column for column in super().list_display if getattr(column, "name", "") != "code"]


charter_texts = CharterTextViewSet()
thresholds = ThresholdsViewSet()
legal_figures = LegalFigureViewSet()
