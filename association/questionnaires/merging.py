"""The merge steps that move the responses of a person or an organisation to the surviving record."""

from association.merging import registry
from association.merging.registry import MergeRelation
from association.merging.steps import ConflictNotice, DropStep, MergeSides, MoveStep
from association.questionnaires.models import Response


def _rank(response: Response) -> tuple[float, bool]:
    answered_at = response.answered_at.timestamp() if response.answered_at else 0
    return answered_at, response.withdrawn_on is None


def keep_latest_answers(sides: MergeSides) -> list:
    """Keep one response to each questionnaire: the last answered, or else one that is still awaited."""
    taken = {response.questionnaire_id: response for response in sides.survivor_rows}
    steps: list = []
    moved = []
    for response in sides.absorbed_rows:
        twin = taken.get(response.questionnaire_id)
        if twin is None:
            moved.append(response)
            continue
        if _rank(response) > _rank(twin):
            steps.append(DropStep(twin, into=response))
            moved.append(response)
        else:
            steps.append(DropStep(response, into=twin))
        if response.answered_at and twin.answered_at:
            notice = "Un questionnaire a une réponse sur chaque fiche : la dernière est conservée."
            steps.append(ConflictNotice(notice))
    return [*steps, MoveStep(moved)] if moved else steps


for label, column in (("people.Person", "person"), ("organisations.Organisation", "organisation")):
    registry.register_relations(
        label,
        MergeRelation(
            "questionnaires.Response",
            column,
            keep_latest_answers,
            singular="questionnaire",
            plural="questionnaires",
        ),
    )
