"""The « Sièges » viewset: the listing, form and detail page of seats, and their dashboard panel."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

import django_filters
from django import forms
from django.db import IntegrityError
from django.db.models import DateField, Model, QuerySet, Value
from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import Column

from association.governance.bodies import seat_status
from association.governance.bodies.backoffice.bodies import AppointView, get_default_seat_start
from association.governance.bodies.backoffice.seat_actions import CloseSeatView, get_appointment_url
from association.governance.bodies.rules.seats import SeatStatus
from association.governance.bodies.services.mandates import can_hold_seat
from association.governance.bodies.services.seat_notifications import (
    notify_office_changed,
    notify_voting_right_changed,
)
from association.governance.bodies.signatories import check_office_is_free
from association.governance.models import Body, Mandate, Seat
from association.governance.status_tones import (
    SEAT_TONES,
)
from association.membership.models import College
from association.records.terms import TermFilterSet
from cms.backoffice import dashboard
from cms.backoffice.display import StatusColumn, Tone, link_to_record
from cms.backoffice.fields import DatePickerField
from cms.backoffice.filters import CHECKBOXES, AsOfDateFilterSet, RelatedRecordsFilter, get_as_of_date
from cms.backoffice.views.editing import RecordCreateView, RecordEditView
from cms.backoffice.views.inspection import (
    CollapsedTableSection,
    Notice,
    RecordInspectView,
    TableSection,
    build_action_button,
)
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import has_ended, today
from cms.core.errors import get_refusal
from cms.core.french import french_date
from cms.core.primary_keys import parse_pk

if TYPE_CHECKING:
    pass


# Filters of the seat and mandate listings. Both can be viewed as of a past day.

NEEDS_ATTENTION_CHOICE = "watch"


def get_bodies_with_seats(request: HttpRequest) -> QuerySet[Body]:
    return Body.objects.exclude(kind=Body.Kind.ASSEMBLY)


def get_colleges(request: HttpRequest) -> QuerySet[College]:
    return College.objects.all()


class SeatFilterSet(AsOfDateFilterSet):
    status = django_filters.ChoiceFilter(
        label="Statut",
        method="filter_status",
        empty_label="Tous",
        choices=[(NEEDS_ATTENTION_CHOICE, "À suivre"), *SeatStatus.choices],
    )
    body = RelatedRecordsFilter(label="Instance", queryset=get_bodies_with_seats)
    college = RelatedRecordsFilter(label="Collège", queryset=get_colleges)

    class Meta:
        model = Seat
        fields: list[str] = []

    def filter_status(self, queryset, name, value):
        """Filter by status in Python, because the status depends on all the past mandates."""
        statuses = seat_status.STATUSES_NEEDING_ATTENTION if value == NEEDS_ATTENTION_CHOICE else [value]
        states = seat_status.get_seat_states(queryset.prefetch_related(None), self.day)
        matching = queryset.filter(pk__in=[state.seat.pk for state in states if state.status in statuses])
        return matching.filter(body__in_use=True) if value == NEEDS_ATTENTION_CHOICE else matching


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

#: The panel names this many seats, and links to the full list.
MAX_SEATS_IN_PANEL = 5


@dashboard.register(permission="governance.change_mandate")
@dashboard.until_changed
def build_seats_panel() -> dashboard.DashboardPanel:
    states = seat_status.get_seats_needing_attention()
    return dashboard.DashboardPanel(
        "Sièges à suivre",
        len(states),
        reverse("seat:index", query={"status": NEEDS_ATTENTION_CHOICE}),
        [
            (f"{state.seat} : {_describe_status(state)}", state.seat.get_backoffice_url())
            for state in states[:MAX_SEATS_IN_PANEL]
        ],
    )


def _describe_status(state: seat_status.SeatState) -> str:
    """Return the status label, such as « vacant », or the explanation for an orphaned seat."""
    return state.explanation if state.status == SeatStatus.ORPHANED else state.status.label.lower()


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
DUPLICATE_LABEL_MESSAGE = "Un siège de cette instance a déjà cet intitulé."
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
        self.first = None
        if self.instance.pk:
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
        if self.instance.pk and "for_general_practitioner" in self.changed_data:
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


class DuplicateLabelMixin:
    """A view mixin that shows a form error when another seat of the body has the same label.

    The form skips that unique constraint, because it depends on `end_on`, which is not one of its fields.
    """

    def form_valid(self, form):
        try:
            return super().form_valid(form)
        except IntegrityError:
            form.add_error("label", DUPLICATE_LABEL_MESSAGE)
            self.produced_error_message = self.get_error_message()
            return self.form_invalid(form)


class SeatCreateView(DuplicateLabelMixin, RecordCreateView):
    def get_initial_form_instance(self):
        """Prefill the body, start date and last position of a seat added from a body's page."""
        body = Body.objects.filter(pk=parse_pk(self.request.GET.get("body"))).first()
        if body is None:
            return None
        return Seat(body=body, start_on=get_default_seat_start(body), order=body.seats.count() + 1)


