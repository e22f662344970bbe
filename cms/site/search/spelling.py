"""Matching of search terms with the site's vocabulary: inflections, synonyms, prefixes and typos."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING

from wagtail.search.query import And, Or, PlainText, SearchQuery

from cms.core.words import (
    find_closest_word,
    get_inflected_forms,
    get_max_edit_distance,
    normalize_word,
)
from cms.site.search import vocabulary
from cms.site.search.french_words import is_french_word
from cms.site.search.synonyms import get_synonyms

if TYPE_CHECKING:
    from cms.site.search.models import SearchWord


#: A word in at most this many entries may be a typo for a similar word that is this many times more frequent.
MAX_RARE_WORD_ENTRIES, MIN_FREQUENCY_RATIO = 2, 10


@dataclass(frozen=True)
class TermExpansion:
    """The indexed words that match one search term.

    Attributes:
        words: The term's inflected forms, completions or corrections.
        synonyms: Its synonyms.
        corrected: The site's spelling of the term, if it was mistyped.
    """

    term: str
    words: tuple[str, ...]
    synonyms: tuple[str, ...] = ()
    corrected: str = ""

    @property
    def query(self) -> SearchQuery:
        words = [PlainText(word) for word in (*self.words, *self.synonyms)]
        return words[0] if len(words) == 1 else Or(words)


@dataclass(frozen=True)
class QueryInterpretation:
    """The terms of a search, matched with the vocabulary.

    Attributes:
        groups: The expansion of each term that is searched for.
        unknown: The terms that match no indexed word, even approximately.
        known_words: The SearchWord of each inflected form and synonym that is in the vocabulary, by word.
    """

    groups: tuple[TermExpansion, ...] = ()
    unknown: tuple[str, ...] = ()
    known_words: dict = field(default_factory=dict, compare=False)

    @property
    def is_corrected(self) -> bool:
        return any(group.corrected for group in self.groups)

    def query(self, operator: type[And] | type[Or] = And) -> SearchQuery:
        queries = [group.query for group in self.groups]
        return queries[0] if len(queries) == 1 else operator(queries)

    @cached_property
    def words(self) -> frozenset[str]:
        return frozenset(word for group in self.groups for word in (*group.words, *group.synonyms))

    @cached_property
    def rarest_words(self) -> frozenset[str]:
        """The words of the term that occurs in the fewest entries: « rodez » in « aide rodez »."""

        def entries(group):
            return sum(self.known_words[word].entry_count for word in group.words if word in self.known_words)

        return frozenset(min(self.groups, key=entries).words) if self.groups else frozenset()

    def correct_text(self, text: str) -> str:
        """Return the text with its mistyped words corrected."""
        corrected = {group.term: group.corrected for group in self.groups if group.corrected}
        return apply_corrections(text, corrected)


def apply_corrections(text: str, corrections: Mapping[str, str]) -> str:
    """Replace each word of a text whose normalized form is a key of corrections."""
    return vocabulary.WORD_PATTERN.sub(
        lambda match: corrections.get(normalize_word(match[0]), match[0]), text
    )


def interpret_terms(terms: Sequence[str]) -> QueryInterpretation:
    """Match normalized terms with the vocabulary, in one query, or two if a term is unknown."""
    variants = {term: get_inflected_forms(term) for term in terms}
    synonyms = {term: get_synonyms(words) for term, words in variants.items()}
    known = vocabulary.get_known_words(
        {word for words in (*variants.values(), *synonyms.values()) for word in words}
    )
    present, synonyms = (
        {term: tuple(word for word in words if word in known) for term, words in words_by_term.items()}
        for words_by_term in (variants, synonyms)
    )
    # Short words and numbers are not in the vocabulary, so they are searched for unchanged.
    for term, words in present.items():
        if not words and not vocabulary.is_vocabulary_word(term):
            present[term] = (term,)
    missing = [term for term, words in present.items() if not words and not synonyms[term]]
    similar_words = vocabulary.find_similar_words(missing) if missing else {}
    groups, unknown = [], []
    for term in terms:
        group = (
            _complete_or_correct(term, similar_words)
            if term in missing
            else TermExpansion(term, present[term], synonyms[term])
        )
        if group:
            groups.append(group)
        else:
            unknown.append(term)
    return QueryInterpretation(tuple(groups), tuple(unknown), known)


def _complete_or_correct(term: str, candidates: Mapping[str, SearchWord]) -> TermExpansion | None:
    """Expand an unknown term to its completions, or else correct it unless it is a real French word."""
    completions = vocabulary.get_completions(term, candidates)
    if completions:
        return TermExpansion(term, tuple(row.word for row in completions))
    if is_french_word(term):
        return None
    word = find_closest_word(term, {row.word: row.entry_count for row in candidates.values()})
    if word is None:
        return None
    group = tuple(variant for variant in get_inflected_forms(word) if variant in candidates)
    return TermExpansion(term, group or (word,), corrected=candidates[word].display)


def find_likely_typos(interpretation: QueryInterpretation) -> dict[str, str]:
    """Map each rare term to a similar word that is much more frequent, if there is one."""
    rare = {
        group.term: interpretation.known_words[group.term].entry_count
        for group in interpretation.groups
        if group.term in interpretation.known_words
        and interpretation.known_words[group.term].entry_count <= MAX_RARE_WORD_ENTRIES
        and get_max_edit_distance(group.term)
        and not is_french_word(group.term)
    }
    if not rare:
        return {}
    similar_words = vocabulary.find_similar_words(rare)
    corrections = {}
    for term, entry_count in rare.items():
        others = set(similar_words) - set(get_inflected_forms(term))
        common = {
            word: similar_words[word].entry_count
            for word in others
            if similar_words[word].entry_count >= MIN_FREQUENCY_RATIO * entry_count
        }
        word = find_closest_word(term, common)
        if word:
            corrections[term] = similar_words[word].display
    return corrections
