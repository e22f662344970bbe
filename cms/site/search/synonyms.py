"""Functions on the synonym table that staff edit and on the built-in one. Each line is a rule.

HAD = hospitalisation à domicile        each expression finds the others
cheveux, perruque > socio-esthétique    those on the left also find those on the right, ranked lower
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache, cached_property, lru_cache
from itertools import chain, permutations, product
from pathlib import Path
from typing import NamedTuple

from django.core.exceptions import ValidationError

from cms.core.words import WORD_PATTERN, is_vocabulary_word, normalize_word, tokenize_text
from cms.site.search.stemming import STOP_WORDS, get_sound, get_stem

#: A longer line would slow the search down.
MAX_EXPRESSIONS_PER_LINE = 20


class Synonym(NamedTuple):
    """A search for the `typed` stems also finds the entries that have all the `found` stems."""

    typed: tuple[str, ...]
    found: tuple[str, ...]
    is_equivalent: bool


@cache
def get_default_table() -> str:
    """Return the synonym table that a new site starts with."""
    return Path(__file__).with_name("default_synonyms.txt").read_text("utf-8").strip()


def _parse_expressions(text: str) -> list[tuple[str, ...]]:
    expressions = (
        tuple(get_stem(word) for word in tokenize_text(part) if word not in STOP_WORDS)
        for part in re.split("[,;=]", text)
    )
    return [stems for stems in expressions if stems]


def parse_line(line: str) -> list[Synonym]:
    """Return the synonyms that one line declares, or none if it is malformed."""
    sides = [_parse_expressions(side) for side in line.split(">")]
    if sum(map(len, sides)) > MAX_EXPRESSIONS_PER_LINE:
        return []
    if len(sides) == 1 and "=" in line:
        return [Synonym(typed, found, True) for typed, found in permutations(sides[0], 2)]
    if len(sides) == 2:
        return [Synonym(typed, found, False) for typed, found in product(*sides) if typed != found]
    return []


def validate_table(table: str) -> None:
    """Raise a ValidationError that quotes each malformed line."""
    errors = [
        f"Corrigez la ligne « {line.strip()} » : écrivez de 2 à {MAX_EXPRESSIONS_PER_LINE} mots ou "
        "expressions, reliés par = ou par un seul >."
        for line in table.splitlines()
        if line.strip() and not parse_line(line)
    ]
    if errors:
        raise ValidationError(errors)


@dataclass(frozen=True)
class SynonymTable:
    """The rules of a table, parsed when they are first needed."""

    text: str

    @cached_property
    def _synonyms_by_first_stem(self) -> dict[str, list[Synonym]]:
        synonyms: dict[str, list[Synonym]] = {}
        for line in self.text.splitlines():
            for synonym in parse_line(line):
                synonyms.setdefault(synonym.typed[0], []).append(synonym)
        return synonyms

    @cached_property
    def stems(self) -> frozenset[str]:
        """The stems that a rule expects in a search."""
        synonyms = chain.from_iterable(self._synonyms_by_first_stem.values())
        return frozenset(stem for synonym in synonyms for stem in synonym.typed)

    @cached_property
    def spellings(self) -> dict[str, str]:
        """The spelling of each normalized word, to which a typo may be corrected."""
        spellings = {normalize_word(word): word.lower() for word in WORD_PATTERN.findall(self.text)}
        return {word: spelling for word, spelling in spellings.items() if is_vocabulary_word(word)}

    @cached_property
    def sounds(self) -> dict[str, str]:
        return {word: get_sound(word) for word in self.spellings}

    def find(self, stems: Sequence[str]) -> Iterator[tuple[int, Synonym]]:
        """Yield each synonym whose typed stems are all in a search, with the position of each of them."""
        for first in stems:
            for synonym in self._synonyms_by_first_stem.get(first, ()):
                if all(stem in stems for stem in synonym.typed):
                    yield from ((stems.index(stem), synonym) for stem in synonym.typed)


@lru_cache(maxsize=1)
def parse_table(text: str) -> SynonymTable:
    return SynonymTable(text)


@cache
def get_lay_terms() -> SynonymTable:
    """Return the everyday words for medical and social terms, which apply whatever the site's own table."""
    lines = Path(__file__).with_name("lay_terms.txt").read_text("utf-8").splitlines()
    return SynonymTable("\n".join(line for line in lines if not line.startswith("#")))
