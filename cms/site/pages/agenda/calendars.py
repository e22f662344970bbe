"""Views that serve the agenda and single events as iCalendar (.ics) files."""

from dataclasses import replace
from datetime import timedelta

from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from cms.mail.calendar import MEDIA_TYPE, build_calendar
from cms.site.pages.agenda import get_entries
from cms.site.pages.agenda.calendar_events import to_calendar_events
from cms.site.pages.agenda.event_entries import event_to_agenda_entry
from cms.site.pages.agenda.listing import AgendaFilters
from cms.site.pages.models import EventIndexPage, EventPage, NetworkSettings, Theme
from cms.site.pages.serving.page_lookup import get_public_page_or_404

#: How long finished entries stay in the subscribed calendar, so that they do not vanish as soon as they end.
PAST_ENTRIES_WINDOW = timedelta(days=90)


def agenda_ics(request: HttpRequest, index: str) -> HttpResponse:
    """Serve <index>/agenda.ics: recent and upcoming entries, filtered by ?public= and ?theme=."""
    page = get_public_page_or_404(request, index, EventIndexPage)
    themes = Theme.objects.all() if "theme" in request.GET else ()
    search = replace(
        AgendaFilters(request.GET, themes).search(timezone.now() - PAST_ENTRIES_WINDOW), past=False
    )
    name = f"{NetworkSettings.current().name} – {page.title}"
    events = to_calendar_events(get_entries(search, request))
    return HttpResponse(build_calendar(events, name=name), content_type=MEDIA_TYPE)


def event_ics(request: HttpRequest, event: str) -> HttpResponse:
    """Serve <event>/rendez-vous.ics: one event, as a download to add to a calendar."""
    page = get_public_page_or_404(request, event, EventPage)
    events = to_calendar_events([event_to_agenda_entry(page, request)])
    response = HttpResponse(build_calendar(events), content_type=MEDIA_TYPE)
    response["Content-Disposition"] = f'attachment; filename="{page.slug}.ics"'
    return response
