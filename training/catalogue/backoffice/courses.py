"""The back-office list, form and detail page of courses (« Formations »)."""

from typing import cast

import django_filters
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, MultiFieldPanel
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton
from wagtail.rich_text import RichText

from association.people.models import Profession
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link_to_record, tone_by
from cms.backoffice.fields import SearchableCheckboxSelect
from cms.backoffice.filters import CHECKBOXES, RelatedRecordsFilter
from cms.backoffice.search import Number
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.core.dated import today
from cms.core.french import french_date
from cms.site.pages.models import Theme
from knowledge.guidelines.models.versions import GuidelineLifecycle
from training.billing.backoffice.detail_sections import PricePart
from training.catalogue.availability import get_statuses
from training.catalogue.backoffice.cited_speakers import get_cited_speaker_notices
from training.catalogue.backoffice.detail_parts import BUTTON_DEFAULTS, DetailPartsMixin
from training.catalogue.backoffice.event_scope import (
    EventScopeCreateView,
    EventScopeEditView,
    EventScopeViewSet,
)
from training.catalogue.backoffice.publishing import (
    CreateEventView,
    DeclareNoFundingView,
    DuplicateCourseView,
    EditEventView,
)
from training.catalogue.backoffice.session_status import render_session_status
from training.catalogue.backoffice.ticket_types import TICKET_TYPES_PANEL
from training.catalogue.backoffice.vacated_rows import warn_of_vacated_rows
from training.catalogue.event_access import has_permission
from training.catalogue.models import Course, CourseSession, TrainingProvider
from training.catalogue.publishing import get_course_defaults, get_only_session
from training.catalogue.section_pages import create_sections
from training.catalogue.services import apply_ticket_types
from training.catalogue.team import follow_team
from training.charter.backoffice.course_part import CharterPart
from training.registration.backoffice.detail_parts import TermsPart

PROGRAMME_PANEL = InlinePanel(
    "programme_items",
    heading="Programme heure par heure",
    label="ligne du programme",
    help_text="Les ateliers à choisir à l’inscription s’y ajoutent d’eux-mêmes.",
    panels=[FieldRowPanel(["start", "end", "day"]), "title", FieldRowPanel(["speakers", "room"])],
)
COURSE_FORM_PANELS = [
    MultiFieldPanel(
        [
            "title",
            "kind",
            "provider",
            "code",
            "summary",
            "image",
            FieldPanel("themes", widget=SearchableCheckboxSelect),
        ],
        heading="Formation",
    ),
    MultiFieldPanel(
        [
            "objectives",
            "programme",
            "teaching_methods",
            "evaluation",
            "complements",
            FieldPanel("guidelines", widget=SearchableCheckboxSelect),
        ],
        heading="Contenu",
    ),
    PROGRAMME_PANEL,
    InlinePanel("team", heading="Intervenants", label="intervenant"),
    MultiFieldPanel(
        ["audience", FieldPanel("professions", widget=SearchableCheckboxSelect), "prerequisites"],
        heading="Public",
    ),
    MultiFieldPanel(
        [
            FieldRowPanel(["hours", "price"]),
            "price_note",
            "dpc_action",
            "contact_email",
            "accessibility_contact",
            "website",
        ],
        heading="En pratique",
    ),
    TICKET_TYPES_PANEL,
]


def get_guideline_notices(course: Course) -> list[Notice]:
    """Warn about the guidelines taught in a course that are withdrawn or overdue for review."""
    taught = GuidelineLifecycle.objects.filter(page__in=course.guidelines.all())
    notices = []
    for guideline in taught.select_related("page", "current_version"):
        if guideline.withdrawn_on:
            problem = f"est retiré depuis le {french_date(guideline.withdrawn_on)}"
        elif guideline.current_version and guideline.is_overdue_on(today()):
            problem = f"devait être révisé avant le {french_date(guideline.current_version.review_due)}"
        else:
            continue
        notices.append(Notice(f"Le référentiel « {guideline} », enseigné ici, {problem}."))
    return notices


class BaseCourseInspectView(RecordInspectView):
    def get_summary(self):
        course = self.object
        return " · ".join([course.get_kind_display(), str(course.provider), course.reference])

    def get_notices(self):
        speakers = get_cited_speaker_notices(self.object, can_change=bool(self.get_edit_url()))
        return [*speakers, *get_guideline_notices(self.object)]

    def get_action_buttons(self):
        if not has_permission(self.request.user, CourseSession, "add"):
            return super().get_action_buttons()
        url = reverse("coursesession:add", query={"course": self.object.pk})
        return [
            BUTTON_DEFAULTS | {"url": url, "label": "Ajouter une session", "icon": "date"},
            *super().get_action_buttons(),
        ]

    def get_sections(self):
        return [
            self.sessions(),
            self.build_fields_section(
                "Formation",
                ["summary", "themes", ("Objectifs", "objectives"), "teaching_methods", "evaluation"],
            ),
            self.build_fields_section(
                "Programme",
                [
                    ("Programme", render_programme),
                    "complements",
                    ("Référentiels utilisés", get_course_guidelines),
                ],
            ),
            self.build_fields_section("Public", ["audience", "professions", "prerequisites"]),
            self.build_fields_section(
                "En pratique",
                [
                    "hours",
                    "price",
                    "price_note",
                    "dpc_action",
                    "contact_email",
                    "accessibility_contact",
                    "website",
                ],
            ),
            self.needs(),
        ]

    def sessions(self) -> TableSection:
        sessions = self.object.sessions.order_by("-starts_at")[:20]
        statuses = get_statuses(sessions)
        rows = [
            [link_to_record(session, session.when), session.city or session.get_modality_display(),
             render_session_status(statuses[session.pk]), session.seats_display]
            for session in sessions
        ]  # fmt: skip
        headings = ["Date", "Lieu", "Statut", "Places"]
        return TableSection("Sessions", headings, rows, "Aucune session pour l’instant.", tab="Sessions")

    def needs(self) -> TableSection:
        rows = [
            [link_to_record(need), need.people, need.profession or "", need.department or ""]
            for need in self.object.needs.select_related("profession", "department")
        ]
        headings = ["Besoin", "Personnes", "Profession", "Département"]
        return TableSection("Besoins couverts", headings, rows, "Aucun besoin associé.")


