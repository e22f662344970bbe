"""The « Instances » viewset: the listing, form and detail page of governing bodies, with their seats."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from django.db.models import Exists, F, OuterRef
from django.urls import path, reverse
from django.utils.functional import cached_property
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn, Column
from wagtail.admin.widgets.button import HeaderButton

from association.correspondence.entry_points import RecordWriteView
from association.governance.bodies.backoffice.seat_actions import (
    HOLDERS_NOTIFIED_NOTE,
    NEWCOMER_NOTIFIED_NOTE,
    AppointmentForm,
    CreateSeatsForm,
    DefaultBodiesForm,
    get_suggested_seat_counts,
)
from association.governance.bodies.backoffice.seat_chart import SeatChart
from association.governance.bodies.public_directory import get_assembly_colleges
from association.governance.bodies.seat_status import get_seat_states, is_seat_free
from association.governance.bodies.services.proposed_bodies import set_up_bodies
from association.governance.bodies.services.seats import (
    appoint_people,
    check_takes_seats,
    convert_terms,
    create_seats,
    get_term_conversions,
)
from association.governance.mail_audiences import BODY_MEMBERS
from association.governance.models import Body, Mandate, Meeting, RuleSet, Seat
from association.governance.status_tones import (
    get_meeting_tone,
)
from association.governance.votes.services.usual_votes import plan_meeting_with_votes
from association.meetings.date_poll_views import StaffDatePollView
from association.membership.models import College
from cms.backoffice.display import link_to_record, status_tag
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import CollapsedTableSection, Notice, RecordInspectView, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import format_count, french_date
from cms.core.primary_keys import parse_pk

if TYPE_CHECKING:
    from association.governance.bodies.seat_status import SeatState


# Forms of the governing bodies.


class BodyForm(WagtailAdminModelForm):
    """The form of a body. The kind is read-only for an assembly, and for a body that has seats."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if self.instance.pk and (self.instance.is_assembly or self.instance.seats.exists()):
            self.fields["kind"].disabled = True
            self.fields["kind"].help_text = "Non modifiable : la composition de l’instance en dépend."


def get_default_seat_start(body: Body) -> date:
    """Return the default start date of a body's seats: the day its first rules took effect, or today."""
    first = body.rule_sets.in_force().order_by("effective_on").first()
    return first.effective_on if first else today()


# Actions on governing bodies: create the usual ones for a new site, and add several seats at once.


class CreateDefaultBodiesView(ActionView):
    """The action that creates the bodies that most networks have, on a site that has none."""

    model = Body
    label = "Créer les instances proposées"
    permission_required = "add"
    form_class = DefaultBodiesForm
    success_message = "l’instance est créée, ainsi que l’assemblée générale et le bureau."
    template_name = "association/governance/bodies/backoffice/default_bodies.html"
    consequences = [
        "L’assemblée générale, le conseil d’administration et le bureau sont créés, chacun avec ses règles "
        "et son ordre du jour habituel.",
        "Le bureau reçoit quatre fonctions : présidence, vice-présidence, secrétariat et trésorerie.",
        "Vous indiquez ensuite qui siège aujourd’hui, puis vous relisez les règles de l’assemblée.",
    ]

    def get_form_kwargs(self):
        colleges = {college: (0, college.board_seats) for college in College.objects.filter(in_use=True)}
        return super().get_form_kwargs() | {"colleges": colleges}

    def perform(self, data):
        return set_up_bodies(
            on=data["start_on"],
            board_seats=self.form.numbers(),
            term_years=data["term_years"],
            remote=data["remote"],
            user=self.request.user,
        )

    def get_detail_url(self, record):
        return get_setup_url(record) if record.seats.exists() else record.get_backoffice_url()


def get_setup_url(body: Body) -> str:
    """Return the URL of the mandates of a body, as a step of the first setup."""
    return reverse("body:mandats", args=[body.pk], query={"suite": 1})


