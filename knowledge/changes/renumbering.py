"""The numbers that sections, references, notes, tables and figures exchange between two versions."""

import re
from collections.abc import Iterable, Mapping, Sequence
from difflib import get_close_matches

from knowledge.changes.passages import normalize
from knowledge.changes.texts import TextSection

#: The new number of each (kind, former number).
NewNumbers = Mapping[tuple[str, str], str]

NUMBER = r"(?:\d+|[IVX]+\b)(?:\.\w{1,3}\b)*"
#: Several numbers, as in « 4.2 et 4.3 ».
NUMBERS = rf"{NUMBER}(?:(?:\s?[,;–-]\s?|\s(?:et|à)\s){NUMBER})*"
CITED_NUMBERS = r"\d{1,3}(?:\s?[,;–-]\s?\d{1,3})*"
#: How the text refers to each kind of numbered thing. The group holds the numbers.
REFERENCE_PATTERNS = {
    "section": re.compile(
        rf"(?:§|\b(?i:sections?|chapitres?|chap\.|paragraphes?|parties?|voir|cf\.?))\s?({NUMBERS})"
    ),
    "tableau": re.compile(rf"\b(?i:tableaux?)\s({NUMBERS})"),
    "figure": re.compile(rf"\b(?i:figures?|fig\.)\s({NUMBERS})"),
    "annexe": re.compile(rf"\b(?i:annexes?)\s({NUMBERS})"),
    "note": re.compile(rf"\b(?i:notes?)\s({NUMBERS})"),
    "reference": re.compile(rf"\[({CITED_NUMBERS})\]"),
}
CAPTION_PATTERN = re.compile(rf"((?i:tableau|figure|annexe))\s({NUMBER})(.*)")
#: The number of an item of a list, which a Word document leaves in the text.
ITEM_NUMBER_PATTERN = re.compile(r"(?:\[(\d{1,3})\]|\(?(\d{1,3}|[a-z])[.)])\s+")
ENTRY_NUMBER_PATTERN = re.compile(r"[\[(]?(\d{1,3})[\]).]?\s+")
BIBLIOGRAPHY_PATTERN = re.compile(r"références|bibliographie", re.IGNORECASE)


def get_new_numbers(
    old: Sequence[TextSection], new: Sequence[TextSection], matches: Mapping[TextSection, TextSection]
) -> NewNumbers:
    """Return the new number of each thing that both versions have, which is recognised by its text."""
    numbers = {("section", before.number): after.number for before, after in matches.items() if after.number}
    new_items = _get_numbered_items(new)
    for kind, items in _get_numbered_items(old).items():
        candidates = new_items.get(kind, {})
        unknown_texts = [text for text in candidates if text not in items]
        for text, number in items.items():
            same = [text] if text in candidates else get_close_matches(text, unknown_texts, 1, 0.85)
            if same:
                numbers[kind, number] = candidates[same[0]]
    return numbers


def _get_numbered_items(sections: Iterable[TextSection]) -> dict[str, dict[str, str]]:
    """Return, for each kind, the number of each caption, reference or note by its text."""
    items: dict[str, dict[str, str]] = {kind: {} for kind in REFERENCE_PATTERNS}
    for section in sections:
        for text in (section.title, *(line.text for line in section.lines)):
            if caption := CAPTION_PATTERN.fullmatch(text):
                items[caption[1].lower()][normalize(caption[3])] = caption[2]
        for line in section.lines:
            entry = ENTRY_NUMBER_PATTERN.match(line.text)
            if entry and line.context == "Notes":
                items["note"][normalize(line.text[entry.end() :])] = entry[1]
            elif entry and BIBLIOGRAPHY_PATTERN.match(line.context or section.title):
                items["reference"][normalize(line.text[entry.end() :])] = entry[1]
    return items


def renumber(text: str, numbers: NewNumbers) -> str:
    """Return a former text as it would read if only its citations and cross-references had been updated."""
    for kind, pattern in REFERENCE_PATTERNS.items():
        for reference in reversed(list(pattern.finditer(text))):
            parts = re.split(f"({NUMBER})", reference[1])
            updated = "".join(numbers.get((kind, part), part) if part else "" for part in parts)
            text = text[: reference.start(1)] + updated + text[reference.end(1) :]
    return text


def strip_item_number(text: str, context: str) -> str:
    """Return a line without the number that it has as an item of a list, a reference or a note."""
    pattern = ENTRY_NUMBER_PATTERN if context in ("Références", "Notes") else ITEM_NUMBER_PATTERN
    number = pattern.match(text)
    return text[number.end() :] if number else text
