"""The merge steps that move the correspondence of a person or an organisation to the surviving record."""

from operator import attrgetter

from association.merging import registry
from association.merging.registry import MergeRelation
from association.merging.steps import drop_duplicates

for label, table, column in (
    ("people.Person", "correspondence.Correspondence_people", "person"),
    ("organisations.Organisation", "correspondence.Correspondence_organisations", "organisation"),
):
    registry.register_relations(
        label,
        MergeRelation(
            table,
            column,
            drop_duplicates(attrgetter("correspondence_id")),
            singular="note, message ou courrier",
            plural="notes, messages et courriers",
        ),
    )
