"""Back-office list, detail page and dashboard panels of group meetings."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING

import django_filters
from django.db.models import Count, Model, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, NumberColumn
from wagtail.admin.widgets import AdminDateInput
from wagtail.admin.widgets.button import HeaderButton

from association.groups.backoffice.meeting_actions import MEETING_ACTION_VIEWS, PlanMeetingView
from association.groups.backoffice.writing import WriteToInviteesView
from association.groups.document_kinds import GROUP_MINUTES
from association.groups.documents import format_attendance
from association.groups.models import Decision, GroupMeeting, Invitee, WorkingGroup
from association.groups.permissions import can_view_meeting_details
from association.groups.rules.meetings import split_agenda
from association.meetings.schedule import format_meeting_place, format_meeting_time
from cms.backoffice import dashboard, overview
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link_to_record, tone_by
from cms.backoffice.filters import CHECKBOXES, DateFilter, RelatedRecordsFilter
from cms.backoffice.issued_documents import build_issued_section
from cms.backoffice.views.inspection import FieldsSection, Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet

if TYPE_CHECKING:
    from association.people.models import User


State = GroupMeeting.State
#: Missing minutes are no longer reported after this time, as nobody would still write them.
MAX_MINUTES_DELAY = timedelta(days=182)
#: The label of each answer in the totals.
ANSWER_TOTAL_LABELS = {
    Invitee.Answer.ON_SITE: "Confirmés",
    Invitee.Answer.REMOTE: "À distance",
    Invitee.Answer.NO: "Excusés",
}
get_meeting_tone = tone_by("state", info=[State.CONVENED], success=[State.HELD])


def awaiting_attendance_q(now: datetime | None = None) -> Q:
    """Return the condition for convened meetings that have started, whose attendance is to be recorded."""
    return Q(state=State.CONVENED, starts_at__lte=now or timezone.now())


def awaiting_minutes_q(now: datetime | None = None) -> Q:
    """Return the condition for held meetings whose minutes are to be published.

    These are the meetings of the last six months that have no minutes, and any whose minutes are outdated.
    """
    cutoff = (now or timezone.now()) - MAX_MINUTES_DELAY
    return Q(state=State.HELD) & (
        Q(minutes_version=0, starts_at__gte=cutoff) | Q(minutes_version__gt=0, has_outdated_minutes=True)
    )


class MeetingFilterSet(WagtailFilterSet):
    when = django_filters.ChoiceFilter(
        label="Période",
        method="filter_when",
        empty_label="Toutes",
        choices=[("ahead", "À venir"), ("past", "Passées")],
    )
    state = django_filters.MultipleChoiceFilter(label="Statut", choices=State, widget=CHECKBOXES)
    watch = django_filters.ChoiceFilter(
        label="À faire",
        method="filter_watch",
        empty_label="Tous",
        choices=[("attendance", "À émarger"), ("minutes", "Compte rendu à publier")],
    )
    since = DateFilter(
        label="À partir du", field_name="starts_at", lookup_expr="date__gte", widget=AdminDateInput
    )
    until = DateFilter(
        label="Jusqu’au", field_name="starts_at", lookup_expr="date__lte", widget=AdminDateInput
    )
    group = RelatedRecordsFilter(label="Groupe", queryset=lambda request: WorkingGroup.objects.all())

    class Meta:
        model = GroupMeeting
        fields: list[str] = []

    def filter_when(self, queryset, name, value):
        now = timezone.now()
        return queryset.filter(**{"starts_at__gt" if value == "ahead" else "starts_at__lte": now})

    def filter_watch(self, queryset, name, value):
        return queryset.filter(
            {"attendance": awaiting_attendance_q(), "minutes": awaiting_minutes_q()}[value]
        )


class MeetingInspectView(RecordInspectView):
    @property
    def can_view_details(self) -> bool:
        return can_view_meeting_details(self.request.user)

    def get_summary(self):
        meeting = self.object
        return f"{meeting.get_state_display()} · {format_meeting_time(meeting)}"

    @property
    def header_buttons(self):
        meeting = self.object
        if not (meeting.minutes_version and self.can_view_details):
            return []
        url = reverse("espace_minutes", args=[meeting.pk])
        return [HeaderButton("Télécharger le compte rendu", url=url, icon_name="download")]

    def get_notices(self):
        meeting = self.object
        if meeting.state in (State.DRAFT, State.CONVENED) and meeting.starts_at <= timezone.now():
            return [Notice("Cette réunion est passée : les présences restent à saisir.")]
        if meeting.state == State.DRAFT:
            return [Notice("Aucun e-mail n’est envoyé tant que la réunion n’est pas convoquée.", "info")]
        if meeting.state == State.CANCELLED:
            return [Notice(f"Annulée : {meeting.cancellation_reason}", "info")]
        if meeting.has_outdated_minutes:
            return [
                Notice(
                    "La réunion a été modifiée depuis la publication du compte rendu : publiez une version "
                    "corrigée."
                )
            ]
        if meeting.state == State.HELD and not meeting.minutes_version:
            return [Notice("Le compte rendu n’est pas encore publié.", "info")]
        return []

    @cached_property
    def invitees(self) -> list[Invitee]:
        rows = self.object.invitees.select_related("person", "organisation")
        return list(rows.prefetch_related("person__emails"))

    def get_sections(self):
        fields = ["group", ("Date", format_meeting_time), ("Lieu", format_meeting_place)]
        if self.can_view_details:
            fields.append(("Visioconférence", "link"))
        fields += [
            ("Ordre du jour", lambda meeting: "\n".join(split_agenda(meeting.agenda))),
            "convened_at",
            "reminded_on",
        ]
        sections = [self.build_fields_section("Réunion", fields), FieldsSection("Totaux", self.totals())]
        return [*sections, *self.get_restricted_sections()] if self.can_view_details else sections

    def get_restricted_sections(self) -> list[TableSection | FieldsSection | None]:
        """Return the sections that not all staff may see: attendees, decisions and minutes."""
        meeting = self.object
        return [
            self.people(),
            TableSection(
                "Décisions",
                ["Décision", "Mode"],
                [[row.text, row.get_method_display()] for row in meeting.decisions.all()],
                "Aucune décision enregistrée.",
            ),
            self.build_fields_section(
                "Compte rendu", ["summary", "minutes_published_at", ("Version", format_version_number)]
            ),
            build_issued_section(
                meeting, self.request.user, GROUP_MINUTES, heading="Versions du compte rendu"
            ),
        ]

    def totals(self) -> list[tuple[str, str]]:
        totals = [(label, str(number)) for label, number in count_answers(self.invitees)]
        if self.object.state == State.HELD:
            totals.append(("Présence", format_attendance(row.presence for row in self.invitees)))
        return totals

    def people(self) -> TableSection:
        rows = [
            [
                link_to_record(row.person),
                row.get_role_display(),
                str(row.organisation or ""),
                format_invitation(row),
                row.get_answer_display(),
                row.get_presence_display(),
            ]
            for row in self.invitees
        ]
        headings = ["Personne", "Rôle", "Organisation", "Invitation", "Réponse", "Présence"]
        return TableSection(
            "Invités et présents", headings, rows, "La liste sera établie à l’envoi de la convocation."
        )


def count_answers(invitees: Iterable[Invitee]) -> list[tuple[str, int]]:
    """Return the label and the number of the people invited, then of each answer that somebody gave."""
    answers = [row.answer for row in invitees if row.invited_at]
    counts = [("Invités", len(answers))]
    counts += [(ANSWER_TOTAL_LABELS[value], answers.count(value)) for value in Invitee.Answer]
    counts.append(("Sans réponse", answers.count("")))
    return [(label, number) for label, number in counts if number]


def format_invitation(invitee: Invitee) -> str:
    """Return the date of an invitation, a warning if the person has no e-mail address, or "" if none."""
    if not invitee.invited_at:
        return ""
    if not invitee.person.preferred_email:
        return "À prévenir (pas d’adresse e-mail)"
    return f"{timezone.localtime(invitee.invited_at):%d/%m/%Y}"


def format_version_number(meeting: GroupMeeting) -> str:
    return str(meeting.minutes_version) if meeting.minutes_version else ""


def count_meeting_rows(model: type[Model] = Invitee, **conditions) -> Coalesce:
    """Return an expression that counts a meeting's rows of a model that meet the conditions."""
    rows = model.objects.filter(meeting=OuterRef("pk"), **conditions).order_by()
    return Coalesce(Subquery(rows.values("meeting").annotate(number=Count("pk")).values("number")), 0)


