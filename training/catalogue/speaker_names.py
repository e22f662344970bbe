"""Recognising trainers in the free text that names the speakers of a talk or of a workshop."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Self

from cms.core.cleaners import fold_text

SEPARATOR_PATTERN = re.compile(r"[,;/&·]|\bet\b")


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


def find_outsiders(text: str, team: Sequence[SpeakerName], others: Sequence[SpeakerName]) -> list[str]:
    """Return the names of a text, as typed, that fit one of the `others` better than anybody in the team."""
    outsiders = []
    for mention in SEPARATOR_PATTERN.split(text):
        words = _get_words(mention)
        team_match = max((name.count_matches(words) for name in team), default=0)
        if any(name.count_matches(words) > team_match for name in others):
            outsiders.append(mention.strip())
    return outsiders
