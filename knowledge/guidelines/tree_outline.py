"""The outline in which authors write a decision tree. It is only read and shown: nothing is computed.

A tree opens on a question, which a few steps may precede, one a line. Each other line is an answer, then an
arrow and what follows from it, a conclusion or the next question. Its dashes give its level.

Branches rejoin in a common part, which is written once, under its name in brackets, in the same way. It needs
no question. A branch continues there when its line ends with an arrow and that name::

    Le bilan est-il complet ?
    - Non -> Compléter le bilan.
    - Oui -> La tumeur est-elle opérable ?
    -- Oui -> Chirurgie. -> [Suivi]
    -- Non -> Radiothérapie. -> [Suivi]

    [Suivi]
    Consultation à trois mois.
"""

import re
from dataclasses import dataclass, field

from django.core.exceptions import ValidationError
from django.utils.text import Truncator

#: Deeper trees would leave no room for the text on a phone.
MAX_TREE_DEPTH = 10
#: The steps repeat a common part under each branch that leads to it. These two limits keep the page small.
MAX_UNFOLDED_NODES = 600
MAX_UNFOLDED_DEPTH = 25
#: « => » is not an arrow, because people write it for « ≥ ». The space after the dashes tells them from a
#: minus sign. So does the space before a long arrow: « HER2--> » is refused, not read as « HER2 ».
ARROW = r"(?:\s-+>|(?<!-)->|→)"
ANSWER_PATTERN = re.compile(rf"(-+)\s(.+?){ARROW}(.+)")
NAME = r"\[\s*([^\[\]\s][^\[\]\n]*)\]"
PART_TITLE_PATTERN = re.compile(rf"{NAME}\s*:?\s*(.*)")
#: Only an arrow makes brackets a continuation: « Chirurgie [3] » cites a reference.
CONTINUATION_PATTERN = re.compile(rf"(?:^|{ARROW})\s*{NAME}\.?$")
NO_QUESTION_MESSAGE = "Écrivez d’abord une question, sans tiret, puis une réponse par ligne."

#: The number of a line, and its text.
Line = tuple[int, str]


@dataclass
class TreeNode:
    """A question if it has branches, or else a conclusion, with the answer that leads to it and its line.

    Attributes:
        name: The name of the common part that this node opens.
        steps: What comes before the first node of the tree or of a common part.
        continuation: The common part in which a conclusion continues. The text may then be empty.
        common_parts: On the first node of the tree, the first node of each common part.
    """

    line: int
    text: str
    answer: str = ""
    branches: list[TreeNode] = field(default_factory=list)
    name: str = ""
    steps: list[str] = field(default_factory=list)
    continuation: TreeNode | None = None
    common_parts: list[TreeNode] = field(default_factory=list)

    def get_conclusions(self) -> list[TreeNode]:
        """Return the ends of this node's branches, without following them into common parts."""
        return [end for branch in self.branches for end in branch.get_conclusions()] or [self]


def parse_outline(outline: str, *, checks_names: bool = True) -> TreeNode:
    """Return the first question of an outline, with all that follows from it. Blank lines are ignored.

    Args:
        checks_names: If False, brackets that name no common part are text, as in trees that predate them.

    Raises:
        ValidationError: The outline is malformed. The French message gives the line and what to change.
    """
    lines = [(number, line.strip()) for number, line in enumerate(outline.splitlines(), 1) if line.strip()]
    starts = [rank for rank, (_, line) in enumerate(lines) if rank and PART_TITLE_PATTERN.fullmatch(line)]
    first, *others = (lines[start:end] for start, end in zip([0, *starts], [*starts, None], strict=True))
    if len(first) < 2:
        raise ValidationError(NO_QUESTION_MESSAGE)
    root = _parse_part(first)
    if not root.branches:
        raise ValidationError(NO_QUESTION_MESSAGE)
    root.common_parts = [_parse_common_part(part) for part in others]
    _link_parts(root, checks_names=checks_names)
    if root.common_parts:
        _check_paths(root)
    return root


def hide_outline_syntax(text: str) -> str:
    """Return a text whose lines of outline read « • Oui → Chirurgie. → Suivi », for excerpts."""
    text = re.sub(rf"(?m){ARROW}[ \t]*{NAME}(?=\.?\s*$)", r" → \1", text)
    text = re.sub(rf"(?m)^[ \t]*{NAME}(?:[^\S\n]*:)?", "\\1 :", text)
    return re.sub(rf"(?m)^[ \t]*{ANSWER_PATTERN.pattern}", _format_answer, text)


