"""The public course offer: the courses whose charter is in force, and the faceted search over them.

Rows are filtered in memory, so the number of queries is the same for ten sessions as for five thousand.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import NamedTuple

from django.db.models import (
    Count,
    F,
    FilteredRelation,
    Prefetch,
    Q,
    QuerySet,
    Subquery,
    prefetch_related_objects,
)
from django.urls import reverse
from django.utils import timezone
from django.utils.dates import MONTHS

from cms.core.cleaners import fold_text, normalize_text
from cms.site.pages.audiences import Audience
from knowledge.facets import FacetedFilter
from training.catalogue.models.courses import Course
from training.catalogue.models.sessions import CourseSession
from training.catalogue.models.slots import SessionSlot
from training.catalogue.models.trainers import Trainer
from training.catalogue.public_courses import SignedProgramme
from training.catalogue.rules import SessionStatus, SessionStatusInputs, get_session_status, places_left
from training.catalogue.timetable import (
    Sitting,
    build_timetable,
    format_sitting_days,
    format_towns,
    group_into_sittings,
)

THEME = "theme"
PROFESSION = "profession"
PROVIDER = "organisme"
DEPARTMENT = "departement"
MODALITY = "modalite"
MONTH = "mois"
CATALOGUE_FACETS = (THEME, PROFESSION, DEPARTMENT, MODALITY, MONTH, PROVIDER)
#: How long a course page goes on showing past sessions.
PAST_SESSIONS_WINDOW = timedelta(days=365)
MODALITY_LABELS = dict(CourseSession.Modality.choices)


class ListedSession(NamedTuple):
    """A lightweight, read-only session for public listings."""

    pk: int
    course: int
    starts_at: datetime
    ends_at: datetime
    modality: str
    registration_url: str
    cancellation_reason: str
    opens_at: datetime | None
    closes_at: datetime | None
    capacity: int | None
    taken: int
    status: SessionStatus
    #: {code: name} of the departments where the session takes place.
    departments: dict[str, str]
    #: Empty until load_sittings() fills it, which is done only for the sessions displayed.
    sittings: list[Sitting]

    @property
    def sign_up_url(self) -> str:
        return reverse("session_sign_up", args=[self.pk])

    @property
    def month(self) -> str:
        return f"{timezone.localdate(self.starts_at):%Y-%m}"

    @property
    def places_left(self) -> int | None:
        return places_left(self.capacity, self.taken)

    @property
    def first_day(self):
        return timezone.localdate(self.starts_at)

    @property
    def days(self) -> str:
        """The days in French, as in « 28 et 29 janvier 2027 »."""
        return format_sitting_days(self.sittings)

    @property
    def towns(self) -> str:
        """The towns, as in « Albi, Rodez »."""
        return format_towns(self.sittings)


SESSION_COLUMNS = (
    "pk", "course", "starts_at", "ends_at", "modality", "registration_url", "cancellation_reason",
    "opens_at", "closes_at", "capacity", "external_seats_taken", "cancelled_on", "department",
    "department__name",
)  # fmt: skip


def get_listed_sessions(
    sessions: QuerySet[CourseSession], now: datetime, since: datetime | None = None
) -> Iterator[ListedSession]:
    """Yield the sessions that end after `since` (by default `now`), in chronological order.

    The seats held for guests who have yet to confirm count as taken, since the next visitor cannot get them.
    """
    holds = FilteredRelation("sign_up_requests", condition=Q(sign_up_requests__held_until__gt=now))
    rows = sessions.filter(ends_at__gt=since or now).order_by("starts_at", "pk")
    rows = rows.annotate(holds=holds, unavailable=F("registered_seats") + Count("holds", distinct=True))
    for row in rows.values(*SESSION_COLUMNS, "unavailable"):
        facts = SessionStatusInputs(
            starts_at=row["starts_at"],
            ends_at=row["ends_at"],
            opens_at=row["opens_at"],
            closes_at=row["closes_at"],
            capacity=row["capacity"],
            taken=row["external_seats_taken"] + row["unavailable"],
            cancelled=row["cancelled_on"] is not None,
        )
        yield ListedSession(
            pk=row["pk"],
            course=row["course"],
            starts_at=row["starts_at"],
            ends_at=row["ends_at"],
            modality=row["modality"],
            registration_url=row["registration_url"],
            cancellation_reason=row["cancellation_reason"],
            opens_at=facts.opens_at,
            closes_at=facts.closes_at,
            capacity=facts.capacity,
            taken=facts.taken,
            status=get_session_status(facts, now),
            departments={row["department"]: row["department__name"]} if row["department"] else {},
            sittings=[],
        )


def add_departments(courses: Iterable[OfferedCourse]) -> None:
    """Add to each listed session the departments of its half-days held elsewhere, in one query."""
    sessions = {session.pk: session for offered in courses for session in offered.dates}
    slots = SessionSlot.objects.filter(department__isnull=False)
    for session_id, code, name in slots.values_list("session", "department", "department__name").distinct():
        if session_id in sessions:
            sessions[session_id].departments[code] = name


def load_sittings(sessions: Collection[ListedSession]) -> None:
    """Fill in the `sittings` of listed sessions, in one query."""
    slots = defaultdict(list)
    rows = SessionSlot.objects.filter(session__in=[session.pk for session in sessions]).select_related(
        "session"
    )
    for slot in rows:
        slots[slot.session_id].append(slot)
    for session in sessions:
        session.sittings[:] = group_into_sittings(slots[session.pk])


@dataclass
class OfferedCourse:
    """A public course, with its signed programme and its ListedSessions (`dates`)."""

    course: Course
    signed: SignedProgramme
    dates: list = field(default_factory=list)

    @property
    def title(self) -> str:
        return self.signed.title

    @property
    def upcoming_sessions(self) -> list[ListedSession]:
        """The sessions whose status is not past, including cancelled ones."""
        return [date for date in self.dates if date.status != SessionStatus.PAST]

    @property
    def past_sessions(self) -> list[ListedSession]:
        """The past sessions, most recent first."""
        return [date for date in reversed(self.dates) if date.status == SessionStatus.PAST]

    @property
    def scheduled_sessions(self) -> list[ListedSession]:
        """The sessions that are neither past nor cancelled."""
        return [date for date in self.upcoming_sessions if date.status != SessionStatus.CANCELLED]

    @property
    def next_session(self) -> ListedSession | None:
        return next(iter(self.scheduled_sessions), None)

    @property
    def first_open_session(self) -> ListedSession | None:
        """The session whose sign-up form the course page shows: if possible, one that is not full."""
        dates = [date for date in self.dates if date.status.accepts_registrations]
        return min(dates, key=lambda date: date.status == SessionStatus.FULL, default=None)

    @property
    def session_with_form(self) -> ListedSession | None:
        """The first open session, if its registrations are taken on this site."""
        session = self.first_open_session
        if session and self.course.provider.is_network and not session.registration_url:
            return session
        return None

    @property
    def later_session_with_seats(self) -> ListedSession | None:
        """The first session that has free seats, unless it is the next one."""
        session = self.first_open_session
        if session and session != self.next_session and session.status != SessionStatus.FULL:
            return session
        return None

    @property
    def public_trainer_names(self) -> set[str]:
        """The names that a half-day may display: those of the signed team, if it has several members."""
        team = {member["name"] for member in self.signed.content["team"]}
        return team if len(team) > 1 else set()

    @property
    def timetables(self):
        """A (session, Timetable) pair for each session that is not past."""
        return [
            (date, build_timetable(date.sittings, allowed_names=self.public_trainer_names))
            for date in self.upcoming_sessions
        ]


class SearchRow(NamedTuple):
    """The unit that facets filter: a course with one of its sessions, or with None if it has none."""

    offered: OfferedCourse
    date: ListedSession | None


def get_offered_courses(
    courses: QuerySet[Course], now: datetime, since: datetime | None = None
) -> dict[int, OfferedCourse]:
    """Return the given courses that are online, by course id, in three queries.

    Args:
        since: Include the sessions that end after this time. Defaults to `now`.
    """
    signed = courses.signed_programmes(timezone.localdate(now))
    offered = {
        course.pk: OfferedCourse(course, signed[course.pk])
        for course in courses.filter(pk__in=signed).select_related("provider", "sign_up_terms")
    }
    for session in get_listed_sessions(CourseSession.objects.filter(course__in=offered), now, since):
        offered[session.course].dates.append(session)
    return offered


def get_offered_course(slug: str | Subquery, now: datetime) -> OfferedCourse | None:
    """Return the course with this slug, with its sessions since a year ago, or None if it is not online."""
    matches = get_offered_courses(Course.objects.filter(slug=slug), now, now - PAST_SESSIONS_WINDOW)
    offered = next(iter(matches.values()), None)
    if offered:
        load_sittings(offered.dates)
        if offered.public_trainer_names:
            slots = [
                slot
                for session in offered.upcoming_sessions
                for sitting in session.sittings
                for slot in sitting.slots
            ]
            prefetch_related_objects(slots, Prefetch("trainers", Trainer.objects.select_related("person")))
    return offered


class CourseSearch:
    """A faceted search of the catalogue, built from a query string."""

    def __init__(self, query: Mapping[str, str], now: datetime) -> None:
        self.text = normalize_text(query.get("q", ""))[:100]
        self.all = get_offered_courses(
            Course.objects.filter(audience=Audience.PROFESSIONALS).defer("programme"), now
        )
        add_departments(self.all.values())
        self._themes = {
            slug: name for offered in self.all.values() for slug, name in offered.signed.themes.items()
        }
        words = fold_text(self.text).split()
        rows: list[SearchRow] = []
        for offered in self.all.values():
            if all(word in self._get_search_text(offered) for word in words):
                dated_rows = [SearchRow(offered, date) for date in offered.scheduled_sessions]
                rows += dated_rows or [SearchRow(offered, None)]
        self._facets = FacetedFilter(
            rows,
            {
                THEME: lambda row: row.offered.signed.themes,
                PROFESSION: lambda row: row.offered.signed.professions,
                DEPARTMENT: lambda row: row.date.departments if row.date else (),
                MODALITY: lambda row: (row.date.modality,) if row.date else (),
                MONTH: lambda row: (row.date.month,) if row.date else (),
                PROVIDER: lambda row: (str(row.offered.course.provider_id),),
            },
            {name: query.get(name, "") for name in CATALOGUE_FACETS},
        )
        self.courses = self._get_results()

    @staticmethod
    def _get_search_text(offered: OfferedCourse) -> str:
        themes = " ".join(offered.signed.themes.values())
        return fold_text(f"{offered.title} {offered.course.summary} {offered.course.objectives} {themes}")

    def _get_results(self) -> list[OfferedCourse]:
        """Return the matching courses, each with its matching sessions only, ordered by next session."""
        sessions_by_course = defaultdict(list)
        for row in self._facets.filter_rows():
            sessions_by_course[row.offered.course.pk].append(row.date)
        courses = [
            OfferedCourse(self.all[key].course, self.all[key].signed, [date for date in rows if date])
            for key, rows in sessions_by_course.items()
        ]
        far_future = datetime.max.replace(tzinfo=timezone.get_default_timezone())
        return sorted(
            courses,
            key=lambda offered: (
                offered.next_session.starts_at if offered.next_session else far_future,
                offered.title,
            ),
        )

    @property
    def facets(self):
        dates = [date for offered in self.all.values() for date in offered.scheduled_sessions]
        professions = {
            code: label for offered in self.all.values() for code, label in offered.signed.professions.items()
        }
        departments = {code: name for date in dates for code, name in date.departments.items()}
        providers = {
            str(offered.course.provider_id): str(offered.course.provider) for offered in self.all.values()
        }
        months = {date.month: format_month(date.first_day) for date in dates}
        return [
            self._facets.facet(THEME, "Thème", "Tous", _sort_by_label(self._themes)),
            self._facets.facet(PROFESSION, "Profession", "Toutes", _sort_by_label(professions)),
            self._facets.facet(DEPARTMENT, "Département", "Tous", _sort_by_label(departments)),
            self._facets.facet(MODALITY, "Modalité", "Toutes", MODALITY_LABELS),
            self._facets.facet(MONTH, "Mois", "Tous", dict(sorted(months.items()))),
            self._facets.facet(PROVIDER, "Organisme", "Tous", _sort_by_label(providers)),
        ]

    @property
    def is_filtered(self) -> bool:
        return bool(self._facets.selected)

    @property
    def is_empty(self) -> bool:
        """Whether the query has neither text nor filters."""
        return not (self.text or self._facets.selected)


def format_month(day: date) -> str:
    """Format a month in French, as in « mars 2027 »."""
    return f"{MONTHS[day.month]} {day.year}"


def _sort_by_label(labels: Mapping[str, str]) -> dict[str, str]:
    return dict(sorted(labels.items(), key=lambda item: fold_text(item[1])))
