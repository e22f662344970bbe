"""The registrations of a person, and the sessions that the people of an organisation attend.

No sentence tells a need, a diet, an answer to a question or the reason for a cancellation.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from django.db.models import Case, Exists, F, OuterRef, Prefetch, Q, QuerySet, Subquery, When, Window
from django.db.models.functions import Coalesce, RowNumber, TruncDate
from django.db.models.lookups import IsNull
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from association.involvements.asking import EVER, SEND_NEWSLETTERS, Asking, Link, Period, build_days_filter
from association.involvements.columns import LastDate
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, Change, EventKind
from association.involvements.qualifiers import Choices, DateRange
from association.involvements.registry import Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.resending import on_new_address
from association.involvements.sentences import add_parties, join_parts
from association.involvements.year import Year, YearFacts
from cms.backoffice.display import link_to_record, status_tag
from cms.backoffice.link_permissions import link_if_allowed
from cms.core.french import format_count
from cms.site.pages.audiences import Audience
from training.catalogue.event_access import MANAGE_EVENTS, filter_allowed
from training.catalogue.models import Course
from training.catalogue.qualifiers import (
    build_course_qualifier,
    build_kind_qualifier,
    build_session_qualifier,
)
from training.registration.models import AttendanceMark, Certificate, Registration
from training.registration.outcomes import (
    CancelSeat,
    KeepMembersPrice,
    KeepSeat,
    KeepSeatAndPayer,
    KeepSeatOfAbsorbed,
    PassSeat,
    PassSeatToAbsorber,
    WithdrawSeat,
)
from training.registration.resending import ResendRegistration
from training.registration.rules.lifecycle import State
from training.registration.tones import get_state_tone

if TYPE_CHECKING:
    from association.people.models import User

VIEW_REGISTRATIONS = "registration.view_registration"
#: Dates and counts name nobody, so they need no permission on training.
VIEW_COUNTS = "membership.view_membership"


class BaseRegistrations(Involvement[Registration]):
    model = Registration
    permissions = (VIEW_REGISTRATIONS, MANAGE_EVENTS)
    topic = Topic.TRAINING
    related = ("session__course", "person", "organisation")

    def get_rows(self) -> QuerySet[Registration]:
        return Registration.objects.without_claims()

    def filter_readable(self, rows: QuerySet[Registration], user: User) -> QuerySet[Registration]:
        return filter_allowed(rows, user, "view")

    def get_current_filter(self) -> Q:
        is_ahead = Q(session__ends_at=None) | Q(session__ends_at__gt=timezone.now())
        return is_ahead & Q(state__in=State.upcoming())

    def get_held_filter(self, change: Change) -> Q:
        """A session that ended since the day of an event entered late is held until attendance is closed."""
        is_ahead = Q(session__ends_at=None) | Q(session__ends_at__date__gte=change.on)
        return is_ahead & Q(state__in=State.upcoming())

    def prepare(self, rows: QuerySet[Registration], reading: Reading) -> QuerySet[Registration]:
        certificates = Certificate.objects.filter(registration=OuterRef("pk"), revoked_at=None)
        rows = super().prepare(rows, reading).annotate(has_certificate=Exists(certificates))
        return rows.order_by("session__starts_at", "person__search_text", "pk")

    def describe(self, row: Any, reading: Reading) -> Sentence:
        text = format_html(
            "{} à « {} », {}", link_to_record(row, "Inscription"), row.session.course, row.session.when
        )
        details = []
        if row.has_certificate:
            url = reverse("registration:certificate", args=[row.pk])
            details.append(link_if_allowed(url, "Certificat (PDF)"))
        status = status_tag(row.state_for_staff, get_state_tone(row))
        return Sentence(add_parties(text, reading, row.person, row.organisation), details, status)


@register
class Registrations(BaseRegistrations):
    """A seat is dated by its session once that has started, and any other registration by its request."""

    code = "registration"
    label = "Inscriptions"
    noun = "une inscription"
    current_words = "à venir"
    past_values = {"state": sorted(set(State) - set(State.upcoming()))}
    qualifiers = (
        build_course_qualifier("session__course"),
        build_session_qualifier("session"),
        build_kind_qualifier("session__course__kind"),
        Choices(
            "state",
            "Statut",
            "state",
            State.choices,
            default=sorted(set(State) - State.withdrawn()),
            default_words="ni annulée ni refusée",
        ),
        DateRange("starts", "Début de la session", "session__starts_at"),
    )
    is_link = True
    person = ("person",)
    start = "happened_at"
    line = Line.OPEN
    position = 60
    outcomes = {
        **dict.fromkeys(MOVES, (KeepSeat(), KeepSeatAndPayer(), CancelSeat(), PassSeat())),
        **dict.fromkeys(DEPARTURES, (WithdrawSeat(), PassSeat())),
        **on_new_address(ResendRegistration()),
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)

    def get_rows(self) -> QuerySet[Registration]:
        took_place = When(
            state__in=State.holding(), session__starts_at__lte=timezone.now(), then="session__starts_at"
        )
        return super().get_rows().annotate(happened_at=Case(took_place, default="asked_at"))

    def is_condition(self, asking: Asking) -> bool:
        return True

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        rows = self.filter_by_period(self.filter_readable(self.get_rows(), asking.user), period, asking)
        if asking.is_person:
            return [Link(rows, "person", "organisation")]
        return [Link(rows, "organisation", "person")]

    def summarise(self, rows: Sequence[Registration], reading: Reading) -> list[str]:
        items: list[str] = []
        for row in rows:
            words = "Inscription" if row.state == State.CONFIRMED else row.get_state_display()
            items.append(format_html("{} : {}", words, link_to_record(row, str(row.session))))
        return items


@register
class StaffRegistrations(BaseRegistrations):
    """They are not in the thread of an organisation, which a congress would fill: see `SessionsAttended`."""

    code = "staff_registration"
    label = "Inscriptions à venir"
    organisation = ("organisation",)
    asked_as = "registration"
    outcomes = {
        EventKind.LEAVING: (KeepMembersPrice(),),
        EventKind.ABSORPTION: (PassSeatToAbsorber(), KeepSeatOfAbsorbed()),
    }
    unaffected_by = ALL_EVENTS - {EventKind.LEAVING, EventKind.ABSORPTION}


def _reads_all_attendance(asking: Asking) -> bool:
    counts_only = not asking.is_person and asking.user.has_perm(VIEW_COUNTS)
    return counts_only or asking.user.has_perm(VIEW_REGISTRATIONS)


def _get_open_courses(asking: Asking) -> QuerySet[Course]:
    """Return the courses whose attendance a user may ask about.

    Whoever only sends newsletters never learns who came to an event for the general public, which may
    reveal an illness.
    """
    if _reads_all_attendance(asking):
        return Course.objects.all()
    is_open = Q(pk=None)
    if asking.user.has_perm(MANAGE_EVENTS):
        is_open |= Q(kind=Course.Kind.EVENT)
    if asking.user.has_perm(SEND_NEWSLETTERS):
        is_open |= Q(audience=Audience.PROFESSIONALS)
    return Course.objects.filter(is_open)


def _get_named_courses(asking: Asking) -> QuerySet[Course]:
    """Return those that the user may name. Without the catalogue, they know the titles that records tell."""
    courses = _get_open_courses(asking)
    if asking.user.has_perm("catalogue.view_course"):
        return courses
    marks = AttendanceMark.objects.filter(
        slot__session__course=OuterRef("pk"), present=True, registration__organisation__isnull=False
    )
    is_known = Q(Exists(marks))
    if asking.user.has_perm(MANAGE_EVENTS):
        is_known |= Q(kind=Course.Kind.EVENT)
    return courses.filter(is_known)


@register
class SessionsAttended(Involvement[AttendanceMark]):
    """The rows are the marks in force that say « present ». A record shows the last one of each session."""

    code = "training"
    label = "Formations et événements suivis"
    noun = "une présence à une formation ou à un événement"
    qualifiers = (
        build_course_qualifier("session__course", _get_named_courses),
        build_session_qualifier("session", _get_named_courses),
        build_kind_qualifier("session__course__kind"),
        Choices(
            "outcome",
            "Émargement",
            "state",
            [(State.ATTENDED, "Clôturé"), (State.CONFIRMED, "Pas encore clôturé")],
        ),
    )
    is_staff_controlled = True
    model = AttendanceMark
    permissions = (VIEW_COUNTS, VIEW_REGISTRATIONS, MANAGE_EVENTS)
    topic = Topic.TRAINING
    organisation = ("registration__organisation",)
    only_narrows = True
    start = "attended_on"
    columns = (LastDate("Dernière formation"),)
    unaffected_by = ALL_EVENTS

    def get_rows(self) -> QuerySet[AttendanceMark]:
        corrections = AttendanceMark.objects.filter(
            registration=OuterRef("registration"), slot=OuterRef("slot"), pk__gt=OuterRef("pk")
        )
        return AttendanceMark.objects.filter(~Exists(corrections), present=True).annotate(
            attended_on=F("slot__day")
        )

    def is_condition(self, asking: Asking) -> bool:
        return True

    def is_askable(self, asking: Asking) -> bool:
        if not asking.is_person:
            return super().is_askable(asking)
        return any(map(asking.user.has_perm, (VIEW_REGISTRATIONS, MANAGE_EVENTS, SEND_NEWSLETTERS)))

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Return registrations, whose state spares reading the marks of a session that is closed."""
        first_day, last_day = period.get_bounds(asking.day)
        rows = Registration.objects.all()
        marks = self.get_rows().filter(registration=OuterRef("pk"))
        is_settled = Q(state=State.ATTENDED)
        if period != EVER or not asking.is_today:
            marks = marks.filter(build_days_filter(marks, "slot__day", first_day, last_day))
            has_started = build_days_filter(rows, "session__starts_at", None, last_day)
            rows = rows.filter(has_started, build_days_filter(rows, "session__ends_at", first_day, None))
            is_settled &= build_days_filter(rows, "session__starts_at", first_day, None)
            is_settled &= build_days_filter(rows, "session__ends_at", None, last_day)
        if not _reads_all_attendance(asking):
            rows = rows.filter(session__course__in=_get_open_courses(asking))
        last_mark = Subquery(marks.order_by("-slot__day").values("slot__day")[:1])
        # With EXISTS, PostgreSQL would first read the marks of every session.
        attended = rows.filter(is_settled | Q(IsNull(last_mark, False))).annotate(
            attended_on=Coalesce(last_mark, TruncDate("session__ends_at"))
        )
        return [Link(attended, "person" if asking.is_person else "organisation")]

    def filter_readable(self, rows: QuerySet[AttendanceMark], user: User) -> QuerySet[AttendanceMark]:
        if user.has_perm(VIEW_COUNTS) or user.has_perm(VIEW_REGISTRATIONS):
            return rows
        return rows.filter(slot__session__course__kind=Course.Kind.EVENT)

    def filter_by_record(self, rows: QuerySet[AttendanceMark], reading: Reading) -> QuerySet[AttendanceMark]:
        rank = Window(RowNumber(), partition_by=F("slot__session"), order_by=("-slot__day", "-pk"))
        return super().filter_by_record(rows, reading).alias(rank=rank).filter(rank=1)

    def prepare(self, rows: QuerySet[AttendanceMark], reading: Reading) -> QuerySet[AttendanceMark]:
        attendees = Registration.objects.filter(
            Exists(self.get_rows().filter(registration=OuterRef("pk"))),
            organisation__in=reading.keys_with_sites,
        )
        attendees = attendees.select_related("person").order_by("person__search_text", "pk")
        attendees = attendees.only("session", "person__first_name", "person__last_name")
        return rows.select_related("slot__session__course").prefetch_related(
            Prefetch("slot__session__registrations", attendees, to_attr="attendees")
        )

    def describe(self, row: Any, reading: Reading) -> Sentence:
        session = row.slot.session
        count = format_count(len(session.attendees), "participant")
        title = str(session.course)
        if session.course.kind == Course.Kind.EVENT or reading.user.has_perm("catalogue.view_coursesession"):
            title = link_to_record(session, title)
        text = format_html("{} à « {} »", count, title)
        if not self._may_name_attendees(session.course, reading.user):
            return Sentence(text)
        names = [link_to_record(seat, str(seat.person or "Personne effacée")) for seat in session.attendees]
        return Sentence(text, [join_parts(*names, separator=", ")])

    def _may_name_attendees(self, course: Course, user: User) -> bool:
        if user.has_perm(VIEW_REGISTRATIONS):
            return True
        return course.kind == Course.Kind.EVENT and user.has_perm(MANAGE_EVENTS)

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        from training.registration import year_facts

        return year_facts.get_training_facts(year, self.get_rows())
