"""Updates the observatory when two records of people or of organisations are merged."""

from association.merging import registry
from association.merging.registry import MergeRelation, RelationLabels
from association.merging.steps import ChangeStep, DropStep, MergeObstacle, MoveStep, move_all_rows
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


def _keep_fuller_rows(sides, key, is_final, describe_conflict):
    """Move requests. Of two with one key, keep the final, answered or awaited one, else the survivor's.

    Two final rows block the merge, with the message that `describe_conflict(row)` returns.
    """

    def get_progress(row):
        return (is_final(row), bool(row.answered_at), not row.withdrawn_on)

    survivor_by_key = {key(row): row for row in sides.survivor_rows}
    steps = []
    moved = []
    for row in sides.absorbed_rows:
        duplicate = survivor_by_key.get(key(row))
        if duplicate and is_final(row) and is_final(duplicate):
            return [MergeObstacle(describe_conflict(row))]
        if duplicate and get_progress(row) <= get_progress(duplicate):
            steps.append(DropStep(row, into=duplicate))
        else:
            if duplicate:
                steps.append(DropStep(duplicate, into=row))
            moved.append(row)
    if moved:
        steps.append(MoveStep(moved))
    return steps


def merge_answers(sides):
    return _keep_fuller_rows(
        sides,
        key=lambda row: row.cycle_id,
        is_final=lambda row: row.difficulties.exists(),
        describe_conflict=lambda row: (
            f"Les deux fiches ont signalé des difficultés lors de l’{str(row.cycle).lower()}."
        ),
    )


def merge_submissions(sides):
    """Keep one submission per collection. If it is still to be sent, it takes over the other's boards."""
    steps = _keep_fuller_rows(
        sides,
        key=lambda row: row.collection_id,
        is_final=lambda row: bool(row.submitted_on),
        describe_conflict=lambda row: f"Les deux fiches ont transmis leurs données (« {row.collection} »).",
    )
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
        merge_answers,
        singular="réponse de sentinelle",
        plural="réponses de sentinelle",
    ),
)
