"""The personal data in questionnaires and their answers: its export, erasure and retention period."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet

from association.questionnaires.models import Questionnaire, Response
from cms.documents.cell_text import format_cell
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject

PURPOSE = "Interroger les personnes et les organisations du réseau"
RETENTION = "Trois ans après la date limite"


def format_answers(response: Response) -> str:
    """Return all that is stored, each answer after its question."""
    labels = {question.name: question.label for question in response.questionnaire.questions.all()}
    answers = response.answers.items()
    return "\n".join(f"{labels.get(name, name)} → {format_cell(answer)}" for name, answer in answers)


def erase_responses(rows: QuerySet[Response], subject: Subject) -> None:
    """Delete the person's own responses. In the others, remove their address and their name."""
    rows = Response.objects.filter(pk__in=list(rows.values_list("pk", flat=True)))
    if subject.person_id:
        rows.filter(person=subject.person_id).delete()
    rows.filter(address__in=subject.emails).update(address="")
    Mentions(subject).redact_rows(rows, "answers")


declare_table(
    "questionnaires.Response",
    "Questionnaires adressés à la personne, et réponses qui la citent",
    purpose=PURPOSE,
    retention=RETENTION,
    erasure=Erasure.ANONYMISE,
    person=("person",),
    account=("noted_by",),
    address=("address",),
    texts=("answers",),
    export_columns={
        "Questionnaire": "questionnaire__title",
        "Reçu le": "asked_on",
        "Répondu le": "answered_at",
        "Réponses": format_answers,
        "Transmis à": "address",
    },
    related=("questionnaire",),
    reviewed_columns=("Réponses", "Transmis à"),
    active_filter=lambda cutoff: Q(answered_at__gt=cutoff),
    erase=erase_responses,
)
declare_table(
    "questionnaires.Questionnaire",
    "Questionnaires dont la présentation cite la personne",
    purpose=PURPOSE,
    retention=RETENTION,
    erasure=Erasure.ANONYMISE,
    texts=("title", "introduction"),
    export_columns={"Titre": "title", "Présentation": "introduction"},
)
declare_table(
    "questionnaires.Question",
    "Questions qui citent la personne",
    purpose=PURPOSE,
    retention=RETENTION,
    erasure=Erasure.ANONYMISE,
    texts=("label", "help_text", "choices", "default_value", "condition_question", "condition_answer"),
    export_columns={"Question": "label", "Choix": "choices"},
)
declare_retention(
    "questionnaires.answers",
    "Questionnaires et leurs réponses",
    months=36,
    minimum=3,
    basis="Comparer les réponses d’une année sur l’autre",
    find_expired=lambda cutoff: Questionnaire.objects.filter(due_on__lt=cutoff),
)