def _format_answer(match: re.Match[str]) -> str:
    return f"• {match[2].strip()} → {match[3].strip()}"


def _parse_part(lines: list[Line]) -> TreeNode:
    """Return the first node of the tree or of a common part, from one line at least."""
    if lines[0][1].startswith("-"):
        raise _make_error(*lines[0], "écrivez d’abord une question, sans tiret")
    rank = 0
    while rank + 1 < len(lines) and not lines[rank][1].endswith("?") and lines[rank + 1][1][0] != "-":
        if CONTINUATION_PATTERN.search(lines[rank][1]):
            raise _make_error(*lines[rank], "un renvoi se place à la dernière ligne de sa partie")
        rank += 1
    path = [TreeNode(*lines[rank], steps=[line for _, line in lines[:rank]])]
    for number, line in lines[rank + 1 :]:
        match = ANSWER_PATTERN.fullmatch(line)
        if not match or not match[2].strip():
            raise _make_error(
                number,
                line,
                "écrivez un ou plusieurs tirets, une espace, puis « réponse -> suite », ou le nom d’une "
                "partie commune entre crochets",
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


def _parse_common_part(lines: list[Line]) -> TreeNode:
    """Return the first node of a common part, whose text may start on the line of its name."""
    (number, title), *body = lines
    name, text = PART_TITLE_PATTERN.findall(title)[0]
    if text:
        body.insert(0, (number, text))
    if not body:
        raise _make_error(number, title, "écrivez le texte de cette partie commune sous son nom")
    part = _parse_part(body)
    part.name = name.strip()
    return part


def _get_key(name: str) -> str:
    return " ".join(name.casefold().replace("’", "'").split())


def _link_parts(root: TreeNode, *, checks_names: bool) -> None:
    """Give each conclusion that ends with the name of a common part its `continuation`."""
    parts: dict[str, TreeNode] = {}
    for part in root.common_parts:
        if parts.setdefault(_get_key(part.name), part) is not part:
            raise _make_error(part.line, f"[{part.name}]", "deux parties communes portent ce nom")
    for node in (end for part in (root, *root.common_parts) for end in part.get_conclusions()):
        match = CONTINUATION_PATTERN.search(node.text)
        if not match:
            continue
        node.continuation = parts.get(_get_key(match[1]))
        if node.continuation:
            node.text = node.text[: match.start()].strip()
        elif checks_names:
            raise _make_error(
                node.line,
                node.text,
                f"aucune partie commune ne porte ce nom. Corrigez-le, ou ajoutez sous l’arbre une ligne "
                f"« [{match[1]}] », puis son texte",
            )


def _check_paths(root: TreeNode) -> None:
    """Follow every path, to refuse a loop, a tree too large to step through, and a part that none reaches."""
    reached = set()
    pending = [(root, [root.line])]
    for _ in range(MAX_UNFOLDED_NODES):
        node, path = pending.pop()
        reached.add(node.line)
        if node.continuation and node.continuation.line in path:
            raise _make_error(
                node.line,
                f"[{node.continuation.name}]",
                "ce renvoi forme une boucle. Pour revenir à une étape, dites-le dans une conclusion, comme "
                "« Refaire le bilan dans trois mois »",
            )
        following = [node.continuation] if node.continuation else node.branches
        pending += [(child, [*path, child.line]) for child in following]
        if not pending or len(path) > MAX_UNFOLDED_DEPTH:
            break
    if pending:
        raise ValidationError("Cet arbre a trop de parcours, ou des parcours trop longs : faites-en deux.")
    for part in root.common_parts:
        if part.line not in reached:
            raise _make_error(
                part.line,
                f"[{part.name}]",
                f"aucune branche ne mène à cette partie. Terminez une réponse par « -> [{part.name}] »",
            )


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
    if node.branches and CONTINUATION_PATTERN.search(node.text):
        raise _make_error(node.line, node.text, "après un renvoi, écrivez la suite dans la partie commune")
    if node.branches and not node.text.endswith("?"):
        raise _make_error(
            node.line, node.text, "terminez cette question par « ? », ou ôtez un tiret à la ligne suivante"
        )
    answers = [branch.answer.casefold() for branch in node.branches]
    if len(set(answers)) < len(answers):
        raise _make_error(node.line, node.text, "cette question a deux fois la même réponse")


def _make_error(number: int, text: str, advice: str) -> ValidationError:
    return ValidationError(f"Ligne {number}, « {Truncator(text).chars(60)} » : {advice}.")
