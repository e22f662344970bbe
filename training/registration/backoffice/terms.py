"""The « Conditions d’inscription » viewset, for courses whose registration settings are not the defaults."""

from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, MultiFieldPanel

from training.catalogue.backoffice.courses import CreateForCourseView, course_chooser
from training.catalogue.backoffice.event_scope import EventScopeViewSet
from training.registration.models import SignUpTerms

TERMS_FORM_PANELS = [
    FieldPanel("course", widget=course_chooser.widget_class),
    MultiFieldPanel(["is_moderated", "asks_diet", "reminders"], heading="Inscription"),
    MultiFieldPanel(
        ["priority", FieldRowPanel(["offer_hours", "offer_to_all_days"])],
        heading="Liste d’attente",
    ),
    "cancellation_notice_days",
    InlinePanel(
        "questions",
        heading="Questions",
        label="question",
        panels=["label", FieldRowPanel(["kind", "required"]), "choices"],
    ),
]


class TermsViewSet(EventScopeViewSet):
    model = SignUpTerms
    icon = "cog"
    add_label = "Modifier les conditions d’une formation"
    add_view_class = CreateForCourseView
    panels = TERMS_FORM_PANELS
    select_related = ("course",)
    search_fields = ("course__search_text",)
    ordering = ("course__search_text",)
    list_display = ["course", "is_moderated", "get_priority_display"]
    export = [
        ("Formation : référence", "course.reference"),
        ("Formation", "course"),
        ("Validation manuelle des inscriptions", "is_moderated"),
        ("Liste d’attente", "get_priority_display"),
        ("Délai de réponse à une place proposée (heures)", "offer_hours"),
        ("Places proposées à tous (jours avant)", "offer_to_all_days"),
        ("Annulation en ligne (jours avant)", "cancellation_notice_days"),
        ("Rappels (jours avant)", "reminders"),
    ]
    sections = (
        ("Inscription", ["course", "is_moderated", "asks_diet", "reminders", "cancellation_notice_days"]),
        ("Liste d’attente", ["priority", "offer_hours", "offer_to_all_days"]),
        (
            "Questions",
            [("Questions posées", lambda terms: [question.label for question in terms.questions.all()])],
        ),
    )


terms = TermsViewSet()
