"""The year of a course's first charter, which follows the dates of its sessions until it is signed."""

from collections import defaultdict
from collections.abc import Collection

from django.utils import timezone

from cms.core.dated import today
from training.catalogue.models import CourseSession
from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterState
from training.charter.rules.sessions import choose_funding_year


def get_funding_years(course_ids: Collection[int]) -> dict[int, int]:
    """Return the year in which the first charter of each course counts, by course id, in one query."""
    sessions = CourseSession.objects.not_cancelled().dated().filter(course__in=course_ids)
    years = defaultdict(set)
    for course_id, year in sessions.values_list("course", "starts_at__year"):
        years[course_id].add(year)
    return {course_id: choose_funding_year(years[course_id], today().year) for course_id in course_ids}


def update_funding_years(course_ids: Collection[int]) -> None:
    """Move the unsigned first charters of some courses to the year in which they take place.

    The year is part of the reviewed content, so a charter that moves after its review is reviewed again.
    """
    courses_by_year = defaultdict(list)
    for course_id, year in get_funding_years(course_ids).items():
        courses_by_year[year].append(course_id)
    unsigned = FundingCharter.objects.filter(version=1, state__in=CharterState.unsigned_states())
    for year, courses in courses_by_year.items():
        unsigned.filter(course__in=courses).exclude(year=year).update(year=year)


def get_next_session_year(course_id: int) -> int:
    """Return the year of a course's next session, or the current year if it has none."""
    upcoming = CourseSession.objects.not_cancelled().filter(course=course_id, starts_at__gt=timezone.now())
    return upcoming.values_list("starts_at__year", flat=True).first() or today().year


def is_premature(charter: FundingCharter) -> bool:
    """Return whether a charter is for a later year than the course's next session.

    Publishing it would replace the funding of the sessions that take place before then.
    """
    return charter.year > today().year and charter.year > get_next_session_year(charter.course_id)
