"""How catalogue rows are updated when two people or two organisations are merged."""

from django.db.models import Model

from association.merging import registry
from association.merging.registry import MergeRelation
from association.merging.steps import ChangeStep, ConflictNotice, DropStep, MergeSides, MoveStep
from training.catalogue.models import CourseTrainer, SessionSlot, Trainer


def plan_trainer_merge(sides: MergeSides) -> list[MoveStep | ChangeStep | DropStep | ConflictNotice]:
    """Return the steps that leave the merged person with a single Trainer row.

    If both people are trainers, the surviving one takes over the other's courses, half-days and documents.
    """
    if not sides.absorbed_rows:
        return []
    if not sides.survivor_rows:
        return [MoveStep(sides.absorbed_rows)]
    survivor_trainer = sides.survivor_rows[0]
    absorbed_trainer = sides.absorbed_rows[0]
    survivor_roles = {
        (row.course_id, row.role): row for row in CourseTrainer.objects.filter(trainer=survivor_trainer)
    }
    steps = [
        _reassign(survivor_trainer, row, survivor_roles.get((row.course_id, row.role)))
        for row in CourseTrainer.objects.filter(trainer=absorbed_trainer)
    ]
    assignments = SessionSlot.trainers.through.objects
    survivor_assignments = {row.sessionslot_id: row for row in assignments.filter(trainer=survivor_trainer)}
    steps += [
        _reassign(survivor_trainer, row, survivor_assignments.get(row.sessionslot_id))
        for row in assignments.filter(trainer=absorbed_trainer)
    ]
    steps += [
        ChangeStep.only(row, trainer_id=survivor_trainer.pk) for row in absorbed_trainer.documents.all()
    ]
    notice = ConflictNotice(
        f"Les deux personnes ont une fiche d’intervenant : « {survivor_trainer.qualifications} » "
        "est conservé."
    )
    return [*steps, DropStep(absorbed_trainer), notice]


def _reassign(trainer: Trainer, row: Model, duplicate: Model | None) -> DropStep | ChangeStep:
    """Return the step that gives a row to a trainer, or drops it if the trainer has a duplicate of it."""
    return (
        DropStep(row, covered_by=(duplicate,)) if duplicate else ChangeStep.only(row, trainer_id=trainer.pk)
    )


registry.register_relations(
    "people.Person",
    MergeRelation(
        "catalogue.Trainer",
        "person",
        plan_trainer_merge,
        singular="fiche d’intervenant",
        plural="fiches d’intervenant",
    ),
    MergeRelation(
        "catalogue.TrainingNeed", "person", singular="besoin de formation", plural="besoins de formation"
    ),
)
registry.register_relations(
    "organisations.Organisation",
    MergeRelation(
        "catalogue.TrainingNeed",
        "organisation",
        singular="besoin de formation",
        plural="besoins de formation",
    ),
    MergeRelation(
        "catalogue.TrainingProvider",
        "organisation",
        singular="organisme de formation",
        plural="organismes de formation",
    ),
)
