"""Back-office views for improvement actions."""

import django_filters
from django import forms
from django.db.models import Q
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, ObjectList
from wagtail.admin.ui.tables import Column

from association.people.models import User
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, Tone
from cms.backoffice.filters import CHECKBOXES, checkbox_filter
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.editing import RecordCreateView
from cms.backoffice.views.inspection import RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.primary_keys import parse_pk
from training.catalogue.backoffice.course_chooser import course_chooser
from training.quality import services
from training.quality.models import Complaint, Improvement


def get_improvement_tone(improvement: Improvement) -> Tone:
    if improvement.done_on:
        return Tone.SUCCESS
    return Tone.DANGER if improvement.is_overdue else Tone.WARNING


class ImprovementForm(WagtailAdminModelForm):
    def __init__(self, *args, **kwargs):
        """Limit the choice of owner to the current one and the active users who may edit improvements."""
        super().__init__(*args, **kwargs)
        allowed = Q(groups__permissions__codename="change_improvement") | Q(is_superuser=True)
        colleagues = User.objects.filter(allowed, is_active=True).distinct()
        self.fields["responsible"].queryset = (
            colleagues | User.objects.filter(pk=self.instance.responsible_id).distinct()
        )
        self.fields["responsible"].required = True


class ImprovementAddView(RecordCreateView):
    """The create view. `?reclamation=<pk>` prefills it from a complaint."""

    def get_initial_form_instance(self):
        complaint_id = parse_pk(self.request.GET.get("reclamation"))
        complaint = None
        if complaint_id:
            complaint = Complaint.objects.select_related("session").filter(pk=complaint_id).first()
        improvement = Improvement(responsible=self.request.user)
        if complaint:
            improvement.complaint = complaint
            improvement.origin = Improvement.Origin.COMPLAINT
            improvement.course_id = complaint.session.course_id if complaint.session else None
        return improvement


class FinishImprovementForm(forms.Form):
    effect = forms.CharField(
        label="Résultat",
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text="Demandé lors des audits. Exemple : « Plus aucune réclamation sur la salle ».",
    )


class FinishImprovementView(TransitionView):
    slug = "faite"
    label = "Marquer comme réalisée"
    icon = "check"
    is_primary = True
    form_class = FinishImprovementForm
    service = staticmethod(services.finish_improvement)
    service_argument = "improvement"
    allows_bulk = True
    guard = staticmethod(services.check_not_done)
    success_message = "l’action est marquée comme réalisée."


class ReopenImprovementView(TransitionView):
    slug = "rouvrir"
    label = "Rouvrir"
    icon = "resubmit"
    service = staticmethod(services.reopen_improvement)
    service_argument = "improvement"
    guard = staticmethod(services.check_done)
    success_message = "l’action est de nouveau à faire."
    consequences = ["Le résultat sera retiré de la fiche et conservé dans l’historique."]


class ImprovementInspectView(RecordInspectView):
    def get_summary(self):
        return self.object.status_display


class ImprovementFilterSet(WagtailFilterSet):
    origin = django_filters.MultipleChoiceFilter(
        label="Origine", choices=Improvement.Origin, widget=CHECKBOXES
    )
    open = checkbox_filter("À faire", "filter_open")

    def filter_open(self, queryset, name, value):
        return queryset.open() if value else queryset


class ImprovementViewSet(RecordViewSet):
    model = Improvement
    icon = "tasks"
    add_label = "Ajouter une amélioration"
    add_view_class = ImprovementAddView
    inspect_view_class = ImprovementInspectView
    filterset_class = ImprovementFilterSet
    search_fields = ("action",)
    select_related = ("responsible", "complaint", "course")
    ordering = ("due_on", "pk")
    transitions = (FinishImprovementView, ReopenImprovementView)
    edit_handler = ObjectList(
        [
            "action",
            FieldRowPanel(["origin", "complaint"]),
            FieldPanel("course", widget=course_chooser.widget_class),
            FieldRowPanel(["responsible", "due_on"]),
        ],
        base_form_class=ImprovementForm,
    )
    list_display = [
        "action",
        Column("responsible", label="Responsable", sort_key="responsible__last_name", classname="bo-wide"),
        AbsoluteDateColumn("due_on", label="Échéance", sort_key="due_on"),
        StatusColumn(
            "status_display",
            label="Statut",
            tone=get_improvement_tone,
        ),
    ]
    export = [
        ("Action", "action"),
        ("Origine", "get_origin_display"),
        ("Réclamation", "complaint"),
        ("Formation", "course"),
        ("Responsable", "responsible"),
        ("Échéance", "due_on"),
        ("Réalisée le", "done_on"),
        ("Résultat", "effect"),
    ]
    sections = [
        ("Action", ["origin", "complaint", "course", "responsible", "due_on"]),
        ("Résultat", ["done_on", "effect"]),
    ]


improvements = ImprovementViewSet()
