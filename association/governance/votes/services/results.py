"""What a closed ballot makes of its resolution, and how that is taken back.

The sheet of an election has the numbers of the candidates it gave a seat (« seated »).
"""

from association.governance.models import Resolution
from association.governance.votes.rules.decisions import Outcome

State = Resolution.State
STATES = {Outcome.ADOPTED: State.ADOPTED, Outcome.REJECTED: State.REJECTED}


def apply_result(ballot):
    """The text is adopted or rejected, unless the chair still has to settle it; those elected are marked."""
    seated = ballot.resolution.candidates.filter(pk__in=ballot.sheet.get("seated", ()), withdrawn=False)
    seated.update(elected=True)
    if state := STATES.get(ballot.outcome):
        Resolution.objects.filter(pk=ballot.resolution_id).update(state=state, decided_at=ballot.closed_at)


def take_back_result(ballot):
    """The resolution is to be voted as if this ballot had decided nothing."""
    ballot.resolution.candidates.filter(pk__in=ballot.sheet.get("seated", ())).update(elected=False)
    Resolution.objects.filter(pk=ballot.resolution_id).update(state=State.PREPARED, decided_at=None)
