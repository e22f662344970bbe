"""The public views of the catalogue that are not Wagtail pages: the iCalendar files and the slides."""

from datetime import timedelta

from django.http import FileResponse, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import path
from django.utils import timezone
from django.views.decorators.cache import never_cache

from cms.backoffice.uploaded_documents import document_response
from cms.mail.calendar import MEDIA_TYPE, build_calendar
from cms.site.pages.agenda import AgendaQuery
from cms.site.pages.agenda.calendar_events import to_calendar_events
from cms.site.pages.models import NetworkSettings
from cms.site.pages.serving.page_lookup import get_public_page_or_404
from training.catalogue import agenda_source
from training.catalogue.models import CataloguePage, Course, CourseSession, SessionMaterial

#: Past sessions stay in the feed for this long, so that they do not vanish from subscribers' calendars as
#: soon as they end.
CALENDAR_HISTORY = timedelta(days=90)
MAX_CALENDAR_ENTRIES = 1000


def catalogue_calendar(request: HttpRequest, index: str) -> HttpResponse:
    """Serve <catalogue>/formations.ics, the feed of recent and upcoming sessions."""
    page = get_public_page_or_404(request, index, CataloguePage)
    entries = agenda_source.get_session_entries(
        AgendaQuery(now=timezone.now() - CALENDAR_HISTORY, limit=MAX_CALENDAR_ENTRIES), request
    )
    name = f"{NetworkSettings.current().name} – {page.title}"
    events = to_calendar_events(entries)
    return HttpResponse(build_calendar(events, name=name), content_type=MEDIA_TYPE)


def session_calendar(request: HttpRequest, index: str, pk: int) -> HttpResponse:
    """Serve <catalogue>/session-<pk>.ics, a single session to add to a personal calendar."""
    page = get_public_page_or_404(request, index, CataloguePage)
    sessions = (
        CourseSession.objects.online().dated().with_other_venue_flag().select_related("course__provider")
    )
    course_session = get_object_or_404(sessions, pk=pk)
    entry = agenda_source.build_session_entry(course_session, page.get_url(request))
    events = to_calendar_events([entry])
    response = HttpResponse(build_calendar(events), content_type=MEDIA_TYPE)
    response["Content-Disposition"] = f'attachment; filename="{course_session.course.slug}.ics"'
    return response


@never_cache
def public_material(request: HttpRequest, index: str, pk: int) -> FileResponse:
    """Serve <catalogue>/support-<pk>.fichier, a file that staff made public, while its course has a page."""
    get_public_page_or_404(request, index, CataloguePage)
    materials = SessionMaterial.objects.filter(
        is_public=True, session__cancelled_on=None, session__course__in=Course.objects.with_page()
    )
    material = get_object_or_404(materials, pk=pk)
    return document_response(material.file, material.title)


urlpatterns = [
    path("<path:index>/support-<int:pk>.fichier", public_material, name="public_material"),
    path("<path:index>/formations.ics", catalogue_calendar, name="courses_calendar"),
    path("<path:index>/session-<int:pk>.ics", session_calendar, name="session_calendar"),
]
