"""Recognising trainers in the free text that names the speakers of a talk or of a workshop."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Self

from cms.core.cleaners import fold_text

SEPARATOR_PATTERN = re.compile(r"[,;/&·]|\bet\b")
#: A separator with its spaces, unless it is between brackets.
JOINT_PATTERN = re.compile(r"(\s*(?:[,;/&·]|\bet\b)\s*)(?![^()]*\))")
BRACKETS_PATTERN = re.compile(r"\([^()]*\)")
TITLES = frozenset({
    "dr", "dre", "docteur", "docteure", "pr", "pre", "prof", "professeur", "professeure",
    "m", "mr", "monsieur", "mme", "madame",
})  # fmt: skip


def _get_words(text: str) -> frozenset[str]:
    return frozenset(re.findall(r"\w+", fold_text(text)))


@dataclass(frozen=True)
class SpeakerName:
    """The words of a name, without case or accents."""

    first: frozenset[str]
    last: frozenset[str]

    @classmethod
    def parse(cls, first_name: str, last_name: str) -> Self:
        return cls(_get_words(first_name), _get_words(last_name))

    def count_matches(self, words: frozenset[str]) -> int:
        """Return how many words of this name are among those, or 0 if the last name is not."""
        if not self.last or not self.last <= words:
            return 0
        return len((self.first | self.last) & words)

    def is_named_by(self, mention: str) -> bool:
        """Return whether a mention is this name and no more: « Dr A. Roux (CHU) », but not « Paul Roux »."""
        words = _get_words(BRACKETS_PATTERN.sub("", mention))
        initials = {word[0] for word in self.first}
        return bool(self.count_matches(words)) and words <= self.first | self.last | initials | TITLES


def find_outsiders(text: str, team: Sequence[SpeakerName], others: Sequence[SpeakerName]) -> list[str]:
    """Return the names of a text, as typed, that fit one of the `others` better than anybody in the team."""
    outsiders = []
    for mention in SEPARATOR_PATTERN.split(text):
        words = _get_words(mention)
        team_match = max((name.count_matches(words) for name in team), default=0)
        if any(name.count_matches(words) > team_match for name in others):
            outsiders.append(mention.strip())
    return outsiders


def replace_mentions(
    text: str,
    name: SpeakerName,
    *,
    titles: str = "",
    others: Sequence[SpeakerName] = (),
    successor: tuple[SpeakerName, str] | None = None,
) -> str:
    """Return a text without the mentions that can only be of one speaker. A doubtful one is left.

    Args:
        titles: The speaker's qualifications, which go too where they follow the name.
        others: The speakers who stay.
        successor: The name that takes the place, and how to write it, unless the text has it already.
    """
    parts = JOINT_PATTERN.split(text)
    mentions = parts[::2]
    joints = ["", *parts[1::2]]
    replacement = ""
    if successor and not any(successor[0].is_named_by(mention) for mention in mentions):
        replacement = successor[1]
    kept: list[tuple[str, str]] = []
    follows_name = False
    for joint, mention in zip(joints, mentions, strict=True):
        if name.is_named_by(mention) and not any(other.is_named_by(mention) for other in others):
            follows_name = True
            if replacement:
                kept.append((joint, replacement))
            replacement = ""
        elif not (follows_name and _get_words(mention) <= _get_words(titles)):
            follows_name = False
            kept.append((joint, mention))
    if not kept:
        return ""
    return kept[0][1] + "".join(joint + mention for joint, mention in kept[1:])
