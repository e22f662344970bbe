"""Views for the news and agenda feeds, in RSS 2.0 and JSON Feed 1.1.

Feeds contain public content only, with absolute URLs.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.feedgenerator import Rss201rev2Feed
from django.views.decorators.http import require_safe

from cms.site.pages.models import NetworkSettings
from cms.site.pages.serving.cacheable import cacheable
from cms.site.pages.serving.page_lookup import get_public_page_or_404
from cms.site.pages.syndication.feed_items import FEED_BUILDER_BY_PAGE_TYPE, FeedItem, clean_xml_text

if TYPE_CHECKING:
    from cms.site.pages.models.base import BasePage


#: The query parameters that filter a feed: category for the news, audience and theme for the agenda.
FEED_FILTER_PARAMS = ("categorie", "public", "theme")


@cacheable(FEED_FILTER_PARAMS)
@require_safe
def rss_feed(request: HttpRequest, index: str) -> HttpResponse:
    """Serve <index>/flux.rss, where `index` is the path of a news or agenda index page."""
    page = get_public_page_or_404(request, index, *FEED_BUILDER_BY_PAGE_TYPE)
    page_url = page.get_full_url(request)
    feed = Rss201rev2Feed(
        title=_get_feed_title(page),
        link=page_url,
        description=_get_feed_description(page),
        language="fr",
        feed_url=f"{page_url}flux.rss",
    )
    for item in FEED_BUILDER_BY_PAGE_TYPE[type(page)](request, page):
        feed.add_item(
            title=item.title,
            link=item.url,
            description=item.text,
            unique_id=item.uid,
            unique_id_is_permalink=item.uid == item.url,
            pubdate=item.at,
            categories=item.tags or None,
        )
    response = HttpResponse(content_type="application/rss+xml; charset=utf-8")
    feed.write(response, "utf-8")
    return response


@cacheable(FEED_FILTER_PARAMS)
@require_safe
def json_feed(request: HttpRequest, index: str) -> JsonResponse:
    """Serve <index>/flux.json, where `index` is the path of a news or agenda index page."""
    page = get_public_page_or_404(request, index, *FEED_BUILDER_BY_PAGE_TYPE)
    page_url = page.get_full_url(request)
    feed = {
        "version": "https://jsonfeed.org/version/1.1",
        "title": _get_feed_title(page),
        "home_page_url": page_url,
        "feed_url": f"{page_url}flux.json",
        "description": _get_feed_description(page),
        "language": "fr",
        "items": [_serialize_item(item) for item in FEED_BUILDER_BY_PAGE_TYPE[type(page)](request, page)],
    }
    return JsonResponse(feed, content_type="application/feed+json", json_dumps_params={"ensure_ascii": False})


def _serialize_item(item: FeedItem) -> dict[str, str | list[str]]:
    date_fields = {"date_published": item.at.isoformat()} if item.at else {}
    return {
        "id": item.uid,
        "url": item.url,
        "title": item.title,
        "content_text": item.text or item.title,
        "tags": list(item.tags),
        **date_fields,
    }


def _get_feed_title(page: BasePage) -> str:
    return clean_xml_text(f"{NetworkSettings.current().name} – {page.title}")


def _get_feed_description(page: BasePage) -> str:
    return clean_xml_text(page.metadata_description or page.title)
