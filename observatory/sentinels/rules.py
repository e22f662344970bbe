"""Pure rules for sentinel surveys."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import date, timedelta
from decimal import ROUND_HALF_EVEN
from typing import NamedTuple

from dateutil.relativedelta import relativedelta

from cms.core.french import format_count, format_list, format_percent

# The schedule of a cycle.

#: The time from its opening to its deadline, unless staff move it.
DURATION = timedelta(days=9)
#: How long before the deadline the sentinels are reminded, and the team telephones.
REMINDER_NOTICE = timedelta(days=5)
CALLS_NOTICE = timedelta(days=2)
#: For how long after the deadline the team may be asked for the synthesis.
SYNTHESIS_PERIOD = timedelta(days=7)
INTERVAL_BY_FREQUENCY: dict[str, timedelta | relativedelta] = {
    "fortnightly": timedelta(days=15),
    "monthly": relativedelta(months=1),
}


def compute_next_opening_date(last_on: date | None, cadence: str, today: date) -> date | None:
    """Return the opening date of the next cycle, today at the earliest, or None if surveys are paused.

    Args:
        last_on: The opening date of the latest cycle, or None if there has been none.
    """
    if cadence not in INTERVAL_BY_FREQUENCY:
        return None
    return max(last_on + INTERVAL_BY_FREQUENCY[cadence], today) if last_on else today


# Aggregation of the answers of a cycle, so that no facility can be identified.

#: No figure is published for fewer answers than this, overall or in one territory.
MIN_ANSWERS_TO_PUBLISH = 3
OTHER_TERRITORIES_LABEL = "Autres départements"


class AnswerSummary(NamedTuple):
    """One organisation's answer, reduced to what the public figures need.

    Attributes:
        open: For each unresolved theme, whether it was already reported in the previous answer.
        solved: The themes reported as resolved.
    """

    territory: str
    open: dict
    solved: tuple = ()


def aggregate_answers(asked: int, answers: Sequence[AnswerSummary]) -> dict:
    """Return JSON-serialisable counts: totals, by theme (most frequent first) and by territory.

    Args:
        asked: The number of organisations surveyed.
    """
    themes = Counter(theme for answer in answers for theme in answer.open)
    lasting = Counter(
        theme for answer in answers for theme, was_reported in answer.open.items() if was_reported
    )
    solved = Counter(theme for answer in answers for theme in answer.solved)
    names = sorted(themes.keys() | solved.keys(), key=lambda theme: (-themes[theme], theme))
    by_theme = [
        {"name": theme, "count": themes[theme], "lasting": lasting[theme], "solved": solved[theme]}
        for theme in names
    ]
    by_territory = [
        {"name": name, "answers": len(group), "troubled": _count_troubled(group)}
        for name, group in _group_by_territory(answers).items()
    ]
    return {
        "asked": asked,
        "answers": len(answers),
        "troubled": _count_troubled(answers),
        "themes": by_theme,
        "territories": by_territory,
    }


def _count_troubled(answers: Sequence[AnswerSummary]) -> int:
    return sum(1 for answer in answers if answer.open)


def _group_by_territory(answers: Sequence[AnswerSummary]) -> dict[str, list[AnswerSummary]]:
    """Group answers by territory, merging the territories in which a facility could be identified.

    While the merged group could still identify one, the smallest remaining territory is added to it.
    """
    groups = defaultdict(list)
    for answer in answers:
        groups[answer.territory].append(answer)
    named = {
        name: group for name, group in sorted(groups.items()) if name and not _could_identify_facility(group)
    }
    rest = [answer for answer in answers if answer.territory not in named]
    while rest and named and _could_identify_facility(rest):
        smallest = min(named, key=lambda name: len(named[name]))
        rest += named.pop(smallest)
    if rest and named:
        named[OTHER_TERRITORIES_LABEL] = rest
    return named


def _could_identify_facility(group: Sequence[AnswerSummary]) -> bool:
    """Return whether a group has too few answers, or only answers that report a difficulty."""
    return len(group) < MIN_ANSWERS_TO_PUBLISH or all(answer.open for answer in group)


def describe_participation(figures: dict) -> str:
    """Return a French sentence on the response rate, from the result of `aggregate_answers`."""
    asked = figures["asked"]
    answers = figures["answers"]
    troubled = figures["troubled"]
    if not answers:
        return f"Aucune réponse, sur {format_count(asked, 'attendue')}."
    # A published synthesis is worded again at each reading: another rounding would change it.
    rate = format_percent(answers, asked, rounding=ROUND_HALF_EVEN)
    troubled_rate = format_percent(troubled, answers, rounding=ROUND_HALF_EVEN)
    prefix = f"{format_count(answers, 'réponse')} sur {asked} ({rate}) : "
    if not troubled:
        return f"{prefix}aucune difficulté n’est signalée."
    return (
        f"{prefix}{answers - troubled} sans difficulté, {troubled} avec une difficulté au moins "
        f"({troubled_rate} des réponses)."
    )


def draft_synthesis(figures: dict) -> str:
    """Return a first draft of the synthesis, in French, for staff to edit."""
    themes = figures["themes"]
    parts = {
        "Difficultés les plus fréquentes": _format_themes(themes, "count")[:3],
        "Difficultés persistantes depuis l’enquête précédente": _format_themes(themes, "lasting"),
        "Difficultés résolues": _format_themes(themes, "solved"),
    }
    paragraphs = [f"{title} : {format_list(labels)}." for title, labels in parts.items() if labels]
    return "\n\n".join(paragraphs) or "Les correspondants qui ont répondu n’ont rien à signaler."


def _format_themes(themes: list[dict], count_key: str) -> list[str]:
    return [_format_theme(theme["name"], theme[count_key]) for theme in themes if theme[count_key]]


def _format_theme(name: str, count: int) -> str:
    return f"{name[0].lower()}{name[1:]} ({format_count(count, 'structure')})"
