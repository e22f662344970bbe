"""Rules that update the directories when two people or two organisations are merged."""

from operator import attrgetter

from association.merging import registry
from association.merging.registry import MergeRelation, RelationLabels
from association.merging.steps import (
    MergeObstacle,
    MergeSides,
    drop_duplicates,
    get_period_steps,
    merge_periods,
)

CONTACT_LABELS = RelationLabels(singular="accès aux RCP", plural="accès aux RCP")
DCC_CONFLICT_MESSAGE = "Les deux fiches ont un suivi du DCC : seul celui de la fiche conservée est gardé."
ATTACHMENT_LABELS = RelationLabels(singular="rattachement à un 3C", plural="rattachements à un 3C")


def merge_centre_attachments(sides: MergeSides) -> list:
    """Return the steps that merge two facilities' attachments to a 3C (cancer coordination centre).

    A facility has one 3C at a time. Periods with the same 3C are merged. Overlapping periods with different
    3Cs block the merge until somebody corrects one.
    """
    for survivor_row in sides.survivor_rows:
        for absorbed_row in sides.absorbed_rows:
            if survivor_row.centre_id != absorbed_row.centre_id and (
                survivor_row.is_active(absorbed_row.start_on) or absorbed_row.is_active(survivor_row.start_on)
            ):
                return [
                    MergeObstacle(
                        f"Aux mêmes dates, une fiche est rattachée à « {survivor_row.centre} » et "
                        "l’autre à "
                        f"« {absorbed_row.centre} » : corrigez d’abord l’un des deux rattachements."
                    )
                ]
    return get_period_steps(sides, merge_periods(sides, key=lambda row: row.centre_id))


def merge_declared_activities(sides: MergeSides) -> list:
    """Return the steps that merge two facilities' declared activities.

    Different figures for the same activity and year block the merge, because they can be neither added nor
    chosen between automatically.
    """
    survivor_counts = {(row.activity_id, row.year): row.count for row in sides.survivor_rows}
    for row in sides.absorbed_rows:
        if survivor_counts.get((row.activity_id, row.year), row.count) != row.count:
            return [
                MergeObstacle(
                    f"Les deux fiches déclarent pour {row.year} une activité différente : {row.activity}."
                )
            ]
    return drop_duplicates(lambda row: (row.activity_id, row.year))(sides)


registry.register_relations(
    "people.Person",
    MergeRelation("care.TumorBoard", "coordinator", singular="RCP coordonnée", plural="RCP coordonnées"),
    MergeRelation("care.DirectoryContact", "person", **CONTACT_LABELS),
    MergeRelation(
        "care.TumorBoard_followers",
        "person",
        drop_duplicates(lambda row: row.tumorboard_id),
        singular="RCP suivie",
        plural="RCP suivies",
    ),
)
registry.register_relations(
    "organisations.Organisation",
    MergeRelation("care.Entry", "organisation", singular="fiche d’annuaire", plural="fiches d’annuaire"),
    MergeRelation("care.TumorBoard", "centre", singular="RCP du 3C", plural="RCP du 3C"),
    MergeRelation("care.FormerValue", "organisation"),
    MergeRelation(
        "care.TumorBoard_co_organisers", "organisation", drop_duplicates(attrgetter("tumorboard_id"))
    ),
    MergeRelation("care.AssociatedSite", "partner", singular="site associé", plural="sites associés"),
    MergeRelation(
        "care.CentreAttachment",
        "facility",
        merge_centre_attachments,
        related=("centre",),
        **ATTACHMENT_LABELS,
    ),
    MergeRelation("care.CentreAttachment", "centre", **ATTACHMENT_LABELS),
    MergeRelation("care.DirectoryContact", "organisation", **CONTACT_LABELS),
    MergeRelation(
        "care.DeclaredActivity",
        "organisation",
        merge_declared_activities,
        singular="activité déclarée",
        plural="activités déclarées",
    ),
    MergeRelation("care.RegionalNeed", "organisation", singular="besoin", plural="besoins"),
    MergeRelation(
        "care.DccDeployment",
        "organisation",
        drop_duplicates(lambda row: None, lambda row: DCC_CONFLICT_MESSAGE),
    ),
    MergeRelation("care.ErrorReport", "organisation"),
    MergeRelation("care.TrialSite", "organisation", singular="essai clinique", plural="essais cliniques"),
)