class MeetingViewSet(RecordViewSet):
    """The viewset of meetings. It has no edit view: meetings are changed only through actions."""

    model = GroupMeeting
    icon = "date"
    edit_enabled = False
    add_label = "Préparer une réunion"
    add_view_class = PlanMeetingView
    inspect_view_class = MeetingInspectView
    filterset_class = MeetingFilterSet
    search_fields = ("title", "group__name")
    search_order = 55
    ordering = ("-starts_at", "-pk")
    transitions = MEETING_ACTION_VIEWS
    record_write_view_class = WriteToInviteesView
    form_fields = []
    list_display = [
        "title",
        Column("group", label="Groupe", sort_key="group__name"),
        AbsoluteDateColumn("starts_at", label="Date", sort_key="starts_at"),
        StatusColumn(
            "state", label="Statut", accessor="get_state_display", sort_key="state", tone=get_meeting_tone
        ),
        NumberColumn("number_invited", label="Invités", sort_key="number_invited", classname="bo-wide"),
        NumberColumn("number_coming", label="Confirmés", sort_key="number_coming", classname="bo-wide"),
        NumberColumn("number_present", label="Présents", sort_key="number_present", classname="bo-wide"),
    ]
    export = [
        ("Groupe", "group.name"),
        ("Objet", "title"),
        ("Début", "starts_at"),
        ("Fin", "ends_at"),
        ("Modalité", "get_mode_display"),
        ("Lieu", "place"),
        ("Statut", "get_state_display"),
        ("Invités", "number_invited"),
        ("Confirmés", "number_coming"),
        ("Présents", "number_present"),
        ("Sur place", "number_on_site"),
        ("Décisions", "number_decisions"),
        ("Compte rendu publié le", "minutes_published_at"),
    ]

    def get_queryset(self, request):
        meetings = GroupMeeting.objects.select_related("group").prefetch_related("issued_documents")
        return meetings.annotate(
            number_invited=count_meeting_rows(invited_at__isnull=False),
            number_coming=count_meeting_rows(answer__in=[Invitee.Answer.ON_SITE, Invitee.Answer.REMOTE]),
            number_present=count_meeting_rows(presence__in=Invitee.Presence.present()),
            number_on_site=count_meeting_rows(presence=Invitee.Presence.ON_SITE),
            number_decisions=count_meeting_rows(Decision),
        )


