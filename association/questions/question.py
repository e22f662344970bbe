"""A question, and the JSON in which the address of a list holds it.

    [
        {"is": "department", "where": {"department": ["31", "34"]}},
        {"is": "training", "not": true, "months": 24},
        {"any": [{"is": "seat", "now": true}, {"is": "group", "from": "2025-01-01", "to": "2025-12-31"}]},
        {"is": "post", "now": true, "that": [{"is": "profession", "where": {"profession": ["4"]}}]}
    ]

A list needs all its parts, and `any` one of them. `that` is a question on the other side of a link: the
people of an organisation, or the organisations of a person.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from association.involvements.asking import EVER, Period, QuestionError
from cms.backoffice.fields import MAX_PLAUSIBLE_DATE, MIN_PLAUSIBLE_DATE

#: The parameter of a list's address that holds its question.
QUESTION_PARAM = "question"
MAX_CONDITIONS = 20
MAX_MONTHS = 600
MAX_DEPTH = 6
#: The SQL of a link repeats the conditions within it, so its size is exponential in their nesting.
MAX_NESTED_LINKS = 2
CONDITION_KEYS = frozenset({"is", "not", "where", "now", "months", "from", "to", "that"})
UNREADABLE = "Cette question est illisible : son adresse est peut-être incomplète."

#: The position of a part in a question: its rank in each group, or link, from the top.
type Path = tuple[int, ...]


@dataclass(frozen=True)
class Condition:
    """That a record has, or lacks, a row of a criterion.

    Attributes:
        values: The values of some qualifiers, by code. One row must have them all.
        linked: What the other side of that row must match.
    """

    code: str
    values: Mapping[str, Sequence[str]] = field(default_factory=dict)
    period: Period = EVER
    is_negated: bool = False
    linked: Group | None = None


@dataclass(frozen=True)
class Group:
    """Several parts, of which a record matches all, or any. A whole question is a group."""

    parts: Sequence[Condition | Group] = ()
    is_any: bool = False

    def iter_conditions(self) -> Iterator[Condition]:
        """Yield every condition, at any depth."""
        for part in self.parts:
            if isinstance(part, Group):
                yield from part.iter_conditions()
                continue
            yield part
            if part.linked:
                yield from part.linked.iter_conditions()


def dump_question(question: Group) -> str:
    return json.dumps(_dump(question), ensure_ascii=False, separators=(",", ":"))


def _dump(part: Condition | Group) -> Any:
    if isinstance(part, Group):
        parts = [_dump(child) for child in part.parts]
        return {"any": parts} if part.is_any else parts
    period = part.period
    keys = {
        "is": part.code,
        "not": part.is_negated,
        "where": dict(part.values),
        "now": period.is_now,
        "months": period.months,
        "from": period.first_day and period.first_day.isoformat(),
        "to": period.last_day and period.last_day.isoformat(),
    }
    data = {key: value for key, value in keys.items() if value}
    return data | {"that": _dump(part.linked)} if part.linked else data


def format_path(path: Path) -> str:
    return ".".join(map(str, path))


def load_question(text: str) -> Group:
    """Return the question that `dump_question()` wrote.

    Raises:
        QuestionError: The text is no question, or has more than MAX_CONDITIONS conditions.
    """
    question = parse_question(text)
    check_size(question)
    return question


def parse_question(text: str) -> Group:
    """Return a question of any size, to show or to shorten. Raise QuestionError if the text is none."""
    try:
        return _load_group(json.loads(text), depth=0)
    except (ValueError, TypeError, RecursionError) as error:
        raise QuestionError(UNREADABLE) from error


def check_size(question: Group) -> None:
    """Raise QuestionError past MAX_CONDITIONS, where a link counts as its parts, or past MAX_NESTED_LINKS."""
    count = sum(map(_count_conditions, question.parts))
    if count > MAX_CONDITIONS:
        raise QuestionError(
            f"Une question a {MAX_CONDITIONS} conditions au plus, et celle-ci en a {count}. "
            "Cochez plusieurs valeurs dans une même condition, ou faites deux listes."
        )
    if _count_nested_links(question) > MAX_NESTED_LINKS:
        raise QuestionError(
            f"Une question passe au plus {MAX_NESTED_LINKS} fois de suite entre personnes et organisations."
        )


def _count_conditions(part: Condition | Group) -> int:
    """Return the number of conditions in a part. An empty group or link is one."""
    group = part if isinstance(part, Group) else part.linked
    return sum(map(_count_conditions, group.parts)) if group and group.parts else 1


def _count_nested_links(question: Group) -> int:
    links = [condition.linked for condition in question.iter_conditions() if condition.linked]
    return max((1 + _count_nested_links(linked) for linked in links), default=0)


def _load_group(data: Any, depth: int) -> Group:
    match data:
        case [*parts] if depth < MAX_DEPTH:
            return Group([_load_part(part, depth + 1) for part in parts])
        case {"any": [*parts], **others} if depth < MAX_DEPTH and not others:
            return Group([_load_part(part, depth + 1) for part in parts], is_any=True)
    raise QuestionError(UNREADABLE)


def _load_part(data: Any, depth: int) -> Condition | Group:
    if not (isinstance(data, dict) and "is" in data):
        return _load_group(data, depth)
    if not (data.keys() <= CONDITION_KEYS and _is_text(data["is"])):
        raise QuestionError(UNREADABLE)
    values = data.get("where", {})
    if not (isinstance(values, dict) and all(map(_is_text, values))):
        raise QuestionError(UNREADABLE)
    if not all(isinstance(texts, list) and texts and all(map(_is_text, texts)) for texts in values.values()):
        raise QuestionError(UNREADABLE)
    linked = _load_group(data["that"], depth) if "that" in data else None
    return Condition(data["is"], values, _load_period(data), _load_flag(data, "not"), linked)


def _is_text(value: object) -> bool:
    """Return whether a value is a text that a database accepts: it has no NUL and no lone surrogate."""
    return isinstance(value, str) and b"\x00" not in value.encode()


def _load_flag(data: dict[str, Any], key: str) -> bool:
    if not isinstance(flag := data.get(key, False), bool):
        raise QuestionError(UNREADABLE)
    return flag


def _load_period(data: dict[str, Any]) -> Period:
    first_day, last_day = (date.fromisoformat(data[key]) if key in data else None for key in ("from", "to"))
    period = Period(_load_flag(data, "now"), data.get("months"), first_day, last_day)
    days = [day for day in (first_day, last_day) if day]
    kinds = [kind for kind in (period.is_now, period.months, days) if kind]
    has_valid_months = "months" not in data or (
        type(period.months) is int and 0 < period.months <= MAX_MONTHS
    )
    if len(kinds) > 1 or not has_valid_months:
        raise QuestionError(UNREADABLE)
    if days != sorted(days) or not all(MIN_PLAUSIBLE_DATE <= day <= MAX_PLAUSIBLE_DATE for day in days):
        raise QuestionError("Les dates d’une condition sont inversées, ou leur année est invraisemblable.")
    return period
