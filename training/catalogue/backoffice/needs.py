"""The back-office views of training needs and the responses to them (« Besoins »)."""

import django_filters
from django import forms
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel
from wagtail.admin.ui.tables import Column, NumberColumn

from association.organisations.backoffice.organisations import organisation_chooser
from association.people.backoffice.choosers import person_chooser
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn
from cms.backoffice.filters import CHECKBOXES, RelatedRecordsFilter
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.site.pages.models import Theme
from training.catalogue import services
from training.catalogue.backoffice.course_chooser import course_chooser
from training.catalogue.models import Course, TrainingNeed
from training.catalogue.tones import get_need_tone

State = TrainingNeed.State


class SettleNeedForm(forms.Form):
    state = forms.ChoiceField(
        label="Statut",
        choices=[(state.value, state.label) for state in State if state != State.NEW],
        widget=forms.RadioSelect,
    )
    course = forms.ModelChoiceField(
        label="Formation proposée",
        queryset=Course.objects.training(),
        required=False,
        widget=course_chooser.widget_class,
    )
    answer = forms.CharField(
        label="Réponse",
        max_length=300,
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="Visible par la personne dans son espace.",
    )


class SettleNeedView(TransitionView):
    slug = "suite"
    label = "Donner suite"
    icon = "check"
    form_class = SettleNeedForm
    service = staticmethod(services.settle_need)
    service_argument = "need"
    success_message = "la suite donnée est enregistrée."

    @classmethod
    def is_next_step(cls, need: TrainingNeed) -> bool:
        return need.state == State.NEW

    def get_initial(self):
        need = self.object
        state = State.PLANNED if need.state == State.NEW else need.state
        return {"state": state, "course": need.course, "answer": need.answer}


class NeedInspectView(RecordInspectView):
    def get_summary(self):
        return self.object.get_state_display()

    def get_sections(self):
        return [
            self.build_fields_section("Besoin", ["subject", "details", "theme", "people", "received_on"]),
            self.build_fields_section(
                "Public concerné", ["profession", "department", "organisation", "person"]
            ),
            self.build_fields_section("Suite donnée", ["state", "course", "answer"]),
        ]


class NeedFilterSet(WagtailFilterSet):
    state = django_filters.MultipleChoiceFilter(label="Statut", choices=State, widget=CHECKBOXES)
    theme = RelatedRecordsFilter(label="Thème", queryset=lambda request: Theme.objects.all())


class NeedViewSet(RecordViewSet):
    model = TrainingNeed
    icon = "comment"
    add_label = "Ajouter un besoin"
    inspect_view_class = NeedInspectView
    filterset_class = NeedFilterSet
    search_fields = ("search_text",)
    select_related = ("theme", "profession", "department", "organisation", "person")
    ordering = ("-received_on", "-pk")
    transitions = (SettleNeedView,)
    panels = [
        MultiFieldPanel(
            ["subject", "details", FieldRowPanel(["theme", "people"]), "received_on"],
            heading="Besoin",
        ),
        MultiFieldPanel(
            [
                FieldRowPanel(["profession", "department"]),
                FieldPanel("organisation", widget=organisation_chooser.widget_class),
                FieldPanel("person", widget=person_chooser.widget_class),
            ],
            heading="Public concerné",
        ),
    ]
    list_display = [
        "subject",
        Column("profession", label="Profession", sort_key="profession__label", classname="bo-wide"),
        Column("department_id", label="Département", sort_key="department"),
        NumberColumn("people", label="Personnes", sort_key="people"),
        AbsoluteDateColumn("received_on", label="Reçu le", sort_key="received_on", classname="bo-wide"),
        StatusColumn(
            "state",
            label="Statut",
            accessor="get_state_display",
            tone=get_need_tone,
        ),
    ]
    export = [
        ("Besoin", "subject"),
        ("Précisions", "details"),
        ("Thème", "theme"),
        ("Profession", "profession"),
        ("Département", "department_id"),
        ("Personnes", "people"),
        ("Organisation", "organisation"),
        ("Reçu le", "received_on"),
        ("Statut", "get_state_display"),
        ("Formation", "course"),
    ]


needs = NeedViewSet()
