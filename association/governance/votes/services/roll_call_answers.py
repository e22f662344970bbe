"""Members' answers in a roll-call vote, and the e-mails that notify them of what was recorded."""

from django.db.models import F
from django.tasks import task

from association.governance.meetings.services.vote_warnings import notify_vote_activity
from association.governance.models import Ballot, Elector
from association.governance.votes.rules.tallies import AGAINST, FOR
from cms.ops.jobs.recovery import resumable

#: Maps each roll-call answer to the stored `Elector.choice`. None means taking no part in the vote.
ROLL_CALL_ANSWERS = {"pour": [FOR], "contre": [AGAINST], "abstention": [], "absent": None}


def get_elector_answer(elector: Elector) -> str | None:
    """Return the elector's spoken or phone answer as a key of ROLL_CALL_ANSWERS, or None if there is none."""
    if elector.voted:
        return next(answer for answer, choice in ROLL_CALL_ANSWERS.items() if choice == elector.choice)
    return "absent" if elector.has_declined else None


def notify_recorded_answer(
    ballot: Ballot, elector: Elector, answer: str, occasion: str, *, corrected: bool = False
) -> None:
    """Notify an elector of the answer recorded in their name.

    Args:
        occasion: Identifies the event, so that each e-mail address is notified of it only once.
    """
    member = elector.participant
    details = {"resolution": ballot.resolution, "member": member, "answer": answer, "corrected": corrected}
    notify_vote_activity(member, None, f"{occasion}:{elector.pk}", called=details)


@resumable
@task(backend="background")
def notify_proxy_givers(key: int) -> None:
    """Notify the members who gave a proxy of what their proxy holder answered in a closed roll call.

    Args:
        key: The primary key of the ballot.
    """
    electors = Elector.objects.filter(ballot=key).exclude(voted=True, by_roll_call=False)
    represented = electors.exclude(caster=F("participant"))
    for elector in represented.select_related("participant", "ballot__resolution__item"):
        answer = get_elector_answer(elector) or "absent"
        notify_recorded_answer(elector.ballot, elector, answer, f"noted:{answer}")