class SeatEditView(DuplicateLabelMixin, RecordEditView):
    def save_instance(self):
        if "office" in self.form.changed_data:
            self.form.instance.office_changed_on = today()
        seat = super().save_instance()
        if "has_vote" in self.form.changed_data:
            notify_voting_right_changed(seat)
        if "office" in self.form.changed_data:
            notify_office_changed(seat)
        return seat


class SeatIndexView(RecordIndexView):
    """The listing of the seats that exist on the requested day. Closed seats are on their body's page."""

    def get_base_queryset(self):
        return super().get_base_queryset().active(get_as_of_date(self.request))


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
        link_to_record(row.organisation) if row.organisation else "",
        french_date(row.start_on),
        french_date(row.last_day),
        row.get_origin_display(),
        row.decision,
    ]


def make_mandate_accessor(kind: str, name: str) -> Callable[[Seat], Model | str]:
    """Return a column accessor for an attribute of the holder's or deputy's mandate on `seat.day`."""

    def read(seat):
        mandate = next((row for row in seat.history if row.kind == kind and row.is_active(seat.day)), None)
        return (getattr(mandate, name) if mandate else None) or ""

    return read


def format_seat_status(seat: Seat) -> str:
    return seat_status.get_seat_state(seat, seat.day).status.label


def explain_seat_status(seat: Seat) -> str:
    return seat_status.get_seat_state(seat, seat.day).explanation


def get_seat_tone(seat: Seat) -> Tone:
    return SEAT_TONES[seat_status.get_seat_state(seat, seat.day).status]


class SeatViewSet(RecordViewSet):
    """The viewset of seats. Their holders and deputies are changed through actions, not in this form."""

    model = Seat
    icon = "user"
    add_label = "Ajouter un siège"
    add_view_class = SeatCreateView
    edit_view_class = SeatEditView
    index_view_class = SeatIndexView
    inspect_view_class = SeatInspectView
    filterset_class = SeatFilterSet
    search_fields = ("label", "mandates__person__search_text", "mandates__organisation__search_text")
    ordering = ("body__order", "college__order", "order", "pk")
    transitions = (CloseSeatView,)
    edit_handler = ObjectList(SEAT_FORM_PANELS, base_form_class=SeatForm)
    list_display = [
        "label",
        Column("body", label="Instance", accessor="body.short_name", sort_key="body__order"),
        StatusColumn("status", label="Statut", accessor=format_seat_status, tone=get_seat_tone),
        Column("holder", label="Titulaire", accessor=make_mandate_accessor(Mandate.Kind.HOLDER, "person")),
        Column("why", label="Précision", accessor=explain_seat_status, classname="bo-wide"),
    ]
    export = [
        ("Instance", "body.name"),
        ("Collège", "college"),
        ("Siège", "label"),
        ("Fonction", "get_office_display"),
        ("Voix délibérative", "has_vote"),
        ("Statut", format_seat_status),
        ("Titulaire", make_mandate_accessor(Mandate.Kind.HOLDER, "person")),
        ("Organisation du titulaire", make_mandate_accessor(Mandate.Kind.HOLDER, "organisation")),
        ("Précision", explain_seat_status),
        ("Suppléant", make_mandate_accessor(Mandate.Kind.DEPUTY, "person")),
        ("Organisation du suppléant", make_mandate_accessor(Mandate.Kind.DEPUTY, "organisation")),
    ]

    def get_queryset(self, request):
        """Return the seats with all their mandates, as of the requested day (today by default)."""
        on = get_as_of_date(request) or today()
        seats = Seat.objects.select_related("body", "college").with_history(on)
        return seats.annotate(day=Value(on, output_field=DateField()))


seats = SeatViewSet()
