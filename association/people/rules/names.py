"""Parsing and comparison of people's names, ignoring accents, case, hyphens and word order."""

import re
from dataclasses import dataclass
from typing import Protocol

from association.records.names import normalize_with_homoglyphs

TITLE_PATTERN = re.compile(
    r"(dr|pr|mme|mlle|mr?|docteure?|professeure?|madame|monsieur)\b\.?\s+", re.IGNORECASE
)
WORD_PATTERN = re.compile(r"[^\W\d_]+")


class HasName(Protocol):
    """Any object with a last name and a first name, such as a Person or a User."""

    last_name: str
    first_name: str


def make_person_name_key(last_name: str, first_name: str) -> str:
    """Return the folded, sorted words of both names, so that "Éva Durand" equals "DURAND Eva"."""
    return " ".join(sorted(normalize_with_homoglyphs(f"{last_name} {first_name}").split()))


def is_lookalike_name(first: HasName, second: HasName) -> bool:
    """Return whether a reader could mistake one name for the other.

    The characters are compared in any order, without titles. Differences that a reader cannot see, such as a
    thin space or a Cyrillic "e", are ignored.
    """
    return _get_sorted_characters(first) == _get_sorted_characters(second) != []


def matches_short_name(person: HasName, text: str) -> bool:
    """Return whether a text such as "Dr Durand", "É. Durand" or "DURAND Éva" may name a person."""
    title = TITLE_PATTERN.match(text)
    words = set(normalize_with_homoglyphs(text[title.end() if title else 0 :]).split())
    last = set(normalize_with_homoglyphs(person.last_name).split())
    first = set(normalize_with_homoglyphs(person.first_name).split())
    return bool(last) and last <= words <= last | first | {name[0] for name in first}


def _get_sorted_characters(person: HasName) -> list[str]:
    words = normalize_with_homoglyphs(f"{person.last_name} {person.first_name}").split()
    return sorted("".join(word for word in words if not TITLE_PATTERN.match(f"{word} ")))


def find_medical_title(*texts: str | None) -> str:
    """Return "dr" or "pr" if one of the texts starts with that title, in full or abbreviated, or else ""."""
    for text in texts:
        match = TITLE_PATTERN.match((text or "").lstrip("\"' "))
        title = match[1].lower() if match else ""
        if title.startswith("d"):
            return "dr"
        if title.startswith("p"):
            return "pr"
    return ""


def capitalize_name(name: str) -> str:
    """Convert an upper-case name such as "LE GOFF" to "Le Goff". Missing accents are not restored."""
    return WORD_PATTERN.sub(lambda word: word[0].capitalize(), name) if name.isupper() else name


@dataclass(frozen=True)
class FullName:
    title: str
    last_name: str
    first_name: str


def split_full_name(name: str) -> FullName:
    """Split a name such as "Dr LE GOFF Yann" into its parts, which are empty if missing.

    The upper-case words form the last name. If case does not separate the two, all words are the last name.
    """
    title = TITLE_PATTERN.match(name)
    words = name[title.end() :].split() if title else name.split()
    last = [word for word in words if word.isupper() and len(word.strip(".")) > 1]
    first = [word for word in words if word not in last]
    if not last or not first or words not in (last + first, first + last):
        last = words
        first = []
    return FullName(title=title[1] if title else "", last_name=" ".join(last), first_name=" ".join(first))


def split_typed_name(name: str) -> FullName:
    """Split a name like split_full_name(), or else take its first word for the first name."""
    parts = split_full_name(name)
    first_word, _, other_words = parts.last_name.partition(" ")
    if parts.first_name or not other_words:
        return parts
    return FullName(title=parts.title, last_name=other_words, first_name=first_word)
