"""The questions that are only asked if an earlier answer has a given value.

The server decides: it neither requires nor keeps the answer to a question that was not asked.
static/cms/site/pages/conditional-questions.js only hides such a question.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from django import forms
from wagtail.contrib.forms.forms import BaseForm

from cms.core.cleaners import fold_text

if TYPE_CHECKING:
    from cms.site.pages.models.form import AbstractQuestion

YES = "Oui"
NO = "Non"


@dataclass(frozen=True)
class Condition:
    """The earlier question, and the answer to it, that make a question be asked."""

    question: AbstractQuestion
    answer: str

    def __str__(self) -> str:
        return f"Seulement si la réponse à « {self.question.label} » est « {self.answer} »."

    def is_met(self, answers: Mapping[str, object]) -> bool:
        return self.answer in list_choices(answers.get(self.question.name))


def list_choices(answer: object) -> list[str]:
    """Return what was picked in a cleaned or stored answer. A checkbox is a yes or a no."""
    if isinstance(answer, bool):
        return [YES if answer else NO]
    if isinstance(answer, list):
        return answer
    return [str(answer)] if answer else []


def find_condition(question: AbstractQuestion, earlier: Sequence[AbstractQuestion]) -> Condition | None:
    """Return the condition of a question, or None if it has none, or no earlier question fits it.

    Case and accents are ignored. The closest question that offers the answer is taken, unless one is named.
    """
    label = fold_text(question.condition_question)
    for candidate in reversed(earlier):
        if label and label != fold_text(candidate.label):
            continue
        answers = candidate.get_possible_answers()
        if question.condition_answer in answers:
            return Condition(candidate, question.condition_answer)
        for answer in answers:
            if fold_text(answer) == fold_text(question.condition_answer):
                return Condition(candidate, answer)
    return None


def get_conditions(questions: Iterable[AbstractQuestion]) -> dict[str, Condition]:
    """Return the conditions of the questions of a form, in their order, by name of field."""
    conditions = {}
    earlier: list[AbstractQuestion] = []
    for question in questions:
        if question.condition_answer and (condition := find_condition(question, earlier)):
            conditions[question.name] = condition
        earlier.append(question)
    return conditions


def check_conditions(formset: Any) -> None:
    """Add an error to each row of the editor whose condition cannot be met, and complete the others.

    A condition follows the question that it names when that is reworded.
    """
    if not formset.is_valid():
        return
    earlier: list[AbstractQuestion] = []
    new_labels: dict[str, str] = {}
    for row in formset.ordered_forms:
        question = row.instance
        named = new_labels.get(question.condition_question, question.condition_question)
        if named != question.condition_question and "condition_question" not in row.changed_data:
            question.condition_question = named
            row.changed_data.append("condition_question")  # Only the rows that changed are saved.
        if former_label := row.initial.get("label"):
            new_labels[former_label] = question.label
        if question.condition_answer or question.condition_question:
            if condition := find_condition(question, earlier):
                question.condition_question = condition.question.label
                question.condition_answer = condition.answer
            else:
                row.add_error(*_explain_refusal(question, earlier))
        earlier.append(question)


def _explain_refusal(question: AbstractQuestion, earlier: Sequence[AbstractQuestion]) -> tuple[str, str]:
    """Return the field to correct, and why."""
    if not question.condition_question:
        return "condition_answer", "Aucune des questions placées avant celle-ci ne propose cette réponse."
    named = [other for other in earlier if fold_text(other.label) == fold_text(question.condition_question)]
    if not named:
        return "condition_question", "Aucune des questions placées avant celle-ci ne porte cet intitulé."
    if answers := named[-1].get_possible_answers():
        return "condition_answer", f"Écrivez l’une des réponses proposées : {', '.join(answers)}."
    return "condition_question", "Cette question ne propose pas de choix : indiquez-en une autre."


class ConditionalForm(BaseForm):
    """A form whose `cleaned_data` and errors leave out the questions that were not asked."""

    conditions: Mapping[str, Condition] = {}

    class Media:
        js = [forms.Script("cms/site/pages/conditional-questions.js", type="module")]

    def clean(self) -> dict[str, Any]:
        for name, condition in self.conditions.items():
            if not condition.is_met(self.cleaned_data):
                self.cleaned_data.pop(name, None)
                self.errors.pop(name, None)
        return self.cleaned_data
