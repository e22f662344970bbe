"""Execution of a search: reading the query, scoring the entries and counting the facets."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from cms.core.words import WORD_PATTERN, normalize_word, tokenize_text
from cms.site.pages.audiences import Audience
from cms.site.search import registry, spelling
from cms.site.search.scoring import EntrySummary, Match, find_matches, get_entry_summaries

if TYPE_CHECKING:
    from cms.site.search.views import SearchParameters


MAX_THEME_CHOICES = 15
MAX_MATCHES_FOR_SUGGESTION = 2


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
        sections: The number of the best passage of each of them, from 1, or 0 for the whole entry.
        matches_all_terms: Whether some entry has all the terms, whatever the filters.
        corrected_text: The corrected query text, if it had typos.
        suggestion: A "did you mean" alternative, offered when there are few results.
        unfiltered: The number of matches before the filters are applied.
    """

    parameters: SearchParameters
    interpretation: spelling.QueryInterpretation = field(default_factory=spelling.QueryInterpretation)
    ids: tuple[int, ...] = ()
    sections: Mapping[int, int] = field(default_factory=dict)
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


def run_search(parameters: SearchParameters, *, persons: bool = True) -> SearchResults:
    """Run a search. An entry need not have all the terms.

    A search with filters but no terms returns every entry that matches the filters, except people.

    Args:
        persons: Whether people may be among the results.
    """
    if parameters.is_empty:
        return SearchResults(parameters)
    entries = get_entry_summaries()
    if not (persons and parameters.terms):
        hidden = registry.get_person_kind_slugs()
        entries = {pk: entry for pk, entry in entries.items() if entry.kind not in hidden}
    if not parameters.terms:
        listed = sorted(entries.values(), key=_get_listing_rank)
        return _apply_facets(SearchResults(parameters), [Match(0, entry) for entry in listed])
    interpretation = spelling.interpret_query(parameters.text)
    corrections = interpretation.corrections
    matches = find_matches(interpretation, entries)
    complete = [match for match in matches if match.is_complete]
    may_be_mistyped = 0 < len(complete) <= MAX_MATCHES_FOR_SUGGESTION and not corrections
    typos = spelling.find_likely_typos(interpretation) if may_be_mistyped else {}
    results = SearchResults(
        parameters,
        interpretation,
        matches_all_terms=bool(complete),
        corrected_text=spelling.apply_corrections(parameters.text, corrections) if corrections else "",
        suggestion=spelling.apply_corrections(parameters.text, typos) if typos else "",
    )
    return _apply_facets(results, matches)


def _get_listing_rank(entry: EntrySummary) -> tuple[int, bool]:
    """Return the place of an entry when there are no words to score it by."""
    return registry.get_kinds()[entry.kind].order, bool(entry.notice)


def _apply_facets(results: SearchResults, ranked: list[Match]) -> SearchResults:
    """Keep the matches that pass all the filters, and count each facet over those that pass the others."""
    parameters = results.parameters
    rows = [match.entry for match in ranked]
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
        if matches_kind and matches_audience and row.themes:
            theme_counts.update(row.themes.keys())
        if matches_kind and matches_audience and matches_theme:
            matches.append(row)
    return replace(
        results,
        ids=tuple(row.pk for row in matches),
        sections={match.entry.pk: match.section for match in ranked},
        kinds=_kind_choices(parameters, kind_counts),
        audiences=_audience_choices(parameters, audience_counts),
        themes=_theme_choices(parameters, theme_counts, theme_names),
        unfiltered=len(rows),
    )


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
