"""The « Sièges » viewset: the form and detail page of a seat, and their dashboard panel."""

from __future__ import annotations

from collections import Counter

import django_filters
from django import forms
from django.db.models import QuerySet
from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList

from association.governance.bodies import seat_status
from association.governance.bodies.backoffice.bodies import AppointView
from association.governance.bodies.backoffice.seat_actions import CloseSeatView, get_appointment_url
from association.governance.bodies.rules.seats import SeatStatus
from association.governance.bodies.services.mandates import can_hold_seat
from association.governance.bodies.services.seat_notifications import (
    notify_office_changed,
    notify_voting_right_changed,
)
from association.governance.bodies.signatories import check_office_is_free
from association.governance.models import Body, Mandate, Seat
from association.membership.models import College
from association.records.terms import TermFilterSet
from cms.backoffice import dashboard
from cms.backoffice.display import link_to_record
from cms.backoffice.fields import DatePickerField
from cms.backoffice.filters import CHECKBOXES, RelatedRecordsFilter
from cms.backoffice.views.editing import RecordEditView
from cms.backoffice.views.inspection import (
    CollapsedTableSection,
    Notice,
    RecordInspectView,
    TableSection,
    build_action_button,
)
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import has_ended, today
from cms.core.errors import get_refusal
from cms.core.french import format_count, french_date

# Filters of the mandate listing, which can be viewed as of a past day.


def get_bodies_with_seats(request: HttpRequest) -> QuerySet[Body]:
    return Body.objects.exclude(kind=Body.Kind.ASSEMBLY)


def get_colleges(request: HttpRequest) -> QuerySet[College]:
    return College.objects.all()


class MandateFilterSet(TermFilterSet):
    when = django_filters.ChoiceFilter(
        label="Période",
        method="filter_when",
        empty_label="Toutes",
        choices=[("running", "En cours"), ("ahead", "À venir"), ("ended", "Terminés")],
    )
    body = RelatedRecordsFilter(label="Instance", field_name="seat__body", queryset=get_bodies_with_seats)
    college = RelatedRecordsFilter(label="Collège", field_name="seat__college", queryset=get_colleges)
    kind = django_filters.MultipleChoiceFilter(label="Qualité", choices=Mandate.Kind, widget=CHECKBOXES)

    class Meta:
        model = Mandate
        fields: list[str] = []


# The dashboard panel of the seats that need attention.

MAX_PANEL_LINES = 5


@dashboard.register(permission="governance.change_mandate")
@dashboard.until_changed
def build_seats_panel() -> dashboard.DashboardPanel:
    """Build the panel, with one line for the seats of a body that are in the same situation."""
    states = seat_status.get_seats_needing_attention()
    counts = Counter((state.seat.body, _describe_status(state)) for state in states)
    lines = [
        (f"{body.short_name}, {format_count(count, 'siège')} : {status}", body.get_backoffice_url())
        for (body, status), count in counts.items()
    ]
    return dashboard.DashboardPanel(
        "Sièges à suivre", len(states), reverse("body:index"), lines[:MAX_PANEL_LINES]
    )


def _describe_status(state: seat_status.SeatState) -> str:
    """Say what a seat needs: « à pourvoir », « à renouveler, jusqu’à l’assemblée générale de 2030 »…"""
    if state.status == SeatStatus.ORPHANED:
        return state.explanation
    if state.status == SeatStatus.EXPIRING:
        return f"à renouveler ({state.explanation})"
    return "à pourvoir" if state.status == SeatStatus.VACANT else "mandat échu"


#: These fields become read-only once the seat has had a mandate.
LOCKED_FIELDS = ("body", "college")
SEAT_FORM_PANELS = [
    MultiFieldPanel(
        [
            FieldRowPanel([FieldPanel("body"), FieldPanel("college")]),
            FieldPanel("label"),
            FieldRowPanel([FieldPanel("office"), FieldPanel("has_vote")]),
            FieldPanel("for_general_practitioner"),
            FieldRowPanel([FieldPanel("start_on"), FieldPanel("order")]),
        ],
        heading="Siège",
    )
]
MANDATE_HEADINGS = ["Qualité", "Personne", "Organisation", "À partir du", "Jusqu’au", "Origine", "Décision"]


