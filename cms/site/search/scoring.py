"""The scores of the entries for a query. They are computed here, so every database gives the same ones."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping
from datetime import date
from typing import NamedTuple

from django.utils import timezone

from cms.core import shared_cache
from cms.site.pages.audiences import Audience
from cms.site.search import registry, relevance
from cms.site.search.models import SearchEntry
from cms.site.search.relevance import Posting, decode_posting
from cms.site.search.spelling import QueryInterpretation, Term, Variant
from cms.site.search.stemming import MINOR_WORDS, STOP_WORDS, get_stem

#: What a minor word and a one-way synonym are worth, beside the word itself.
MINOR_TERM_WEIGHT = 0.25
RELATED_WEIGHT = 0.7
#: What is added to the score of an entry whose title has no other word than those of the query.
TITLE_BONUS = 0.5
#: The factor of an entry that lacks a term. It spares sentences, where not every word is meant to be found.
INCOMPLETE_FACTOR = 0.7
#: The factors of an entry with a notice (« Retiré »), and of a very old one. Half is lost in a year.
NOTICE_FACTOR = 0.7
OLD_FACTOR = 0.85
#: The factors of a professionals' text, for any query and for a patient's sentence.
PROFESSIONAL_FACTOR = 0.95
PROFESSIONAL_FACTOR_IF_PERSONAL = 0.65
#: The factor by which each result lowers the next ones of its kind, and of its directory.
REPEAT_FACTOR = 0.93
DIRECTORY_REPEAT_FACTOR = 0.75
#: Results that lack a term are only shown if they reach this share of the best score, and up to this number.
MIN_PARTIAL_SHARE = 0.3
MAX_PARTIAL_MATCHES = 20
#: The number of such entries that are scored, starting with those that have the most important terms.
MAX_PARTIAL_CANDIDATES = 200


class EntrySummary(NamedTuple):
    """What ranking, facets and suggestions need to know of a SearchEntry."""

    pk: int
    kind: str
    audience: str
    themes: dict[str, str]
    day: date | None
    notice: str
    folded_title: str
    title_stems: frozenset[str]


class Match(NamedTuple):
    """An entry that answers a query.

    Attributes:
        section: The number of its best passage, from 1, or 0 if the whole entry is the answer.
        is_complete: Whether its title, its keywords and that passage have every term but the minor ones.
        is_exact: Whether it is complete without the help of a one-way synonym.
    """

    score: float
    entry: EntrySummary
    section: int = 0
    is_complete: bool = True
    is_exact: bool = True


class Hit(NamedTuple):
    """The variant of a term that is worth the most in an entry."""

    value: float
    weight: float
    posting: Posting
    variant: Variant


class WeightedTerm(NamedTuple):
    """A term, its BM25 weight, the entries that have it, and the same for each of its variants."""

    term: Term
    weight: float
    ids: set[int]
    variants: list[tuple[Variant, float, set[int]]]


def get_entry_summaries() -> dict[int, EntrySummary]:
    """Return all the entries by primary key, newest first. Each process keeps them until one changes."""
    return shared_cache.cached("search.entries", _read_summaries, copy=False)


def _read_summaries() -> dict[int, EntrySummary]:
    columns = ("pk", "kind", "audience", "themes", "date", "notice", "folded_title")
    summaries = {}
    entries = SearchEntry.objects.filter(kind__in=registry.get_kinds()).order_by("-pk")
    for pk, kind, audience, themes, day, notice, title in entries.values_list(*columns):
        words = set(title.split()) - STOP_WORDS
        title_stems = frozenset(map(get_stem, words - MINOR_WORDS or words))
        summaries[pk] = EntrySummary(pk, kind, audience, themes, day, notice, title, title_stems)
    return summaries


def find_matches(query: QueryInterpretation, entries: Mapping[int, EntrySummary]) -> list[Match]:
    """Return, best first, the entries that have every term, and the best of those that have some."""
    terms = [_weigh_term(term, query, len(entries)) for term in query.terms]
    terms.sort(key=lambda term: -term.weight)
    today = timezone.localdate()
    kinds = registry.get_kinds()
    matches = []
    for pk in _select_candidates(terms, entries):
        entry = entries[pk]
        factor = kinds[entry.kind].weight * _get_entry_factor(entry, query, today)
        if match := _score_entry(entry, terms, query, factor):
            matches.append(match)
    return _spread_kinds(_drop_weak_matches(_sort(matches)))


def _weigh_term(term: Term, query: QueryInterpretation, total: int) -> WeightedTerm:
    """Weigh a term by its rarity. A synonym is never worth more than the word that was typed."""
    ids_by_variant = {
        variant: set.intersection(*(set(query.postings[stem]) for stem in variant.stems))
        for variant in term.variants
    }
    exact_ids = set[int]().union(*(ids for variant, ids in ids_by_variant.items() if variant.is_equivalent))
    importance = MINOR_TERM_WEIGHT if term.is_minor else 1
    variants = []
    for variant, ids in ids_by_variant.items():
        weight = importance * relevance.get_rarity(max(len(ids), len(exact_ids)), total)
        if ids:
            variants.append((variant, weight if variant.is_equivalent else RELATED_WEIGHT * weight, ids))
    term_weight = max((weight for _, weight, _ in variants), default=0)
    return WeightedTerm(term, term_weight, set[int]().union(*ids_by_variant.values()), variants)


def _select_candidates(terms: list[WeightedTerm], entries: Mapping[int, EntrySummary]) -> set[int]:
    """Return the entries that have every main term somewhere, and the most promising of the others."""
    main_terms = [term for term in terms if not term.term.is_minor]
    if not main_terms:
        return set()
    complete = set(entries).intersection(*(term.ids for term in main_terms))
    kinds = registry.get_kinds()
    promise: dict[int, float] = {}
    for term in main_terms:
        for pk in (term.ids - complete) & entries.keys():
            promise[pk] = promise.get(pk, 0) + term.weight
    stems = {stem for term in main_terms for variant in term.term.variants for stem in variant.stems}
    for pk in promise:
        entry = entries[pk]
        promise[pk] *= kinds[entry.kind].weight * (1 if stems.isdisjoint(entry.title_stems) else 2)
    return complete.union(sorted(sorted(promise), key=promise.__getitem__)[-MAX_PARTIAL_CANDIDATES:])


def _find_hit(pk: int, term: WeightedTerm, query: QueryInterpretation) -> Hit | None:
    best: Hit | None = None
    for variant, weight, ids in term.variants:
        if pk in ids:
            posting = decode_posting(query.postings[variant.stems[0]][pk])
            for stem in variant.stems[1:]:
                posting = relevance.intersect_postings(posting, decode_posting(query.postings[stem][pk]))
            value = weight * relevance.saturate(posting.overall + posting.peak)
            if best is None or value > best.value:
                best = Hit(value, weight, posting, variant)
    return best


def _score_entry(
    entry: EntrySummary, terms: list[WeightedTerm], query: QueryInterpretation, factor: float
) -> Match | None:
    """Return the BM25 score of an entry's best section, lowered by the share of the query that it lacks."""
    hits = [_find_hit(entry.pk, term, query) for term in terms]
    section = relevance.choose_section([hit.posting for hit in hits if hit])
    score = 0.0
    found_weight = 0.0
    total_weight = 0.0
    is_complete = not query.unknown
    is_exact = True
    is_in_title = True
    for term, hit in zip(terms, hits, strict=True):
        frequency = relevance.get_frequency(hit.posting, section) if hit else 0
        total_weight += term.weight
        if hit and frequency:
            score += hit.weight * relevance.saturate(frequency)
            found_weight += term.weight
        if term.term.is_minor:
            continue
        if hit and frequency:
            is_exact = is_exact and _has_equivalent(entry.pk, term, hit)
            is_in_title = is_in_title and entry.title_stems.issuperset(hit.variant.stems)
        else:
            is_complete = False
            is_exact = False
    if not score:
        return None
    if not (is_complete or query.is_personal):
        score *= INCOMPLETE_FACTOR
    score *= factor * _get_title_factor(entry, query) * (1 + found_weight / total_weight) / 2
    number = 0 if is_in_title else max(0, section.bit_length() - 1)
    return Match(score, entry, number, is_complete, is_exact)