def render_programme(course: Course) -> RichText | str:
    return RichText(course.programme) if course.programme else ""


def get_course_guidelines(course):
    return list(course.guidelines.all())


class CourseInspectView(DetailPartsMixin, BaseCourseInspectView):
    part_classes = (CharterPart, TermsPart, PricePart)

    def get(self, request, *args, **kwargs):
        """Lead to the page of the event if the course has one date."""
        session = get_only_session(self.object)
        if session and has_permission(request.user, CourseSession, "view"):
            return redirect(session.get_backoffice_url())
        return super().get(request, *args, **kwargs)


class CourseFilterSet(WagtailFilterSet):
    online = django_filters.ChoiceFilter(
        label="Publication",
        method="filter_online",
        empty_label="Toutes",
        choices=[("yes", "En ligne"), ("kept", "Page conservée"), ("no", "Pas en ligne")],
    )
    kind = django_filters.MultipleChoiceFilter(label="Nature", choices=Course.Kind, widget=CHECKBOXES)
    themes = RelatedRecordsFilter(label="Thème", queryset=lambda request: Theme.objects.all())
    professions = RelatedRecordsFilter(
        label="Profession", queryset=lambda request: Profession.objects.filter(in_use=True)
    )
    provider = RelatedRecordsFilter(
        label="Organisme", queryset=lambda request: TrainingProvider.objects.all()
    )

    def filter_online(self, queryset, name, value):
        online = Course.objects.online().values("pk")
        if value == "yes":
            return queryset.filter(pk__in=online)
        return queryset.exclude(pk__in=online).filter(has_page=value == "kept")


def get_online_label(course: Course) -> str:
    if course.is_online:
        return "En ligne"
    return "Page conservée" if course.has_page else "Pas en ligne"


class CourseIndexView(RecordIndexView):
    @cached_property
    def header_buttons(self):
        buttons = super().header_buttons
        if not self.user_has_permission("add"):
            return buttons
        publish = HeaderButton(CreateEventView.label, url=reverse("course:publish"), icon_name="upload")
        return [publish, *buttons]


class CourseCreateView(EventScopeCreateView):
    def get_initial(self):
        return get_course_defaults()


class CourseEditView(EventScopeEditView):
    def get(self, request, *args, **kwargs):
        """Lead to the event's form if the course has one date, unless every field is asked for."""
        course = self.get_object()
        can_edit_event = has_permission(request.user, CourseSession, "change")
        if can_edit_event and "complet" not in request.GET and get_only_session(course):
            return redirect("course:edit_event", course.pk)
        return super().get(request, *args, **kwargs)

    def save_instance(self) -> Course:
        with warn_of_vacated_rows(self.request, cast(Course, self.object)):
            return cast(Course, super().save_instance())


class CourseViewSet(EventScopeViewSet):
    model = Course
    icon = "openquote"
    add_label = "Ajouter une formation"
    index_view_class = CourseIndexView
    add_view_class = CourseCreateView
    edit_view_class = CourseEditView
    inspect_view_class = CourseInspectView
    transitions = (DuplicateCourseView,)
    extra_views = (
        ("publier/", CreateEventView, "publish"),
        ("modifier/<int:pk>/", EditEventView, "edit_event"),
        ("publier/<int:pk>/", DeclareNoFundingView, "declare"),
    )
    filterset_class = CourseFilterSet
    search_fields = ("search_text",)
    search_numbers = (Number.reference("F"),)
    search_order = 40
    select_related = ("provider",)
    ordering = ("search_text", "pk")
    panels = COURSE_FORM_PANELS
    list_display = [
        "title",
        Column("provider", label="Organisme", sort_key="provider__name", classname="bo-wide"),
        AbsoluteDateColumn("next_at", label="Prochaine session", sort_key="next_at"),
        StatusColumn(
            "online",
            label="Publication",
            accessor=get_online_label,
            tone=tone_by("is_online", success=[True]),
        ),
    ]
    export = [
        ("Référence", "reference"),
        ("Titre", "title"),
        ("Nature", "get_kind_display"),
        ("Organisme", "provider"),
        ("Référence de l’organisme", "code"),
        ("Durée en heures", "hours"),
        ("Prix", "price"),
        ("Prochaine session", "next_at"),
        ("Sessions à venir", "upcoming_count"),
        ("Publication", get_online_label),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).with_next_session().with_page_flag()

    def after_save(self, course, user):
        """Follow the tickets and the team, and open an amendment if the signed programme has changed."""
        apply_ticket_types(course)
        create_sections(course, user)
        follow_team(course=course, user=user)
        return course


courses = CourseViewSet()
