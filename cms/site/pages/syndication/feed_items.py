"""The items of the feeds: the latest news and the upcoming agenda entries."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import UTC, datetime, time
from urllib.parse import urljoin

from django.http import HttpRequest
from django.template.loader import render_to_string
from django.utils import timezone

from cms.core.cleaners import normalize_text
from cms.core.rich_text import html_to_text
from cms.site.pages.agenda import AgendaEntry, get_entries
from cms.site.pages.agenda.listing import AgendaFilters
from cms.site.pages.models import EventIndexPage, NewsIndexPage, NewsPage, Theme

MAX_FEED_ITEMS = 30
#: Matches any character that XML 1.0 does not allow (§2.2).
INVALID_XML_CHARACTER_PATTERN = re.compile("[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
MIN_DATETIME = datetime(1, 1, 1, tzinfo=UTC)


@dataclass(frozen=True)
class FeedItem:
    """An item of an RSS or JSON feed.

    Attributes:
        uid: A permanent identifier.
        at: The publication time (aware), or None if it is unknown.
    """

    uid: str
    url: str
    title: str
    text: str
    at: datetime | None
    tags: tuple[str, ...] = ()


def get_news_feed_items(request: HttpRequest, index: NewsIndexPage) -> list[FeedItem]:
    """Return the latest news, filtered by the `categorie` query parameter if it is given."""
    items = index.items()
    category = normalize_text(request.GET.get("categorie", ""))
    items = items.filter(category__slug=category) if category else items
    return [_make_news_item(request, item) for item in items[:MAX_FEED_ITEMS]]


def _make_news_item(request: HttpRequest, news_page: NewsPage) -> FeedItem:
    url = news_page.get_full_url(request)
    # A news page has a date but no time. Noon falls on the same date in all nearby time zones.
    noon = timezone.make_aware(datetime.combine(news_page.published_on, time(12)))
    tags = (clean_xml_text(news_page.category.name),) if news_page.category else ()
    return FeedItem(url, url, clean_xml_text(news_page.title), clean_xml_text(news_page.summary), noon, tags)


def get_agenda_feed_items(request: HttpRequest, index: EventIndexPage) -> list[FeedItem]:
    """Return the upcoming entries, filtered by `public` and `theme` as on the agenda page.

    The most recently added or changed entries come first, so that an event far in the future is not missed.
    """
    themes = Theme.objects.all() if "theme" in request.GET else ()
    search = AgendaFilters({**request.GET.dict(), "quand": ""}, themes).search(timezone.now())
    sorted_entries = sorted(
        get_entries(search, request), key=lambda entry: entry.changed_at or MIN_DATETIME, reverse=True
    )
    index_url = index.get_full_url(request)
    return [_make_agenda_item(entry, index_url) for entry in sorted_entries[:MAX_FEED_ITEMS]]


def _make_agenda_item(entry: AgendaEntry, index_url: str) -> FeedItem:
    when = html_to_text(render_to_string("cms/site/pages/includes/event_when.html", {"entry": entry}))
    parts = [when, entry.place, f"organisé par {entry.organiser}" if entry.organiser else ""]
    where_and_when = " · ".join(part for part in parts if part)
    return FeedItem(
        uid=entry.uid,
        url=urljoin(index_url, entry.url),
        title=clean_xml_text(f"Annulé : {entry.title}" if entry.cancelled else entry.title),
        text=clean_xml_text(f"{where_and_when[:1].upper()}{where_and_when[1:]}\n{entry.summary}").strip(),
        at=entry.changed_at,
        tags=(entry.kind,),
    )


def clean_xml_text(text: str) -> str:
    """Replace the characters that XML does not allow with spaces, and strip the result."""
    return INVALID_XML_CHARACTER_PATTERN.sub(" ", text).strip()


#: Maps each index page type to the function that returns its feed items.
FEED_BUILDER_BY_PAGE_TYPE = {NewsIndexPage: get_news_feed_items, EventIndexPage: get_agenda_feed_items}
