"""Pure functions of relevance: BM25F, which is BM25 over weighted fields, applied to a text's best section.

Lengths are compared with fixed ones instead of the site's averages. What is stored for an entry thus never
depends on the other entries.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from math import log
from typing import NamedTuple

#: BM25's k1: the higher it is, the more a repeated word or a weighted field adds.
SATURATION = 2.0
#: BM25's b: how much the length of a field dilutes its words.
LENGTH_EFFECT = 0.5
#: The usual numbers of words of a title and of a section, stop words excluded.
TITLE_LENGTH = 3
SECTION_LENGTH = 60
#: What a word is worth in each field, in mentions in a text of the usual length.
TITLE_WEIGHT = 8.0
KEYWORD_WEIGHT = 3.0
HEADING_WEIGHT = 3.0
LABEL_WEIGHT = 1.0
#: However often a text repeats a word, it is worth less than in a title.
MAX_TEXT_FREQUENCY = 4.0
#: A stem's main sections are those where its frequency reaches this share of the highest.
MAIN_SECTION_SHARE = 0.8
#: A word is never taken as rarer than this share of the entries: a small site lacks many ordinary words.
MIN_ENTRY_SHARE = 0.01


class Section(NamedTuple):
    """The number of times that each stem occurs in a part of a text, and the stems of its heading."""

    counts: Counter[str]
    heading: frozenset[str] = frozenset()


class Posting(NamedTuple):
    """Where and how often a stem occurs in an entry.

    Attributes:
        overall: Its weighted frequency in the title, keywords and labels, which hold for every section.
        peak: Its highest weighted frequency in a section.
        sections: The sections that have it, as a bit mask.
        main_sections: Those where its frequency is near the peak, as a bit mask.
    """

    overall: float
    peak: float
    sections: int
    main_sections: int

    def encode(self) -> str:
        return f"{self.overall:.2f},{self.peak:.2f},{self.sections:x},{self.main_sections:x}"


@lru_cache(maxsize=10_000)
def decode_posting(text: str) -> Posting:
    overall, peak, sections, main_sections = text.split(",")
    return Posting(float(overall), float(peak), int(sections, 16), int(main_sections, 16))


def build_postings(
    *, title: Mapping[str, float], keywords: Iterable[str], labels: Iterable[str], sections: Sequence[Section]
) -> dict[str, Posting]:
    """Return the posting of each stem of an entry. Keywords and labels are not diluted by their number.

    Args:
        title: The stems of the title, with how much each adds to its length.
    """
    overall = dict.fromkeys(labels, LABEL_WEIGHT) | dict.fromkeys(keywords, KEYWORD_WEIGHT)
    title_frequency = TITLE_WEIGHT / _get_dilution(sum(title.values()), TITLE_LENGTH)
    overall |= dict.fromkeys(title, max(title_frequency, KEYWORD_WEIGHT))
    frequencies: dict[str, dict[int, float]] = defaultdict(dict)
    for number, section in enumerate(sections):
        dilution = max(1, _get_dilution(section.counts.total(), SECTION_LENGTH))
        bit = 1 << number
        for stem, count in section.counts.items():
            frequencies[stem][bit] = min(count / dilution, MAX_TEXT_FREQUENCY)
        for stem in section.heading:
            frequencies[stem][bit] = frequencies[stem].get(bit, 0) + HEADING_WEIGHT
    postings = {stem: Posting(frequency, 0, 0, 0) for stem, frequency in overall.items()}
    for stem, by_section in frequencies.items():
        peak = max(by_section.values())
        main = sum(bit for bit, frequency in by_section.items() if frequency >= MAIN_SECTION_SHARE * peak)
        postings[stem] = Posting(overall.get(stem, 0), peak, sum(by_section), main)
    return postings


def _get_dilution(length: float, usual_length: int) -> float:
    return 1 - LENGTH_EFFECT + LENGTH_EFFECT * length / usual_length


def intersect_postings(first: Posting, second: Posting) -> Posting:
    """Return the posting of an expression, which is only where both of its words are."""
    overall = min(first.overall, second.overall)
    sections = first.sections & second.sections
    if not sections:
        return Posting(overall, 0, 0, 0)
    main_sections = first.main_sections & second.main_sections
    return Posting(overall, min(first.peak, second.peak), sections, main_sections or sections)


def get_rarity(matching: int, total: int) -> float:
    """Return BM25's inverse document frequency of a term that `matching` entries out of `total` have."""
    floored = min(total, max(matching, MIN_ENTRY_SHARE * total))
    return log(1 + (total - floored + 0.5) / (floored + 0.5))


def saturate(frequency: float) -> float:
    """Return BM25's value of a weighted frequency, from 0 to 1: each further mention adds less."""
    return frequency / (frequency + SATURATION)


def choose_section(postings: Sequence[Posting]) -> int:
    """Return the bit of the section where the terms meet, the most important first, or 0 if none has any.

    Working on bit masks costs the same for four hundred pages as for one.
    """
    masks = [posting.sections for posting in postings if not posting.overall]
    masks += [posting.sections for posting in postings]
    masks += [posting.main_sections for posting in postings]
    chosen = -1
    for mask in masks:
        if chosen & mask:
            chosen &= mask
    return chosen & -chosen if chosen > 0 else 0


def get_frequency(posting: Posting, section: int) -> float:
    """Return a stem's weighted frequency in a section, given by its bit, title and keywords included."""
    if posting.main_sections & section:
        return posting.overall + posting.peak
    if posting.sections & section:
        return posting.overall + min(posting.peak / 2, 1)
    return posting.overall
