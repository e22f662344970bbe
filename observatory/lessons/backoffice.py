"""« Retours d’expérience », and the way there from the sheet of a crisis."""

from django import forms
from django.urls import reverse
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button

from association.people.backoffice.choosers import person_chooser
from cms.backoffice import sheet_buttons
from cms.backoffice.columns import DayColumn
from cms.backoffice.views.editing import RecordCreateView
from cms.backoffice.viewsets import RecordViewSet
from cms.editorial.models import Crisis
from observatory.lessons.services import tell_responsible
from observatory.models import Lesson


class NoteView(RecordCreateView):
    def get_initial(self):
        return {"crisis": Crisis.objects.exclude(begun_at=None).order_by("-begun_at").first()}


class LessonViewSet(RecordViewSet):
    model = Lesson
    icon = "clipboard-list"
    menu_label = "Retours d’expérience"
    add_label = "Noter un constat"
    add_view_class = NoteView
    delete_enabled = True
    select_related = ("crisis", "responsible")
    list_filter = ("crisis", "kind")
    search_fields = ("title", "finding", "action")
    panels = [
        FieldPanel("crisis", widget=forms.Select),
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
            heading="Suite",
        ),
    ]
    list_display = [
        "title",
        Column("responsible", label="Qui s’en charge"),
        DayColumn("due_on", label="Pour le", sort_key="due_on"),
        Column("standing", label="État"),
    ]
    export = [
        ("Crise", "crisis"),
        ("Constat", "get_kind_display"),
        ("En une ligne", "title"),
        ("Ce qui s’est passé", "finding"),
        ("Ce qui s’ensuit", "action"),
        ("Qui s’en charge", "responsible"),
        ("Pour le", "due_on"),
        ("Fait le", "done_on"),
        ("Résultat", "outcome"),
    ]
    sections = [
        ("Constat", ["crisis", "kind", "finding"]),
        ("Suite", ["action", "responsible", "due_on", "done_on", "outcome"]),
    ]

    def saved(self, lesson, user):
        tell_responsible(lesson)
        return lesson


@sheet_buttons.register
def lessons_of_a_crisis(record, user):
    if not (isinstance(record, Crisis) and record.begun_at and user.has_perm("observatory.view_lesson")):
        return []
    url = reverse("lesson:index", query={"crisis": record.pk})
    return [Button("Retours d’expérience", url=url, icon_name="clipboard-list", priority=20)]


lessons = LessonViewSet()
