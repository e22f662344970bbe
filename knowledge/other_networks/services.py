"""Services for content shared by other networks."""

from __future__ import annotations

import time
from collections.abc import Iterable
from datetime import timedelta
from typing import TYPE_CHECKING
from urllib.parse import urljoin

from django.conf import settings
from django.db import transaction
from django.utils import timezone
from django.utils.html import format_html

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_record_or_none
from cms.core.modules import is_available
from cms.site.editorial.links import external_links
from cms.site.editorial.links.external_links import UnreachableURLError
from cms.site.pages.models import NewsIndexPage, NewsPage
from knowledge.models import GuidelineIndexPage, GuidelinePage
from knowledge.other_networks import feeds, maillage_api
from knowledge.other_networks.html_cleaning import sanitize_imported_html
from knowledge.other_networks.models import OtherNetwork, SharedItem

if TYPE_CHECKING:
    from association.people.models import User
    from knowledge.other_networks.items import FetchedItem


# Fetching the sites of the followed networks. Only the background worker does this.

FETCH_INTERVAL = timedelta(hours=12)
#: After this time a run starts no further site, because other jobs are waiting for the worker.
MAX_RUN_SECONDS = 45
MAX_RESPONSE_BYTES = 5_000_000
#: An item first fetched longer ago than this is deleted if its site no longer lists it and it was not
#: imported.
ITEM_RETENTION = timedelta(days=365)
NO_FEED_MESSAGE = (
    "Ce site ne déclare aucun flux. Cherchez un lien « RSS » sur ses pages et saisissez son adresse."
)
Kind = SharedItem.Kind
REFRESHED_FIELDS = ("kind", "title", "summary", "text", "published_on", "credit", "licence", "warning")


def fetch_due_networks() -> int:
    """Fetch the sites that are due and return their number, or 0 if CHECK_EXTERNAL_LINKS is off."""
    if not settings.CHECK_EXTERNAL_LINKS:
        return 0
    deadline = time.monotonic() + MAX_RUN_SECONDS
    count = 0
    for network in OtherNetwork.objects.filter(due_at__lte=timezone.now()).order_by("due_at", "pk"):
        if time.monotonic() > deadline:
            break
        fetch_network(network)
        count += 1
    return count


def fetch_network(network: OtherNetwork) -> None:
    """Fetch one site and save its items, or record in `last_error` why it could not be read."""
    now = timezone.now()
    row = OtherNetwork.objects.filter(pk=network.pk)
    row.update(
        due_at=now + FETCH_INTERVAL
    )  # Rescheduling first keeps a site that crashes the run from blocking the others.
    try:
        items = fetch_items(network.url)
    except UnreachableURLError as failure:
        row.update(last_error=str(failure))
        return
    save_shared_items(network, build_shared_items(network, items))
    row.update(read_at=now, last_error="")


def fetch_items(url: str) -> list[FetchedItem]:
    """Return a site's items, trying the URL as a feed, then the Maillage API, then a declared feed.

    Raises:
        UnreachableURLError: The site cannot be fetched or offers none of these.
    """
    page = external_links.fetch_content(url, MAX_RESPONSE_BYTES)
    items = feeds.parse_feed(page.content, page.final_url)
    if items is None:
        items = _fetch_from_api(page.final_url)
    if items is None and (feed_url := feeds.discover_feed_url(page.content, page.final_url)):
        feed = external_links.fetch_content(feed_url, MAX_RESPONSE_BYTES)
        items = feeds.parse_feed(feed.content, feed.final_url)
    if items is None:
        raise UnreachableURLError(NO_FEED_MESSAGE)
    return items


def _fetch_from_api(url: str) -> list[FetchedItem] | None:
    """Return all the items of another Maillage site, or None if the site does not have this API."""
    try:
        news = _fetch_api_listing(Kind.NEWS, url)
    except UnreachableURLError:
        return None
    return [*news, *_fetch_api_listing(Kind.GUIDELINE, url), *_fetch_api_listing(Kind.DOCUMENT, url)]


def _fetch_api_listing(kind: SharedItem.Kind, url: str) -> list[FetchedItem]:
    items = []
    for listing_url in maillage_api.get_listing_urls(kind):
        listing = external_links.fetch_content(urljoin(url, listing_url), MAX_RESPONSE_BYTES)
        batch = maillage_api.parse_api_response(kind, listing.content, url)
        if batch is None:
            raise UnreachableURLError("La réponse du site ne contient pas de publications lisibles.")
        items += batch
        if len(batch) < maillage_api.API_PAGE_SIZE:
            break
    return items


