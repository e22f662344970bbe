"""The results of a questionnaire: the totals of each question, and the rows of its export."""

from collections.abc import Iterator
from dataclasses import dataclass

from association.questionnaires.models import Question, Questionnaire, Response
from cms.documents.cell_text import format_cell
from cms.requests.kinds import get_kind
from cms.requests.models import Status
from cms.site.pages.public_forms.conditions import Condition, get_conditions
from cms.site.pages.public_forms.form_totals import QuestionTotals, count_answers

#: The export has the others.
MAX_SHOWN_TEXTS = 50


@dataclass(frozen=True)
class QuestionResult:
    """The answers to one question.

    Attributes:
        asked_count: How many of those who answered the questionnaire were asked it.
        totals: None for a text, a date or an address, which have `texts` instead: (who, their answer).
    """

    question: Question
    condition: Condition | None
    asked_count: int
    totals: QuestionTotals | None
    texts: list[tuple[str, str]]

    @property
    def shown_texts(self) -> list[tuple[str, str]]:
        return self.texts[:MAX_SHOWN_TEXTS]


def get_results(questionnaire: Questionnaire) -> list[QuestionResult]:
    questions = list(questionnaire.questions.all())
    form = questionnaire.get_form_class()()
    conditions = get_conditions(questions)
    responses = list(
        questionnaire.responses.exclude(answered_at=None).select_related("person", "organisation")
    )
    results = []
    for question in questions:
        asked = [response for response in responses if question.name in response.answers]
        answers = [{question.label: response.answers[question.name]} for response in asked]
        totals = count_answers(question.label, form.fields[question.name], answers)
        texts = [] if totals else _list_texts(question, asked)
        results.append(QuestionResult(question, conditions.get(question.name), len(asked), totals, texts))
    return results


def _list_texts(question: Question, responses: list[Response]) -> list[tuple[str, str]]:
    answered = [response for response in responses if response.answers[question.name]]
    return [(str(response), format_cell(response.read(question))) for response in answered]


def build_export(questionnaire: Questionnaire) -> tuple[list[str], Iterator[list[object]]]:
    """Return the headings and the rows: one for each recipient, silent or not, unless it was withdrawn."""
    kind = get_kind(Response)
    questions = list(questionnaire.questions.all())
    requests = kind.get_requests(questionnaire).exclude(request_status=Status.WITHDRAWN)
    responses = list(requests.order_by(*kind.name_lookups, "pk"))
    recipients = kind.get_recipients(responses)
    headings = [
        *(["Nom"] if questionnaire.subject_field == "person" else ["Organisation", "Commune"]),
        "E-mail",
        "Statut",
        "Répondu le",
        *(f"{number}. {question.label}" for number, question in enumerate(questions, 1)),
    ]
    rows = (
        [
            str(response),
            *([response.organisation.city] if response.organisation else []),
            [recipient.address for recipient in recipients.get(response.pk, ())],
            Status(response.request_status).label,
            response.answered_at,
            *map(response.read, questions),
        ]
        for response in responses
    )
    return headings, rows
