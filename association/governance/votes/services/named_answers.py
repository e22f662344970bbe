"""What each member answered in a vote by name, and the messages to those whose answer changes."""

from collections import defaultdict

from django.db.models import Q

from association.governance.meetings.services.vote_warnings import warn_of_act
from association.governance.models import Ballot, Elector
from association.governance.votes.rules.tallies import AGAINST, FOR

#: What one answers when called → the choice that is kept; None: they take no part in the vote.
ANSWERS = {"pour": [FOR], "contre": [AGAINST], "abstention": [], "absent": None}


def answer_of(elector):
    """What an elector answered, or cast from a telephone: a key of ANSWERS, or None."""
    if elector.voted:
        return next(answer for answer, choice in ANSWERS.items() if choice == elector.choice)
    return "absent" if elector.declines else None


def tell_answer(ballot, elector, answer, occasion, *, again=False):
    """Write to an elector, and to who casts their vote, what is noted. again: in a vote held again."""
    called = {
        "resolution": ballot.resolution,
        "member": elector.participant,
        "answer": answer,
        "again": again,
    }
    for line in {elector.participant, elector.caster}:
        warn_of_act(line, None, f"{occasion}:{elector.pk}", called=called)


def tell_who_had_answered(ballot):
    """As a vote by name closes, write to who had answered otherwise in one that it takes the place of.

    A cancelled vote keeps no answer: all who gave one are written to. Who votes from a telephone is not.
    """
    former = Elector.objects.filter(
        Q(voted=True) | Q(declines=True),
        ballot__resolution=ballot.resolution_id,
        ballot__state__in=(Ballot.State.REDONE, Ballot.State.VOID),
        ballot__secret=False,
    )
    said = defaultdict(set)
    for one in former:
        is_forgotten = one.voted and one.choice is None
        said[one.participant_id].add(None if is_forgotten else answer_of(one))
    for one in ballot.electors.exclude(voted=True, by_call=False).select_related("participant", "caster"):
        answer = answer_of(one) or "absent"
        if said[one.participant_id] - {answer}:
            tell_answer(ballot, one, answer, f"again:{answer}", again=True)
