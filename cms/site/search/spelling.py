"""Matching of search terms with the site's vocabulary: inflections, synonyms, prefixes and typos."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from wagtail.search.query import And, Or, PlainText, SearchQuery

from cms.core import shared_cache
from cms.core.words import (
    find_closest_word,
    get_inflected_forms,
    get_max_edit_distance,
    normalize_word,
    tokenize_text,
)
from cms.site.search import vocabulary
from cms.site.search.french_words import is_french_word
from cms.site.search.models import SearchSettings, SearchWord
from cms.site.search.synonyms import Synonym, find_synonyms

#: A word in at most this many entries may be a typo for a similar word that is this many times more frequent.
MAX_RARE_WORD_ENTRIES = 2
MIN_FREQUENCY_RATIO = 10
#: These words do not narrow a search on a cancer site. Next to other terms, they only break ties.
OPTIONAL_WORDS = frozenset(
    tokenize_text("cancer cancers k tumeur tumeurs après chez près cherche trouver faire quoi quand combien")
)
MAX_SYNONYMS_PER_TERM = 20

#: The indexed forms of each word of an expression. An entry matches if it has one form of every word.
Expression = tuple[tuple[str, ...], ...]


@dataclass(frozen=True)
class TermExpansion:
    """The indexed words that match one search term.

    Attributes:
        words: The term's inflected forms, completions or corrections.
        synonyms: The expressions that may replace it, and whether each one means exactly the same.
        corrected: The site's spelling of the term, if it was mistyped.
    """

    term: str
    words: tuple[str, ...]
    synonyms: Mapping[Expression, bool] = field(default_factory=dict)
    corrected: str = ""

    def get_score(self, words: Collection[str]) -> int:
        """Return 2 if the words include the term or an equivalent, 1 for another synonym, and 0 otherwise."""
        if any(form in words for form in self.words):
            return 2
        score = 0
        for expression, is_equivalent in self.synonyms.items():
            if all(any(form in words for form in forms) for forms in expression):
                if is_equivalent:
                    return 2
                score = 1
        return score

    def query(self, *, exact: bool) -> SearchQuery:
        """Return the query for the term or its synonyms, without the one-way ones if `exact` is true."""
        alternatives: list[SearchQuery] = [PlainText(word) for word in self.words or [self.term]]
        for expression, is_equivalent in self.synonyms.items():
            if is_equivalent or not exact:
                terms = [_combine(Or, [PlainText(word) for word in forms]) for forms in expression]
                alternatives.append(_combine(And, terms))
        return _combine(Or, alternatives)


def _combine(operator: type[And] | type[Or], queries: list[SearchQuery]) -> SearchQuery:
    return queries[0] if len(queries) == 1 else operator(queries)


@dataclass(frozen=True)
class QueryInterpretation:
    """The terms of a search, matched with the vocabulary.

    Attributes:
        groups: The expansion of each term that is searched for.
        unknown: The terms that match no indexed word, even approximately.
        optional: The terms that an entry need not contain (OPTIONAL_WORDS).
        known_words: The SearchWord of each inflected form and synonym that is in the vocabulary, by word.
    """

    groups: tuple[TermExpansion, ...] = ()
    unknown: tuple[str, ...] = ()
    optional: frozenset[str] = frozenset()
    known_words: dict = field(default_factory=dict, compare=False)

    @property
    def is_corrected(self) -> bool:
        return any(group.corrected for group in self.groups)

    def query(self, operator: type[And] | type[Or] = And, *, exact: bool = False) -> SearchQuery:
        return _combine(operator, [group.query(exact=exact) for group in self.groups])

    @cached_property
    def words(self) -> frozenset[str]:
        expressions = (expression for group in self.groups for expression in ([group.words], *group.synonyms))
        return frozenset(word for expression in expressions for forms in expression for word in forms)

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


def find_site_synonyms(terms: Sequence[str]) -> Iterator[Synonym]:
    """Yield the synonyms that the site's table gives for normalized terms. It is only read when needed."""
    if terms:
        table = shared_cache.cached("search.synonyms", SearchSettings.get_synonym_table)
        yield from find_synonyms(terms, table)


def interpret_terms(terms: Sequence[str]) -> QueryInterpretation:
    """Match normalized terms with the synonym table and the vocabulary."""
    rules = tuple(find_site_synonyms(terms))
    optional = frozenset() if OPTIONAL_WORDS.issuperset(terms) else OPTIONAL_WORDS.intersection(terms)
    terms = [term for term in terms if term not in optional]
    words = {*terms, *(word for rule in rules for word in rule.found)}
    known = vocabulary.get_known_words({form for word in words for form in get_inflected_forms(word)})
    present = {word: _get_indexed_forms(word, known) for word in words}
    synonyms: dict[str, dict[Expression, bool]] = {term: {} for term in terms}
    for rule in rules:
        expression = tuple(present[word] for word in rule.found)
        for term in rule.typed:
            if all(expression) and term in synonyms and len(synonyms[term]) < MAX_SYNONYMS_PER_TERM:
                synonyms[term][expression] = rule.is_equivalent or synonyms[term].get(expression, False)
    missing = [term for term in terms if not present[term] and not synonyms[term]]
    similar_words = vocabulary.find_similar_words(missing) if missing else {}
    groups = []
    unknown = []
    for term in terms:
        if term in missing:
            group = _complete_or_correct(term, similar_words)
        else:
            group = TermExpansion(term, present[term], synonyms[term])
        if group:
            groups.append(group)
        else:
            unknown.append(term)
    return QueryInterpretation(tuple(groups), tuple(unknown), optional, known)


def _get_indexed_forms(word: str, known: Mapping[str, SearchWord]) -> tuple[str, ...]:
    """Return the inflected forms of a word that the vocabulary has. It has no short words or numbers."""
    forms = tuple(form for form in get_inflected_forms(word) if form in known)
    return forms if forms or vocabulary.is_vocabulary_word(word) else (word,)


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
