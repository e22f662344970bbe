"""Pure rules for the text of a report: figure placeholders, and wording that contradicts the figures.

A placeholder is an indicator code with an optional suffix: [[rcp.dossiers]], [[rcp.dossiers.evolution]].
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from decimal import Decimal
from typing import NamedTuple, cast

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
        replacement = (
            replacement[1:] if word and replacement[0] == "+− "[_get_group_index(word)] else replacement
        )
        ends_parenthesis = text.startswith(")", match.end())
        return (
            f"{replacement}, soit {figure['compared']}"
            if ends_parenthesis
            else f"{replacement} ({figure['compared']})"
        )

    return PLACEHOLDER_PATTERN.sub(fill, text)


def mark_partial(figure: dict, name: str = "value") -> str:
    """Return a value of a figure, with an asterisk if it covers only part of the network or of the year."""
    return figure[name] + "*" * bool(figure[name] and name in COVERAGE_KEYS and figure[COVERAGE_KEYS[name]])


def quote_figure(placeholder: str, figures: dict[str, dict]) -> str:
    """Return the bare value that a placeholder stands for, or "" if it has none."""
    figure, name = _resolve_placeholder(placeholder, figures)
    return figure[name] if figure else ""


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


def _get_group_index(match: re.Match[str]) -> int:
    """Return the index, from 0, of the group that matched in a pattern made of alternative groups."""
    return cast(int, match.lastindex) - 1


def _find_changes(clause: str, figures: dict[str, dict]) -> list[tuple[int, Decimal, str]]:
    """Return the changes that a clause mentions, as (position, signed amount, display text).

    These are the typed changes and the evolution placeholders. If there are none, the changes of the figures
    that the clause quotes are used.
    """
    typed = [
        (item.start(), Decimal(item[2].replace(",", ".")) * (1 if item[1] == "+" else -1), item[0])
        for item in TYPED_CHANGE_PATTERN.finditer(clause)
    ]
    resolved = [
        (item.start(), *_resolve_placeholder(item[1], figures))
        for item in PLACEHOLDER_PATTERN.finditer(clause)
    ]
    placeholders = [
        (position, figure, name)
        for position, figure, name in resolved
        if figure and figure["move"] is not None
    ]
    chosen = [item for item in placeholders if item[2] == "change"] or (
        [] if typed else [item for item in placeholders if item[2] == "value"]
    )
    return typed + [(position, Decimal(figure["move"]), figure["change"]) for position, figure, _ in chosen]


def _find_contradictions(clause: str, figures: dict[str, dict]) -> Iterator[TextProblem]:
    """Yield a warning for each trend word that is not negated and disagrees with the nearest change."""
    changes = _find_changes(clause, figures)
    for word in TREND_PATTERN.finditer(clause) if changes else ():
        if NEGATION_PATTERN.search(clause[max(word.start() - 40, 0) : word.start()]):
            continue
        direction = list(TREND_WORDS)[_get_group_index(word)]
        # A number more often follows its trend word than precedes it, so distances backwards count triple.
        _, amount, change_text = min(
            changes,
            key=lambda change: (
                (change[0] - word.start()) if change[0] > word.start() else 3 * (word.start() - change[0])
            ),
        )
        if (abs(amount) > MAX_STABLE_CHANGE) if direction == 0 else (amount * direction <= 0):
            yield TextProblem(f"« {word[0]} » est écrit à côté de {change_text}.")
