"""The template tags of the site's sections about courses, whose app cannot import this one."""

from django import template
from django.db.models import Subquery
from django.utils import timezone

from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.models import Course, CourseSession
from training.catalogue.offer import get_offered_course

register = template.Library()

MAX_NEXT_COURSES = 3
#: How many sessions are read to find that many different courses.
MAX_SESSIONS_READ = 30


@register.simple_tag(takes_context=True)
def next_courses(context) -> dict | None:
    """Return the catalogue's URL and the first session of the next courses, or None without either."""
    url = get_catalogue_url(context["request"])
    if not url:
        return None
    sessions = CourseSession.objects.online().not_cancelled().filter(starts_at__gt=timezone.now())
    sessions = sessions.exclude(course__kind=Course.Kind.EVENT).select_related("course")
    first_sessions = {}
    for session in sessions.order_by("starts_at", "pk")[:MAX_SESSIONS_READ]:
        first_sessions.setdefault(session.course_id, session)
    return {"url": url, "sessions": [*first_sessions.values()][:MAX_NEXT_COURSES]} if first_sessions else None


@register.simple_tag(takes_context=True)
def course_offer(context, course_id: int | str | None) -> dict | None:
    """Return the catalogue's URL and an OfferedCourse, or None unless both are public."""
    url = get_catalogue_url(context["request"])
    slug = Subquery(Course.objects.filter(pk=course_id or None).values("slug"))
    offered = url and get_offered_course(slug, timezone.now())
    return {"url": url, "offered": offered} if offered else None
