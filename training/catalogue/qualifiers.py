"""The qualifiers that the conditions on courses and events share."""

from collections.abc import Callable

from django.db.models import F, QuerySet

from association.involvements.asking import Asking
from association.involvements.qualifiers import Choices, Records
from training.catalogue.event_access import filter_allowed
from training.catalogue.models import Course, CourseSession

CourseFinder = Callable[[Asking], QuerySet[Course]]


def _get_allowed_courses(asking: Asking) -> QuerySet[Course]:
    """Return every course, or only the events for whoever manages nothing else."""
    return filter_allowed(Course.objects.all(), asking.user, "view")


def build_course_qualifier(path: str, get_courses: CourseFinder = _get_allowed_courses) -> Records:
    return Records("course", "Formation ou événement", path, lambda asking: get_courses(asking).only("title"))


def build_session_qualifier(path: str, get_courses: CourseFinder = _get_allowed_courses) -> Records:
    def get_sessions(asking: Asking) -> QuerySet[CourseSession]:
        sessions = CourseSession.objects.filter(course__in=get_courses(asking)).select_related("course")
        sessions = sessions.only("starts_at", "ends_at", "course__title")
        return sessions.order_by(F("starts_at").desc(nulls_first=True), "-pk")

    return Records("session", "Session", path, get_sessions)


def build_kind_qualifier(path: str) -> Choices:
    return Choices("kind", "Nature", path, Course.Kind.choices)
