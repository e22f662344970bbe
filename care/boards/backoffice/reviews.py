"""« Bilans annuels »: what coordinators say of the year of their board."""

from wagtail.admin.ui.tables import Column

from care.boards.services import reviews
from care.models import TumorBoard, YearlyReview
from cms.backoffice.transitions import ActView
from cms.backoffice.viewsets import RecordViewSet


class AskView(ActView):
    label = "Demander les bilans"
    permission_required = "add"

    def consequences(self):
        silent = reviews.without_review(TumorBoard.objects.all()).count()
        return [
            f"Sans bilan de {reviews.reviewed_year()}\u00a0: {silent} RCP.",
            "Qui les tient reçoit un e-mail, et répond dans Mon espace\u00a0; leurs coordonnateurs le "
            "peuvent aussi.",
        ]

    def perform(self, data):
        reviews.ask_for_reviews()


class ReviewViewSet(RecordViewSet):
    model = YearlyReview
    icon = "clipboard-list"
    menu_label = "Bilans annuels"
    add_label = AskView.label
    add_view_class = AskView
    edit_enabled = False
    form_fields = ()
    list_filter = ("year", "quorum_met", "rhythm_kept")
    search_fields = ("board__title", "board__organisation__search_text")
    select_related = ("board__organisation",)
    list_display = [
        "__str__",
        Column("get_quorum_met_display", label="Quorum atteint"),
        Column("get_rhythm_kept_display", label="Séances tenues"),
    ]
    export = [
        ("RCP", "board"),
        ("Année", "year"),
        ("Quorum atteint", "get_quorum_met_display"),
        ("Séances tenues", "get_rhythm_kept_display"),
        ("Référentiels suivis", "guidelines"),
        ("Difficultés", "difficulties"),
        ("Répondu le", "answered_on"),
    ]
    sections = [
        (
            "Bilan",
            [
                "board",
                "quorum_met",
                "rhythm_kept",
                "guidelines",
                "difficulties",
                "answered_on",
                "answered_by",
            ],
        )
    ]


yearly_reviews = ReviewViewSet()
