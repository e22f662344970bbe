"""URLs and response parsing for the API of another Maillage site (docs/api.md)."""

import json
from html import escape
from typing import Any

from knowledge.other_networks.items import (
    FetchedItem,
    make_summary,
    parse_iso_date,
    resolve_http_url,
    to_plain_line,
)
from knowledge.other_networks.models import SharedItem

Kind = SharedItem.Kind
#: The largest page size that the API allows.
API_PAGE_SIZE = 50
PAGES_QUERY = "pages/?order=-first_published_at&rich_text_format=html&type="
#: Maps each kind to (API query that lists the latest items first, maximum number to fetch). The limit for
#: guidelines is meant to cover all of them, because an imported guideline may be withdrawn years later.
LISTING_QUERIES = {
    Kind.NEWS: (f"{PAGES_QUERY}pages.NewsPage&fields=summary,published_on,body", API_PAGE_SIZE),
    Kind.GUIDELINE: (
        f"{PAGES_QUERY}knowledge.GuidelinePage&fields=introduction,validated_on,state,body",
        500,
    ),
    Kind.DOCUMENT: ("documents/?order=-id", API_PAGE_SIZE),
}
#: Warnings for the guideline states in which a guideline must not be imported.
WARNING_BY_STATE = {
    "withdrawn": "Ce réseau a retiré ce référentiel.",
    "overdue": "Ce référentiel aurait dû être révisé.",
}


def get_listing_urls(kind: SharedItem.Kind) -> list[str]:
    """Return the relative URL of each successive result page for one kind of item."""
    query, max_items = LISTING_QUERIES[kind]
    return [
        f"/api/v2/{query}&limit={API_PAGE_SIZE}&offset={offset}"
        for offset in range(0, max_items, API_PAGE_SIZE)
    ]


def parse_api_response(kind: SharedItem.Kind, content: bytes, base_url: str) -> list[FetchedItem] | None:
    """Return the items in a response body, or None if it is not a Maillage API response."""
    try:
        entries = json.loads(content)["items"][:API_PAGE_SIZE]
        items = [_parse_item(kind, entry, base_url) for entry in entries]
        return [item for item in items if item.url and item.title]
    except ValueError, KeyError, TypeError, AttributeError, RecursionError:
        return None


def _parse_item(kind: SharedItem.Kind, entry: dict, base_url: str) -> FetchedItem:
    meta = entry["meta"]
    return FetchedItem(
        url=resolve_http_url(base_url, meta.get("html_url") or meta.get("download_url")),
        title=to_plain_line(entry["title"]),
        kind=kind,
        summary=make_summary(entry.get("summary") or entry.get("introduction")),
        text="".join(_block_to_html(block["type"], block["value"]) for block in entry.get("body") or ()),
        published_on=parse_iso_date(
            entry.get("published_on") or entry.get("validated_on") or meta.get("first_published_at")
        ),
        credit=to_plain_line(meta.get("credit")),
        licence=to_plain_line(meta.get("licence")),
        warning=WARNING_BY_STATE.get(entry.get("state"), ""),
    )


def _block_to_html(block_type: str, value: Any) -> str:
    """Convert a StreamField block to HTML. Images, tables, forms and files are left out."""
    if block_type == "paragraph":
        return value
    if block_type == "callout":
        title = f"<p><b>{escape(value['title'])}</b></p>" if value["title"] else ""
        return title + value["text"]
    if block_type == "quote":
        return f"<p>« {escape(value['text'])} » {escape(value['author'])}</p>"
    if block_type == "accordion":
        return "".join(f"<h3>{escape(fold['title'])}</h3>{fold['text']}" for fold in value["folds"])
    return ""
