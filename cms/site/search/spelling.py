"""The reading of a query: the stems to look for, after spelling correction, completion and synonyms."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple

from cms.core import shared_cache
from cms.core.words import (
    WORD_PATTERN,
    find_closest_word,
    get_max_edit_distance,
    is_vocabulary_word,
    normalize_word,
    tokenize_text,
)
from cms.site.search import vocabulary
from cms.site.search.french_words import find_base, find_headword, is_french_word, split_elision
from cms.site.search.models import SearchSettings
from cms.site.search.postings import PostingList, read_postings
from cms.site.search.stemming import MINOR_WORDS, STOP_WORDS, get_sound, get_stem
from cms.site.search.synonyms import SynonymTable, get_lay_terms, parse_table

#: Further words of a query are ignored.
MAX_TERMS = 12
MAX_SYNONYMS_PER_TERM = 20
#: Fewer letters start some word by chance: « rin » is rather « rein » than « rinçage ».
MIN_TRUSTED_PREFIX_LENGTH = 4
#: A shorter sound is one typo away from too many others.
MIN_MISTYPED_SOUND_LENGTH = 6
#: A word in at most this many entries may be a typo for a similar word that is this many times more frequent.
MAX_RARE_WORD_ENTRIES = 2
MIN_FREQUENCY_RATIO = 10
#: People who speak of themselves or of their family are rarely looking for a professionals' text.
FIRST_PERSON_WORDS = frozenset({"je", "j", "me", "m", "moi", "mon", "ma", "mes"})
PROFESSIONAL_WORDS = frozenset(
    {"patient", "patiente", "patients", "patientes", "etablissement", "dpc", "rcp"}
)


class Variant(NamedTuple):
    """Stems that stand for a term when they are together, and whether they mean exactly the same."""

    stems: tuple[str, ...]
    is_equivalent: bool = True


@dataclass(frozen=True)
class Term:
    """A normalized word of a query.

    Attributes:
        variants: Its stem, completions and synonyms that are in the index.
        is_minor: Whether it counts less, and a result is complete without it.
    """

    word: str
    variants: tuple[Variant, ...]
    is_minor: bool


@dataclass(frozen=True)
class QueryInterpretation:
    """The terms of a search, matched with the index.

    Attributes:
        terms: The terms that some entry may have.
        unknown: The words that no entry has, even approximately, except minor ones.
        corrections: The right spelling of each mistyped word.
        postings: The postings of the terms' stems.
        is_personal: Whether the query reads like a patient's or a relative's sentence.
    """

    terms: tuple[Term, ...] = ()
    unknown: tuple[str, ...] = ()
    corrections: Mapping[str, str] = field(default_factory=dict)
    postings: Mapping[str, PostingList] = field(default_factory=dict)
    is_personal: bool = False

    @cached_property
    def stems(self) -> frozenset[str]:
        return frozenset(stem for term in self.terms for variant in term.variants for stem in variant.stems)

    @cached_property
    def equivalent_stems(self) -> frozenset[str]:
        variants = (variant for term in self.terms for variant in term.variants if variant.is_equivalent)
        return frozenset(stem for variant in variants for stem in variant.stems)

    @cached_property
    def rarest_stems(self) -> frozenset[str]:
        """The stem that occurs in the fewest entries, if any: that of « rodez » in « aide rodez »."""
        stems = [term.variants[0].stems[0] for term in self.terms if not term.is_minor]
        return frozenset(sorted(stems, key=lambda stem: len(self.postings[stem]))[:1])


def apply_corrections(text: str, corrections: Mapping[str, str]) -> str:
    """Replace each word of a text whose normalized form is a key of corrections."""
    return WORD_PATTERN.sub(lambda match: corrections.get(normalize_word(match[0]), match[0]), text)


def interpret_query(text: str) -> QueryInterpretation:
    """Match the words of a query with the synonyms and the index."""
    all_words = list(dict.fromkeys(part for word in tokenize_text(text) for part in split_elision(word)))
    words, minor_words = _select_words(all_words)
    is_personal = not FIRST_PERSON_WORDS.isdisjoint(all_words) and PROFESSIONAL_WORDS.isdisjoint(all_words)
    tables = [parse_table(shared_cache.cached("search.synonyms", SearchSettings.get_synonym_table))]
    tables.append(get_lay_terms())
    stems = {word: get_stem(word) for word in words}
    typed_stems = list(stems.values())
    synonyms = [synonym for table in tables for _, synonym in table.find(typed_stems)]
    read_stems = {*typed_stems, *(stem for synonym in synonyms for stem in synonym.found)}
    postings = read_postings(read_stems)
    variants: dict[str, list[Variant]] = {word: [] for word in words}
    corrections = {}
    for word in words:
        is_known = stems[word] in postings or any(stems[word] in table.stems for table in tables)
        if is_known or word in minor_words or not is_vocabulary_word(word):
            continue
        headword = find_headword(word)
        # In a sentence, a French word is whole: « à plat » is not the start of « plateforme ».
        completions = [] if headword and is_personal else vocabulary.get_completions(word)
        may_be_mistyped = not headword and (not completions or len(word) < MIN_TRUSTED_PREFIX_LENGTH)
        correction = _find_correction(word, tables) if may_be_mistyped else None
        if correction:
            corrections[word] = correction
        else:
            variants[word] += [Variant((get_stem(other),), not headword) for other in completions]
            if base := find_base(word):
                variants[word].append(Variant((get_stem(base),), is_equivalent=False))
        stems[word] = get_stem(normalize_word(correction or headword or word))
    for table in tables:
        for position, synonym in table.find(list(stems.values())):
            variants[words[position]].append(Variant(synonym.found, synonym.is_equivalent))
    wanted = {stem for found in variants.values() for variant in found for stem in variant.stems}
    # This second read is empty, and makes no query, unless the site lacks a word.
    postings |= read_postings({*wanted, *stems.values()} - read_stems)
    terms = []
    unknown = []
    for word in words:
        candidates = dict.fromkeys([Variant((stems[word],)), *variants[word]])
        indexed = [variant for variant in candidates if all(stem in postings for stem in variant.stems)]
        is_minor = word in minor_words or _is_minor_typo(corrections.get(word, ""), words)
        if indexed:
            terms.append(Term(word, tuple(indexed[:MAX_SYNONYMS_PER_TERM]), is_minor))
        elif not is_minor:
            unknown.append(word)
    return QueryInterpretation(tuple(terms), tuple(unknown), corrections, postings, is_personal)


def _select_words(words: list[str]) -> tuple[list[str], frozenset[str]]:
    """Return the words to search for, and the minor ones. « Qui sommes-nous ? » keeps its stop words."""
    significant = [word for word in words if word not in STOP_WORDS][:MAX_TERMS]
    if not MINOR_WORDS.issuperset(significant):
        return significant, MINOR_WORDS
    return words[:MAX_TERMS], STOP_WORDS if significant else frozenset()


def _is_minor_typo(correction: str, words: Sequence[str]) -> bool:
    """Return whether a word was corrected to a minor one, as in « canser du sein », and is not alone."""
    others = [word for word in words if word not in MINOR_WORDS and word not in STOP_WORDS]
    return normalize_word(correction) in MINOR_WORDS and len(others) > 1


def _find_correction(word: str, tables: Sequence[SynonymTable]) -> str | None:
    """Return the word of the site or of the synonyms that sounds the same, or else the closest one."""
    sound = get_sound(word)
    rows = vocabulary.find_similar_words(word)
    spellings = {other: display for table in tables for other, display in table.spellings.items()}
    counts = dict.fromkeys(spellings, 0) | {row.word: row.entry_count for row in rows}
    spellings |= {row.word: row.display for row in rows}
    sounds = {other: key for table in tables for other, key in table.sounds.items()}
    sounds |= {row.word: row.sound for row in rows}
    by_sound = {sounds[other]: other for other in sorted(counts, key=counts.__getitem__)}
    closest = by_sound.get(sound) or find_closest_word(word, counts)
    if not closest and len(sound) >= MIN_MISTYPED_SOUND_LENGTH:  # It is spelled by ear, and has a typo too.
        close_sound = find_closest_word(sound, {key: counts[other] for key, other in by_sound.items()})
        closest = by_sound.get(close_sound or "")
    if closest and not get_max_edit_distance(word) and closest[0] + closest[-1] != word[0] + word[-1]:
        return None  # Three letters are more often an abbreviation than a word spelled by ear.
    return spellings[closest] if closest else None


def find_likely_typos(interpretation: QueryInterpretation) -> dict[str, str]:
    """Map each rare term to a similar word that is much more frequent, if there is one."""
    corrections = {}
    for term in interpretation.terms:
        entry_count = len(interpretation.postings.get(get_stem(term.word), ()))
        is_rare = 0 < entry_count <= MAX_RARE_WORD_ENTRIES
        if is_rare and get_max_edit_distance(term.word) and not is_french_word(term.word):
            found = vocabulary.find_similar_words(term.word, min_entries=MIN_FREQUENCY_RATIO * entry_count)
            rows = {row.word: row for row in found}
            if word := find_closest_word(term.word, {row.word: row.entry_count for row in found}):
                corrections[term.word] = rows[word].display
    return corrections
