"""The events of a record follow it when it is merged."""

from association.involvements.registry import ORGANISATION, PERSON
from association.merging import registry
from association.merging.registry import MergeRelation, RelationLabels

LABELS = RelationLabels(singular="changement de situation", plural="changements de situation")

registry.register_relations(
    PERSON,
    MergeRelation("life_events.LifeEvent", "person", **LABELS),
    MergeRelation("life_events.LifeEvent", "successor"),
    MergeRelation("life_events.Step", "successor"),
)
registry.register_relations(
    ORGANISATION,
    MergeRelation("life_events.LifeEvent", "organisation", **LABELS),
    MergeRelation("life_events.LifeEvent", "new_organisation"),
)
