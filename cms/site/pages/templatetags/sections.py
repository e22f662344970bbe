"""Template tags that load the news and the dates shown by the sections of a composed page."""

from django import template
from django.utils import timezone

from cms.site.pages import agenda
from cms.site.pages.models import EventIndexPage, NewsPage
from cms.site.pages.sections.site_sections import get_section_page

register = template.Library()

MAX_LATEST_NEWS = 3
MAX_NEXT_ENTRIES = 4


@register.simple_tag(takes_context=True)
def latest_news(context) -> dict | None:
    """Return the latest public news and the URL of their index, or None if there are none."""
    news = list(NewsPage.objects.for_listing()[:MAX_LATEST_NEWS])
    return {"url": news[0].index_url(context["request"]), "pages": news} if news else None


@register.simple_tag(takes_context=True)
def next_agenda_entries(context) -> dict | None:
    """Return the next entries that are not cancelled, or None without entries or an agenda page.

    Training is left out when the page has a section of its own for it.
    """
    request = context["request"]
    page = get_section_page(request, EventIndexPage)
    if page is None:
        return None
    query = agenda.AgendaQuery(
        timezone.now(), limit=2 * MAX_NEXT_ENTRIES, with_training="courses" not in context["block_types"]
    )
    entries = [entry for entry in agenda.get_entries(query, request) if not entry.cancelled]
    return {"url": page.get_url(request), "entries": entries[:MAX_NEXT_ENTRIES]} if entries else None
