"""The back-office list, detail page and actions of sessions (« Sessions »)."""

from collections.abc import Iterable, Iterator
from typing import Any, TypeVar

import django_filters
from django import forms
from django.db.models import Case, Q, When
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column

from cms.backoffice.bars import BarsSection
from cms.backoffice.display import AbsoluteDateColumn, display_value
from cms.backoffice.fields import DatePickerField
from cms.backoffice.filters import CHECKBOXES, RelatedRecordsFilter
from cms.backoffice.search import Number
from cms.backoffice.steps import Step, get_next_step
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import (
    SUMMARY_TAB,
    ActionButton,
    DeferredSections,
    FieldsSection,
    Notice,
    RecordInspectView,
    TableSection,
    get_transition_buttons,
)
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.views.tables import RecordTable
from cms.core.french import euros, format_count, format_hours, french_date, french_time
from training.billing.backoffice.detail_sections import PricePart, SalesPart
from training.billing.credit_preview import plan_credits
from training.catalogue import services
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.availability import get_status, get_statuses
from training.catalogue.backoffice.cited_speakers import get_cited_speaker_notices
from training.catalogue.backoffice.course_chooser import CreateForCourseView
from training.catalogue.backoffice.courses import courses, get_guideline_notices
from training.catalogue.backoffice.detail_parts import (
    BUTTON_DEFAULTS,
    TASKS_HEADING,
    DetailPart,
    DetailPartsMixin,
)
from training.catalogue.backoffice.event_scope import EventScopeViewSet
from training.catalogue.backoffice.event_sections import (
    CONTENT_TAB,
    PRICES_TAB,
    get_content_sections,
    get_price_sections,
)
from training.catalogue.backoffice.session_form import EDIT_HANDLER
from training.catalogue.backoffice.session_status import render_session_status
from training.catalogue.backoffice.session_steps import SessionSteps
from training.catalogue.conflicts import get_schedule_conflicts
from training.catalogue.event_access import filter_allowed, has_permission
from training.catalogue.models import Course, CourseSession
from training.catalogue.needs_and_offer import get_session_departments
from training.catalogue.publishing import get_only_session
from training.catalogue.rules import SessionStatus
from training.catalogue.services import update_session_dates
from training.catalogue.timetable import format_towns
from training.charter.backoffice.course_part import CharterPart
from training.registration.backoffice.detail_parts import RegistrationsPart
from training.registration.backoffice.invitations_part import InvitationsPart
from training.registration.backoffice.materials import MaterialsPart, MaterialsView
from training.registration.backoffice.notification_recipients import (
    describe_notified_invitees,
    describe_notified_registrants,
    describe_notified_speakers,
)
from training.registration.backoffice.orders import OrdersPart
from training.registration.backoffice.participants_part import ParticipantsPart

Part = TypeVar("Part", bound=DetailPart)

# The actions on a session: repeat and cancel.


class RepeatSessionForm(forms.Form):
    first_day = DatePickerField("Premier jour")


class RepeatSessionView(TransitionView):
    slug = "reprendre"
    label = "Dupliquer la session"
    icon = "copy"
    permission_required = "add"
    form_class = RepeatSessionForm
    guard = staticmethod(services.check_is_dated)
    success_message = "la session est programmée."
    consequences = [
        "Les créneaux, le lieu et le nombre de places sont repris ; vous pourrez les changer.",
        "Les inscriptions ouvrent aussitôt, si la formation est en ligne.",
    ]

    def perform(self, data):
        return services.repeat_session(
            session=self.object, first_day=data["first_day"], user=self.request.user
        )


#: The public reasons for cancelling a session. Free text is not allowed, because it could disclose someone's
#: health.
CANCELLATION_REASONS = (
    "Trop peu de personnes inscrites.",
    "Un intervenant n’est pas disponible.",
    "Le lieu n’est pas disponible.",
    "La session est reportée à une autre date.",
    "Les conditions ne permettent pas de se déplacer.",
    "Pour une raison d’organisation.",
)


