"""Updates the directories when two records of people or of organisations are merged."""

from association.merging import registry
from association.merging.registry import Relation
from association.merging.steps import Obstacle, drop_duplicates, merge_periods, steps_for

KEEPERS = {"singular": "accès aux RCP", "plural": "accès aux RCP"}
DCC_KEPT = "Les deux fiches ont un suivi du DCC\u00a0: celui de la fiche gardée reste."
ATTACHMENTS = {"singular": "rattachement à un 3C", "plural": "rattachements à un 3C"}


def attachments(sides):
    """A facility has one 3C at a time: the same on both records is one; of two, somebody chooses."""
    for ours in sides.kept_rows:
        for theirs in sides.absorbed_rows:
            if ours.centre_id != theirs.centre_id and (
                ours.holds(theirs.start_on) or theirs.holds(ours.start_on)
            ):
                return [
                    Obstacle(
                        f"Aux mêmes dates, une fiche est rattachée à «\u00a0{ours.centre}\u00a0» et "
                        "l’autre à "
                        f"«\u00a0{theirs.centre}\u00a0»\u00a0: corrigez d’abord l’un des deux rattachements."
                    )
                ]
    return steps_for(sides, merge_periods(sides, key=lambda row: row.centre_id))


def activities(sides):
    """Two figures for one year cannot be chosen between, nor added, by a machine."""
    ours = {(row.activity_id, row.year): row.count for row in sides.kept_rows}
    for row in sides.absorbed_rows:
        if ours.get((row.activity_id, row.year), row.count) != row.count:
            return [
                Obstacle(
                    f"Les deux fiches déclarent pour {row.year} une activité différente\u00a0: "
                    f"{row.activity}."
                )
            ]
    return drop_duplicates(lambda row: (row.activity_id, row.year))(sides)


registry.register_relations(
    "people.Person",
    Relation("care.TumorBoard", "coordinator", singular="RCP coordonnée", plural="RCP coordonnées"),
    Relation("care.Keeper", "person", **KEEPERS),
)
registry.register_relations(
    "organisations.Organisation",
    Relation("care.Entry", "organisation", singular="fiche d’annuaire", plural="fiches d’annuaire"),
    Relation("care.TumorBoard", "centre", singular="RCP du 3C", plural="RCP du 3C"),
    Relation("care.TumorBoard_co_organisers", "organisation", drop_duplicates(lambda row: row.tumorboard_id)),
    Relation("care.AssociatedSite", "partner", singular="site associé", plural="sites associés"),
    Relation("care.CentreAttachment", "facility", attachments, related=("centre",), **ATTACHMENTS),
    Relation("care.CentreAttachment", "centre", **ATTACHMENTS),
    Relation("care.Keeper", "organisation", **KEEPERS),
    Relation(
        "care.DeclaredActivity",
        "organisation",
        activities,
        singular="activité déclarée",
        plural="activités déclarées",
    ),
    Relation("care.RegionalNeed", "organisation", singular="besoin", plural="besoins"),
    Relation("care.DccDeployment", "organisation", drop_duplicates(lambda row: None, lambda row: DCC_KEPT)),
    Relation("care.ErrorReport", "organisation"),
)
