"""How what the catalogue knows of people and organisations follows when two records become one."""

from association.merging import registry
from association.merging.registry import Relation
from association.merging.steps import Change, Collision, Drop, Move
from training.catalogue.models import CourseTrainer, SessionSlot


def trainers(sides):
    """One person is one trainer: what the other sheet taught is taught by the one that stays."""
    if not sides.absorbed_rows:
        return []
    if not sides.kept_rows:
        return [Move(sides.absorbed_rows)]
    stays, goes = sides.kept_rows[0], sides.absorbed_rows[0]
    taken = {(row.course_id, row.role): row for row in CourseTrainer.objects.filter(trainer=stays)}
    steps = [
        _given_to(stays, row, taken.get((row.course_id, row.role)))
        for row in CourseTrainer.objects.filter(trainer=goes)
    ]
    named = SessionSlot.trainers.through.objects
    run = {row.sessionslot_id: row for row in named.filter(trainer=stays)}
    steps += [_given_to(stays, row, run.get(row.sessionslot_id)) for row in named.filter(trainer=goes)]
    steps += [Change.only(row, trainer_id=stays.pk) for row in goes.papers.all()]
    said = Collision(
        f"Les deux fiches sont celles d’un intervenant\u00a0: «\u00a0{stays.qualifications}\u00a0» reste."
    )
    return [*steps, Drop(goes), said]


def _given_to(trainer, row, same):
    """same: the row of that trainer which says the same, or None."""
    return Drop(row, covered_by=(same,)) if same else Change.only(row, trainer_id=trainer.pk)


registry.register_relations(
    "people.Person",
    Relation(
        "catalogue.Trainer",
        "person",
        trainers,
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
