"""Updates the observatory when two records of people or of organisations are merged."""

from functools import partial

from association.correspondence.requests.duplicates import keep_fuller_requests
from association.merging import registry
from association.merging.registry import MergeRelation, RelationLabels
from association.merging.steps import ChangeStep, DropStep, MergeObstacle, move_all_rows
from observatory.submissions.reviews import get_board_key

SENTINEL_LABELS = RelationLabels(singular="rôle de sentinelle", plural="rôles de sentinelle")


def merge_sentinels(sides):
    """Move the sentinels, unless both organisations have an active one in the same role."""
    survivor_roles = {row.role for row in sides.survivor_rows if row.end_on is None}
    if any(row.role in survivor_roles for row in sides.absorbed_rows if row.end_on is None):
        return [
            MergeObstacle(
                "Les deux fiches ont une sentinelle au même rôle : mettez d’abord fin à l’un des deux."
            )
        ]
    return move_all_rows(sides)


def _describe_answer_conflict(row):
    if not row.difficulties.exists():
        return ""
    return f"Les deux fiches ont signalé des difficultés lors de l’{str(row.cycle).lower()}."


def _describe_submission_conflict(row):
    return f"Les deux fiches ont transmis leurs données (« {row.collection} »)." if row.submitted_on else ""


def merge_submissions(sides):
    """Keep one submission per collection. If it is still to be sent, it takes over the other's boards."""
    steps = keep_fuller_requests(sides, _describe_submission_conflict)
    takeovers = []
    for step in steps:
        if isinstance(step, DropStep) and step.row.board_ids and not step.into.submitted_on:
            board_ids = step.into.board_ids + step.row.board_ids
            board_cells = {key: step.row.cells[key] for key in map(get_board_key, step.row.board_ids)}
            takeovers.append(
                ChangeStep.only(step.into, board_ids=board_ids, cells=board_cells | step.into.cells)
            )
    return steps + takeovers


def merge_indicator_values(sides):
    """Move the indicator values, unless both organisations have one for the same indicator and period.

    Only a person can decide whether to choose one of the two or to add them up.
    """

    def periods(rows):
        corrected = {row.corrects_id for row in rows}
        current_rows = [row for row in rows if row.pk not in corrected and row.status != row.Status.WITHDRAWN]
        return {(row.indicator_id, row.year, row.quarter) for row in current_rows}

    if periods(sides.survivor_rows) & periods(sides.absorbed_rows):
        return [
            MergeObstacle(
                "Les deux fiches ont une valeur du même indicateur pour la même période : retirez d’abord "
                "l’une des deux."
            )
        ]
    return move_all_rows(sides)


registry.register_relations(
    "people.Person",
    MergeRelation("observatory.Sentinel", "person", **SENTINEL_LABELS),
    MergeRelation("observatory.Lesson", "responsible", singular="action confiée", plural="actions confiées"),
)
registry.register_relations(
    "organisations.Organisation",
    MergeRelation("observatory.Sentinel", "organisation", merge_sentinels, **SENTINEL_LABELS),
    MergeRelation(
        "observatory.Submission",
        "organisation",
        merge_submissions,
        singular="formulaire de données",
        plural="formulaires de données",
    ),
    MergeRelation(
        "observatory.IndicatorValue",
        "organisation",
        merge_indicator_values,
        singular="valeur d’indicateur",
        plural="valeurs d’indicateurs",
    ),
    MergeRelation("observatory.EditionDelivery", "organisation"),
    MergeRelation(
        "observatory.Answer",
        "organisation",
        partial(keep_fuller_requests, describe_conflict=_describe_answer_conflict),
        singular="réponse de sentinelle",
        plural="réponses de sentinelle",
    ),
)
