"""Course results: participants' ratings, and their self-assessed level before and after."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import timedelta

from cms.core.dated import today
from training.catalogue.models import Course
from training.registration.models import FeedbackAnswer
from training.registration.models.feedback import QuestionnaireStage
from training.registration.rules import feedback as rules
from training.registration.services.feedback import QUESTIONS_BY_STAGE

#: Older answers are ignored because they say little about the course as it is taught now.
MAX_ANSWER_AGE = timedelta(days=730)


@dataclass
class CourseResults:
    """The answers given before and at the end of a course's sessions, as dicts of FeedbackAnswer values."""

    before: list = field(default_factory=list)
    after: list = field(default_factory=list)

    @property
    def number(self) -> int:
        """The number of end-of-session questionnaires."""
        return len(self.after)

    @property
    def is_published(self) -> bool:
        return self.number >= rules.MIN_ANSWERS_TO_PUBLISH

    @property
    def averages(self) -> dict:
        """The average rating for each question, by FeedbackAnswer field name."""
        questions = QUESTIONS_BY_STAGE[QuestionnaireStage.HOT]
        return rules.compute_average_ratings([{name: row[name] for name in questions} for row in self.after])

    @property
    def progress(self) -> list[rules.ObjectiveProgress]:
        return rules.compute_objective_progress(
            [row["objective_ratings"] for row in self.before],
            [row["objective_ratings"] for row in self.after],
        )


def results_by_course(**filters) -> defaultdict[int, CourseResults]:
    """Return the results of the last two years by course primary key, in one query.

    Args:
        filters: Extra lookups on FeedbackAnswer.
    """
    rows = FeedbackAnswer.objects.filter(answered_on__gte=today() - MAX_ANSWER_AGE, **filters).exclude(
        stage=QuestionnaireStage.COLD
    )
    rows = rows.exclude(session__course__kind=Course.Kind.EVENT)
    by_course: defaultdict[int, CourseResults] = defaultdict(CourseResults)
    for row in rows.values(
        "session__course", "stage", "objective_ratings", *QUESTIONS_BY_STAGE[QuestionnaireStage.HOT]
    ):
        results = by_course[row["session__course"]]
        if row["stage"] == QuestionnaireStage.BEFORE:
            results.before.append(row)
        else:
            results.after.append(row)
    return by_course


def get_course_results(course: Course) -> CourseResults:
    return results_by_course(session__course=course)[course.pk]