class CreateSeatsView(TransitionView):
    """The action that creates a number of seats for each college, on one page."""

    slug = "creer-sieges"
    label = "Créer des sièges"
    icon = "circle-plus"
    form_class = CreateSeatsForm
    success_message = "les sièges sont créés."
    template_name = "association/governance/bodies/backoffice/create_seats.html"
    consequences = [
        "Indiquez le nombre de sièges à ajouter par collège. Ils seront numérotés à la suite et vacants "
        "jusqu’à la nomination d’un titulaire.",
        "Pour donner un intitulé ou une fonction à un siège, ouvrez-le ensuite et cliquez sur « Modifier ».",
        "Un collège à voix consultative reçoit des sièges à voix consultative.",
    ]

    guard = staticmethod(check_takes_seats)

    @classmethod
    def is_next_step(cls, body):
        return not body.seat_count

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"colleges": get_suggested_seat_counts(self.object)}

    def get_initial(self):
        return super().get_initial() | {"start_on": get_default_seat_start(self.object)}

    def perform(self, data):
        numbers = self.form.numbers()
        user = self.request.user
        create_seats(body=self.object, numbers=numbers, start_on=data["start_on"], user=user)
        return self.object


class AppointView(TransitionView):
    """The action that names the holders of the seats that are free, or soon will be, on one page.

    `?qualite=deputy` names their deputies instead, and `?siege=` keeps one seat. With `?suite=`, it is a step
    of the first setup: the board, then the executive board, then the rules of the assembly.
    """

    slug = "mandats"
    label = "Saisir les mandats"
    icon = "group"
    button_label = "Enregistrer"
    form_class = AppointmentForm
    success_message = "les mandats sont enregistrés."
    template_name = "association/governance/bodies/backoffice/appoint.html"
    consequences = [
        "Les personnes nommées recevront les prochaines convocations. Leur nom est affiché sur le site si "
        "l’instance est publique.",
        HOLDERS_NOTIFIED_NOTE,
        NEWCOMER_NOTIFIED_NOTE,
    ]

    guard = staticmethod(check_takes_seats)

    @classmethod
    def is_next_step(cls, body):
        return body.seat_count and not body.filled_count

    @property
    def kind(self) -> str:
        is_deputy = self.request.GET.get("qualite") == Mandate.Kind.DEPUTY
        return Mandate.Kind.DEPUTY if is_deputy else Mandate.Kind.HOLDER

    @cached_property
    def seats(self) -> list[Seat]:
        seats = self.object.seats.select_related("college").with_history()
        return [
            seat
            for seat in seats.order_by(F("college__order").asc(nulls_last=True), "college", "order", "pk")
            if self.request.GET.get("siege") in (None, str(seat.pk)) and is_seat_free(seat, self.kind)
        ]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"body": self.object, "seats": self.seats, "kind": self.kind}

    def get_initial(self):
        """For one seat, start when its last mandate ends, or today. For a whole body, the date is asked.

        A successor finishes the term of the last holder, and a deputy's term ends with the holder's.
        """
        if "siege" not in self.request.GET:
            return self.get_board_term() if self.object.is_executive else {}
        history = [row for seat in self.seats for row in seat.history]
        ends = [row.end_on for row in history if row.kind == self.kind and row.end_on]
        initial = {"start_on": max([today(), *ends])}
        last = next((row for row in history if row.kind == Mandate.Kind.HOLDER), None)
        if last and last.renewal_year:
            is_deputy_of_last = self.kind == Mandate.Kind.DEPUTY and last.is_active()
            if is_deputy_of_last or last.renewal_year > today().year:
                initial["renewal_year"] = last.renewal_year
        return initial

    def get_board_term(self) -> dict:
        """Return the dates of the latest term on the board, which the executive board usually shares."""
        rows = (
            Mandate.objects.active()
            .first_parts()
            .filter(seat__body__kind=Body.Kind.BOARD, origin=Mandate.Origin.ELECTION)
        )
        return rows.order_by("-start_on").values("start_on", "renewal_year").first() or {}

    @cached_property
    def next_step_url(self) -> str:
        """The next step of the first setup, or "" if this page is not one of its steps."""
        if "suite" not in self.request.GET:
            return ""
        executive = Body.objects.filter(kind=Body.Kind.EXECUTIVE_BOARD).exclude(pk=self.object.pk).first()
        if executive:
            return get_setup_url(executive)
        rule_set = RuleSet.objects.filter(body__kind=Body.Kind.ASSEMBLY).first()
        return reverse("ruleset:modifier", args=[rule_set.pk]) if rule_set else ""

    def perform(self, data):
        appoint_people(body=self.object, kind=self.kind, user=self.request.user, **data)
        return self.object

    def get_detail_url(self, record):
        """Return to the seat chart, at the seat if there was only one."""
        seat_id = parse_pk(self.request.GET.get("siege"))
        url = super().get_detail_url(record)
        return self.next_step_url or (f"{url}#siege-{seat_id}" if seat_id else url)


