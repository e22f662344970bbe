"""The template tags of the site's sections about courses, whose app cannot import this one."""

from django import template
from django.db.models import Subquery
from django.utils import timezone
from wagtail.images.models import Image

from cms.site.pages.layout.navigation import MenuItem
from cms.site.pages.models import Theme
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.models import Course, CourseSession
from training.catalogue.offer import get_offered_course
from training.catalogue.public_courses import SignedProgramme

register = template.Library()

MAX_NEXT_COURSES = 3
#: How many sessions are read to find that many different courses.
MAX_SESSIONS_READ = 30
CARD_FIELDS = ("starts_at", "modality", "place", "address", "city", "course__slug", "course__summary")


@register.simple_tag(takes_context=True)
def next_courses(context) -> dict | None:
    """Return the catalogue's URL and the first session of the next courses, or None without either."""
    url = get_catalogue_url(context["request"])
    if not url:
        return None
    sessions = CourseSession.objects.online().not_cancelled().filter(starts_at__gt=timezone.now())
    sessions = sessions.exclude(course__kind=Course.Kind.EVENT).select_related("course").only(*CARD_FIELDS)
    first_sessions: dict[int, CourseSession] = {}
    for session in sessions.order_by("starts_at", "pk")[:MAX_SESSIONS_READ]:
        first_sessions.setdefault(session.course_id, session)
    return {"url": url, "sessions": [*first_sessions.values()][:MAX_NEXT_COURSES]} if first_sessions else None


@register.simple_tag(takes_context=True)
def course_offer(context, course_id: int | str | None) -> dict | None:
    """Return the catalogue's URL and an OfferedCourse, or None unless both are public."""
    url = get_catalogue_url(context["request"])
    slug = Subquery(Course.objects.filter(pk=course_id or None).values("slug")[:1])
    offered = get_offered_course(slug, timezone.now()) if url else None
    return {"url": url, "offered": offered} if offered else None


@register.simple_tag(takes_context=True)
def courses_about(context: template.Context, theme: Theme | None) -> list[MenuItem]:
    """Return links to the online courses whose signed programme has a theme, if the catalogue is public."""
    if not theme:
        return []
    catalogue_url = get_catalogue_url(context["request"])
    if not catalogue_url:
        return []
    rows = Course.objects.training().online().order_by("slug").values_list("slug", "charters__content")
    programmes = {slug: SignedProgramme.from_content(content) for slug, content in rows}
    return [
        MenuItem(programme.title, f"{catalogue_url}{slug}/")
        for slug, programme in programmes.items()
        if theme.slug in programme.themes
    ]


@register.filter
def portrait_of(portraits: dict[str, Image], name: str) -> Image | None:
    return portraits.get(name)
