"""Matching of spreadsheet rows to existing courses and sessions, in a few queries."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from typing import TYPE_CHECKING, NamedTuple

from django.db.models import Q
from django.utils.timezone import localdate

from association.records.names import normalize_for_search
from training.catalogue.imports.half_days import get_teams_by_course
from training.catalogue.models import Course, CourseSession, TrainingProvider
from training.registration.services.attendance import get_marked_slots

if TYPE_CHECKING:
    from cms.imports.formats import LineResult


class CourseIdentifier(NamedTuple):
    """How a row identifies a course: by the network's reference, or else by provider and code or title."""

    reference: int | None
    provider: int | None
    code: str
    title: str


class SameTitleCourse(NamedTuple):
    """A course with the same provider and title as a row."""

    key: int
    code: str
    title: str

    def __str__(self):
        return f"« {self.title} » (F{self.key:05d})"


class RecordedCourses:
    """An in-memory index of the existing courses of the providers that some rows mention."""

    def __init__(self, named: Collection[CourseIdentifier]) -> None:
        references = {identifier.reference for identifier in named if identifier.reference}
        providers = {identifier.provider for identifier in named if identifier.provider}
        referenced_providers = TrainingProvider.objects.filter(courses__in=references)
        rows = Course.objects.filter(
            Q(provider__in=providers) | Q(provider__in=referenced_providers.values("pk"))
        )
        self.known, self._codes, self._titles = {}, {}, defaultdict(list)
        for key, provider, code, title in rows.values_list("pk", "provider", "code", "title"):
            self.known[key] = CourseIdentifier(key, provider, code, title)
            self._titles[provider, normalize_for_search(title)].append(SameTitleCourse(key, code, title))
            if code:
                self._codes[provider, code.casefold()] = key

    def find(self, named: CourseIdentifier, line_result: LineResult) -> int | None:
        """Return the id of the course that a row identifies, or None.

        An unknown reference or an ambiguous match adds an error to `line_result`.
        """
        known = self.known.get(named.reference)
        if named.reference and known is None:
            line_result.add_error(
                "Aucune formation enregistrée ne porte cette référence.", value=f"F{named.reference:05d}"
            )
            return None
        provider = named.provider or (known and known.provider)
        code = named.code or (known.code if known else "")
        id_by_code = self._codes.get((provider, code.casefold())) if code else None
        if known and id_by_code not in (None, named.reference):
            other = SameTitleCourse(id_by_code, code, self.known[id_by_code].title)
            line_result.add_error(
                f"Cette référence de l’organisme est celle d’une autre formation : {other}."
            )
        if course_id := named.reference or id_by_code:
            return course_id
        candidates = filter_candidates(self.get_same_title(named), named.code)
        if len(candidates) > 1:
            line_result.add_error(
                "Plusieurs formations de cet organisme ont ce titre : indiquez la référence sur le site, "
                f"{' ou '.join(map(str, candidates))}."
            )
        return candidates[0].key if candidates else None

    def get_same_title(self, identifier: CourseIdentifier) -> list[SameTitleCourse]:
        """Return the courses with the same provider and title as a row."""
        return (
            self._titles.get((identifier.provider, normalize_for_search(identifier.title)), [])
            if identifier.title
            else []
        )


def filter_candidates(candidates: list, code: str) -> list:
    """Narrow the records that resemble a row to those that it may refer to.

    A record without a code is preferred, and will take the row's code. If the row has a code, a record with a
    different one is not a match.

    Args:
        code: The row's code, which no record has. It may be empty.
    """
    without_code = [record for record in candidates if not record.code]
    return without_code if code or without_code else candidates


class RecordedSessions:
    """An in-memory index of the sessions of some courses, by code and by first day.

    Attributes:
        ids_with_attendance: The sessions with recorded attendance, whose half-days must not change.
        teams: For each course id, the trainers who may teach a half-day.
    """

    def __init__(self, courses: Collection[int]) -> None:
        self._codes, self._days, self.teams = {}, defaultdict(list), get_teams_by_course(courses)
        sessions = CourseSession.objects.filter(course__in=courses)
        self.ids_with_attendance = {session for _, session in get_marked_slots(sessions.values("pk"))}
        for session in sessions.prefetch_related("slots__trainers__person"):
            first = localdate(session.starts_at).isoformat() if session.starts_at else None
            self._days[session.course_id, first].append(session)
            if session.code:
                self._codes[session.course_id, session.code.casefold()] = session

    def find(
        self, course: int, code: str, first: str | None, line_result: LineResult
    ) -> CourseSession | None:
        """Return the session that matches a code, or else a first day (ISO), or None for a new session."""
        if session := self._codes.get((course, code.casefold())):
            return session
        candidates = filter_candidates(self._days.get((course, first), []), code)
        if len(candidates) > 1:
            line_result.add_error(
                "Plusieurs sessions de cette formation commencent ce jour-là : indiquez la référence de "
                "la session.",
                "Référence de la session",
            )
        return candidates[0] if candidates else None
