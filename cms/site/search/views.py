"""The search results page and the autocomplete endpoint."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import TYPE_CHECKING, Self

from django.http import HttpRequest, HttpResponse, JsonResponse, QueryDict
from django.shortcuts import render
from django.utils.html import escape
from django.utils.safestring import mark_safe
from django.views.decorators.http import require_safe

from cms.core.cleaners import normalize_text
from cms.core.query_filters import get_chosen
from cms.core.words import MAX_WORD_LENGTH, WORD_PATTERN, get_search_terms, normalize_word
from cms.site.pages.audiences import Audience
from cms.site.pages.indexing.search_text import Passage
from cms.site.pages.layout.pagination import paginate
from cms.site.pages.serving.cacheable import cacheable
from cms.site.search import registry
from cms.site.search.models import SearchEntry
from cms.site.search.passages import get_passages
from cms.site.search.persons import is_person_search_limited
from cms.site.search.pins import get_pinned_id, put_first
from cms.site.search.ranking import SearchResults, run_search
from cms.site.search.scoring import get_entry_summaries
from cms.site.search.stemming import get_stem

if TYPE_CHECKING:
    from cms.site.pages.indexing.search_kinds import SearchKind


PER_PAGE = 12


@cacheable()
@require_safe
def search(request: HttpRequest) -> HttpResponse:
    """Show the search results, with filters by result type, audience and theme."""
    parameters = SearchParameters.from_query_string(request.GET)
    pinned_id = None if parameters.is_filtered or parameters.is_empty else get_pinned_id(parameters.text)
    results_context = _get_results_context(request, put_first(run_search(parameters), pinned_id))
    persons_hidden = is_person_search_limited(request, results_context["results"])
    if persons_hidden:
        without_persons = put_first(run_search(parameters, persons=False), pinned_id)
        results_context = _get_results_context(request, without_persons)
    persons_unnamed = False
    if not parameters.terms:
        persons_unnamed = not registry.get_person_kind_slugs().isdisjoint(parameters.kinds)
    has_failed = results_context["search_results"].has_failed
    is_narrowed = persons_hidden or parameters.is_filtered
    is_first_page = results_context["page_obj"].number == 1
    context = {
        "parameters": parameters,
        "pinned_id": pinned_id,
        "persons_hidden": persons_hidden,
        "persons_unnamed": persons_unnamed,
        "counts_as_failed": has_failed and is_first_page and not is_narrowed,
        "breadcrumbs": [("Accueil", "/"), ("Recherche", request.path)],
    }
    return render(request, "cms/site/search/search.html", context | results_context)


def _get_results_context(request: HttpRequest, search_results: SearchResults) -> dict:
    page = paginate(search_results.ids, request.GET.get("page"), PER_PAGE)
    items = build_result_items(list(page.object_list), search_results)
    return {"search_results": search_results, "page_obj": page, "results": items}


@require_safe
def suggestions(request: HttpRequest) -> JsonResponse:
    """Return the autocomplete suggestions for ?q= as JSON."""
    return JsonResponse({"suggestions": get_suggestions(request.GET.get("q", ""))})


def build_result_items(ids: Sequence[int], results: SearchResults) -> list[dict]:
    """Load entries in the given order, each with its result type and its highlighted title and excerpt.

    `passage` is the page of a file or the section that the excerpt comes from, or None.
    """
    rows = SearchEntry.objects.select_related("file_text__document")
    entries = rows.defer("words", "stems").in_bulk(ids)
    interpretation = results.interpretation
    kinds = registry.get_kinds()
    items = []
    for pk in ids:
        entry = entries.get(pk)
        if entry is None or entry.kind not in kinds:
            continue
        passage = _get_passage(entry, results.sections[pk])
        text = passage.text if passage else entry.text
        item = {
            "entry": entry,
            "kind": kinds[entry.kind],
            "title": highlight_words(entry.title, interpretation.stems),
            "url": _get_result_url(entry, passage),
            "passage": passage,
            "excerpt": make_excerpt(text, interpretation.stems, interpretation.rarest_stems),
        }
        items.append(item)
    return items


def _get_passage(entry: SearchEntry, number: int) -> Passage | None:
    """Return a passage by its number, from 1. It may be gone if the entry has just changed."""
    passages = get_passages(entry) if number else []
    return passages[number - 1] if 0 < number <= len(passages) else None


def _get_result_url(entry: SearchEntry, passage: Passage | None) -> str:
    """Link to the passage, unless it is in another file or the reader would miss the entry's notice."""
    if passage and not entry.notice and entry.url in passage.url:
        return passage.url
    return entry.url


# Autocomplete suggestions. People are never suggested (see cms.site.search.persons).

MAX_SUGGESTIONS = 6
MIN_AUTOCOMPLETE_LENGTH = 2