class CancelSessionForm(forms.Form):
    reason = forms.ChoiceField(
        label="Motif",
        choices=[(cause, cause) for cause in CANCELLATION_REASONS],
        widget=forms.RadioSelect,
        help_text=(
            "Affiché sur la page de la formation et dans les agendas, et communiqué aux personnes inscrites."
        ),
    )


class CancelSessionView(TransitionView):
    slug = "annuler"
    label = "Annuler la session"
    icon = "cross"
    is_destructive = True
    form_class = CancelSessionForm
    service = staticmethod(services.cancel_session)
    service_argument = "session"
    guard = staticmethod(services.check_can_cancel)
    success_message = "la session est annulée."

    def get_consequences(self):
        return [
            "La session reste visible, avec la mention « Annulée » et le motif.",
            describe_notified_registrants(self.object.registrations),
            *describe_notified_speakers(self.object),
            *describe_notified_invitees(self.object),
            *self.describe_money(),
            "Elle apparaîtra comme annulée dans les agendas abonnés à leur prochaine mise à jour.",
        ]

    def describe_money(self) -> list[str]:
        registrations = self.object.registrations.all()
        sentences = []
        if registrations.filter(Q(order__isnull=False) | Q(fee__price__gt=0)).exists():
            sentences.append("Qui a passé commande, ou reçu un document comme payeur, est prévenu aussi.")
        planned = plan_credits(registrations)
        sentences += map(str, planned)
        if len(planned) > 1:
            credited = euros(sum(credit.amount for credit in planned))
            refunded = euros(sum(credit.refund for credit in planned))
            sentences.append(f"En tout : {credited} d’avoirs, dont {refunded} à rembourser.")
        return sentences


SESSION_ACTION_VIEWS = (RepeatSessionView, CancelSessionView)


VENUE_DISPLAY_FIELDS = ("modality", "place", "address", "city", "department")


class BaseSessionInspectView(RecordInspectView):
    def get_summary(self):
        session = self.object
        return " · ".join(
            [get_status(session).label, format_session_towns(session), f"Places : {session.seats_display}"]
        )

    def get_notices(self):
        session = self.object
        notices = []
        if session.cancelled_on:
            notices.append(
                Notice(f"Annulée le {french_date(session.cancelled_on)} : {session.cancellation_reason}")
            )
        if session.starts_at is None:
            notices.append(
                Notice(
                    "Ajoutez au moins un créneau pour que cette session apparaisse dans le catalogue.",
                    "info",
                )
            )
        if session.status() not in (SessionStatus.PAST, SessionStatus.CANCELLED):
            notices += [Notice(warning) for warning in get_schedule_conflicts(session, session.slots.all())]
            notices += self.get_overbooking_notices()
        return notices + self.get_duration_notices()

    def get_overbooking_notices(self) -> list[Notice]:
        """Warn when outside bookings, or a lower capacity, leave more people than seats."""
        session = self.object
        if session.capacity is None or session.taken <= session.capacity:
            return []
        edit_url = self.get_edit_url()
        return [
            Notice(
                f"Il manque {format_count(session.taken - session.capacity, 'place')}. Augmentez le nombre "
                "de places, corrigez celles qui sont réservées hors du site, ou annulez des inscriptions.",
                button=("Modifier", edit_url) if edit_url else None,
            )
        ]

    def get_duration_notices(self) -> list[Notice]:
        """Warn when the half-days do not add up to the length that the catalogue announces."""
        planned = self.object.hours
        announced = self.object.course.hours
        if planned == announced or not self.object.course.provider.is_network:
            return []
        return [
            Notice(
                f"Les créneaux totalisent {format_hours(planned)}, alors que le programme annonce "
                f"{format_hours(announced)}. Les conventions, factures et certificats indiquent la durée "
                "des créneaux."
            )
        ]

    def get_object(self, queryset=None):
        session = super().get_object(queryset)
        session.course = (
            Course.objects.with_next_session().select_related("provider").get(pk=session.course_id)
        )
        return session

    def get_sections(self):
        return self.get_date_sections()

    def get_date_sections(self) -> list:
        sign_up_fields = ["opens_at", "closes_at", "registration_url"]
        sections: list[FieldsSection | TableSection] = [
            self.half_days(),
            self.build_fields_section("Lieu", [*VENUE_DISPLAY_FIELDS, *self.get_restricted_fields()]),
            self.build_fields_section("Période d’inscription", sign_up_fields),
        ]
        for section in sections:
            section.tab = "Date et lieu"
        return sections

    def half_days(self) -> TableSection:
        team = [
            member.trainer for member in self.object.course.team.teaching().select_related("trainer__person")
        ]
        rows = [
            [
                french_date(slot.day, "l j F Y"),
                f"{french_time(slot.starts_at)} – {french_time(slot.ends_at)}",
                slot.venue.location_display,
                display_value(list(slot.trainers.all()) or team),
            ]
            for slot in self.object.slots.prefetch_related("trainers__person")
        ]
        headings = ["Jour", "Heures", "Lieu", "Intervenants"]
        return TableSection("Créneaux", headings, rows, "Aucun : la date reste à fixer.")

    def get_restricted_fields(self) -> list[str]:
        """Return the video-conference link field, only for users who may change the session."""
        editable = filter_allowed(CourseSession.objects.filter(pk=self.object.pk), self.request.user)
        return ["remote_link"] if self.user_has_permission("change") and editable.exists() else []


