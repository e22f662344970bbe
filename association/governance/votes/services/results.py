"""Services that apply the result of a closed ballot to its resolution, or revert it.

For an election, `Ballot.result_sheet["seated"]` holds the IDs of the candidates who won in that ballot.
"""

from association.governance.models import Ballot, Resolution
from association.governance.votes.rules.decisions import BallotOutcome

State = Resolution.State
STATE_BY_OUTCOME: dict[str, str] = {
    BallotOutcome.ADOPTED: State.ADOPTED,
    BallotOutcome.REJECTED: State.REJECTED,
}


def apply_result(ballot: Ballot) -> None:
    """Mark the winners as elected, or the text as adopted or rejected. A tie leaves the text undecided."""
    seated = ballot.resolution.candidates.filter(
        pk__in=ballot.result_sheet.get("seated", ()), withdrawn=False
    )
    seated.update(elected=True)
    if state := STATE_BY_OUTCOME.get(ballot.outcome):
        Resolution.objects.filter(pk=ballot.resolution_id).update(state=state, decided_at=ballot.closed_at)


def revert_result(ballot: Ballot) -> None:
    """Undo apply_result(), so that the resolution awaits a vote again."""
    ballot.resolution.candidates.filter(pk__in=ballot.result_sheet.get("seated", ())).update(elected=False)
    Resolution.objects.filter(pk=ballot.resolution_id).update(state=State.PREPARED, decided_at=None)
