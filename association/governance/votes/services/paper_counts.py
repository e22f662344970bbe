"""Services that have a paper count confirmed or contested by a teller, from the teller's voting page.

Nobody waits for ever: until a teller confirms, counting.enter_count() still closes the ballot on the
statement that the tally sheet is signed.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import asdict
from typing import TYPE_CHECKING

from django.db import transaction

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.officers import get_current_assessors
from association.governance.models import Ballot, Officer, Participant
from association.governance.votes.services import counting
from cms.core.errors import BusinessRuleError
from cms.security.keys import make_short_hashes

if TYPE_CHECKING:
    from association.governance.votes.rules.tallies import Tally
    from association.people.models import User


@transaction.atomic
def request_confirmation(*, ballot: Ballot, tallies: Sequence[Tally], user: User | None) -> Ballot:
    """Store a paper count for a teller to confirm. A count without any paper ballot closes the ballot.

    Raises:
        BusinessRuleError: No teller is in office, or counting.enter_count() would refuse the count.
    """
    locked_ballot = counting.lock_for_counting(ballot)
    if not (locked_ballot.secret and any(tally.ballots for tally in tallies)):
        return counting.enter_count(ballot=locked_ballot, tallies=tallies, user=user)
    meeting = locked_ballot.resolution.item.meeting
    if not get_current_assessors(meeting):
        raise BusinessRuleError("Choisissez le scrutateur qui confirmera ces chiffres.")
    counting.check_count(locked_ballot, tallies)
    locked_ballot.unconfirmed_count = [asdict(tally) for tally in tallies]
    locked_ballot.is_count_contested = False
    locked_ballot.save(update_fields=["unconfirmed_count", "is_count_contested"])
    log_meeting_action(meeting, "governance.enter_count", user, data={"ballot": locked_ballot.pk})
    return locked_ballot


def get_teller(participants: Collection[Participant]) -> Officer | None:
    """Return the teller in office who attends for one of these participants, if any."""
    tellers = Officer.objects.filter(role=Officer.Role.ASSESSOR, until=None, presence__left_at=None)
    return tellers.filter(presence__participant__in=participants).select_related("presence").last()


def get_ballots_to_confirm(teller: Officer) -> list[Ballot]:
    """Return the ballots whose count a teller may confirm, which excludes an election that they stand in."""
    ballots = Ballot.objects.awaiting_teller().filter(resolution__item__meeting=teller.meeting_id)
    return [
        ballot
        for ballot in ballots.select_related("resolution__item__meeting", "resolution__college")
        if not counting.is_candidate(teller, ballot.resolution)
    ]


def hash_counts(ballots: Sequence[Ballot]) -> str:
    """Return a hash of some unconfirmed counts, which ties a teller's answer to the figures they read."""
    counts = repr([(ballot.pk, ballot.unconfirmed_count) for ballot in ballots])
    return make_short_hashes("governance.paper_counts", counts)[0]


@transaction.atomic
def answer_counts(*, teller: Officer, counts_hash: str, agrees: bool) -> None:
    """Confirm the counts that await a teller, which closes their ballots, or contest them.

    Args:
        counts_hash: The hash_counts() of the figures that the teller read.

    Raises:
        BusinessRuleError: The teller is no longer in office, or the figures have changed.
    """
    meeting = lock_meeting(teller.meeting, MeetingAction.RUN)
    ballots = get_ballots_to_confirm(teller)
    if teller not in get_current_assessors(meeting) or not ballots:
        raise BusinessRuleError("Aucun dépouillement n’attend votre confirmation.")
    if counts_hash != hash_counts(ballots):
        raise BusinessRuleError("Les chiffres viennent d’être modifiés : relisez-les.")
    for ballot in ballots:
        if agrees:
            tallies = ballot.unconfirmed_tallies
            counting.enter_count(ballot=ballot, tallies=tallies, user=None, confirmed_by=teller)
        else:
            ballot.is_count_contested = True
            ballot.save(update_fields=["is_count_contested"])
            data = {"ballot": ballot.pk, "officers": [teller.pk]}
            log_meeting_action(meeting, "governance.contest_count", None, data=data)
