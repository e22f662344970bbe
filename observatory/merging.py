"""Updates the observatory when two records of people or of organisations are merged."""

from association.merging import registry
from association.merging.registry import MergeRelation
from association.merging.steps import DropStep, MergeObstacle, MoveStep, move_all_rows

SENTINEL_LABELS = {"singular": "rôle de sentinelle", "plural": "rôles de sentinelle"}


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


def merge_answers(sides):
    """Move the survey answers, keeping the more informative one when both are in the same cycle.

    The merge is blocked if both report difficulties.
    """
    survivor_by_cycle, steps, moved = {row.cycle_id: row for row in sides.survivor_rows}, [], []
    for row in sides.absorbed_rows:
        duplicate = survivor_by_cycle.get(row.cycle_id)
        if duplicate is None:
            moved.append(row)
        elif not row.difficulties.exists() and (duplicate.answered_at or not row.answered_at):
            steps.append(DropStep(row, into=duplicate))
        elif not duplicate.difficulties.exists():
            steps.append(DropStep(duplicate, into=row))
            moved.append(row)
        else:
            return [
                MergeObstacle(
                    f"Les deux fiches ont signalé des difficultés lors de l’{str(row.cycle).lower()}."
                )
            ]
    return steps + ([MoveStep(moved)] if moved else [])


def merge_submissions(sides):
    """Move the submissions, dropping the unsubmitted one when both are in the same collection.

    The merge is blocked if both were submitted.
    """
    survivor_by_collection, steps, moved = {row.collection_id: row for row in sides.survivor_rows}, [], []
    for row in sides.absorbed_rows:
        duplicate = survivor_by_collection.get(row.collection_id)
        if duplicate and duplicate.submitted_on and row.submitted_on:
            return [MergeObstacle(f"Les deux fiches ont transmis leurs données (« {row.collection} »).")]
        if duplicate and not row.submitted_on:
            steps.append(DropStep(row, into=duplicate))
        else:
            steps += [DropStep(duplicate, into=row)] if duplicate else []
            moved.append(row)
    return steps + ([MoveStep(moved)] if moved else [])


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
