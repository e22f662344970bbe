"""Back-office screens for tumour boards (RCP)."""

import django_filters
from django import forms
from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone
from wagtail.admin.ui.tables import Column

from association.organisations.backoffice.organisations import organisation_chooser
from association.organisations.models import Organisation, TumourSite
from association.people.backoffice.choosers import person_chooser
from association.people.backoffice.fields import validate_not_impostor
from association.reference.backoffice import VocabularyViewSet
from care.boards.forms import BoardForm
from care.boards.services.former_values import check_has_former_values, forget_former_values
from care.boards.services.sessions import check_board_is_open
from care.boards.session_forms import SESSION_FORMS, RestoreSessionsForm
from care.entries.backoffice.entries import EntryDetailView, EntryFilterSet, EntryViewSet
from care.entries.forms import CONTACT_FIELDS, SUSPENSION_FIELDS
from care.entries.models.contacts import CENTRE_TYPE_CODE
from care.entries.status import get_entry_status, get_entry_tone
from care.models import BoardCode, BoardSession, CentreAttachment, FormerValue, TumorBoard, YearlyReview
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link_to_record
from cms.backoffice.fields import SearchableCheckboxSelect
from cms.backoffice.filters import RelatedRecordsFilter
from cms.backoffice.search import Number
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import CollapsedTableSection, TableSection

# The « RCP » screens: the board list, the detail page, and session actions that staff perform when a
# secretary phones.

MAX_UNFOLDED_SESSIONS = 8


class StaffBoardForm(BoardForm):
    def set_field_choices(self) -> None:
        """Let staff choose among all organisations and people."""
        self.fields["organisation"].widget = organisation_chooser.widget_class()
        self.fields["coordinator"].widget = person_chooser.widget_class()
        self.fields["centre"].help_text = "Par défaut, le 3C de rattachement de l’établissement."
        for name in ("co_organisers", "sites"):
            self.fields[name].widget = SearchableCheckboxSelect(choices=self.fields[name].choices)
        attached = Organisation.objects.filter(pk__in=CentreAttachment.objects.active().values("facility"))
        self._offer("co_organisers", Organisation.objects.open().authorised() | attached)
        self._offer("centre", Organisation.objects.open().filter(type__code=CENTRE_TYPE_CODE))

    def clean_coordinator(self):
        person = self.cleaned_data["coordinator"]
        if person and "coordinator" in self.changed_data:
            validate_not_impostor(person)
        return person


class SessionActionView(TransitionView):
    """Base class for the back-office views that wrap a form of SESSION_FORMS."""

    icon = "date"
    guard = staticmethod(check_board_is_open)

    @classmethod
    def is_possible(cls, board: TumorBoard) -> bool:
        """Offer to restore a session only if one was changed by hand."""
        return super().is_possible(board) and (
            cls.form_class is not RestoreSessionsForm or board.has_exceptions
        )

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"board": self.object}

    def perform(self, data):
        self.success_message = self.form.save(self.request.user)
        return self.object


SESSION_ACTION_VIEWS = [
    type(
        "SessionAct",
        (SessionActionView,),
        {"slug": slug, "label": form.label, "consequences": form.outcome, "form_class": form},
    )
    for slug, form in SESSION_FORMS.items()
]


class CorrectPastView(TransitionView):
    slug = "corriger-le-passe"
    label = "Corriger le passé"
    icon = "rotate"
    service = staticmethod(forget_former_values)
    service_argument = "board"
    guard = staticmethod(check_has_former_values)
    consequences = [
        "Ne cochez que les erreurs de saisie : l’activité de leur époque sera comptée avec la valeur qui les "
        "a remplacées. Les anciens rattachements de l’établissement restent pris en compte. Cette "
        "correction est définitive.",
        "Les rapports déjà validés ne changent pas.",
    ]

    def get_form(self, form_class: type[forms.Form] | None = None) -> forms.Form:
        form = super().get_form(form_class)
        form.fields["mistakes"] = forms.ModelMultipleChoiceField(
            list_former_values(self.object), label="Valeurs erronées", widget=forms.CheckboxSelectMultiple
        )
        return form


def list_former_values(board: TumorBoard) -> QuerySet[FormerValue]:
    return board.former_values.select_related("organisation").prefetch_related("sites")


