"""The state of the votes on the current agenda item, for the templates of the meeting console."""

from __future__ import annotations

from dataclasses import dataclass

from django.db.models import Prefetch
from django.utils.functional import cached_property

from association.governance.models import (
    AgendaItem,
    Ballot,
    Candidate,
    Elector,
    Interest,
    ItemKind,
    Meeting,
    Officer,
    Resolution,
)
from association.governance.votes.choices import build_ballot_options
from association.governance.votes.result_wording import describe_ballot_result, describe_voting_method
from association.governance.votes.rules.decisions import BallotOutcome
from association.governance.votes.services.corrections import get_recount_error, get_revote_error
from association.governance.votes.services.counting import get_chair_with_casting_vote
from association.governance.votes.services.resolutions import get_unannounced_vote_error

State = Resolution.State


def count_cast_votes(meeting: Meeting) -> int:
    """Return the number of votes cast so far in a meeting by phone or by roll call, in one query."""
    return Elector.objects.filter(ballot__resolution__item__meeting=meeting, voted=True).count()


@dataclass(frozen=True)
class ResolutionStatus:
    """The voting status of one text or election, whose ballots are prefetched with their turnout."""

    resolution: Resolution

    @cached_property
    def ballots(self) -> list[Ballot]:
        """The ballots that were not cancelled."""
        return [ballot for ballot in self.resolution.ballots.all() if ballot.state != Ballot.State.VOID]

    @property
    def running(self) -> Ballot | None:
        return next((ballot for ballot in self.ballots if ballot.running), None)

    @property
    def voting_method(self) -> str:
        """The French label of the voting method of the ballot in progress."""
        return describe_voting_method(self.running)

    @property
    def results(self) -> list[tuple[Ballot, str]]:
        """Each counted ballot with its result in French, oldest first. The last one is the one in force."""
        return [(ballot, describe_ballot_result(ballot)) for ballot in self.ballots if ballot.result_sheet]

    @property
    def last_result(self) -> list[str]:
        """The result of the last ballot, split into short lines for the projector screen."""
        return describe_ballot_result(self.last).split(" ; ")

    @property
    def can_repeat_vote(self) -> bool:
        return self.last is not None and get_revote_error(self.last) is None

    @property
    def can_correct_count(self) -> bool:
        return self.last is not None and get_recount_error(self.last) is None

    @property
    def last(self) -> Ballot | None:
        return self.ballots[-1] if self.ballots else None

    @property
    def candidates(self) -> list[Candidate]:
        return [candidate for candidate in self.resolution.candidates.all() if not candidate.withdrawn]

    @property
    def remaining_choice_labels(self) -> list[str]:
        """The labels of the choices that can still be voted for: people, or lists with their members."""
        choices = build_ballot_options(candidate for candidate in self.candidates if not candidate.elected)
        return [str(choice) if choice.candidates[0].list_name else choice.name for choice in choices]

    @property
    def elected(self) -> list[Candidate]:
        return [candidate for candidate in self.candidates if candidate.elected]

    @property
    def tied(self) -> bool:
        """Whether the last vote on a text is a tie that the chair must break."""
        return self.last is not None and self.last.outcome == BallotOutcome.TIED

    @property
    def casting_chair(self) -> Officer | None:
        """The chair who has the casting vote, or None."""
        return get_chair_with_casting_vote(self.last)

    @property
    def has_tied_candidates(self) -> bool:
        """Whether candidates are tied for the last seats."""
        return bool(self.last and self.last.result_sheet.get("tied")) and self.is_awaiting_vote

    @property
    def is_awaiting_vote(self) -> bool:
        """Whether the resolution awaits a first vote or another round."""
        return self.resolution.state == State.PREPARED and not self.running and not self.tied

    @property
    def votable(self) -> bool:
        """Whether a ballot can be opened. An election needs an open seat and a candidate not yet elected."""
        if not self.resolution.is_election:
            return self.is_awaiting_vote
        open_seats = self.resolution.seats.count() - len(self.elected)
        return self.is_awaiting_vote and open_seats > 0 and len(self.candidates) > len(self.elected)


class ItemVotes:
    """The resolutions and conflicts of interest of the agenda item under discussion."""

    def __init__(self, item: AgendaItem) -> None:
        self.item = item

    @cached_property
    def questions(self) -> list[ResolutionStatus]:
        resolutions = self.item.resolutions.exclude(state=State.WITHDRAWN).prefetch_related(
            Prefetch("ballots", Ballot.objects.with_turnout().order_by("pk")),
            "candidates__person",
            "candidates__organisation",
        )
        return [ResolutionStatus(resolution) for resolution in resolutions.select_related("college")]

    @property
    def displayed_resolution(self) -> ResolutionStatus | None:
        """The resolution to display: the one being voted on, or else the most recently decided one."""
        voted = [question for question in self.questions if question.ballots]
        running = next((question for question in voted if question.running), None)
        return running or max(voted, key=lambda question: question.last.closed_at, default=None)

    @property
    def voted(self) -> bool:
        """Whether a vote is in progress or has taken place, after which withdrawals cannot change."""
        return any(question.ballots for question in self.questions)

    @cached_property
    def interests(self) -> list[Interest]:
        related = ("participant__organisation", "participant__person", "participant__seat")
        return list(self.item.interests.select_related(*related))

    @property
    def is_election(self) -> bool:
        return self.item.kind == ItemKind.ELECTION

    @property
    def is_decision(self) -> bool:
        """Whether the agenda announced a decision."""
        return self.item.kind in ItemKind.deciding()

    @property
    def unannounced_vote_error(self) -> str | None:
        """The French reason why an item not announced as a decision cannot be voted on, or None."""
        return get_unannounced_vote_error(self.item)
