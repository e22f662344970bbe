"""How catalogue rows are updated when two people or two organisations are merged."""

from django.db.models import Model

from association.merging import registry
from association.merging.registry import Relation
from association.merging.steps import Change, Collision, Drop, Move, Sides
from training.catalogue.models import CourseTrainer, SessionSlot, Trainer


def plan_trainer_merge(sides: Sides) -> list[Move | Change | Drop | Collision]:
    """Return the steps that leave the merged person with a single Trainer row.

    If both people are trainers, the kept one takes over the other's courses, half-days and documents.
    """
    if not sides.absorbed_rows:
        return []
    if not sides.kept_rows:
        return [Move(sides.absorbed_rows)]
    kept_trainer, absorbed_trainer = sides.kept_rows[0], sides.absorbed_rows[0]
    kept_roles = {
        (row.course_id, row.role): row for row in CourseTrainer.objects.filter(trainer=kept_trainer)
    }
    steps = [
        _reassign(kept_trainer, row, kept_roles.get((row.course_id, row.role)))
        for row in CourseTrainer.objects.filter(trainer=absorbed_trainer)
    ]
    assignments = SessionSlot.trainers.through.objects
    kept_assignments = {row.sessionslot_id: row for row in assignments.filter(trainer=kept_trainer)}
    steps += [
        _reassign(kept_trainer, row, kept_assignments.get(row.sessionslot_id))
        for row in assignments.filter(trainer=absorbed_trainer)
    ]
    steps += [Change.only(row, trainer_id=kept_trainer.pk) for row in absorbed_trainer.papers.all()]
    notice = Collision(
        f"Les deux personnes ont une fiche d’intervenant : « {kept_trainer.qualifications} » est conservé."
    )
    return [*steps, Drop(absorbed_trainer), notice]


def _reassign(trainer: Trainer, row: Model, duplicate: Model | None) -> Drop | Change:
    """Return the step that gives a row to a trainer, or drops it if the trainer has a duplicate of it."""
    return Drop(row, covered_by=(duplicate,)) if duplicate else Change.only(row, trainer_id=trainer.pk)


registry.register_relations(
    "people.Person",
    Relation(
        "catalogue.Trainer",
        "person",
        plan_trainer_merge,
        singular="fiche d’intervenant",
        plural="fiches d’intervenant",
    ),
    Relation(
        "catalogue.TrainingNeed", "person", singular="besoin de formation", plural="besoins de formation"
    ),
)
registry.register_relations(
    "organisations.Organisation",
    Relation(
        "catalogue.TrainingNeed",
        "organisation",
        singular="besoin de formation",
        plural="besoins de formation",
    ),
    Relation(
        "catalogue.TrainingProvider",
        "organisation",
        singular="organisme de formation",
        plural="organismes de formation",
    ),
)
