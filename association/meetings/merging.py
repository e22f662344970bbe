"""The merge step for date polls, when two people are merged."""

from association.merging import registry
from association.merging.registry import MergeRelation
from association.merging.steps import drop_duplicates

registry.register_relations(
    "people.Person",
    MergeRelation(
        "meetings.DatePollInvitee",
        "person",
        drop_duplicates(lambda row: row.poll_id),
        singular="sondage de dates",
        plural="sondages de dates",
    ),
)
