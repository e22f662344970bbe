"""The qualifiers that the conditions on courses and events share."""

from collections.abc import Callable

from django.db.models import F, QuerySet

from association.involvements.asking import Asking
from association.involvements.qualifiers import Choices, Qualifier, Records
from training.catalogue.event_access import filter_allowed
from training.catalogue.models import Course, CourseSession

CourseFinder = Callable[[Asking], QuerySet[Course]]


def get_allowed_courses(asking: Asking) -> QuerySet[Course]:
    """Return every course, or only the events for whoever manages nothing else."""
    return filter_allowed(Course.objects.all(), asking.user, "view")


def build_course_qualifier(path: str, get_courses: CourseFinder = get_allowed_courses) -> Records:
    return Records("course", "Formation ou événement", path, get_courses)


def build_session_qualifiers(path: str, get_courses: CourseFinder = get_allowed_courses) -> list[Qualifier]:
    """Return the course, the session and the kind of course. `path` is the lookup of the session, or ""."""

    def get_sessions(asking: Asking) -> QuerySet[CourseSession]:
        sessions = CourseSession.objects.filter(course__in=get_courses(asking)).select_related("course")
        sessions = sessions.only("starts_at", "ends_at", "course__title")
        return sessions.order_by(F("starts_at").desc(nulls_first=True), "-pk")

    prefix = f"{path}__" if path else ""
    return [
        build_course_qualifier(f"{prefix}course", get_courses),
        Records("session", "Session", f"{prefix}pk", get_sessions),
        Choices("kind", "Nature", f"{prefix}course__kind", Course.Kind.choices),
    ]
