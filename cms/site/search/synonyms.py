"""Pure functions on the synonym table that staff edit, which has one rule per line.

HAD = hospitalisation à domicile        each expression finds the others
cheveux, perruque > socio-esthétique    those on the left also find those on the right, ranked lower
"""

import re
from collections.abc import Iterator, Sequence
from functools import cache, lru_cache
from itertools import permutations, product
from pathlib import Path
from typing import NamedTuple

from django.core.exceptions import ValidationError

from cms.core.words import get_inflected_forms, get_search_terms

#: A longer line would make a query that the database may refuse.
MAX_EXPRESSIONS_PER_LINE = 20


class Synonym(NamedTuple):
    """A search for the `typed` terms also finds the entries that have all the `found` terms."""

    typed: tuple[str, ...]
    found: tuple[str, ...]
    is_equivalent: bool


@cache
def get_default_table() -> str:
    """Return the synonym table that a new site starts with."""
    return Path(__file__).with_name("default_synonyms.txt").read_text("utf-8").strip()


def _parse_expressions(text: str) -> list[tuple[str, ...]]:
    expressions = (get_search_terms(part) for part in re.split("[,;=]", text))
    return [tuple(terms) for terms in expressions if terms]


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


def find_synonyms(terms: Sequence[str], table: str) -> Iterator[Synonym]:
    """Yield the synonyms of the words and expressions in a search, with `typed` spelled as in the search."""
    forms = [get_inflected_forms(term) for term in terms]
    synonyms_by_first_word = _parse_table(table)
    for start, first_forms in enumerate(forms):
        for form in first_forms:
            for synonym in synonyms_by_first_word.get(form, ()):
                end = start + len(synonym.typed)
                if end <= len(terms) and all(
                    word in forms[position] for position, word in enumerate(synonym.typed, start)
                ):
                    yield synonym._replace(typed=tuple(terms[start:end]))


@lru_cache(maxsize=1)
def _parse_table(table: str) -> dict[str, list[Synonym]]:
    synonyms: dict[str, list[Synonym]] = {}
    for line in table.splitlines():
        for synonym in parse_line(line):
            synonyms.setdefault(synonym.typed[0], []).append(synonym)
    return synonyms
