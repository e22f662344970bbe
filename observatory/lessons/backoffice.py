"""Back-office views for lessons learned, and their links from the detail pages of other records."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import forms
from django.db.models import Model
from django.urls import reverse
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button

from association.people.backoffice.choosers import person_chooser
from association.people.services.follow_up_tasks import notify_responsible
from cms.backoffice import detail_buttons
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link, status_tag
from cms.backoffice.views.editing import RecordCreateView
from cms.backoffice.views.inspection import TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from cms.core.primary_keys import parse_pk
from cms.site.editorial.models import Crisis
from observatory.models import Indicator, Lesson, PracticeAudit
from observatory.tones import get_task_tone

if TYPE_CHECKING:
    from association.people.models import User


class LessonCreateView(RecordCreateView):
    def get_initial(self):
        """Preselect the `audit` or `indicator` given in the query string, or else the latest crisis."""
        for name, model in (("audit", PracticeAudit), ("indicator", Indicator)):
            if subject := model.objects.filter(pk=parse_pk(self.request.GET.get(name))).first():
                return {name: subject}
        return {"crisis": Crisis.objects.exclude(begun_at=None).order_by("-begun_at").first()}


class LessonViewSet(RecordViewSet):
    model = Lesson
    icon = "clipboard-list"
    add_label = "Ajouter un constat"
    add_view_class = LessonCreateView
    delete_enabled = True
    select_related = ("crisis", "audit", "indicator", "responsible")
    list_filter = ("crisis", "kind")
    search_fields = ("title", "finding", "action")
    panels = [
        FieldRowPanel(
            [FieldPanel(name, widget=forms.Select) for name in ("crisis", "audit", "indicator")],
            heading="À propos de",
        ),
        FieldPanel("kind", widget=forms.RadioSelect),
        "title",
        "finding",
        MultiFieldPanel(
            [
                "action",
                FieldPanel("responsible", widget=person_chooser.widget_class),
                FieldRowPanel(["due_on", "done_on"]),
                "outcome",
            ],
            heading="Action",
        ),
    ]
    list_display = [
        "title",
        Column("responsible", label="Responsable"),
        AbsoluteDateColumn("due_on", label="Échéance", sort_key="due_on"),
        StatusColumn("status_display", label="Statut", tone=get_task_tone),
    ]
    export = [
        ("À propos de", lambda lesson: lesson.crisis or lesson.audit or lesson.indicator),
        ("Constat", "get_kind_display"),
        ("Titre", "title"),
        ("Description", "finding"),
        ("Action à mener", "action"),
        ("Responsable", "responsible"),
        ("Échéance", "due_on"),
        ("Fait le", "done_on"),
        ("Résultat", "outcome"),
    ]
    sections = [
        ("Constat", ["crisis", "audit", "indicator", "kind", "finding"]),
        ("Action", ["action", "responsible", "due_on", "done_on", "outcome"]),
    ]

    def after_save(self, lesson, user):
        notify_responsible(lesson)
        return lesson


def build_lessons_section(record: PracticeAudit | Indicator, name: str) -> TableSection:
    """Build the detail page section that lists the lessons of an audit or an indicator.

    Args:
        name: The name of the Lesson foreign key that points to the record.
    """
    rows = [
        [
            link(lesson, lesson.get_backoffice_url()),
            lesson.responsible or "",
            french_date(lesson.due_on),
            status_tag(lesson.status_display, get_task_tone(lesson)),
        ]
        for lesson in record.lessons.select_related("responsible")
    ]
    return TableSection(
        "Actions à mener",
        ["Constat", "Responsable", "Échéance", "Statut"],
        rows,
        "Aucune action n’est prévue.",
        add_link=("Ajouter un constat et une action", reverse("lesson:add", query={name: record.pk})),
    )


@detail_buttons.register
def get_crisis_lesson_buttons(record: Model, user: User) -> list[Button]:
    if not (isinstance(record, Crisis) and record.begun_at and user.has_perm("observatory.view_lesson")):
        return []
    url = reverse("lesson:index", query={"crisis": record.pk})
    return [Button("Retours d’expérience", url=url, icon_name="clipboard-list", priority=20)]


lessons = LessonViewSet()
