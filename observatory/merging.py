"""Updates the observatory when two records of people or of organisations are merged."""

from association.merging import registry
from association.merging.registry import Relation
from association.merging.steps import Drop, Move, Obstacle, follow

SENTINELS = {"singular": "rôle de sentinelle", "plural": "rôles de sentinelle"}


def sentinels(sides):
    """An organisation has one correspondent, and one deputy: of two, somebody chooses."""
    ours = {row.role for row in sides.kept_rows if row.end_on is None}
    if any(row.role in ours for row in sides.absorbed_rows if row.end_on is None):
        return [
            Obstacle(
                "Les deux fiches ont une sentinelle au même rôle\u00a0: mettez d’abord fin à l’un des deux."
            )
        ]
    return follow(sides)


def answers(sides):
    """Where both were asked in one cycle, the answer that says more stays."""
    ours, steps, moved = {row.cycle_id: row for row in sides.kept_rows}, [], []
    for row in sides.absorbed_rows:
        twin = ours.get(row.cycle_id)
        if twin is None:
            moved.append(row)
        elif not row.difficulties.exists() and (twin.answered_at or not row.answered_at):
            steps.append(Drop(row, into=twin))
        elif not twin.difficulties.exists():
            steps.append(Drop(twin, into=row))
            moved.append(row)
        else:
            return [Obstacle(f"Les deux fiches ont signalé des difficultés au {str(row.cycle).lower()}.")]
    return steps + ([Move(moved)] if moved else [])


def returns(sides):
    """Where both were expected in one collection, the one that was never sent goes."""
    ours, steps, moved = {row.collection_id: row for row in sides.kept_rows}, [], []
    for row in sides.absorbed_rows:
        twin = ours.get(row.collection_id)
        if twin and twin.submitted_on and row.submitted_on:
            return [Obstacle(f"Les deux fiches ont rendu leurs données («\u00a0{row.collection}\u00a0»).")]
        if twin and not row.submitted_on:
            steps.append(Drop(row, into=twin))
        else:
            steps += [Drop(twin, into=row)] if twin else []
            moved.append(row)
    return steps + ([Move(moved)] if moved else [])


def values(sides):
    """Two figures for one period cannot be chosen between, nor added, by a machine."""

    def periods(rows):
        corrected = {row.corrects_id for row in rows}
        standing = [row for row in rows if row.pk not in corrected and row.status != row.Status.WITHDRAWN]
        return {(row.indicator_id, row.year, row.quarter) for row in standing}

    if periods(sides.kept_rows) & periods(sides.absorbed_rows):
        return [
            Obstacle(
                "Les deux fiches ont une valeur du même indicateur pour la même période\u00a0: retirez "
                "d’abord l’une."
            )
        ]
    return follow(sides)


registry.register_relations(
    "people.Person",
    Relation("observatory.Sentinel", "person", **SENTINELS),
    Relation("observatory.Lesson", "responsible", singular="suite confiée", plural="suites confiées"),
)
registry.register_relations(
    "organisations.Organisation",
    Relation("observatory.Sentinel", "organisation", sentinels, **SENTINELS),
    Relation(
        "observatory.Return",
        "organisation",
        returns,
        singular="formulaire de données",
        plural="formulaires de données",
    ),
    Relation(
        "observatory.IndicatorValue",
        "organisation",
        values,
        singular="valeur d’indicateur",
        plural="valeurs d’indicateurs",
    ),
    Relation("observatory.Sending", "organisation"),
    Relation(
        "observatory.Answer",
        "organisation",
        answers,
        singular="réponse de sentinelle",
        plural="réponses de sentinelle",
    ),
)
