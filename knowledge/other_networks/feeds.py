"""Parsers for RSS, Atom (RFC 4287) and JSON Feed 1.1 feeds."""

import json
import re
from datetime import UTC, date, datetime
from io import BytesIO

import feedparser
from django.utils import timezone
from feedparser.encodings import convert_to_utf8

from knowledge.other_networks.html_cleaning import parse_html
from knowledge.other_networks.items import (
    FetchedItem,
    make_summary,
    parse_iso_date,
    resolve_http_url,
    to_plain_line,
)

MAX_FEED_ITEMS = 50
#: An entity or a long namespace is copied each time it is used, so a small document could fill the memory.
EXPANDING_XML_PATTERN = re.compile(
    rb"""<!ENTITY|xmlns[^\s=]{0,120}+([^\s=]|\s*+=\s*+("[^"]{121}|'[^']{121}))"""
)
FEED_TYPES = ("application/rss+xml", "application/atom+xml", "application/feed+json")


def parse_feed(content: bytes, base_url: str) -> list[FetchedItem] | None:
    """Return the items of a feed that have a URL and a title, or None if the content is not a feed."""
    entries = _parse_json_entries(content)
    if entries is None:
        entries = _parse_xml_entries(content)
    if entries is None:
        return None
    items = [
        FetchedItem(
            url=resolve_http_url(base_url, link),
            title=to_plain_line(title),
            summary=make_summary(text),
            published_on=published_on,
        )
        for link, title, text, published_on in entries[:MAX_FEED_ITEMS]
    ]
    return [item for item in items if item.url and item.title]


def discover_feed_url(content: bytes, base_url: str) -> str:
    """Return the URL of the first feed that an HTML page declares with <link rel="alternate">, or ""."""
    links = (link for link in parse_html(content).iter("link") if link.get("rel") == "alternate")
    feeds = (resolve_http_url(base_url, link.get("href")) for link in links if link.get("type") in FEED_TYPES)
    return next(filter(None, feeds), "")


def _parse_json_entries(content: bytes) -> list[tuple] | None:
    """Return [(link, title, text, date)] for a JSON Feed, or None if the content is not one."""
    try:
        feed = json.loads(content)
    except ValueError, RecursionError:
        return None
    if not isinstance(feed, dict) or "jsonfeed.org" not in str(feed.get("version")):
        return None
    entries = feed.get("items")
    if not isinstance(entries, list):
        return []
    return [
        (
            entry.get("url"),
            entry.get("title"),
            entry.get("summary")
            or entry.get("content_text")
            or to_plain_line(entry.get("content_html"), is_html=True),
            parse_iso_date(entry.get("date_published")),
        )
        for entry in entries
        if isinstance(entry, dict)
    ]


def _parse_xml_entries(content: bytes) -> list[tuple] | None:
    """Return [(link, title, text, date)] for an RSS or Atom feed, even malformed, and None otherwise."""
    try:
        content = convert_to_utf8({}, content.lstrip(), {})
        if EXPANDING_XML_PATTERN.search(content):
            return None
        # Given bytes, feedparser would first try them as a file name. The HTML needs no sanitising because
        # only its plain text is kept.
        feed = feedparser.parse(BytesIO(content), sanitize_html=False, resolve_relative_uris=False)
    except Exception:  # noqa: BLE001 (feedparser documents no exception, and malformed input raises many)
        return None
    if not feed.get("version"):
        return None
    return [
        (entry.get("link"), _get_text(entry, "title"), _get_text(entry, "summary"), _get_date(entry))
        for entry in feed.entries
    ]


def _get_text(entry: dict, name: str) -> str:
    """Return an element as plain text, by its type. A summary that comes from the content has no details."""
    is_plain = entry.get(f"{name}_detail", {}).get("type") == "text/plain"
    return to_plain_line(entry.get(name), is_html=not is_plain)


def _get_date(entry: dict) -> date | None:
    """Return the day of publication of an entry in the network's time zone, or None."""
    utc_time = entry.get("published_parsed") or dict(entry).get("updated_parsed")
    if not utc_time:
        return None
    try:
        year, month, day, hour, minute = utc_time[:5]
        return timezone.localdate(datetime(year, month, day, hour, minute, tzinfo=UTC))
    except ValueError, OverflowError:
        return None