#: training.quality appends the part that shows the quality evidence of a session.
SESSION_PARTS = [ParticipantsPart, RegistrationsPart, InvitationsPart, OrdersPart, SalesPart, MaterialsPart]


class SessionInspectView(DetailPartsMixin, BaseSessionInspectView):
    """The page of a session. If it is the only one of its course, it is the page of the whole event."""

    part_classes = SESSION_PARTS

    def get_template_names(self) -> list[str]:
        return ["training/catalogue/backoffice/session.html"]

    @cached_property
    def is_whole_event(self) -> bool:
        return has_permission(self.request.user, Course, "view") and bool(
            get_only_session(self.object.course)
        )

    @cached_property
    def funding(self) -> CharterPart:
        return CharterPart(self.object.course, self.request.user)

    @cached_property
    def public_url(self) -> str:
        course = self.object.course
        catalogue_url = get_catalogue_url() if course.is_online else ""
        return f"{catalogue_url}{course.slug}/" if catalogue_url else ""

    def get_part(self, part_class: type[Part]) -> Part:
        return next(part for part in self.parts if isinstance(part, part_class))

    def can_change_course(self) -> bool:
        courses = filter_allowed(Course.objects.filter(pk=self.object.course_id), self.request.user)
        return has_permission(self.request.user, Course, "change") and courses.exists()

    def get_edit_url(self) -> str | None:
        url = super().get_edit_url()
        return (
            reverse("course:edit_event", args=[self.object.course_id]) if url and self.can_edit_event else url
        )

    @cached_property
    def can_edit_event(self) -> bool:
        return self.is_whole_event and self.can_change_course()

    def get_summary(self) -> str:
        if not self.is_whole_event:
            return super().get_summary()
        session = self.object
        kind = session.course.get_kind_display() if session.course.is_training else "Événement"
        return " · ".join([kind, session.when, format_session_towns(session), session.course.reference])

    def get_notices(self) -> list[Notice]:
        course = self.object.course
        if not self.is_whole_event:
            return super().get_notices() + self.get_offline_notices()
        # The steps already say that it is online.
        funding = [
            notice for notice in self.funding.notices() if notice.tone != "info" or not course.is_online
        ]
        # The list of a funding file that awaits its first signature has the same items, to fill in place.
        is_listed = self.funding.needs_signature and not (course.is_online or course.is_training)
        prices = [] if is_listed else PricePart(course, self.request.user).notices()
        guidelines = get_guideline_notices(course)
        return [*funding, *prices, *self.get_speaker_notices(), *guidelines, *super().get_notices()]

    def get_speaker_notices(self) -> list[Notice]:
        if self.object.has_ended() or self.object.cancelled_on:
            return []
        return get_cited_speaker_notices(self.object.course, can_change=self.can_edit_event)

    def get_offline_notices(self) -> list[Notice]:
        session = self.object
        if session.course.is_online or session.starts_at is None or session.has_ended():
            return []
        return [Notice("La page n’est pas en ligne : son dossier de financement n’est pas signé.", "info")]

    def get_action_buttons(self) -> list[ActionButton]:
        buttons = super().get_action_buttons()
        if not self.is_whole_event:
            return buttons
        repeat_url = reverse("coursesession:reprendre", args=[self.object.pk])
        buttons = [
            button | {"label": "Ajouter une date", "icon": "date"} if button["url"] == repeat_url else button
            for button in buttons
        ]
        funding = [BUTTON_DEFAULTS | button for button in self.funding.get_action_buttons()]
        copies = get_transition_buttons(courses, self.object.course, self.request.user)
        return [*funding, *buttons, *copies]

    def get_sections(self) -> list:
        sections = super().get_sections()
        # The tasks come first, then the bars of seats and payments side by side.
        tasks = [section for section in sections if section.heading == TASKS_HEADING]
        bars = [section for section in sections if isinstance(section, BarsSection)]
        others = [section for section in sections if section not in (*tasks, *bars)]
        if not self.is_whole_event:
            return [*tasks, *bars, *others]
        course = self.object.course
        details = [
            DeferredSections(
                CONTENT_TAB, lambda: get_content_sections(course, can_change=self.can_edit_event)
            ),
            DeferredSections(PRICES_TAB, lambda: get_price_sections(course, can_change=self.can_edit_event)),
        ]
        funding = self.funding.sections()
        checklists = [section for section in funding if getattr(section, "tab", "") == SUMMARY_TAB]
        funding = [section for section in funding if section not in checklists]
        return [*tasks, *checklists, *bars, *others, *details, *funding]

    def get_date_sections(self) -> list:
        sections = super().get_date_sections()
        if not self.is_whole_event:
            return [self.build_fields_section("Session", ["course", ("Dates", "when"), "code"]), *sections]
        if self.can_edit_event:
            half_days = sections[0]
            half_days.add_link = (
                "Régler les demi-journées",
                reverse("coursesession:edit", args=[self.object.pk]),
            )
        return sections

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        """Add the steps, make the next one the main button, and keep the actions of steps out of the menu."""
        context = super().get_context_data(**kwargs)
        session = self.object
        actions = [action for action in (context["primary_action"], *context["other_actions"]) if action]
        steps = self.build_steps(actions)
        next_step = get_next_step(steps)
        if steps:
            step_urls = {step.action["url"] for step in steps if step.action}
            others = [action for action in actions if action["url"] not in step_urls]
            edit = next((action for action in others if action["url"] == self.get_edit_url()), None)
            context["primary_action"] = next_step.action if next_step else edit
            context["other_actions"] = [
                action for action in others if action is not context["primary_action"]
            ]
        is_shared = self.public_url and session.status().accepts_registrations
        return context | {
            "title": session.course.title if self.is_whole_event else str(session),
            "steps": steps,
            "next_step": next_step,
            "share_url": self.request.build_absolute_uri(self.public_url) if is_shared else "",
        }

    def build_steps(self, actions: list[ActionButton]) -> list[Step]:
        session = self.object
        if session.cancelled_on or session.starts_at is None or not session.course.provider.is_network:
            return []
        return SessionSteps(
            session,
            actions,
            funding=self.funding,
            registrations=self.get_part(RegistrationsPart),
            sales=self.get_part(SalesPart),
            public_url=self.public_url,
        ).build()


