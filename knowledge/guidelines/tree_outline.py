"""The outline in which authors write a decision tree. It is only read and shown: nothing is computed.

The first line is a question. Each other line is an answer, then an arrow and what follows from it, a
conclusion or the next question. Its dashes give its level::

    Le bilan est-il complet ?
    - Non -> Compléter le bilan.
    - Oui -> La tumeur est-elle opérable ?
    -- Oui -> Chirurgie.
    -- Non -> Discussion en RCP.
"""

import re
from dataclasses import dataclass, field

from django.core.exceptions import ValidationError
from django.utils.text import Truncator

#: Deeper trees would leave no room for the text on a phone.
MAX_TREE_DEPTH = 10
#: « => » is not an arrow, because people write it for « ≥ ». The space after the dashes tells them from a
#: minus sign. So does the space before a long arrow: « HER2--> » is refused, not read as « HER2 ».
ANSWER_PATTERN = re.compile(r"(-+)\s(.+?)(?:\s-+>|(?<!-)->|→)(.+)")


@dataclass
class TreeNode:
    """A question if it has branches, or else a conclusion, with the answer that leads to it and its line."""

    line: int
    text: str
    answer: str = ""
    branches: list["TreeNode"] = field(default_factory=list)


def parse_outline(outline: str) -> TreeNode:
    """Return the first question of an outline, with all that follows from it. Blank lines are ignored.

    Raises:
        ValidationError: The outline is malformed. The French message gives the line and what to change.
    """
    lines = [(number, line.strip()) for number, line in enumerate(outline.splitlines(), 1) if line.strip()]
    if len(lines) < 2 or lines[0][1].startswith("-"):
        raise ValidationError("Écrivez d’abord une question, sans tiret, puis une réponse par ligne.")
    path = [TreeNode(*lines[0])]
    for number, line in lines[1:]:
        match = ANSWER_PATTERN.fullmatch(line)
        if not match or not match[2].strip():
            raise _make_error(
                number, line, "écrivez un ou plusieurs tirets, une espace, puis « réponse -> suite »"
            )
        depth = len(match[1])
        if depth > len(path):
            raise _make_error(number, line, "il ne peut y avoir qu’un tiret de plus qu’à la ligne précédente")
        if depth > MAX_TREE_DEPTH:
            raise _make_error(number, line, f"au-delà de {MAX_TREE_DEPTH} niveaux, faites un second arbre")
        node = TreeNode(number, match[3].strip(), match[2].strip())
        path[depth - 1].branches.append(node)
        path[depth:] = [node]
    _check_questions(path[0])
    return path[0]


def hide_outline_syntax(text: str) -> str:
    """Return a text whose lines of outline read « • Oui → Chirurgie. », for the excerpts of a search."""
    return re.sub(rf"(?m)^[ \t]*{ANSWER_PATTERN.pattern}", r"• \2 → \3", text)


def _check_questions(node: TreeNode) -> None:
    """Refuse what a missing or an extra dash produces, which attaches an answer to another question."""
    for branch in node.branches:
        _check_questions(branch)
    if node.text.endswith("?") and len(node.branches) < 2:
        raise _make_error(
            node.line,
            node.text,
            "cette question attend au moins deux réponses, avec un tiret de plus qu’elle",
        )
    if node.branches and not node.text.endswith("?"):
        raise _make_error(
            node.line, node.text, "terminez cette question par « ? », ou ôtez un tiret à la ligne suivante"
        )
    answers = [branch.answer.casefold() for branch in node.branches]
    if len(set(answers)) < len(answers):
        raise _make_error(node.line, node.text, "cette question a deux fois la même réponse")


def _make_error(number: int, text: str, advice: str) -> ValidationError:
    return ValidationError(f"Ligne {number}, « {Truncator(text).chars(60)} » : {advice}.")
