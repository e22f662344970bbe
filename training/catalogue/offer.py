"""The public course offer: the courses whose charter is in force, and the faceted search over them.

Rows are filtered in memory, so the number of queries is the same for ten sessions as for five thousand.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime
from typing import NamedTuple

from django.db.models import F, Prefetch, QuerySet, Subquery, prefetch_related_objects
from django.urls import reverse
from django.utils import timezone
from django.utils.dates import MONTHS

from cms.core.cleaners import fold_text, normalize_text
from cms.core.french import french_date
from cms.site.pages.audiences import Audience
from cms.site.pages.templatetags.figures import money
from knowledge.facets import FacetedFilter
from training.catalogue.availability import read_with_seats_left
from training.catalogue.models.courses import Course
from training.catalogue.models.sessions import CourseSession
from training.catalogue.models.slots import SessionSlot
from training.catalogue.models.trainers import Trainer
from training.catalogue.models.venues import Venue
from training.catalogue.public_courses import SignedProgramme
from training.catalogue.querysets import CourseQuerySet, build_is_cancelled
from training.catalogue.rules import SessionStatus, SessionStatusInputs, get_session_status
from training.catalogue.timetable import (
    Sitting,
    build_timetable,
    format_sitting_days,
    format_towns,
    get_common_place,
    group_into_sittings,
)

THEME = "theme"
PROFESSION = "profession"
PROVIDER = "organisme"
DEPARTMENT = "departement"
MODALITY = "modalite"
MONTH = "mois"
CATALOGUE_FACETS = (THEME, PROFESSION, DEPARTMENT, MODALITY, MONTH, PROVIDER)
#: A course page shows its past sessions for ever.
BEFORE_ANY_SESSION = datetime(1970, 1, 1, tzinfo=UTC)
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
    places_left: int | None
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
    def first_day(self):
        return timezone.localdate(self.starts_at)

    @property
    def days(self) -> str:
        """The days in French, as in « 28 et 29 janvier 2027 »."""
        return format_sitting_days(self.sittings)

    @property
    def has_ended(self) -> bool:
        return self.status == SessionStatus.PAST

    @property
    def long_days(self) -> str:
        """The days in French, with the weekday if there is only one: « jeudi 28 janvier 2027 »."""
        if timezone.localdate(self.ends_at) == self.first_day or not self.sittings:
            return french_date(self.first_day, "l j F Y")
        return self.days

    @property
    def only_sitting(self) -> Sitting | None:
        """The sitting of a session that is held in one go and at one venue."""
        return self.sittings[0] if len(self.sittings) == 1 else None

    @property
    def venue(self) -> Venue | None:
        """The venue, unless it changes during the session."""
        return self.sittings[0].venue if get_common_place(self.sittings) else None

    @property
    def towns(self) -> str:
        """The towns, as in « Albi, Rodez »."""
        return format_towns(self.sittings)


SESSION_COLUMNS = (
    "course", "ends_at", "modality", "registration_url", "cancellation_reason", "opens_at", "closes_at",
    "cancelled_on", "department", "department__name",
)  # fmt: skip


def get_listed_sessions(
    sessions: QuerySet[CourseSession], now: datetime, since: datetime | None = None
) -> Iterator[ListedSession]:
    """Yield the sessions that end after `since` (by default `now`), in chronological order."""
    rows = sessions.filter(ends_at__gt=since or now).order_by("starts_at", "pk")
    for row in read_with_seats_left(rows, now, *SESSION_COLUMNS):
        facts = SessionStatusInputs(
            starts_at=row["starts_at"],
            ends_at=row["ends_at"],
            opens_at=row["opens_at"],
            closes_at=row["closes_at"],
            capacity=row["capacity"],
            seats_left=row["seats_left"],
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
            places_left=facts.seats_left,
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
    """A public course, with its signed programme and its ListedSessions (`dates`).

    Attributes:
        is_online: Whether its charter is in force. If not, it only has a page because it took place.
        is_cancelled: Whether all the sessions that it ever had are cancelled.
    """

    course: Course
    signed: SignedProgramme
    dates: list = field(default_factory=list)
    is_online: bool = True
    is_cancelled: bool = False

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
    def is_over(self) -> bool:
        """Whether it took place and has no other date."""
        return bool(self.past_sessions) and not self.scheduled_sessions

    @property
    def is_recurring(self) -> bool:
        """Whether it is a training that is still offered and was given several times, so may come back."""
        return self.is_online and self.course.is_training and len(self.past_sessions) > 1

    @property
    def is_past_event(self) -> bool:
        return self.is_over and not self.is_recurring

    @property
    def featured_session(self) -> ListedSession | None:
        """The session at the top of the page: an open one, or else the next, the last or a cancelled one."""
        if self.scheduled_sessions:
            return self.first_open_session or self.next_session
        if self.is_recurring:
            return None
        return next(iter(self.past_sessions or reversed(self.dates)), None)

    @property
    def other_date_count(self) -> int:
        """The number of scheduled sessions besides the first one shown."""
        return max(len(self.scheduled_sessions) - 1, 0)

    @property
    def has_choice_of_dates(self) -> bool:
        return sum(date.status.accepts_registrations for date in self.dates) > 1

    @property
    def lists_dates(self) -> bool:
        """Whether the top of the page cannot say all about the days and venues to come."""
        return any(date != self.featured_session or not date.only_sitting for date in self.upcoming_sessions)

    @property
    def programme_dates(self) -> list[date]:
        """The dates that name the days of the programme, unless there are several sessions to choose from."""
        if self.other_date_count or not self.featured_session:
            return []
        return list(dict.fromkeys(sitting.day for sitting in self.featured_session.sittings))

    @property
    def price_range(self) -> str:
        """The price of the public tickets in French: « Gratuit », « 80 € » or « de 0 à 80 € »."""
        prices = [ticket.price for ticket in self.course.public_ticket_types] or [self.course.price]
        if not max(prices):
            return "Gratuit"
        highest = f"{money(max(prices))} €"
        return highest if min(prices) == max(prices) else f"de {money(min(prices))} à {highest}"

    @property
    def next_session(self) -> ListedSession | None:
        return next(iter(self.scheduled_sessions), None)

    @property
    def first_open_session(self) -> ListedSession | None:
        """The session that a visitor is offered first: if possible, one that is not full."""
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
    def names_trainers(self) -> bool:
        """Whether the half-days name their trainers: they are listed, and the team has several members."""
        return self.lists_dates and len(self.signed.content["team"]) > 1

    @property
    def timetables(self):
        """A (session, Timetable) pair for each session that is not past."""
        names = None if self.names_trainers else ()
        return [
            (date, build_timetable(date.sittings, allowed_names=names)) for date in self.upcoming_sessions
        ]


class SearchRow(NamedTuple):
    """The unit that facets filter: a course with one of its sessions, or with None if it has none."""

    offered: OfferedCourse
    date: ListedSession | None


def get_offered_courses(
    courses: CourseQuerySet, now: datetime, since: datetime | None = None
) -> dict[int, OfferedCourse]:
    """Return the given courses that are online, by course id, in two queries.

    Args:
        since: Include the sessions that end after this time. Defaults to `now`.
    """
    online = courses.online(timezone.localdate(now)).annotate(
        signed_content=F("charters__content"), is_cancelled=build_is_cancelled()
    )
    offered = {
        course.pk: OfferedCourse(
            course, SignedProgramme.from_content(course.signed_content), is_cancelled=course.is_cancelled
        )
        for course in online.select_related("provider", "sign_up_terms", "image__credit")
    }
    for session in get_listed_sessions(CourseSession.objects.filter(course__in=offered), now, since):
        offered[session.course].dates.append(session)
    return offered


def get_held_courses(courses: CourseQuerySet, now: datetime) -> dict[int, OfferedCourse]:
    """Return the given courses that took place and have a page, by course id, with their past sessions."""
    rows = courses.filter(pk__in=CourseSession.objects.held().values("course")).with_signed_content()
    held = {
        course.pk: OfferedCourse(course, SignedProgramme.from_content(course.signed_content), is_online=False)
        for course in rows.select_related("provider", "image")
        if course.signed_content
    }
    sessions = CourseSession.objects.held().filter(course__in=held)
    for session in get_listed_sessions(sessions, now, BEFORE_ANY_SESSION):
        held[session.course].dates.append(session)
    return held


def get_offered_course(slug: str | Subquery, now: datetime) -> OfferedCourse | None:
    """Return the course with this slug, with its past and future sessions, or None if it has no page."""
    courses = Course.objects.filter(slug=slug)
    matches = get_offered_courses(courses, now, BEFORE_ANY_SESSION) or get_held_courses(courses, now)
    offered = next(iter(matches.values()), None)
    if offered:
        current = [date for date in offered.dates if date.has_ended or date.ends_at > now]
        # An old cancellation only matters if there is no other date to show.
        offered.dates = current or offered.dates[-1:]
        load_sittings(offered.dates)
        prefetch_related_objects([offered.course], "ticket_types")
        if offered.names_trainers:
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
        courses = Course.objects.filter(audience=Audience.PROFESSIONALS).defer("programme")
        online = get_offered_courses(courses, now)
        # What is cancelled is listed as such until its date, and then no longer.
        self.all = {
            key: offered for key, offered in online.items() if offered.dates or not offered.is_cancelled
        }
        past = self._set_past_events_apart(courses, now)
        add_departments(self.all.values())
        self._themes = {
            slug: name for offered in self.all.values() for slug, name in offered.signed.themes.items()
        }
        words = fold_text(self.text).split()
        self.has_past_events = bool(past)
        #: The past events that match the text, most recent first. The facets are about what is to come.
        self.past_events = [offered for offered in past if self._matches(offered, words)]
        rows: list[SearchRow] = []
        for offered in self.all.values():
            if self._matches(offered, words):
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

    def _set_past_events_apart(self, courses: CourseQuerySet, now: datetime) -> list[OfferedCourse]:
        """Return the past events, most recent first, and take them out of the offer."""
        scheduled = [key for key, offered in self.all.items() if offered.scheduled_sessions]
        past = []
        for key, offered in get_held_courses(courses.exclude(pk__in=scheduled), now).items():
            offered.is_online = key in self.all
            if offered.is_past_event:
                self.all.pop(key, None)
                past.append(offered)
        return sorted(past, key=lambda offered: offered.dates[-1].starts_at, reverse=True)

    @staticmethod
    def _matches(offered: OfferedCourse, words: Collection[str]) -> bool:
        if not words:
            return True
        themes = " ".join(offered.signed.themes.values())
        text = fold_text(f"{offered.title} {offered.course.summary} {offered.course.objectives} {themes}")
        return all(word in text for word in words)

    def _get_results(self) -> list[OfferedCourse]:
        """Return the matching courses, each with its matching sessions only, ordered by next session."""
        sessions_by_course = defaultdict(list)
        for row in self._facets.filter_rows():
            sessions_by_course[row.offered.course.pk].append(row.date)
        courses = []
        for key, rows in sessions_by_course.items():
            offered = self.all[key]
            dates = offered.dates if offered.is_cancelled else [date for date in rows if date]
            courses.append(replace(offered, dates=dates))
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
    def course_count(self) -> int:
        """The number of matching courses that are on offer, which a cancelled one is not."""
        return sum(not offered.is_cancelled for offered in self.courses)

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
