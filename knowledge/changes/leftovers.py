"""The quantities that a draft changed in one passage and left as they were in another."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from cms.core.words import STOP_WORDS, normalize_word
from knowledge.changes.comparison import get_section_label
from knowledge.changes.passages import NUMBER_PATTERN, UNIT, ChangedPassage, Segment
from knowledge.changes.texts import TextSection

#: A number or a day such as « J14 », then its unit if it has one.
QUANTITY_PATTERN = re.compile(rf"(?<![\w.,])(J?{NUMBER_PATTERN.pattern})({UNIT})?")
CITATION_PATTERN = re.compile(r"\[(?:note\s)?[\d\s,;–-]+\]")
NOT_UNITS = {"x", *STOP_WORDS} - {"j"}
#: The sections and the contexts whose numbers are years, volumes and pages.
BIBLIOGRAPHIES = ("Références", "Sources")


@dataclass(frozen=True)
class Quantity:
    """A number and the first word of its unit, without their typography."""

    number: str
    unit: str
    text: str = field(compare=False)

    def matches(self, other: Quantity) -> bool:
        """Return whether both may be the same. Tables and trees omit units, but one digit says too little."""
        if self.number != other.number:
            return False
        if self.unit and other.unit:
            return self.unit == other.unit
        return len(self.number) > 1


@dataclass(frozen=True)
class Leftover:
    """A former quantity, as it was written, with the place and the text of each line that still has it."""

    quantity: str
    lines: list[tuple[str, str]]


def find_leftovers(passages: Iterable[ChangedPassage], sections: Sequence[TextSection]) -> list[Leftover]:
    """Return the quantities that these passages replace, and that the new sections still hold."""
    replaced: list[Quantity] = []
    for passage in passages:
        before = _count_quantities(passage.before)
        after = _count_quantities(passage.after)
        if after - before:
            replaced += before - after
    places: dict[Quantity, list[tuple[str, str]]] = {quantity: [] for quantity in replaced}
    for section in sections:
        label = get_section_label(section, sections)
        for line in section.lines_with_title:
            if section.title in BIBLIOGRAPHIES or line.context in BIBLIOGRAPHIES:
                continue
            quantities = _read_quantities(line.text)
            place = f"{label} › {line.context}" if line.context else label
            for former, lines in places.items():
                if any(map(former.matches, quantities)):
                    lines.append((place, line.displayed_text))
    return [Leftover(quantity.text, lines) for quantity, lines in places.items() if lines]


def _count_quantities(segments: Sequence[Segment]) -> Counter[Quantity]:
    return Counter(_read_quantities("".join(segment.text for segment in segments)))


def _read_quantities(text: str) -> list[Quantity]:
    quantities = []
    for match in QUANTITY_PATTERN.finditer(CITATION_PATTERN.sub("", text)):
        number = "".join(match[1].split()).replace(".", ",")
        word = normalize_word(re.split(r"[\s/]", (match[2] or "").strip())[0])
        if word in NOT_UNITS:
            quantities.append(Quantity(number, "", match[1]))
        else:
            quantities.append(Quantity(number, word.removesuffix("s"), match[0]))
    return quantities