def get_suggestions(typed: str) -> list[dict[str, str]]:
    """Return up to MAX_SUGGESTIONS {title, kind, url} items: pages first, then directory entries.

    Titles must have every word, of which the last may be incomplete. A single letter gives no suggestions.
    """
    text = " ".join(get_search_terms(clean_query_text(typed)[:MAX_QUERY_LENGTH]))
    if len(text) < MIN_AUTOCOMPLETE_LENGTH:
        return []
    *whole_words, last_word = text.split()
    parts = [f" {last_word}", *(f" {word} " for word in whole_words)]
    kinds = registry.get_kinds()
    matches = [
        entry
        for entry in get_entry_summaries().values()
        if all(part in f" {entry.folded_title} " for part in parts) and not kinds[entry.kind].personal
    ]
    matches.sort(
        key=lambda entry: (
            kinds[entry.kind].is_directory,
            not entry.folded_title.startswith(text),
            kinds[entry.kind].order,
            bool(entry.notice),
        ),
    )
    ids = [entry.pk for entry in matches[:MAX_SUGGESTIONS]]
    entries = SearchEntry.objects.only("kind", "title", "url", "notice").in_bulk(ids)
    return [
        {"title": entry.title, "kind": _format_kind_label(kinds[entry.kind], entry), "url": entry.url}
        for entry in filter(None, map(entries.get, ids))
    ]


def _format_kind_label(kind: SearchKind, entry: SearchEntry) -> str:
    return f"{kind.label}, {entry.notice.lower()}" if entry.notice else kind.label


# The excerpt shown under a search result, with the matching words highlighted.

#: Splits a text into words (at odd indexes) and the separators between them.
WORD_SPLITTER_PATTERN = re.compile(rf"({WORD_PATTERN.pattern})")
#: The number of characters of an excerpt before the first matching word, and in total.
EXCERPT_LEAD_LENGTH = 90
EXCERPT_LENGTH = 260


def highlight_words(text: str, stems: Collection[str]) -> str:
    """Return the text as escaped HTML, with the words that have these stems wrapped in <mark>."""
    parts = WORD_SPLITTER_PATTERN.split(text)
    parts[1::2] = [f"\0{word}\1" if _get_word_stem(word) in stems else word for word in parts[1::2]]
    html = escape("".join(parts)).replace("\0", "<mark>").replace("\1", "</mark>")
    return mark_safe(html)  # noqa: S308 – escaped before the markers, which no text contains, become tags


def make_excerpt(text: str, stems: frozenset[str], rarest: frozenset[str] = frozenset()) -> str:
    """Return a highlighted HTML excerpt of about EXCERPT_LENGTH characters.

    It is taken around the first of the rarest words, or else the first of the other words, or else from the
    start of the text.
    """
    first_match = _find_first_word(text, rarest) or _find_first_word(text, stems - rarest)
    start = _find_excerpt_start(text, first_match.start() - EXCERPT_LEAD_LENGTH) if first_match else 0
    end = len(text)
    if end - start > EXCERPT_LENGTH:
        end = text.rfind(" ", start + 1, start + EXCERPT_LENGTH)
    if end <= (first_match.start() if first_match else start):  # There is no space to cut at.
        end = start + EXCERPT_LENGTH
    passage = " ".join(text[start:end].split())
    return highlight_words(f"{'… ' if start else ''}{passage}{' …' if end < len(text) else ''}", stems)


def _find_first_word(text: str, stems: Collection[str]) -> re.Match[str] | None:
    if not stems:
        return None
    return next((match for match in WORD_PATTERN.finditer(text) if _get_word_stem(match[0]) in stems), None)


@lru_cache(maxsize=20_000)
def _get_word_stem(word: str) -> str:
    return get_stem(normalize_word(word)[:MAX_WORD_LENGTH])


def _find_excerpt_start(text: str, position: int) -> int:
    """Return the start of a sentence, or else a line or a word, soon after a position. 0 stays 0."""
    if position <= 0:
        return 0
    for separator in (". ", "\n", " "):
        index = text.find(separator, position, position + EXCERPT_LEAD_LENGTH)
        if index >= 0:
            return index + len(separator)
    return position


# The text and filters of a search, read from the query string. Invalid values are ignored.

MAX_QUERY_LENGTH = 100


@dataclass(frozen=True)
class SearchParameters:
    """The text and filters of a search request.

    Attributes:
        text: The query as typed, cleaned and truncated.
        kinds: Slugs of result types.
        themes: Slugs of themes.
        audience: An Audience value, or an empty string.
        is_truncated: Whether the text was truncated.
    """

    text: str = ""
    kinds: tuple[str, ...] = ()
    themes: tuple[str, ...] = ()
    audience: str = ""
    is_truncated: bool = False

    @classmethod
    def from_query_string(cls, query: QueryDict) -> Self:
        """Build the parameters from the q, type, theme and public keys of a query string."""
        typed = clean_query_text(query.get("q", ""))
        known_kinds = registry.get_kinds()
        kinds = [get_chosen("Type", kind, known_kinds) for kind in query.getlist("type")]
        audience = get_chosen("Public", query.get("public"), [Audience.PATIENTS, Audience.PROFESSIONALS])
        return cls(
            text=typed[:MAX_QUERY_LENGTH].strip(),
            kinds=tuple(dict.fromkeys(filter(None, kinds))),
            themes=tuple(dict.fromkeys(theme for theme in query.getlist("theme") if theme)),
            audience=audience.value if audience else "",
            is_truncated=len(typed) > MAX_QUERY_LENGTH,
        )

    @cached_property
    def terms(self) -> list[str]:
        return get_search_terms(self.text)

    @property
    def is_filtered(self) -> bool:
        return bool(self.kinds or self.themes or self.audience)

    @property
    def is_empty(self) -> bool:
        return not (self.terms or self.is_filtered)


def clean_query_text(text: str) -> str:
    """Return the text on one line, in Unicode NFC, without unprintable characters."""
    text = normalize_text(text[: 10 * MAX_QUERY_LENGTH])
    return " ".join("".join(character if character.isprintable() else " " for character in text).split())
