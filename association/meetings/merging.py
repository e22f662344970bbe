"""The merge step for date polls, when two people are merged."""

from association.merging import registry
from association.merging.registry import MergeRelation
from association.merging.steps import ChangeStep, MergeSides, drop_duplicates


def merge_invitees(sides: MergeSides) -> list:
    """Keep one invitee for each poll, with the answer of the absorbed record if only that one has any."""
    silent = {row.poll_id: row for row in sides.survivor_rows if not (row.answers or row.withdrawn_on)}
    answers = [
        ChangeStep.only(silent[row.poll_id], answers=row.answers, answered_at=row.answered_at)
        for row in sides.absorbed_rows
        if row.answers and row.poll_id in silent
    ]
    return [*drop_duplicates(lambda row: row.poll_id)(sides), *answers]


registry.register_relations(
    "people.Person",
    MergeRelation(
        "meetings.DatePollInvitee",
        "person",
        merge_invitees,
        singular="sondage de dates",
        plural="sondages de dates",
    ),
)