class SeatForm(WagtailAdminModelForm):
    """The form of a seat.

    Once the seat has had a mandate, its body and college are read-only, except that the college of an
    officer's seat can be cleared.
    """

    start_on = DatePickerField("À partir du")

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["body"].queryset = Body.objects.exclude(kind=Body.Kind.ASSEMBLY)
        self.first = self.instance.mandates.order_by("start_on").first()
        if self.first:
            note = "En cas de modification, les personnes ayant un mandat sur ce siège reçoivent un e-mail."
            self.fields["has_vote"].help_text = note
            for name in LOCKED_FIELDS:
                self.fields[name].disabled = True
                self.fields[name].help_text = "Non modifiable : ce siège a déjà été occupé."
            if self.instance.is_officer_seat and self.instance.college_id:
                college = self.fields["college"]
                college.disabled = False
                college.queryset = college.queryset.filter(pk=self.instance.college_id)
                college.help_text = "Videz ce champ pour ouvrir le siège aux candidats de tous les collèges."

    def clean_start_on(self):
        day = self.cleaned_data["start_on"]
        if self.first and day > self.first.start_on:
            raise forms.ValidationError(
                f"{self.first.person} y siège depuis le {french_date(self.first.start_on)}."
            )
        if self.instance.end_on and day >= self.instance.end_on:
            raise forms.ValidationError(
                f"Ce siège est supprimé depuis le {french_date(self.instance.end_on)}."
            )
        return day

    def clean(self):
        """Check that current holders still qualify, and that the office is not on another seat."""
        data = super().clean()
        if "for_general_practitioner" in self.changed_data:
            changed_seat = Seat(for_general_practitioner=data["for_general_practitioner"])
            for mandate in self.instance.mandates.active().select_related("person"):
                if not can_hold_seat(changed_seat, mandate.person):
                    self.add_error(
                        "for_general_practitioner",
                        f"{mandate.person} occupe ce siège et n’a pas cette spécialité.",
                    )
        is_changed = "office" in self.changed_data or "body" in self.changed_data
        if data.get("body") and data.get("office") and is_changed:
            refusal = get_refusal(check_office_is_free, self.instance, data["body"], data["office"])
            if refusal:
                self.add_error("office", refusal)
        return data


class SeatEditView(RecordEditView):
    def save_instance(self):
        if "office" in self.form.changed_data:
            self.form.instance.office_changed_on = today()
        seat = super().save_instance()
        if "has_vote" in self.form.changed_data:
            notify_voting_right_changed(seat)
        if "office" in self.form.changed_data:
            notify_office_changed(seat)
        return seat


class SeatInspectView(RecordInspectView):
    def get_summary(self):
        seat = self.object
        voice = "voix délibérative" if seat.has_vote else "voix consultative"
        parts = [str(seat.body), str(seat.college or ""), seat.get_office_display(), voice]
        if seat.for_general_practitioner:
            parts.append("réservé à un médecin généraliste")
        return " · ".join(filter(None, parts))

    def get_notices(self):
        seat = self.object
        if seat.start_on > today():
            return [Notice(f"Ce siège existe à partir du {french_date(seat.start_on)}.", tone="info")]
        if not seat.is_active():
            return [Notice(f"Ce siège est supprimé depuis le {french_date(seat.end_on)}.", tone="info")]
        state = seat_status.get_seat_state(seat)
        return [Notice(f"{state.status.label} : {state.explanation}.")] if state.needs_attention else []

    def get_action_buttons(self):
        appointments = [
            build_action_button(
                AppointView, get_appointment_url(self.object, kind), kind == Mandate.Kind.HOLDER
            )
            | {"label": f"Nommer un {kind.label.lower()}"}
            for kind in Mandate.Kind
            if self.user_has_permission("change") and seat_status.is_seat_free(self.object, kind)
        ]
        return [*appointments, *super().get_action_buttons()]

    def get_sections(self):
        current = [row for row in self.object.history if not has_ended(row)]
        past = [row for row in self.object.history if row not in current]
        sections = [
            TableSection(
                "Mandats en cours",
                MANDATE_HEADINGS,
                [build_mandate_cells(row) for row in current],
                "Aucun mandat en cours.",
            )
        ]
        if past:
            sections.append(
                CollapsedTableSection(
                    f"Avant ({len(past)})", MANDATE_HEADINGS, [build_mandate_cells(row) for row in past]
                )
            )
        return [
            *sections,
            self.build_fields_section(
                "Siège", ["body", "college", "office", "has_vote", "start_on", ("Jusqu’au", "last_day")]
            ),
        ]


def build_mandate_cells(row: Mandate) -> list[str]:
    return [
        link_to_record(row, row.get_kind_display()),
        link_to_record(row.person),
        link_to_record(row.represented) if row.represented else "",
        french_date(row.start_on),
        row.last_day_display,
        row.get_origin_display(),
        row.decision,
    ]


class SeatViewSet(RecordViewSet):
    """The viewset of seats. They are created and listed on the page of their body."""

    model = Seat
    icon = "user"
    add_enabled = False
    edit_view_class = SeatEditView
    inspect_view_class = SeatInspectView
    search_order = None
    list_display = []
    transitions = (CloseSeatView,)
    edit_handler = ObjectList(SEAT_FORM_PANELS, base_form_class=SeatForm)

    def get_queryset(self, request):
        return Seat.objects.select_related("body", "college").with_history()

    def get_url_name(self, view_name):
        """Lead to the list of bodies wherever a page links to the list of its records."""
        return "body:index" if view_name == "index" else super().get_url_name(view_name)

    def get_urlpatterns(self):
        listing = ("index", "index_results")
        return [pattern for pattern in super().get_urlpatterns() if pattern.name not in listing]


seats = SeatViewSet()
