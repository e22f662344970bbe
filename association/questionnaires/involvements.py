"""The questionnaires that a person or an organisation was sent, and their answers."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.db.models import QuerySet

from association.correspondence.requests.involvement import ANSWER, RequestInvolvement
from association.involvements.asking import Asking
from association.involvements.qualifiers import Records, Selection
from association.involvements.registry import Reading, Sentence, register
from association.questionnaires.models import LISTS, Question, Questionnaire, Response
from association.questionnaires.request_kinds import QuestionnaireRequest
from cms.site.pages.public_forms.conditions import list_choices


def get_sent_questionnaires(asking: Asking) -> QuerySet[Questionnaire]:
    """Return those that the user may read, and that were sent to the kind of record that the list shows."""
    field = "person" if asking.is_person else "organisation"
    names = [name for name, rows in LISTS.items() if rows.subject_field == field]
    return Questionnaire.objects.visible_to(asking.user).filter(list_name__in=names).exclude(sent_on=None)


@dataclass(frozen=True)
class GivenAnswer(Selection):
    """One of the answers that a question offers. Its value is the key of the question, then its own rank."""

    def get_answers(self, asking: Asking) -> dict[str, tuple[Question, str]]:
        questions = Question.objects.filter(questionnaire__in=get_sent_questionnaires(asking))
        return {
            f"{question.pk}-{rank}": (question, answer)
            for question in questions.select_related("questionnaire").order_by("-questionnaire", "sort_order")
            for rank, answer in enumerate(question.get_possible_answers())
        }

    def get_choices(self, asking: Asking) -> list[tuple[str, str]]:
        return [
            (value, f"« {answer} » à « {question} » ({question.questionnaire})")
            for value, (question, answer) in self.get_answers(asking).items()
        ]

    def filter(self, rows: QuerySet[Response], values: Sequence[str], asking: Asking) -> QuerySet[Response]:
        """Compare in Python: SQLite cannot search a JSON list."""
        offered = self.get_answers(asking)
        keys = []
        for question, answer in (offered[value] for value in values):
            stored = question.questionnaire.responses.exclude(answered_at=None).values_list("pk", "answers")
            keys += [key for key, answers in stored if answer in list_choices(answers.get(question.name))]
        return rows.filter(pk__in=keys)


@register
class Responses(RequestInvolvement[Response]):
    kind_class = QuestionnaireRequest
    code = "questionnaire"
    label = "Questionnaires"
    noun = "un questionnaire"
    prefetched = ("questionnaire__questions",)
    qualifiers = (
        Records("questionnaire", "Questionnaire", "questionnaire", get_sent_questionnaires),
        ANSWER,
        GivenAnswer("choice", "Réponse donnée"),
    )

    def describe(self, row: Response, reading: Reading) -> Sentence:
        sentence = super().describe(row, reading)
        if not row.answered_at:
            return sentence
        return replace(sentence, details=[f"{label} → {text}" for label, text in row.list_answers()])
