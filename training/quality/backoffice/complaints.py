"""Back-office views for complaints, their answers and the resulting improvement actions."""

import django_filters
from django import forms
from django.urls import reverse
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel
from wagtail.admin.ui.tables import Column

from association.organisations.backoffice.organisations import organisation_chooser
from association.people.backoffice.choosers import person_chooser
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link_to_record, status_tag
from cms.backoffice.filters import CHECKBOXES, RelatedRecordsFilter, checkbox_filter
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from training.catalogue.backoffice.detail_parts import BUTTON_DEFAULTS
from training.catalogue.models import CourseSession
from training.quality import services
from training.quality.backoffice.improvements import get_improvement_tone
from training.quality.models import Complaint
from training.quality.tones import get_complaint_tone


class AnswerComplaintForm(forms.Form):
    answer = forms.CharField(
        label="Réponse",
        max_length=3000,
        widget=forms.Textarea(attrs={"rows": 6}),
        help_text="« Bonjour » et le nom de la personne sont ajoutés automatiquement.",
    )


class AnswerComplaintView(TransitionView):
    slug = "repondre"
    label = "Répondre"
    icon = "mail"
    is_primary = True
    form_class = AnswerComplaintForm
    service = staticmethod(services.answer_complaint)
    service_argument = "complaint"
    guard = staticmethod(services.check_unanswered)
    success_message = "la réponse est enregistrée."

    def get_consequences(self):
        person = self.object.person
        if person is None:
            return ["Aucune personne n’est associée à cette réclamation : envoyez votre réponse vous-même."]
        if person.preferred_email is None:
            return [f"{person} n’a pas d’adresse e-mail : transmettez-lui votre réponse par un autre moyen."]
        return [f"{person} reçoit votre réponse par e-mail."]


class ComplaintInspectView(RecordInspectView):
    def get_summary(self):
        return f"{self.object.get_kind_display()} · {self.object.status_display}"

    def get_notices(self):
        if self.object.answered_on:
            return []
        due = french_date(self.object.due_on)
        return [Notice(f"Réponse attendue avant le {due}.", "warning" if self.object.is_late else "info")]

    def get_action_buttons(self):
        if not self.request.user.has_perm("quality.add_improvement"):
            return super().get_action_buttons()
        url = reverse("improvement:add", query={"reclamation": self.object.pk})
        return [
            *super().get_action_buttons(),
            BUTTON_DEFAULTS | {"url": url, "label": "Ajouter une action d’amélioration", "icon": "plus"},
        ]

    def get_sections(self):
        rows = [
            [
                link_to_record(improvement),
                improvement.responsible or "",
                french_date(improvement.due_on),
                status_tag(improvement.status_display, get_improvement_tone(improvement)),
            ]
            for improvement in self.object.improvements.select_related("responsible")
        ]
        headings = ["Action", "Responsable", "Échéance", "Statut"]
        return [
            *super().get_sections(),
            TableSection("Actions d’amélioration", headings, rows, "Aucune action."),
        ]


class ComplaintFilterSet(WagtailFilterSet):
    kind = django_filters.MultipleChoiceFilter(label="Nature", choices=Complaint.Kind, widget=CHECKBOXES)
    waiting = checkbox_filter("À traiter", "filter_waiting")
    session = RelatedRecordsFilter(
        label="Session",
        queryset=lambda request: CourseSession.objects.filter(
            pk__in=Complaint.objects.values("session")
        ).select_related("course"),
    )

    def filter_waiting(self, queryset, name, value):
        return queryset.filter(answered_on=None) if value else queryset


class ComplaintViewSet(RecordViewSet):
    model = Complaint
    icon = "comment"
    add_label = "Ajouter une réclamation"
    inspect_view_class = ComplaintInspectView
    filterset_class = ComplaintFilterSet
    search_fields = ("subject", "details")
    select_related = ("person", "organisation", "session__course")
    ordering = ("-received_on", "-pk")
    transitions = (AnswerComplaintView,)
    panels = [
        MultiFieldPanel(
            ["subject", FieldRowPanel(["kind", "received_on"]), "details"], heading="Description"
        ),
        MultiFieldPanel(
            [
                "source",
                FieldPanel("person", widget=person_chooser.widget_class),
                FieldPanel("organisation", widget=organisation_chooser.widget_class),
                "session",
            ],
            heading="Auteur et session concernée",
        ),
    ]
    list_display = [
        "subject",
        Column("get_kind_display", label="Nature", sort_key="kind", classname="bo-wide"),
        Column("get_source_display", label="De la part de", sort_key="source", classname="bo-wide"),
        AbsoluteDateColumn("received_on", label="Reçue le", sort_key="received_on"),
        StatusColumn(
            "status_display",
            label="Statut",
            accessor="status_display",
            tone=get_complaint_tone,
        ),
    ]
    export = [
        ("Objet", "subject"),
        ("Nature", "get_kind_display"),
        ("De la part de", "get_source_display"),
        ("Reçue le", "received_on"),
        ("Formation", "session"),
        ("Description", "details"),
        ("Réponse", "answer"),
        ("Date de réponse", "answered_on"),
    ]
    sections = [
        ("Description", ["received_on", "details", "session"]),
        ("Auteur", ["source", "person", "organisation"]),
        ("Réponse", ["answer", "answered_on", "answered_by"]),
    ]


complaints = ComplaintViewSet()
