"""Pure rules for the text of a report: figure placeholders, and wording that contradicts the figures.

A placeholder is an indicator code with an optional suffix: [[rcp.dossiers]], [[rcp.dossiers.evolution]].
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from typing import NamedTuple

from cms.core.rich_text import html_to_text

PLACEHOLDER_PATTERN = re.compile(r"\[\[\s{0,9}([^\[\]]{0,80}?)\s{0,9}\]\]")
#: Maps the suffix that may follow an indicator code in a placeholder to a key of the figure.
FIGURE_KEY_BY_SUFFIX = {"evolution": "change", "avant": "before", "cible": "target"}
#: For each quoted value, the key of the figure that describes its partial coverage.
COVERAGE_KEYS = {"value": "limit", "before": "limit_before"}
#: A sentence never continues across one of these tags.
BLOCK_TAG_PATTERN = re.compile(r"\n?(</?(?:p|h3|li|br)\b[^<>]{0,80}>)\n?")
SENTENCE_PATTERN = re.compile(r"[^\n]+?(?:[.!?](?=\s)|$)", re.MULTILINE)
CLAUSE_SEPARATOR_PATTERN = re.compile(r";|\b(?:mais|tandis qu|alors qu|contre|après|malgré)", re.IGNORECASE)
TYPED_CHANGE_PATTERN = re.compile(r"(?<![\w,])([+−–-])\s?(\d+(?:,\d+)?)\s?(?:%|points?)")
TREND_WORDS = {
    1: r"hausse|augment\w+|progress(?:ion|ent|e|é)|croissance|cro[iî]t|croissent|allong\w+",
    -1: r"baiss\w+|diminu\w+|recul\w*|chut\w+|repli|raccourci\w*",
    0: r"stables?|stabilité",
}
SIGN_BY_DIRECTION = {1: "+", -1: "−"}
TREND_PATTERN = re.compile(
    rf"\b(?:{'|'.join(f'({words})' for words in TREND_WORDS.values())})\b", re.IGNORECASE
)
TREND_THEN_DE_PATTERN = re.compile(rf"{TREND_PATTERN.pattern} de $", re.IGNORECASE)
#: Matches a number of 100 or more that is not a year.
LARGE_NUMBER_PATTERN = re.compile(r"(?<![\w,/.])(?!(?:19|20)\d\d\b)(?:\d{1,3}(?:\s\d{3})+|\d{3,})(?![\w/])")
NEGATION_PATTERN = re.compile(r"\b(?:pas|sans|aucune?|ni|ne|n)\b\W+(?:\w+\W+){0,2}$", re.IGNORECASE)
#: A change up to this size, in percent or in points, may be described as stable.
MAX_STABLE_CHANGE = 2


class TextProblem(NamedTuple):
    """A problem found in the text of a report.

    Attributes:
        text: The message, in French.
        is_blocking: Whether it prevents freezing an edition. Otherwise it is a warning for the author to
            judge.
    """

    text: str
    is_blocking: bool = False


def _resolve_placeholder(placeholder: str, figures: dict[str, dict]) -> tuple[dict | None, str]:
    """Return the figure that a placeholder refers to, or None, and the key to read in that figure."""
    code, _, suffix = placeholder.rpartition(".")
    if placeholder in figures or suffix not in FIGURE_KEY_BY_SUFFIX:
        return figures.get(placeholder), "value"
    return figures.get(code), FIGURE_KEY_BY_SUFFIX[suffix]


def fill_placeholders(text: str, figures: dict[str, dict]) -> str:
    """Replace the placeholders of a text with their figures. One that has no figure is left as it is.

    An evolution is followed by the two values it comes from. A partial figure is followed by an asterisk: the
    report says once what it covers.

    Args:
        figures: By code, as content.serialize_figure() returns them.
    """

    def fill(match: re.Match[str]) -> str:
        figure, name = _resolve_placeholder(match[1], figures)
        replacement = mark_partial(figure, name) if figure and figure[name] else match[0]
        if name != "change" or not (figure and figure["compared"]):
            return replacement
        # In « en baisse de 4 % » the word already gives the direction, so the sign is dropped.
        word = TREND_THEN_DE_PATTERN.search(text, max(match.start() - 30, 0), match.start())
        if word and replacement[0] == SIGN_BY_DIRECTION.get(_get_direction(word)):
            replacement = replacement[1:]
        ends_parenthesis = text.startswith(")", match.end())
        if ends_parenthesis:
            return f"{replacement}, soit {figure['compared']}"
        return f"{replacement} ({figure['compared']})"

    return PLACEHOLDER_PATTERN.sub(fill, text)


def mark_partial(figure: dict, name: str = "value") -> str:
    """Return a value of a figure, with an asterisk if it covers only part of the network or of the year."""
    value = figure[name]
    if value and name in COVERAGE_KEYS and figure[COVERAGE_KEYS[name]]:
        return f"{value}*"
    return value


def quote_figure(placeholder: str, figures: dict[str, dict]) -> str:
    """Return the bare value that a placeholder stands for, or "" if it has none."""
    figure, name = _resolve_placeholder(placeholder, figures)
    return figure[name] if figure else ""


def find_quoted_codes(text: str, figures: dict[str, dict]) -> set[str]:
    """Return the codes of the figures that a text quotes."""
    resolved = [_resolve_placeholder(name, figures) for name in PLACEHOLDER_PATTERN.findall(text)]
    return {figure["code"] for figure, _ in resolved if figure}


def find_text_problems(text: str, figures: dict[str, dict]) -> list[TextProblem]:
    """Check a text for invalid placeholders and for trend words that contradict the figures."""
    problems = []
    for placeholder in dict.fromkeys(PLACEHOLDER_PATTERN.findall(text)):
        figure, name = _resolve_placeholder(placeholder, figures)
        if figure is None:
            problems.append(
                TextProblem(f"[[{placeholder}]] n’est pas un chiffre publié de ce rapport.", True)
            )
        elif not figure[name] or (name == "change" and figure["move"] is None):
            problems.append(TextProblem(f"[[{placeholder}]] n’a pas de valeur cette année.", True))
        elif name == "before" and not figure["totals_comparable"]:
            problems.append(
                TextProblem(
                    f"[[{placeholder}]] ne couvre pas la même période ou le même périmètre que le chiffre "
                    "de cette année : ne les comparez pas."
                )
            )
    if re.search(r"\[\[|\]\]", PLACEHOLDER_PATTERN.sub("", text)):
        problems.append(TextProblem("Des crochets [[ ]] ne sont pas refermés.", True))
    for sentence in map(html_to_text, SENTENCE_PATTERN.findall(BLOCK_TAG_PATTERN.sub("\n", text))):
        for clause in CLAUSE_SEPARATOR_PATTERN.split(sentence):
            problems += _find_contradictions(clause, figures)
    return problems


def find_hardcoded_numbers(text: str) -> list[str]:
    """Return the large numbers typed outside placeholders, which will not be updated with the figures."""
    return LARGE_NUMBER_PATTERN.findall(PLACEHOLDER_PATTERN.sub("", html_to_text(text)))


def _get_direction(word: re.Match[str]) -> int:
    """Return the key of TREND_WORDS for a match of TREND_PATTERN, which has one group for each."""
    return next(direction for direction, text in zip(TREND_WORDS, word.groups(), strict=True) if text)


@dataclass(frozen=True)
class MentionedChange:
    """A change in a clause. Its `amount` is signed, in percent or in points."""

    position: int
    amount: Decimal
    text: str

    def get_distance(self, word_position: int) -> int:
        # A number more often follows its trend word than precedes it, so distances backwards count triple.
        if self.position > word_position:
            return self.position - word_position
        return 3 * (word_position - self.position)

    def contradicts(self, direction: int) -> bool:
        if direction == 0:
            return abs(self.amount) > MAX_STABLE_CHANGE
        return self.amount * direction <= 0


def _find_changes(clause: str, figures: dict[str, dict]) -> list[MentionedChange]:
    """Return the changes that a clause mentions.

    These are the typed changes and the evolution placeholders. If there are none, the changes of the figures
    that the clause quotes are used.
    """
    explicit = []
    for match in TYPED_CHANGE_PATTERN.finditer(clause):
        sign, digits = match.groups()
        size = Decimal(digits.replace(",", "."))
        amount = size if sign == "+" else -size
        explicit.append(MentionedChange(match.start(), amount, match[0]))
    implied = []
    for match in PLACEHOLDER_PATTERN.finditer(clause):
        figure, name = _resolve_placeholder(match[1], figures)
        if not figure or figure["move"] is None:
            continue
        change = MentionedChange(match.start(), Decimal(figure["move"]), figure["change"])
        if name == "change":
            explicit.append(change)
        elif name == "value":
            implied.append(change)
    return explicit or implied


def _find_contradictions(clause: str, figures: dict[str, dict]) -> Iterator[TextProblem]:
    """Yield a warning for each trend word that is not negated and disagrees with the nearest change."""
    changes = _find_changes(clause, figures)
    if not changes:
        return
    for word in TREND_PATTERN.finditer(clause):
        preceding_text = clause[max(word.start() - 40, 0) : word.start()]
        if NEGATION_PATTERN.search(preceding_text):
            continue
        nearest = min(changes, key=lambda change: change.get_distance(word.start()))
        if nearest.contradicts(_get_direction(word)):
            yield TextProblem(f"« {word[0]} » est écrit à côté de {nearest.text}.")
