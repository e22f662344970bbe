"""Services that correct a wrong count or repeat a contested vote. The minutes keep both results."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from django.db import transaction

from association.governance.meetings.rules.meetings import MeetingAction, get_action_error
from association.governance.meetings.services import minutes
from association.governance.meetings.services.meeting_state import log_meeting_action
from association.governance.meetings.services.minutes_approval import (
    approve_voted_minutes,
    withdraw_voted_approval,
)
from association.governance.models import Ballot, Meeting, Resolution
from association.governance.votes.choices import build_ballot_options
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.rules.decisions import BallotOutcome
from association.governance.votes.services.ballots import lock_ballot, open_ballot
from association.governance.votes.services.counting import enter_count
from association.governance.votes.services.results import revert_result
from cms.core.errors import BusinessRuleError, check_length

if TYPE_CHECKING:
    from association.governance.votes.rules.tallies import Tally
    from association.people.models import User


State = Ballot.State


def get_revote_error(ballot: Ballot) -> str | None:
    """Return the French reason why a vote cannot be repeated, or None if it can.

    Runs no query if the resolution's ballots are prefetched.
    """
    if ballot.state != State.CLOSED:
        return "Ce vote n’a pas de résultat à corriger."
    if ballot.resolution.state == Resolution.State.PROCLAIMED:
        return "L’élection est proclamée : les mandats ont commencé."
    later_ballots = [other for other in ballot.resolution.ballots.all() if other.pk > ballot.pk]
    if any(other.state in (State.CLOSED, *State.running()) for other in later_ballots):
        return "Un autre vote a eu lieu depuis."
    return None


def get_recount_error(ballot: Ballot) -> str | None:
    """Return the French reason why the count of a vote cannot be corrected, or None if it can."""
    meeting = ballot.resolution.item.meeting
    if error := get_revote_error(ballot) or get_action_error(MeetingAction.COUNT, meeting.state):
        return error
    if ballot.secret and ballot.by_phone and not ballot.phone_count:
        return (
            "Les votes électroniques secrets sont effacés après le dépouillement : il faut refaire ce vote."
        )
    if ballot.secret and ballot.written_vote_count and not ballot.phone_count:
        return "Ce scrutin secret comprend des votes par correspondance : il faut refaire ce vote."
    if meeting.state != Meeting.State.OPEN and (ballot.resolution.is_election or not ballot.by_hand):
        return "La séance est levée : seul le résultat d’un vote à main levée peut encore être corrigé."
    if ballot.resolution.is_election and not _has_same_candidates(ballot):
        return (
            "Les candidatures ont changé depuis ce vote : il ne peut plus être recompté, il faut le refaire."
        )
    return None


def _has_same_candidates(ballot: Ballot) -> bool:
    candidates = [
        candidate
        for candidate in ballot.resolution.candidates.all()
        if not candidate.withdrawn
        and (not candidate.elected or candidate.pk in ballot.result_sheet.get("seated", ()))
    ]
    return {choice.key for choice in build_ballot_options(candidates)} == set(ballot.options)


@transaction.atomic
def reopen_count(*, ballot: Ballot, because: str, user: User | None = None) -> Ballot:
    """Revert a result so that the same show of hands, roll call or paper ballots can be counted again.

    The minutes keep the former result and the reason.

    Raises:
        BusinessRuleError: The reason is blank, or get_recount_error() returns an error.
    """
    locked_ballot = lock_ballot(ballot, MeetingAction.COUNT)
    if error := get_recount_error(locked_ballot):
        raise BusinessRuleError(error)
    if not because.strip():
        raise BusinessRuleError("Indiquez le motif de la correction : il figurera au procès-verbal.")
    revert_result(locked_ballot)
    locked_ballot.corrections = [
        *locked_ballot.corrections,
        [describe_ballot_result(locked_ballot), check_length(because, 300)],
    ]
    locked_ballot.state = State.COUNTING
    locked_ballot.outcome = ""
    locked_ballot.result_sheet = {}
    locked_ballot.closed_at = None
    locked_ballot.save(update_fields=["corrections", "state", "outcome", "result_sheet", "closed_at"])
    log_meeting_action(
        locked_ballot.resolution.item.meeting,
        "governance.count_again",
        user,
        data={"ballot": locked_ballot.pk},
    )
    return locked_ballot


@transaction.atomic
def correct_show_of_hands(
    *, ballot: Ballot, tallies: Sequence[Tally], because: str, user: User | None = None
) -> Ballot:
    """Replace the figures of a show of hands.

    This is possible until the minutes are approved. Minutes that are already drafted are regenerated.

    Args:
        tallies: One per ballot box, as for enter_count().

    Raises:
        BusinessRuleError: The figures are unchanged, or they give a tie that nobody can break because the
            meeting is closed. See also reopen_count(), enter_count() and withdraw_voted_approval().
    """
    former_figures = ballot.result_sheet.get("urns")
    reopened = reopen_count(ballot=ballot, because=because, user=user)
    recounted = enter_count(ballot=reopened, tallies=tallies, user=user)
    if recounted.result_sheet["urns"] == former_figures:
        raise BusinessRuleError("Ces chiffres sont identiques à ceux déjà enregistrés.")
    meeting = recounted.resolution.item.meeting
    if meeting.state != Meeting.State.OPEN and recounted.outcome == BallotOutcome.TIED:
        raise BusinessRuleError(
            "Correction impossible : les voix seraient à égalité et ne peuvent plus être départagées, la "
            "séance étant levée."
        )
    if meeting.state != Meeting.State.OPEN:
        if ballot.outcome == BallotOutcome.ADOPTED and recounted.outcome == BallotOutcome.REJECTED:
            withdraw_voted_approval(recounted.resolution, user)
        approve_voted_minutes(meeting, user)
    if meeting.state == Meeting.State.DRAFTED:
        minutes.draft_minutes(meeting=meeting, reason="correction du résultat d’un vote", user=user)
    return recounted


@transaction.atomic
def repeat_vote(
    *, ballot: Ballot, because: str, secret: bool = False, by_phone: bool = False, user: User | None = None
) -> Ballot:
    """Put a contested resolution or election round to the vote again, and return the new ballot.

    The former result stays in the minutes, and applies again if the new vote is cancelled.

    Raises:
        BusinessRuleError: The reason is blank, get_revote_error() returns an error, or open_ballot() refuses.
    """
    locked_ballot = lock_ballot(ballot)
    if error := get_revote_error(locked_ballot):
        raise BusinessRuleError(error)
    if not because.strip():
        raise BusinessRuleError("Indiquez le motif du nouveau vote : il figurera au procès-verbal.")
    locked_ballot.state = State.REDONE
    locked_ballot.void_reason = check_length(because, 300)
    locked_ballot.save(update_fields=["state", "void_reason"])
    revert_result(locked_ballot)
    log_meeting_action(
        locked_ballot.resolution.item.meeting,
        "governance.hold_again",
        user,
        data={"ballot": locked_ballot.pk},
    )
    return open_ballot(resolution=locked_ballot.resolution, secret=secret, by_phone=by_phone, user=user)