class SessionIndexView(RecordIndexView):
    """The list of sessions. It sets `shown_status` on all its rows at once."""

    def get_table(self, object_list: Iterable[Any]) -> RecordTable:
        return super().get_table(self._add_statuses(object_list))

    def export_rows(self, queryset: Iterable[Any]) -> Iterator[list]:
        return super().export_rows(self._add_statuses(queryset))

    def _add_statuses(self, rows: Iterable[Any]) -> list[Any]:
        sessions = list(rows)
        statuses = get_statuses(sessions)
        for session in sessions:
            session.shown_status = statuses[session.pk]
        return sessions


def format_session_towns(session: CourseSession) -> str:
    """List the towns of a session, as in « Albi, Rodez », falling back on its modality."""
    return format_towns(session.sittings) or session.city or session.get_modality_display()


def format_days_and_places(session: CourseSession) -> str:
    return " ; ".join(session.timetable.lines)


class SessionFilterSet(WagtailFilterSet):
    when = django_filters.ChoiceFilter(
        label="Période",
        method="filter_when",
        empty_label="Toutes",
        choices=[
            ("week", "Sept prochains jours"),
            ("ahead", "À venir"),
            ("to_conclude", "Passées, présences à clôturer"),
            ("past", "Passées"),
            ("undated", "Sans date"),
        ],
    )
    modality = django_filters.MultipleChoiceFilter(
        label="Modalité", choices=CourseSession.Modality, widget=CHECKBOXES
    )
    department = RelatedRecordsFilter(
        label="Département",
        queryset=lambda request: get_session_departments(),
        method="filter_department",
    )

    def filter_department(self, queryset, name, value):
        """Keep the sessions held in the chosen departments, for at least one half-day."""
        if not value:
            return queryset
        in_departments = Q(department__in=value) | Q(slots__department__in=value)
        return queryset.filter(pk__in=CourseSession.objects.filter(in_departments).values("pk"))

    def filter_when(self, queryset, name, value):
        now = timezone.now()
        sessions = CourseSession.objects
        conditions = {
            "week": Q(pk__in=sessions.this_week().values("pk")),
            "ahead": Q(ends_at__gt=now),
            "to_conclude": Q(pk__in=sessions.to_conclude().values("pk")),
            "past": Q(ends_at__lte=now),
            "undated": Q(ends_at=None),
        }
        return queryset.filter(conditions[value])


