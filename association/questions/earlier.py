"""The same question at an earlier time, and what it cannot know of that time."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date
from typing import Any

from dateutil.relativedelta import relativedelta
from django.core.exceptions import EmptyResultSet
from django.db.models import QuerySet

from association.involvements.asking import Period
from association.questions.answers import Answerer
from association.questions.question import Condition, Group


def move_back(question: Group, answerer: Answerer, years: int) -> Group:
    """Return a question whose dates are some years earlier. Ask it as many years before its own day."""

    def move(condition: Condition, answerer: Answerer) -> Condition:
        criterion = answerer.criteria.get(condition.code)
        values = {
            code: answerer.get_qualifier(criterion, code).move_back(texts, years)
            for code, texts in condition.values.items()
        }
        days = (condition.period.first_day, condition.period.last_day)
        first_day, last_day = (day and day - relativedelta(years=years) for day in days)
        period = replace(condition.period, first_day=first_day, last_day=last_day)
        return replace(condition, values=values, period=period)

    return _rewrite(question, answerer, move)


def limit_to_year(question: Group, answerer: Answerer, last_day: date) -> Group:
    """Return a question whose dated conditions go from 1 January to a day. « Now » stays as it is."""
    year = Period(first_day=last_day.replace(month=1, day=1), last_day=last_day)

    def limit(condition: Condition, answerer: Answerer) -> Condition:
        if condition.period.is_now or not answerer.criteria.get(condition.code).is_dated:
            return condition
        return replace(condition, period=year)

    return _rewrite(question, answerer, limit)


def _rewrite(group: Group, answerer: Answerer, change: Callable[[Condition, Answerer], Condition]) -> Group:
    parts: list[Condition | Group] = []
    for part in group.parts:
        if isinstance(part, Group):
            parts.append(_rewrite(part, answerer, change))
        else:
            linked = part.linked and _rewrite(part.linked, answerer.other_side, change)
            parts.append(replace(change(part, answerer), linked=linked))
    return replace(group, parts=parts)


def iter_labels_without_history(group: Group, now: Answerer, then: Answerer) -> Iterator[str]:
    """Yield the label of each condition that reads the same rows on two days, such as the profession."""
    for part in group.parts:
        if isinstance(part, Group):
            yield from iter_labels_without_history(part, now, then)
            continue
        if not has_history(part, now, then):
            yield now.criteria.get(part.code).label
        if part.linked:
            yield from iter_labels_without_history(part.linked, now.other_side, then.other_side)


def has_history(condition: Condition, now: Answerer, then: Answerer) -> bool:
    """Return whether a condition reads the day of its question. Its link is left aside."""
    if condition.period.is_now or now.criteria.get(condition.code).is_dated:
        return True
    alone = replace(condition, linked=None)
    records = now.asking.model._default_manager
    return not is_same_query(
        records.filter(now.build_filter(alone)), records.filter(then.build_filter(alone))
    )


def is_same_query(first: QuerySet[Any], second: QuerySet[Any]) -> bool:
    """Return whether two querysets select their records alike. No field has to declare that it has a past."""
    return _get_sql(first) == _get_sql(second)


def _get_sql(records: QuerySet[Any]) -> str:
    try:
        return str(records.order_by().values("pk").query)
    except EmptyResultSet:
        return ""