class ConvertTermsView(TransitionView):
    """The action that makes all the dated terms of a body last until the election that renews them."""

    slug = "prolonger"
    label = "Prolonger jusqu’au renouvellement"
    icon = "resubmit"
    button_label = "Prolonger les mandats"
    template_name = "association/governance/bodies/backoffice/convert_terms.html"
    success_message = "les mandats durent jusqu’à l’élection qui les renouvelle."
    reject_stale_preview = True
    service = staticmethod(convert_terms)
    service_argument = "body"
    consequences = [
        "Ces mandats ne finiront plus à une date, mais à l’élection qui les renouvelle, même si elle a du "
        "retard. Vérifiez que vos statuts le prévoient.",
        "Ceux qui sont échus depuis moins d’un an, sans successeur, reprennent sans interruption.",
        "Aucun e-mail n’est envoyé. Chaque mandat reste modifiable avec « Corriger ».",
    ]

    @classmethod
    def is_possible(cls, body):
        return body.in_use and body.has_convertible_terms

    @classmethod
    def is_next_step(cls, body):
        return not body.filled_count

    def get_context_data(self, **kwargs):
        rows = [
            (str(row.person), row.get_kind_display(), row.end_display, str(end))
            for row, end in get_term_conversions(self.object).items()
        ]
        return super().get_context_data(**kwargs) | {"rows": rows}


class BodyDatePollView(StaffDatePollView):
    audience = "Chaque titulaire d’un siège"
    guard = staticmethod(check_takes_seats)

    def plan_meeting(self, body: Body, **fields: Any) -> Meeting:
        return plan_meeting_with_votes(body=body, **fields)


BODY_ACTION_VIEWS = (CreateSeatsView, ConvertTermsView, AppointView, BodyDatePollView)


#: The number of meetings on the detail page of a body: about two years for a board.
MAX_MEETINGS_SHOWN = 10
BODY_FORM_PANELS = [
    MultiFieldPanel(
        [
            FieldRowPanel([FieldPanel("name"), FieldPanel("short_name")]),
            FieldRowPanel([FieldPanel("kind"), FieldPanel("role")]),
            FieldRowPanel([FieldPanel("term_years"), FieldPanel("order")]),
            FieldPanel("requires_board_seat"),
            FieldPanel("in_use"),
        ],
        heading="Informations générales",
    ),
    MultiFieldPanel(
        [
            FieldPanel("mission"),
            FieldPanel("published"),
            FieldPanel("publishes_decisions"),
        ],
        heading="Sur le site",
    ),
]


def format_seat_count(body: Body) -> str:
    """Summarise the seats of a body: « 53 sièges pourvus sur 56 »."""
    if body.is_assembly:
        return "Tous les membres"
    if not body.seat_count:
        return "Aucun siège"
    return f"{format_count(body.filled_count, 'siège pourvu')} sur {body.seat_count}"


class BodyIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        buttons = list(super().header_buttons)
        if self.user_has_permission("add") and not Body.objects.exists():
            url = reverse("body:proposer")
            buttons.append(HeaderButton("Créer les instances proposées", url=url, icon_name="list-ul"))
        return buttons


