"""A changed passage, before and after, and the marking of the words that differ."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from itertools import groupby
from typing import Any, Self

from django.template.defaultfilters import linebreaksbr
from django.utils.html import format_html
from django.utils.safestring import SafeString

from cms.core.words import STOP_WORDS, normalize_word

#: A whole number (« 1 500 », « 0,25 », « 4.4.1 »), a word or a sign, with the space that follows it.
TOKEN_PATTERN = re.compile(r"(?:\d{1,3}(?:[ \u00a0\u202f]\d{3})+(?!\w)|\w+(?:[.,]\d+)*|\S)\s*")
#: How many unchanged words are shown on each side of a change.
CONTEXT_WORDS = 14
NUMBER_PATTERN = re.compile(r"\d+(?:\s\d{3})*(?:[.,]\d+)?")
#: « % », « mg/m²/j » or « fois par jour ».
UNIT = r"\s?(?:%|°?[^\W\d_]+)(?:(?:\s?/\s?|\spar\s)\w+(?:\sh\b)?)*"
UNIT_PATTERN = re.compile(UNIT)
#: What joins two numbers into one quantity, as in « 50 à 100 » or « 2 comprimés de 500 mg ».
CONNECTOR = r"(?:[àax]|et|ou|de|sur|fois)"
#: The end of a text after which a number is only a part of a quantity.
QUANTITY_START_PATTERN = re.compile(
    rf"(?:[^\w\s.,;:(|•→]|(?<!\w)[.,]|\b\d+(?:{UNIT})?(?:\s{CONNECTOR})?|\bx"
    r"|\b(?:plus|moins)(?: de)?|\b(?:jusqu|(?:inf|sup)érieure?s?|égale?s?).à)\s*$",
    re.IGNORECASE,
)
#: The start of a text that continues the quantity before it.
QUANTITY_END_PATTERN = re.compile(
    rf"\s*(?:[^\w\s.,;:()\[|]|\.\w|x\b|(?:{CONNECTOR}\s)?(?:\d|demi))", re.IGNORECASE
)


@dataclass(frozen=True)
class Segment:
    """Consecutive words, with their spaces, that either all changed or all stayed."""

    text: str
    is_changed: bool


@dataclass(frozen=True)
class ChangedPassage:
    """A paragraph, a row of a table or a branch of a tree that differs between two versions.

    Attributes:
        section_label: The section, such as « § 4.4 Chimiothérapie ».
        section_url: The address of the section. It is only a fragment, or "", until a page is known.
        before: The former text. It is empty if the passage is new.
        after: The new text. It is empty if the passage was removed.
        context: The table or the tree that holds the passage, if any.
    """

    section_label: str
    section_url: str
    before: tuple[Segment, ...]
    after: tuple[Segment, ...]
    context: str = ""

    @classmethod
    def from_json(cls, data: dict[str, Any]) -> Self:
        """Return the passage that `dataclasses.asdict` wrote."""
        before = tuple(Segment(**segment) for segment in data["before"])
        after = tuple(Segment(**segment) for segment in data["after"])
        return cls(data["section_label"], data["section_url"], before, after, data["context"])

    @property
    def before_html(self) -> SafeString:
        return _format_segments(self.before, "del")

    @property
    def after_html(self) -> SafeString:
        return _format_segments(self.after, "ins")

    @property
    def shorthand(self) -> str:
        """The change as « 85 → 65 mg/m² » if that is a whole quantity and nothing else differs, or ""."""
        old = _split_at_number(self.before)
        new = _split_at_number(self.after)
        if not (old and new) or len(old[0].split()) != len(new[0].split()):
            return ""
        start, number, end = new
        unit = match[0] if (match := UNIT_PATTERN.match(end)) else ""
        if normalize_word(unit.strip()) in {"x", *STOP_WORDS}:
            unit = ""
        if QUANTITY_START_PATTERN.search(start) or QUANTITY_END_PATTERN.match(end[len(unit) :]):
            return ""
        return f"{old[1]} → {number}{unit}"


def _split_at_number(segments: Sequence[Segment]) -> tuple[str, str, str] | None:
    """Return the text before the change, the change and the text after it, if only one number changed."""
    ranks = [rank for rank, segment in enumerate(segments) if segment.is_changed]
    texts = [segment.text for segment in segments]
    if len(ranks) != 1 or not NUMBER_PATTERN.fullmatch(texts[ranks[0]]):
        return None
    [rank] = ranks
    return "".join(texts[:rank]), texts[rank], "".join(texts[rank + 1 :])


def _format_segments(segments: Sequence[Segment], tag: str) -> SafeString:
    html = SafeString()
    for segment in segments:
        text = linebreaksbr(segment.text, autoescape=True)
        html += format_html("<{0}>{1}</{0}>", tag, text) if segment.is_changed else text
    return html


def normalize(text: str) -> str:
    """Return a text without the differences of typography that Word and the editor make by themselves."""
    return " ".join(
        token.strip() for token in TOKEN_PATTERN.findall(" ".join(text.replace("’", "'").split()))
    )


def mark_words(before: str, after: str, renumbered: str) -> tuple[tuple[Segment, ...], tuple[Segment, ...]]:
    """Return both texts as segments, with the words that differ marked.

    Args:
        renumbered: `before`, with the new numbers of the sections and references that it cites.
    """
    old = TOKEN_PATTERN.findall(before)
    new = TOKEN_PATTERN.findall(after)
    old_keys = [normalize(token) for token in old]
    new_keys = [normalize(token) for token in new]
    renumbered_keys = [normalize(token) for token in TOKEN_PATTERN.findall(renumbered)]
    old_marks = [False] * len(old)
    new_marks = [False] * len(new)
    matcher = SequenceMatcher(None, old_keys, new_keys, autojunk=False)
    for operation, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        is_renumbered = (
            operation == "replace" and renumbered_keys[old_start:old_end] == new_keys[new_start:new_end]
        )
        if operation != "equal" and not is_renumbered:
            old_marks[old_start:old_end] = [True] * (old_end - old_start)
            new_marks[new_start:new_end] = [True] * (new_end - new_start)
    return _make_segments(old, old_marks), _make_segments(new, new_marks)


def _make_segments(tokens: Sequence[str], marks: Sequence[bool]) -> tuple[Segment, ...]:
    """Join the tokens into segments. The space after a changed segment belongs to the next one."""
    segments = []
    space = ""
    for is_changed, group in groupby(zip(tokens, marks, strict=True), key=lambda pair: pair[1]):
        text = space + "".join(token for token, _ in group)
        kept = text.rstrip() if is_changed else text
        space = text[len(kept) :]
        segments.append(Segment(kept, is_changed))
    return tuple(segments)


def shorten(segments: Sequence[Segment]) -> tuple[Segment, ...]:
    """Replace with « […] » the unchanged words that are far from a change, at the start and at the end."""
    shortened = list(segments)
    if len(shortened) < 2:
        return tuple(shortened)
    first_words = shortened[0].text.split(" ")
    if not shortened[0].is_changed and len(first_words) > 2 * CONTEXT_WORDS:
        # The cut falls between two sentences, so that a dose keeps the drug and the condition that it is for.
        start = " ".join(first_words[:-CONTEXT_WORDS]).rfind(". ")
        if start > 0:
            shortened[0] = Segment(f"[…]{shortened[0].text[start + 1 :]}", False)
    last_words = shortened[-1].text.split(" ")
    if not shortened[-1].is_changed and len(last_words) > 2 * CONTEXT_WORDS:
        end = shortened[-1].text.find(". ", len(" ".join(last_words[:CONTEXT_WORDS])))
        if end > 0:
            shortened[-1] = Segment(f"{shortened[-1].text[: end + 1]} […]", False)
    return tuple(shortened)
