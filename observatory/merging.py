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


registry.register_relations(
    "people.Person",
    Relation("observatory.Sentinel", "person", **SENTINELS),
    Relation("observatory.Lesson", "responsible", singular="suite de crise", plural="suites de crise"),
)
registry.register_relations(
    "organisations.Organisation",
    Relation("observatory.Sentinel", "organisation", sentinels, **SENTINELS),
    Relation(
        "observatory.Answer",
        "organisation",
        answers,
        singular="réponse de sentinelle",
        plural="réponses de sentinelle",
    ),
)