meetings = MeetingViewSet()


# Dashboard panels for meetings.

MAX_PANEL_ITEMS = 5


@dashboard.register(permission="groups.change_groupmeeting")
def get_attendance_panel(user: User) -> dashboard.DashboardPanel:
    return build_meetings_panel(
        "Réunions à émarger", "attendance", GroupMeeting.objects.filter(awaiting_attendance_q())
    )


@dashboard.register(permission="groups.change_groupmeeting")
def get_minutes_panel(user: User) -> dashboard.DashboardPanel:
    return build_meetings_panel(
        "Comptes rendus à publier", "minutes", GroupMeeting.objects.filter(awaiting_minutes_q())
    )


def build_meetings_panel(
    title: str, filter_value: str, pending: QuerySet[GroupMeeting]
) -> dashboard.DashboardPanel:
    oldest = pending.select_related("group").order_by("starts_at")[:MAX_PANEL_ITEMS]
    return dashboard.DashboardPanel(
        title,
        pending.count(),
        reverse("groupmeeting:index", query={"watch": filter_value}),
        [
            (format_meeting_label(meeting), reverse("groupmeeting:inspect", args=[meeting.pk]))
            for meeting in oldest
        ],
    )


def format_meeting_label(meeting: GroupMeeting) -> str:
    return f"{meeting.group}, {timezone.localtime(meeting.starts_at):%d/%m/%Y}"


@overview.register_figure(permission="groups.view_groupmeeting", order=30)
def count_held_meetings(today: date) -> overview.Figure:
    held = GroupMeeting.objects.filter(state=State.HELD)
    return overview.count_last_year(
        "Réunions de groupes", held, "starts_at", today, "groupmeeting:index", state=State.HELD
    )