def build_shared_items(network: OtherNetwork, items: Iterable[FetchedItem]) -> list[SharedItem]:
    """Return unsaved SharedItem instances for fetched items, with sanitised HTML and truncated fields."""
    return [
        SharedItem(
            network=network,
            url=item.url,
            kind=item.kind,
            title=item.title[:250],
            summary=item.summary,
            text=sanitize_imported_html(item.text, item.url),
            published_on=item.published_on,
            credit=(item.credit or f"Source : {network}")[:300],
            licence=item.licence[:200],
            warning=item.warning,
        )
        for item in items
    ]


@transaction.atomic
def save_shared_items(network: OtherNetwork, rows: Iterable[SharedItem]) -> None:
    """Create or update a network's items and delete expired ones, unless the network has been deleted.

    An item with a warning is saved only if it is already stored. A new warning marks it as unseen again,
    because whoever imported it must be informed.
    """
    if lock_record_or_none(network) is None:
        return
    stored_warnings = dict(network.items.values_list("url", "warning"))
    rows_by_url = {row.url: row for row in rows if not row.warning or row.url in stored_warnings}
    newly_warned_urls = [
        url for url, row in rows_by_url.items() if row.warning and row.warning != stored_warnings[url]
    ]
    network.items.filter(url__in=newly_warned_urls).update(is_seen=False)
    SharedItem.objects.bulk_create(
        rows_by_url.values(),
        update_conflicts=True,
        unique_fields=["network", "url"],
        update_fields=REFRESHED_FIELDS,
    )
    old = network.items.filter(found_at__lt=timezone.now() - ITEM_RETENTION, page=None)
    old.exclude(url__in=rows_by_url).delete()


# Importing another network's publication as a draft page that credits its source.


def check_can_import(item: SharedItem) -> None:
    """Raise BusinessRuleError if an item is already imported, or has a warning."""
    if item.page_id:
        raise BusinessRuleError("Cette publication est déjà reprise dans une page.")
    if item.warning:
        raise BusinessRuleError(item.warning)


@transaction.atomic
def import_as_draft(*, item: SharedItem, user: User) -> SharedItem:
    """Create a draft from an item: a guideline page for a guideline, a news page for anything else.

    Returns:
        The item, with `page` set to the draft.

    Raises:
        BusinessRuleError: The item is already imported or has a warning, its module is off, or the index
            page is missing or the user cannot add a page to it.
    """
    item = lock_record(item)
    check_can_import(item)
    is_guideline = item.kind == SharedItem.Kind.GUIDELINE
    if is_guideline and not is_available(GuidelinePage):
        raise BusinessRuleError("Pour reprendre un référentiel, activez le module « Référentiels ».")
    index = (GuidelineIndexPage if is_guideline else NewsIndexPage).objects.first()
    if index is None or not index.permissions_for_user(user).can_add_subpage():
        raise BusinessRuleError(
            "La rubrique correspondante n’existe pas, ou vous n’avez pas le droit d’y ajouter une page."
        )
    page = _build_guideline_page(item) if is_guideline else _build_news_page(item)
    page.live = False
    page.owner = user
    index.add_child(instance=page)
    page.save_revision(user=user, log_action=True)
    item.page = page
    item.is_seen = True
    item.save(update_fields=["page", "is_seen"])
    audit.record(item, "knowledge.take_over", user=user)
    return item


def _build_guideline_page(item: SharedItem) -> GuidelinePage:
    return GuidelinePage(
        title=item.title,
        introduction=item.summary,
        body=_build_body(item),
        derivation=GuidelinePage.Derivation.ADOPTED,
        source_title=item.title,
        source_url=item.url,
    )


def _build_news_page(item: SharedItem) -> NewsPage:
    return NewsPage(title=item.title, summary=item.summary, body=_build_body(item))


def _build_body(item: SharedItem) -> list[tuple[str, str]]:
    """Return the body blocks of a draft: the item's text followed by its credit.

    The text is left out if its licence is unknown, because its authors must then be asked for permission.
    """
    text = item.text if item.licence else ""
    terms = f" ({item.licence})" if item.licence else ""
    credit = format_html('<p><i>{}, <a href="{}">{}</a>{}</i></p>', item.credit, item.url, item.title, terms)
    return [("paragraph", text + credit)]


def mark_seen() -> int:
    """Mark every item as seen and return the number of items changed."""
    return SharedItem.objects.filter(is_seen=False).update(is_seen=True)