class SessionViewSet(EventScopeViewSet):
    model = CourseSession
    icon = "date"
    add_label = "Ajouter une session"
    add_view_class = CreateForCourseView
    inspect_view_class = SessionInspectView
    filterset_class = SessionFilterSet
    search_fields = ("course__search_text", "city")
    search_numbers = (Number.stored_in("code"), Number.stored_in("dpc__number"))
    search_order = 45
    search_detail_count = 3  # Only the list works out the status.
    select_related = ("course", "department")
    ordering = ("rank", "starts_at", "pk")
    index_view_class = SessionIndexView
    transitions = SESSION_ACTION_VIEWS
    extra_views = (("supports/<int:pk>/", MaterialsView, "materials"),)
    edit_handler = EDIT_HANDLER
    list_display = [
        "course",
        AbsoluteDateColumn("starts_at", label="Début", sort_key="starts_at"),
        Column("city", label="Lieu", accessor=format_session_towns, sort_key="city", classname="bo-wide"),
        Column("seats_display", label="Places"),
        Column(
            "status", label="Statut", accessor=lambda session: render_session_status(session.shown_status)
        ),
    ]
    export = [
        ("Formation", "course"),
        ("Référence de la formation", "course.reference"),
        ("Référence de l’organisme", "code"),
        ("Début", "starts_at"),
        ("Fin", "ends_at"),
        ("Jours et lieux", format_days_and_places),
        ("Modalité", "get_modality_display"),
        ("Lieu", "place"),
        ("Commune", "city"),
        ("Département", "department_id"),
        ("Places", "capacity"),
        ("Places réservées", "taken"),
        ("Statut", "shown_status.label"),
    ]

    def get_queryset(self, request):
        """Annotate `rank`, which sorts upcoming sessions first, then undated ones, then past ones."""
        upcoming = Q(ends_at__gt=timezone.now())
        ended = Q(ends_at__lte=timezone.now())
        rank = Case(When(upcoming, then=0), When(ended, then=2), default=1)
        sessions = super().get_queryset(request).prefetch_related("slots__trainers__person")
        return sessions.annotate(rank=rank)

    def after_save(self, session, user):
        """Recompute the session's start and end from its half-days."""
        return update_session_dates(session)


sessions = SessionViewSet()
