"""Back-office views for reader feedback on guidelines (« Avis des lecteurs »)."""

from django_filters import ChoiceFilter
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, DateColumn

from cms.backoffice.display import StatusColumn, tone_by
from cms.backoffice.transitions import TransitionView
from cms.backoffice.viewsets import RecordViewSet
from knowledge.guidelines.backoffice.guideline_forms import FeedbackOutcomeForm
from knowledge.guidelines.services import feedback
from knowledge.models import GuidelineFeedback


class FeedbackFilterSet(WagtailFilterSet):
    handled = ChoiceFilter(
        label="Statut",
        method="filter_handled",
        empty_label="Tous",
        choices=[("no", "À traiter"), ("yes", "Traités")],
    )

    class Meta:
        model = GuidelineFeedback
        fields = ["reader_type", "usefulness"]

    def filter_handled(self, rows, name, value):
        return rows.filter(handled_at__isnull=value == "no") if value else rows


class HandleFeedbackView(TransitionView):
    slug = "traiter"
    label = "Marquer comme traité"
    icon = "check"
    is_primary = True
    form_class = FeedbackOutcomeForm
    allows_bulk = True
    service = staticmethod(feedback.mark_feedback_handled)
    service_argument = "opinion"
    guard = staticmethod(feedback.check_not_handled)
    success_message = "l’avis est traité."
    consequences = ["L’avis et la suite donnée sont gardés jusqu’à la fin de leur durée de conservation."]


def format_handling_status(opinion: GuidelineFeedback) -> str:
    return "Traité" if opinion.handled_at else "À traiter"


class FeedbackViewSet(RecordViewSet):
    model = GuidelineFeedback
    url_prefix = "avis-referentiels"
    icon = "comment"
    add_enabled = False
    edit_enabled = False
    filterset_class = FeedbackFilterSet
    search_fields = ("page__title", "message")
    ordering = ("-received_at", "-pk")
    select_related = ("page",)
    transitions = (HandleFeedbackView,)
    form_fields = ["outcome"]
    list_display = [
        "__str__",
        Column("get_reader_type_display", label="Auteur"),
        Column("get_usefulness_display", label="Utile"),
        StatusColumn(
            "lifecycle",
            label="Statut",
            accessor=format_handling_status,
            tone=tone_by("handled_at", warning=[None]),
        ),
        DateColumn("received_at", label="Reçu le", sort_key="received_at"),
    ]
    export = [
        ("Référentiel", "page.title"),
        ("Version", "version"),
        ("Reçu le", "received_at"),
        ("Auteur", "get_reader_type_display"),
        ("Utile", "get_usefulness_display"),
        ("Avis", "message"),
        ("Suite donnée", "outcome"),
    ]
    sections = [
        (
            "Avis",
            [
                ("Référentiel", lambda row: row.page.title),
                "version", "reader_type", "usefulness", "message", "name", "email", "received_at",
            ],
        ),
        ("Traitement", ["handled_at", "handled_by", "outcome"]),
    ]  # fmt: skip


feedback_viewset = FeedbackViewSet("guidelinefeedback")
