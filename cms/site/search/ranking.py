"""Execution of a search: matching entries, ranking them and counting the facets."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import pairwise, product
from typing import TYPE_CHECKING, NamedTuple

from django.db.models.functions import Length
from wagtail.search.query import Or, SearchQuery

from cms.core.words import STOP_WORDS, WORD_PATTERN, normalize_word, tokenize_text
from cms.site.pages.audiences import Audience
from cms.site.search import registry, spelling
from cms.site.search.document_source import DOCUMENT_SEARCH_KIND
from cms.site.search.full_text import search_entries
from cms.site.search.models import SearchEntry
from cms.site.search.persons import exclude_persons

if TYPE_CHECKING:
    from cms.site.search.views import SearchParameters


#: The number of entries loaded for ranking and counting. A query that matches more is too broad to finish.
MAX_MATCHES = 2000
MAX_THEME_CHOICES = 15
MAX_MATCHES_FOR_SUGGESTION = 2
RANKING_COLUMNS = ("pk", "kind", "audience", "themes", "folded_title", "date", "notice", Length("words"))
#: A text of more characters than this (some five pages) holds most words, whatever its subject.
LONG_TEXT_LENGTH = 10_000


class RankingRow(NamedTuple):
    """The RANKING_COLUMNS of an entry."""

    pk: int
    kind: str
    audience: str
    themes: dict[str, str]
    folded_title: str
    day: date | None
    notice: str
    length: int


@dataclass(frozen=True)
class FacetChoice:
    """One value of a search filter, with its number of results."""

    value: str
    label: str
    count: int
    chosen: bool = False


@dataclass(frozen=True)
class SearchResults:
    """The outcome of a search.

    Attributes:
        parameters: The text and filters of the search (views.SearchParameters).
        interpretation: How the search terms were matched with the vocabulary.
        ids: The primary keys of the matching entries, best first.
        matches_all_terms: Whether every result contains all the terms.
        corrected_text: The corrected query text, if it had typos.
        suggestion: A "did you mean" alternative, offered when there are few results.
        unfiltered: The number of matches before the filters are applied, at most MAX_MATCHES.
    """

    parameters: SearchParameters
    interpretation: spelling.QueryInterpretation = field(default_factory=spelling.QueryInterpretation)
    ids: tuple = ()
    kinds: tuple[FacetChoice, ...] = ()
    audiences: tuple[FacetChoice, ...] = ()
    themes: tuple[FacetChoice, ...] = ()
    matches_all_terms: bool = True
    corrected_text: str = ""
    suggestion: str = ""
    unfiltered: int = 0

    @property
    def total(self) -> int:
        return len(self.ids)

    @property
    def unknown(self) -> list[str]:
        """The terms that no entry contains, as they were typed."""
        typed = {normalize_word(word): word for word in WORD_PATTERN.findall(self.parameters.text)}
        return [typed.get(term, term) for term in self.interpretation.unknown]

    @property
    def has_failed(self) -> bool:
        """Whether no entry has all the terms, whatever the filters."""
        return bool(self.parameters.terms) and not (self.unfiltered and self.matches_all_terms)

    @property
    def is_capped(self) -> bool:
        return self.unfiltered >= MAX_MATCHES


def run_search(parameters: SearchParameters, *, persons: bool = True) -> SearchResults:
    """Run a search. If no entry contains all the terms, entries with any of them are returned.

    A search with filters but no terms returns every entry that matches the filters, except people.

    Args:
        persons: Whether people may be among the results.
    """
    if parameters.is_empty:
        return SearchResults(parameters)
    if not parameters.terms:
        return _apply_facets(SearchResults(parameters), _fetch_rows(None, include_persons=False))
    interpretation = spelling.interpret_terms(parameters.terms)
    rows = _fetch_rows(interpretation.query(), include_persons=persons) if interpretation.groups else []
    rows = _drop_loose_matches(rows, interpretation) or rows
    matches_all_terms = not interpretation.unknown
    if not rows and len(interpretation.groups) > 1:
        rows = _fetch_rows(interpretation.query(Or), include_persons=persons)
        matches_all_terms = False
    results = SearchResults(
        parameters,
        interpretation,
        matches_all_terms=matches_all_terms,
        corrected_text=interpretation.correct_text(parameters.text) if interpretation.is_corrected else "",
        suggestion=_get_spelling_suggestion(parameters, interpretation, rows),
    )
    return _apply_facets(results, rows)


def _drop_loose_matches(
    rows: list[RankingRow], interpretation: spelling.QueryInterpretation
) -> list[RankingRow]:
    """Remove the rows that match through a one-way synonym which their title does not have.

    « pancréas » leads to « Cancers digestifs », but not to every text that has the word « digestif ».
    """
    loose = [group for group in interpretation.groups if not all(group.synonyms.values())]
    if not (rows and loose):
        return rows
    exact = set(search_entries(interpretation.query(exact=True)).order_by().values_list("pk", flat=True))
    return [
        row
        for row in rows
        if row.pk in exact or any(group.get_score(row.folded_title.split()) for group in loose)
    ]


def _get_spelling_suggestion(
    parameters: SearchParameters, interpretation: spelling.QueryInterpretation, rows: list[RankingRow]
) -> str:
    if not 0 < len(rows) <= MAX_MATCHES_FOR_SUGGESTION or interpretation.is_corrected:
        return ""
    corrections = spelling.find_likely_typos(interpretation)
    return spelling.apply_corrections(parameters.text, corrections) if corrections else ""


def _fetch_rows(query: SearchQuery | None, *, include_persons: bool) -> list[RankingRow]:
    """Return the RANKING_COLUMNS of the matching entries (all entries without a query)."""
    entries = SearchEntry.objects.order_by("-pk") if query is None else search_entries(query)
    if not include_persons:
        entries = exclude_persons(entries)
    return [RankingRow(*values) for values in entries.values_list(*RANKING_COLUMNS)[:MAX_MATCHES]]


def _apply_facets(results: SearchResults, rows: list[RankingRow]) -> SearchResults:
    """Rank the rows that pass all the filters, and count each facet over those that pass the other ones."""
    parameters = results.parameters
    theme_names = {slug: name for row in rows for slug, name in row.themes.items()}
    audiences = Audience(parameters.audience).includes if parameters.audience else None
    matches = []
    kind_counts: Counter[str] = Counter()
    audience_counts: Counter[str] = Counter()
    theme_counts: Counter[str] = Counter()
    for row in rows:
        matches_kind = not parameters.kinds or row.kind in parameters.kinds
        matches_audience = audiences is None or row.audience in audiences
        matches_theme = not parameters.themes or not row.themes.keys().isdisjoint(parameters.themes)
        if matches_audience and matches_theme:
            kind_counts[row.kind] += 1
        if matches_kind and matches_theme:
            audience_counts[row.audience] += 1
        if matches_kind and matches_audience:
            theme_counts.update(row.themes.keys())
        if matches_kind and matches_audience and matches_theme:
            matches.append(row)
    matches.sort(key=_make_sort_key(results.interpretation))
    return replace(
        results,
        ids=tuple(row.pk for row in matches),
        kinds=_kind_choices(parameters, kind_counts),
        audiences=_audience_choices(parameters, audience_counts),
        themes=_theme_choices(parameters, theme_counts, theme_names),
        unfiltered=len(rows),
    )


def _make_sort_key(interpretation: spelling.QueryInterpretation) -> Callable[[RankingRow], tuple]:
    """Return the sort key that ranks rows.

    Featured types come first and archives last. The other criteria are, in order: terms in the title, a title
    with no other words, optional terms in the title, terms that follow each other in the title, not a file or
    a long text unless its title matches, the order of the result types, no notice (« Retiré »), not only for
    professionals, then the latest date if the title matches, and a title that starts with a term. Ties keep
    the order of relevance from the database.
    """
    kinds = registry.get_kinds()
    groups = interpretation.groups
    kind_order = {slug: rank for rank, slug in enumerate(kinds)}
    featured = {slug for slug, kind in kinds.items() if kind.is_featured}
    archives = {slug for slug, kind in kinds.items() if kind.is_archive}
    expected_words = interpretation.words | spelling.OPTIONAL_WORDS
    word_pairs = {pair for left, right in pairwise(groups) for pair in product(left.words, right.words)}

    def rank(row: RankingRow) -> tuple:
        words = [word for word in row.folded_title.split() if word not in STOP_WORDS]
        title_words = set(words)
        scores = [group.get_score(title_words) for group in groups]
        title_matches = any(scores)
        is_featured = row.kind in featured and all(scores)
        has_exact_title = title_matches and title_words <= expected_words
        has_optional_term = title_matches and not title_words.isdisjoint(interpretation.optional)
        has_adjacent_terms = not word_pairs.isdisjoint(pairwise(words))
        is_long = row.kind == DOCUMENT_SEARCH_KIND.slug or row.length > LONG_TEXT_LENGTH
        recency = (row.day or date.min).toordinal() if title_matches else 0
        starts_with_term = not interpretation.words.isdisjoint(words[:1])
        # False sorts before True.
        return (
            not is_featured,
            row.kind in archives,
            -sum(scores),
            not has_exact_title,
            not has_optional_term,
            not has_adjacent_terms,
            is_long and not title_matches,
            kind_order.get(row.kind, len(kind_order)),
            bool(row.notice),
            row.audience == Audience.PROFESSIONALS,
            -recency,
            not starts_with_term,
        )

    return rank


def _kind_choices(parameters: SearchParameters, counts: Counter[str]) -> tuple[FacetChoice, ...]:
    return tuple(
        FacetChoice(slug, kind.label, counts[slug], slug in parameters.kinds)
        for slug, kind in registry.get_kinds().items()
        if counts[slug] or slug in parameters.kinds
    )


def _audience_choices(parameters: SearchParameters, counts: Counter[str]) -> tuple[FacetChoice, ...]:
    """Return the audience facet, or nothing if no audience is selected and all results are for everyone."""
    if not parameters.audience and set(counts) <= {Audience.EVERYONE}:
        return ()
    choices = [FacetChoice("", "Tous", sum(counts.values()), not parameters.audience)]
    for audience in (Audience.PATIENTS, Audience.PROFESSIONALS):
        count = sum(counts[included] for included in audience.includes)
        choices.append(FacetChoice(audience.value, audience.label, count, audience == parameters.audience))
    return tuple(choices)


def _theme_choices(
    parameters: SearchParameters, counts: Counter[str], names: Mapping[str, str]
) -> tuple[FacetChoice, ...]:
    """Return the most frequent themes and the selected ones, in alphabetical order."""
    common = {slug for slug, _ in counts.most_common(MAX_THEME_CHOICES)}
    return tuple(
        FacetChoice(slug, name, counts[slug], slug in parameters.themes)
        for slug, name in sorted(names.items(), key=lambda pair: tokenize_text(pair[1]))
        if slug in common or slug in parameters.themes
    )
