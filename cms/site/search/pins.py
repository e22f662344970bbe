"""Pinned results: the content that staff put first for a search. They are Wagtail's promoted results.

A pin only moves an entry of the index, so it never shows what is not public. It names a page by its key, and
any other content by its URL. Visitors' searches are never written to Wagtail's tables.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet
from django.db.models.functions import Length
from wagtail.contrib.search_promotions.models import Query, SearchPromotion
from wagtail.search.utils import MAX_QUERY_STRING_LENGTH

from cms.core import audit, shared_cache
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.words import tokenize_text
from cms.site.search.models import FailedSearch, SearchEntry, SearchSettings
from cms.site.search.page_source import PAGE_SEARCH_SOURCE
from cms.site.search.persons import exclude_persons
from cms.site.search.stemming import get_stem

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from cms.site.search.ranking import SearchResults

#: The size of the column in which Wagtail stores a link.
MAX_PINNED_URL_LENGTH = 200


@dataclass(frozen=True)
class Pin:
    """A promoted result, whose description is the search as staff typed it.

    Attributes:
        entry: Its entry of the index, or None while the content is not public.
    """

    promotion: SearchPromotion
    entry: SearchEntry | None


def get_pin_key(text: str) -> str:
    """Return a search without its case, its accents and its punctuation."""
    return " ".join(tokenize_text(text))[:MAX_QUERY_STRING_LENGTH].strip()


def _get_stems(key: str) -> list[str]:
    return [get_stem(word) for word in key.split()]


def get_pinnable_entries() -> QuerySet[SearchEntry]:
    """Return the entries that can be pinned. People cannot, because their results are rationed."""
    entries = exclude_persons(SearchEntry.objects.alias(url_length=Length("url")))
    entries = entries.filter(Q(source=PAGE_SEARCH_SOURCE.name) | Q(url_length__lte=MAX_PINNED_URL_LENGTH))
    return entries.only("source", "record_id", "kind", "title", "url")


def get_pins() -> list[Pin]:
    """Return all the pins in the order of their searches, in two queries at most."""
    promotions = list(SearchPromotion.objects.select_related("query").order_by("query__query_string", "pk"))
    if not promotions:
        return []
    pages = Q(
        source=PAGE_SEARCH_SOURCE.name, record_id__in=[row.page_id for row in promotions if row.page_id]
    )
    others = Q(url__in=[row.external_link_url for row in promotions if not row.page_id])
    entries = {_get_target(entry): entry for entry in get_pinnable_entries().filter(pages | others)}
    return [Pin(row, entries.get((row.page_id, row.external_link_url))) for row in promotions]


def _get_target(entry: SearchEntry) -> tuple[int | None, str]:
    """Return the page and the link by which a promotion names an entry. One of them is empty."""
    return (entry.record_id, "") if entry.source == PAGE_SEARCH_SOURCE.name else (None, entry.url)


def get_pinned_id(text: str) -> int | None:
    """Return the primary key of the public entry that is pinned for a search, if there is one.

    The pin of the same words comes before a pin of the same stems, so that neither hides the other.
    """
    pinned_ids = shared_cache.cached("search.pins", _read_pinned_ids)
    key = get_pin_key(text)
    if key in pinned_ids:
        return pinned_ids[key]
    stems = _get_stems(key)
    return next((pk for pinned_key, pk in pinned_ids.items() if _get_stems(pinned_key) == stems), None)


def _read_pinned_ids() -> dict[str, int]:
    return {pin.promotion.query.query_string: pin.entry.pk for pin in get_pins() if pin.entry}


def put_first(results: SearchResults, pinned_id: int | None) -> SearchResults:
    """Return the results with the pinned entry first, and only there. The search then counts as answered."""
    if pinned_id is None:
        return results
    ids = (pinned_id, *(pk for pk in results.ids if pk != pinned_id))
    return replace(
        results,
        ids=ids,
        sections={**results.sections, pinned_id: 0},
        unfiltered=len(ids),
        matches_all_terms=True,
        corrected_text="",
        suggestion="",
    )


@transaction.atomic
def pin_result(*, text: str, entry: SearchEntry, user: AbstractUser) -> None:
    """Pin an entry for a search, in the place of any other, and take the search off the failed ones.

    Raises:
        BusinessRuleError: The search has no word.
    """
    key = get_pin_key(text)
    if not key:
        raise BusinessRuleError("Écrivez au moins un mot dans la recherche des visiteurs.")
    # A query is kept when its pin goes, because a page that comes back from the trash brings its pins.
    query = lock_record(Query.get(key))
    query.editors_picks.all().delete()
    page_id, url = _get_target(entry)
    SearchPromotion.objects.create(query=query, page_id=page_id, external_link_url=url, description=text)
    stems = _get_stems(key)
    searches = FailedSearch.objects.all()
    answered = [search.pk for search in searches if _get_stems(get_pin_key(search.text)) == stems]
    FailedSearch.objects.filter(pk__in=answered).delete()
    changes = {"pinned_search": ["", text], "pinned_result": ["", entry.title]}
    audit.record(SearchSettings.load(), "search.pin", changes=changes, user=user)


@transaction.atomic
def unpin_result(*, promotion: SearchPromotion, user: AbstractUser) -> None:
    """Remove a pin. The content keeps its ordinary rank."""
    promotion.delete()
    changes = {"pinned_search": [promotion.description, ""]}
    audit.record(SearchSettings.load(), "search.unpin", changes=changes, user=user)
