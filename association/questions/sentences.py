"""A question in French: « Personnes dont la profession est Infirmier, et sans formation depuis 2 ans ».

Parentheses hold each group of conditions within another, and those of a link, so a sentence has one reading.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from association.involvements.asking import EVER, Period, QuestionError
from association.involvements.criterion import Criterion
from association.involvements.qualifiers import DateRange, Qualifier, Selection, Text, describe_days
from association.questions.answers import Answerer
from association.questions.question import Condition, Group, Path, format_path
from cms.core.french import french_date

DEFINITE_ARTICLE_PATTERN = re.compile(r"l[ea] |l’")
INDEFINITE_ARTICLE_PATTERN = re.compile(r"^(une?|des) ")


@dataclass(frozen=True)
class Clause:
    """The words of a part of a question.

    Attributes:
        text: The words of a condition, without those of its link. A group has some only if it is empty.
        clauses: The parts of a group, or of the link of a condition.
        error: Why a condition cannot be answered. Its text then tells none of its values.
        other_side: What the parts of a link are about: « l’organisation » or « la personne ».
    """

    part: Condition | Group
    path: Path
    text: str = ""
    clauses: Sequence[Clause] = ()
    is_any: bool = False
    has_parentheses: bool = False
    error: str = ""
    other_side: str = ""

    @property
    def key(self) -> str:
        return format_path(self.path)

    @property
    def is_condition(self) -> bool:
        return isinstance(self.part, Condition)

    def __str__(self) -> str:
        parts = (", ou " if self.is_any else ", et ").join(map(str, self.clauses))
        return f"{self.text} ({parts})".strip() if self.has_parentheses else self.text or parts


def describe_question(question: Group, answerer: Answerer) -> str:
    """Return the sentence of a question, without a full stop. It says which conditions cannot be answered."""
    return f"{describe_subject(question, answerer)} {build_clause(question, answerer)}".strip()


def describe_condition(condition: Condition | Group, answerer: Answerer) -> str:
    """Return the words of a part of a question, as they read after « Personnes » or « Organisations »."""
    return str(build_clause(condition, answerer))


def describe_subject(question: Group, answerer: Answerer) -> str:
    name = str(answerer.asking.model._meta.verbose_name_plural)
    return name.capitalize() if question.parts or question.is_any else f"Toutes les {name.lower()}"


def build_clause(
    part: Condition | Group, answerer: Answerer, path: Path = (), *, has_neighbours: bool = False
) -> Clause:
    """Return the words of a question, or of its part at `path`."""
    if isinstance(part, Condition):
        return _build_condition_clause(part, answerer, path)
    if not part.parts:
        if part.is_any:
            return Clause(part, path, "d’une sélection vide")
        return Clause(part, path, "sans condition" if path else "")
    has_several = len(part.parts) > 1
    clauses = [
        build_clause(child, answerer, (*path, rank), has_neighbours=has_neighbours or has_several)
        for rank, child in enumerate(part.parts)
    ]
    return Clause(part, path, "", clauses, part.is_any, has_parentheses=has_neighbours and has_several)


def _build_condition_clause(condition: Condition, answerer: Answerer, path: Path) -> Clause:
    try:
        answerer.get_own_links(condition)
        text = _describe_rows(condition, answerer)
    except QuestionError as error:
        reason = str(error).removesuffix(".")
        return Clause(condition, path, f"[condition inapplicable : {_lower_first(reason)}]", error=str(error))
    if condition.linked is None:
        return Clause(condition, path, text)
    link_words = answerer.criteria.get(condition.code).link_words[answerer.asking.model._meta.label]
    other_side = "l’organisation" if answerer.asking.is_person else "la personne"
    clause = Clause(condition, path, f"{text} {link_words}", other_side=other_side)
    if not condition.linked.parts and not condition.linked.is_any:
        return clause
    linked = build_clause(condition.linked, answerer.other_side, path)
    return replace(clause, clauses=linked.clauses or [linked], is_any=linked.is_any, has_parentheses=True)


def is_value(criterion: Criterion) -> bool:
    """Return whether a criterion reads as a value of the record, and not as something that it has."""
    return bool(DEFINITE_ARTICLE_PATTERN.match(criterion.noun))


def _describe_rows(condition: Condition, answerer: Answerer) -> str:
    """Return the words of a condition, without its link."""
    criterion = answerer.criteria.get(condition.code)
    qualifiers = [qualifier for qualifier in criterion.qualifiers if qualifier.code in condition.values]
    words = {
        qualifier.code: answerer.describe_values(criterion, qualifier.code, condition.values[qualifier.code])
        for qualifier in qualifiers
    }
    if is_value(criterion) and len(qualifiers) <= 1:
        if qualifiers:
            qualifier = qualifiers[0]
            head = f"dont {criterion.noun} {_describe_value(qualifier, words[qualifier.code], condition)}"
        else:
            head = f"dont on {'ne connaît pas' if condition.is_negated else 'connaît'} {criterion.noun}"
        return _join(head, describe_period(condition, answerer))
    given = [_describe_detail(criterion, qualifier, words[qualifier.code]) for qualifier in qualifiers]
    implied = [qualifier.default_words for qualifier in criterion.qualifiers if qualifier not in qualifiers]
    details = " ; ".join(filter(None, given + implied))
    noun = criterion.noun or f"« {criterion.label} »"
    head = f"sans {INDEFINITE_ARTICLE_PATTERN.sub('', noun)}" if condition.is_negated else f"avec {noun}"
    if condition.period.is_now and " dans " in head:
        head = head.replace(" dans ", f" {describe_period(condition, answerer)} dans ", 1)
        return _join(head, details and f"({details})")
    return _join(head, describe_period(condition, answerer), details and f"({details})")


def _describe_value(qualifier: Qualifier, words: Sequence[str], condition: Condition) -> str:
    """Return what follows « dont la profession »."""
    if isinstance(qualifier, Text):
        return f"{'ne contient pas' if condition.is_negated else 'contient'} {words[0]}"
    if isinstance(qualifier, DateRange):
        words = [words[0].replace("depuis le", "au plus tôt le").replace("jusqu’au", "au plus tard le")]
    if not condition.is_negated:
        return f"est {_join_alternatives(words)}"
    return f"n’est ni {', ni '.join(words)}" if len(words) > 1 else f"n’est pas {words[0]}"


def _describe_detail(criterion: Criterion, qualifier: Qualifier, words: Sequence[str]) -> str:
    """Return « rôle : Pilote », or only the values if the criterion has no other qualifier."""
    if len(criterion.qualifiers) == 1 and isinstance(qualifier, Selection):
        return _join_alternatives(words)
    return f"{_lower_first(qualifier.label)} : {_join_alternatives(words)}"


def describe_period(condition: Condition, answerer: Answerer) -> str:
    criterion = answerer.criteria.get(condition.code)
    period = condition.period
    asking = answerer.asking
    if period == EVER:
        return "à toute date" if criterion.can_be_current else ""
    if period.is_now:
        return _join(criterion.current_words, "" if asking.is_today else f"au {french_date(asking.day)}")
    if period.months:
        return _describe_months(period.months, is_negated=condition.is_negated)
    if year := _get_whole_year(period):
        return f"en {year}"
    days = describe_days(period.first_day, period.last_day)
    # « Avec un poste depuis mars » would mean that the post lasted all that time.
    return f"à un moment {days}" if criterion.can_be_current and not condition.is_negated else days


def _get_whole_year(period: Period) -> int | None:
    """Return the calendar year that a period is, if it is one."""
    if period.first_day is None:
        return None
    year = period.first_day.year
    return year if (period.first_day, period.last_day) == (date(year, 1, 1), date(year, 12, 31)) else None


def _describe_months(months: int, *, is_negated: bool) -> str:
    years, remainder = divmod(months, 12)
    if is_negated:
        if remainder:
            return f"depuis {months} mois"
        return "depuis un an" if years == 1 else f"depuis {years} ans"
    if months == 1:
        return "au cours du dernier mois"
    if remainder or years == 1:
        return f"au cours des {months} derniers mois"
    return f"au cours des {years} dernières années"


def _join(*texts: str) -> str:
    return " ".join(filter(None, texts))


def _join_alternatives(words: Sequence[str]) -> str:
    *first, last = words
    return f"{', '.join(first)} ou {last}" if first else last


def _lower_first(text: str) -> str:
    """Lower the first letter, unless it starts an acronym."""
    return text if text[1:2].isupper() else text[:1].lower() + text[1:]