class BoardDetailView(EntryDetailView):
    def get_directory_sections(self):
        board = self.object
        sessions = board.sessions.filter(starts_at__gt=timezone.now()).select_related(
            "substitute_board__organisation"
        )
        rows = [
            [
                str(record),
                record.status_note,
                link_to_record(record.substitute_board) if record.substitute_board else "",
            ]
            for record in sessions
        ]
        headings = ["Séance", "Remarque", "RCP de remplacement"]
        reviews = [[str(review.year), *review.answers] for review in board.reviews.all()]
        former_values = [
            [former.get_field_display(), former.value_display, former.last_day]
            for former in list_former_values(board)
        ]
        return [
            TableSection("Prochaines séances", headings, rows[:MAX_UNFOLDED_SESSIONS]),
            CollapsedTableSection("Séances suivantes", headings, rows[MAX_UNFOLDED_SESSIONS:]),
            TableSection("Bilans annuels", ["Année", *YearlyReview.HEADINGS], reviews),
            CollapsedTableSection("Anciennes valeurs", ["Objet", "Valeur", "Jusqu’au"], former_values),
        ]


class BoardFilterSet(EntryFilterSet):
    kind = django_filters.ChoiceFilter(label="Type", choices=TumorBoard.Kind, empty_label="Tous")
    sites = RelatedRecordsFilter(label="Localisation", queryset=TumourSite.objects.all())
    centre = RelatedRecordsFilter(
        label="3C", queryset=Organisation.objects.filter(type__code=CENTRE_TYPE_CODE)
    )


class BoardViewSet(EntryViewSet):
    model = TumorBoard
    search_numbers = (Number.reference("R"),)
    search_order = 65
    icon = "group"
    add_label = "Ajouter une RCP"
    entry_form = StaffBoardForm
    inspect_view_class = BoardDetailView
    filterset_class = BoardFilterSet
    select_related = ("organisation", "centre", "code")
    ordering = ("organisation__search_text", "title", "pk")
    list_display = [
        "title",
        Column("organisation", label="Établissement", sort_key="organisation__search_text"),
        Column("schedule", label="Rythme"),
        StatusColumn("status", label="Statut", accessor=get_entry_status, tone=get_entry_tone),
        AbsoluteDateColumn("confirmed_on", label="Confirmée le", sort_key="confirmed_on"),
    ]
    export = [
        ("Référence", "reference"),
        ("Nom", "title"),
        ("Établissement", "organisation"),
        ("3C", "centre"),
        ("Type", "get_kind_display"),
        ("Réservée aux", "get_dedicated_to_display"),
        ("Code officiel", "code"),
        ("Rythme", "schedule"),
        ("Modalité", "get_modality_display"),
        ("Quorum", "quorum_display"),
        ("DCC", "uses_dcc"),
        ("Statut", get_entry_status),
        ("Modifiée le", "changed_on"),
        ("Confirmée le", "confirmed_on"),
        ("Validée le", "validated_on"),
    ]
    sections = [
        (
            "Offre, validée par l’autorité",
            [
                "organisation",
                ("Co-organisateurs", lambda board: list(board.co_organisers.all())),
                "centre",
                "kind",
                "dedicated_to",
                "recourse_until",
                "code",
                "sites",
                "closed_on",
            ],
        ),
        (
            "Horaires et modalités",
            [
                "schedule",
                "modality",
                "place",
                "video_url",
                "cutoff_hours",
                "access",
                "required_documents",
                "cost",
                *SUSPENSION_FIELDS[1],
            ],
        ),
        ("Contacts", ["coordinator", "secretariat", *CONTACT_FIELDS]),
        (
            "Qualité",
            [
                ("Quorum", lambda board: board.quorum_display),
                "charter_version",
                "charter_signed_on",
                "uses_dcc",
                "notes",
            ],
        ),
    ]
    transitions = (*EntryViewSet.transitions, *SESSION_ACTION_VIEWS, CorrectPastView)

    def get_queryset(self, request):
        is_manual = BoardSession.objects.filter(
            board=OuterRef("pk"), is_manual=True, starts_at__gt=timezone.now()
        )
        boards = super().get_queryset(request).prefetch_related("former_values")
        return boards.annotate(has_exceptions=Exists(is_manual))


class BoardCodeViewSet(VocabularyViewSet):
    model = BoardCode
    own_fields = ("required", "ended_on", "successor")
    select_related = ("successor",)


boards = BoardViewSet()
codes = BoardCodeViewSet()