class BodyInspectView(RecordInspectView):
    @cached_property
    def places(self) -> list[SeatState]:
        return get_seat_states(self.object.seats.order_by("order", "pk"))

    def get_summary(self):
        body = self.object
        kind = [] if body.name == body.get_kind_display() else [body.get_kind_display()]
        return " · ".join([*kind, body.get_role_display(), format_seat_count(body)])

    def get_notices(self):
        body = self.object
        notices = []
        if not body.in_use:
            notices.append(Notice("Cette instance n’est plus en vigueur.", tone="info"))
        elif not (body.is_assembly or self.places):
            notices.append(Notice("Cette instance n’a pas encore de sièges : créez-les.", tone="info"))
        return notices

    def get_sections(self):
        body = self.object
        user = self.request.user
        sections = []
        if body.is_assembly:
            sections.append(build_colleges_section())
        elif self.places:
            sections.append(SeatChart(self.places, acting=user.has_perm("governance.change_seat")))
        sections.append(
            self.build_fields_section(
                "Informations générales",
                [
                    "mission",
                    ("Durée d’un mandat", format_term_length),
                    "published",
                    "publishes_decisions",
                    ("Règles en vigueur", self.format_rules_in_force),
                ],
            )
        )
        if user.has_perm("governance.view_meeting"):
            sections.append(build_meetings_section(body))
        if closed := body.seats.filter(end_on__lte=today()).select_related("college"):
            rows = [
                [link_to_record(seat, seat.label), seat.college or "", french_date(seat.end_on)]
                for seat in closed
            ]
            sections.append(
                CollapsedTableSection("Sièges supprimés", ["Siège", "Collège", "Depuis le"], rows)
            )
        return sections

    def format_rules_in_force(self, body: Body) -> str:
        """Name the rule set in force, as a link if the user may view it."""
        rule_set = body.rule_sets.in_force().first()
        if rule_set is None:
            return ""
        label = f"Version {rule_set.version}, du {french_date(rule_set.effective_on)}"
        if self.request.user.has_perm("governance.view_ruleset"):
            return link_to_record(rule_set, label)
        return label


def format_term_length(body: Body) -> str:
    years = 0 if body.is_assembly else body.term_years
    return format_count(years, "an") if years else ""


def build_colleges_section() -> TableSection:
    rows = [[college.name, college.member_count] for college in get_assembly_colleges()]
    return TableSection("Composition actuelle", ["Collège", "Membres"], rows, "Aucun membre.")


def build_meetings_section(body: Body) -> TableSection:
    rows = [
        [
            link_to_record(meeting, meeting.title),
            french_date(meeting.starts_at),
            status_tag(meeting.state_label, get_meeting_tone(meeting)),
        ]
        for meeting in body.meetings.order_by("-starts_at")[:MAX_MEETINGS_SHOWN]
    ]
    return TableSection("Séances", ["Objet", "Date", "Statut"], rows, "Aucune séance.")


class WriteToBodyView(RecordWriteView):
    audience = BODY_MEMBERS


class BodyViewSet(RecordViewSet):
    """The viewset of governing bodies. Seats and mandates are changed through actions, not in this form."""

    model = Body
    icon = "clipboard-list"
    add_label = "Créer une instance"
    index_view_class = BodyIndexView
    inspect_view_class = BodyInspectView
    search_fields = ("name", "short_name")
    ordering = ("order", "name")
    transitions = BODY_ACTION_VIEWS
    record_write_view_class = WriteToBodyView
    edit_handler = ObjectList(BODY_FORM_PANELS, base_form_class=BodyForm)
    list_display = [
        "name",
        Column("get_kind_display", label="Nature", sort_key="kind", classname="bo-wide"),
        Column("get_role_display", label="Rôle", sort_key="role", classname="bo-wide"),
        Column("seats", label="Sièges", accessor=format_seat_count),
        BooleanColumn("published", label="Sur le site", classname="bo-wide"),
    ]
    export = [
        ("Instance", "name"),
        ("Nom court", "short_name"),
        ("Nature", "get_kind_display"),
        ("Rôle", "get_role_display"),
        ("Sièges", "seat_count"),
        ("Pourvus", "filled_count"),
        ("Durée d’un mandat, en années", "term_years"),
        ("Sur le site", "published"),
        ("En vigueur", "in_use"),
        ("Mission", "mission"),
    ]

    def get_queryset(self, request):
        convertible = Mandate.objects.convertible().filter(seat__body=OuterRef("pk"))
        return Body.objects.with_seat_counts().annotate(has_convertible_terms=Exists(convertible))

    def get_urlpatterns(self):
        return [
            *super().get_urlpatterns(),
            path("proposer/", self.construct_view(CreateDefaultBodiesView), name="proposer"),
        ]


bodies = BodyViewSet()
