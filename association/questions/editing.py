"""The changes that the editor makes to a question. Each returns a new question, and none reads the database.

A path gives the rank of a part in each group from the top. The parts of a condition are those of its link.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from urllib.parse import quote_plus

from association.involvements.asking import QuestionError
from association.questions.question import (
    UNREADABLE,
    Condition,
    Group,
    Path,
    dump_question,
    load_question,
)
from cms.core.french import format_thousands

#: nginx and gunicorn accept a request line of 8,190 bytes. It also holds the list's other parameters, and the
#: address of the sign-in page encodes it all a second time.
MAX_ENCODED_LENGTH = 4500

type Part = Condition | Group


def check_fits(question: Group) -> None:
    """Raise QuestionError if a list would refuse a question, or a server its address."""
    text = dump_question(question)
    load_question(text)
    if len(quote_plus(text)) > MAX_ENCODED_LENGTH:
        raise QuestionError(
            "Cette question est trop longue pour l’adresse de la page, qui en garde "
            f"{format_thousands(MAX_ENCODED_LENGTH)} caractères, soit environ 300 valeurs cochées. "
            "Décochez-en, ou donnez une étiquette à ces fiches."
        )


def parse_path(text: str) -> Path:
    """Return the path that "0.2" stands for. The empty one is the whole question."""
    try:
        return tuple(int(rank) for rank in text.split(".")) if text else ()
    except ValueError as error:
        raise QuestionError(UNREADABLE) from error


def get_part(question: Group, path: Path) -> Part:
    part: Part = question
    for rank in path:
        parts = get_group(part).parts
        if not 0 <= rank < len(parts):
            raise QuestionError(UNREADABLE)
        part = parts[rank]
    return part


def get_group(part: Part) -> Group:
    """Return a group itself, or the link of a condition."""
    group = part.linked if isinstance(part, Condition) else part
    if group is None:
        raise QuestionError(UNREADABLE)
    return group


def replace_part(question: Group, path: Path, part: Part | None) -> Group:
    """Replace a part, or remove it. A group goes with its last part, or it would match all or nobody."""
    get_part(question, path)
    return get_group(_replace(question, path, part) or Group([]))


def add_condition(question: Group, path: Path, condition: Condition) -> tuple[Group, Path]:
    """Add a condition that must also hold to the group or the link at a path, and return where it is."""
    holder = get_part(question, path)
    group = get_group(holder)
    former_parts: Sequence[Condition | Group] = [group] if group.is_any else group.parts
    parts = [*former_parts, condition]
    return replace_part(question, path, _set_group(holder, Group(parts))), (*path, len(parts) - 1)


def add_alternative(question: Group, path: Path, condition: Condition) -> tuple[Group, Path]:
    """Add a condition that may hold instead of the part at a path, and return where it is."""
    part = get_part(question, path)
    holder = get_part(question, path[:-1])
    group = get_group(holder)
    if not (path and group.is_any):
        return replace_part(question, path, Group([part, condition], is_any=True)), (*path, 1)
    longer = _set_group(holder, replace(group, parts=[*group.parts, condition]))
    return replace_part(question, path[:-1], longer), (*path[:-1], len(group.parts))


def merge_values(previous: Part, condition: Condition) -> Condition | None:
    """Return the one condition for two values that are picked in a row: « Gers ou Tarn », « ni… ni… »."""
    if not (isinstance(previous, Condition) and previous.values and condition.values):
        return None
    if (previous.code, previous.is_negated, previous.linked) != (condition.code, condition.is_negated, None):
        return None
    if condition.is_negated and previous.values.keys() != condition.values.keys():
        return None  # To lack a row that has both values is not to lack each of them.
    values = dict(previous.values)
    for code, added in condition.values.items():
        values[code] = list(dict.fromkeys([*values.get(code, ()), *added]))
    return replace(previous, values=values)


def _set_group(holder: Part, group: Group) -> Part:
    return replace(holder, linked=group) if isinstance(holder, Condition) else group


def _replace(part: Part, path: Path, new_part: Part | None) -> Part | None:
    if not path:
        return new_part
    group = get_group(part)
    rank = path[0]
    child = _replace(group.parts[rank], path[1:], new_part)
    parts = [*group.parts[:rank], *([child] if child else []), *group.parts[rank + 1 :]]
    if parts:
        return _set_group(part, replace(group, parts=parts))
    return replace(part, linked=Group([])) if isinstance(part, Condition) else None
