"""The statements that participants rate, and aggregate results that do not identify anybody."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal

#: The wording of each statement, by field of FeedbackAnswer.
STATEMENT_BY_FIELD = {
    "useful": "Cette formation est utile à ma pratique",
    "reached": "Les objectifs annoncés sont atteints",
    "organised": "L’accueil et l’organisation étaient bons",
    "applied": "J’ai mis en pratique ce que j’y ai appris",
}
#: Results based on fewer answers are hidden, because their authors could be identified in a small group.
MIN_ANSWERS_TO_SHOW = 3
#: Results based on fewer answers are not published.
MIN_ANSWERS_TO_PUBLISH = 5
#: The share of answers reporting a commercial influence from which the matter must be reviewed.
INFLUENCE_ALERT_THRESHOLD = Decimal("0.1")

#: One person's ratings, from 1 to 5, by question.
Ratings = dict[str, int | None]


@dataclass(frozen=True)
class FeedbackSummary:
    """The aggregate results of a questionnaire. Only `number` is filled in if there are too few answers.

    Attributes:
        number: The number of answers.
        averages: {question: average rating out of 5, to one decimal place}.
        influenced: The number of people who perceived a commercial influence.
    """

    number: int
    averages: dict[str, Decimal]
    influenced: int | None

    @property
    def is_shown(self) -> bool:
        return self.influenced is not None

    @property
    def is_alarming(self) -> bool:
        if not self.influenced:
            return False
        return Decimal(self.influenced) / self.number >= INFLUENCE_ALERT_THRESHOLD

    @property
    def rows(self) -> list[tuple[str, str]]:
        """The label and the value of each figure, or nothing if there are too few answers."""
        marks = [
            (STATEMENT_BY_FIELD[name], f"{mark} sur 5".replace(".", ","))
            for name, mark in self.averages.items()
        ]
        influence = ("Ont ressenti l’influence d’une entreprise", f"{self.influenced} sur {self.number}")
        return [*marks, influence] if self.is_shown else []


def summarize_feedback(answers: Sequence[dict], questions: Sequence[str]) -> FeedbackSummary:
    """Aggregate the answers to a questionnaire.

    Args:
        answers: For each person, {question: rating from 1 to 5, or None} plus the boolean key "influence".
    """
    if len(answers) < MIN_ANSWERS_TO_SHOW:
        return FeedbackSummary(len(answers), {}, None)
    ratings = [{question: answer[question] for question in questions} for answer in answers]
    influenced = sum(1 for answer in answers if answer["influence"])
    return FeedbackSummary(
        len(answers), compute_average_ratings(ratings, min_answers=MIN_ANSWERS_TO_SHOW), influenced
    )


def compute_average_ratings(
    answers: Iterable[Ratings], min_answers: int = MIN_ANSWERS_TO_PUBLISH
) -> dict[str, Decimal]:
    """Return the average, to one decimal place, of each question with at least `min_answers` ratings."""
    ratings = defaultdict(list)
    for answer in answers:
        for question, rating in answer.items():
            if rating:
                ratings[question].append(rating)
    return {
        question: (Decimal(sum(values)) / len(values)).quantize(Decimal("0.1"))
        for question, values in ratings.items()
        if len(values) >= min_answers
    }


@dataclass(frozen=True)
class ObjectiveProgress:
    """The average level, out of 5, that participants give themselves before and after a course."""

    objective: str
    before: Decimal
    after: Decimal


def compute_objective_progress(
    before: Iterable[Ratings], after: Iterable[Ratings]
) -> list[ObjectiveProgress]:
    """Return each objective with its averages before and after a course, if both can be published."""
    averages_before = compute_average_ratings(before)
    averages_after = compute_average_ratings(after)
    return [
        ObjectiveProgress(objective, before=averages_before[objective], after=average)
        for objective, average in averages_after.items()
        if objective in averages_before
    ]