def _get_title_factor(entry: EntrySummary, query: QueryInterpretation) -> float:
    """Return the bonus for the share of the title that the query covers. One-way synonyms count half."""
    if entry.title_stems.isdisjoint(query.stems):
        return 1
    covered = len(entry.title_stems & query.stems) + len(entry.title_stems & query.equivalent_stems)
    return 1 + TITLE_BONUS * covered / (2 * len(entry.title_stems))


def _has_equivalent(pk: int, term: WeightedTerm, hit: Hit) -> bool:
    if hit.variant.is_equivalent:
        return True
    return any(variant.is_equivalent and pk in ids for variant, _, ids in term.variants)


def _get_entry_factor(entry: EntrySummary, query: QueryInterpretation, today: date) -> float:
    """Return how much an entry's status, audience and age lower its score."""
    factor = NOTICE_FACTOR if entry.notice else 1.0
    if entry.audience == Audience.PROFESSIONALS:
        factor *= PROFESSIONAL_FACTOR_IF_PERSONAL if query.is_personal else PROFESSIONAL_FACTOR
    if entry.day and entry.day < today:
        years = (today - entry.day).days / 365
        factor *= OLD_FACTOR + (1 - OLD_FACTOR) / (1 + years)
    return factor


def _sort(matches: Collection[Match]) -> list[Match]:
    """Sort by score. Ties go to the first kind, then to the latest entry."""
    kinds = registry.get_kinds()
    return sorted(matches, key=lambda match: (-match.score, kinds[match.entry.kind].order, -match.entry.pk))


def _drop_weak_matches(matches: list[Match]) -> list[Match]:
    """Keep the exact matches of a sorted list, and the others that are not far behind the best."""
    exact = [match for match in matches if match.is_exact]
    close = [
        match
        for match in matches
        if not match.is_exact and match.score >= MIN_PARTIAL_SHARE * matches[0].score
    ]
    complete = [match for match in close if match.is_complete]
    partial = _spread_kinds([match for match in close if not match.is_complete])[:MAX_PARTIAL_MATCHES]
    kept = {match.entry.pk for match in (*exact, *complete, *partial)}
    return [match for match in matches if match.entry.pk in kept]


def _spread_kinds(matches: list[Match]) -> list[Match]:
    """Lower each result of a sorted list for those of its kind above it, so that other kinds have room."""
    kinds = registry.get_kinds()
    seen: Counter[str] = Counter()
    scores = {}
    for match in matches:
        kind = kinds[match.entry.kind]
        factor = DIRECTORY_REPEAT_FACTOR if kind.is_directory else REPEAT_FACTOR
        scores[match.entry.pk] = match.score * factor ** seen[kind.slug]
        seen[kind.slug] += 1
    return sorted(matches, key=lambda match: -scores[match.entry.pk])
