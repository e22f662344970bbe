"""The results of questionnaires, which must not identify anybody."""

from decimal import Decimal

import pytest

from training.registration.rules.feedback import (
    FeedbackSummary,
    compute_average_ratings,
    compute_objective_progress,
    summarize_feedback,
)


def test_results_are_shown_from_three_answers():
    answers = [{"useful": 5, "influence": False}] * 2
    assert summarize_feedback(answers, ["useful"]).rows == []
    summary = summarize_feedback([*answers, {"useful": 2, "influence": True}], ["useful"])
    assert [value for _, value in summary.rows] == ["4,0 sur 5", "1 sur 3"]


@pytest.mark.parametrize(
    ("number", "influenced", "is_alarming"), [(10, 1, True), (11, 1, False), (2, None, False)]
)
def test_influence_is_alarming_from_one_answer_in_ten(number, influenced, is_alarming):
    assert FeedbackSummary(number, {}, influenced).is_alarming == is_alarming


def test_average_is_published_from_five_ratings():
    answers = [{"a": 4, "b": 4}] * 4 + [{"a": 5, "b": None}]
    assert compute_average_ratings(answers) == {"a": Decimal("4.2")}


def test_progress_needs_an_average_before_and_after():
    [progress] = compute_objective_progress([{"a": 2, "b": 1}] * 5, [{"a": 4, "c": 5}] * 5)
    assert (progress.objective, progress.before, progress.after) == ("a", 2, 4)
