"""The state of the votes on the current agenda item, for the templates of the meeting console."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from django.db.models import Model, Prefetch
from django.utils.functional import cached_property

from association.governance.models import (
    AgendaItem,
    Ballot,
    Candidate,
    Elector,
    Interest,
    ItemKind,
    Mandate,
    Meeting,
    Officer,
    Participant,
    Resolution,
    Seat,
)
from association.governance.votes.choices import build_ballot_options
from association.governance.votes.outgoing import get_outgoing_without_candidacy
from association.governance.votes.posts import group_seats
from association.governance.votes.result_wording import describe_ballot_result, describe_voting_method
from association.governance.votes.rules.decisions import BallotOutcome
from association.governance.votes.seat_terms import get_term_announcements
from association.governance.votes.services.corrections import get_recount_error, get_revote_error
from association.governance.votes.services.counting import get_chair_with_casting_vote
from association.governance.votes.services.resolutions import get_unannounced_vote_error
from association.governance.votes.services.show_of_hands import get_fingerprint

State = Resolution.State


def count_cast_votes(meeting: Meeting) -> int:
    """Return the number of votes cast so far in a meeting by phone or by roll call, in one query."""
    return Elector.objects.filter(ballot__resolution__item__meeting=meeting, voted=True).count()


@dataclass(frozen=True)
class ResolutionStatus:
    """The voting status of one text or election, whose ballots are prefetched with their turnout.

    Attributes:
        outgoing: Until the first round, the mandates of the outgoing members who do not stand.
        short_terms: Until the proclamation, the announcement of the short terms.
    """

    resolution: Resolution
    outgoing: Sequence[Mandate] = ()
    short_terms: str = ""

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
        return self.is_awaiting_vote and self.open_seats > 0 and len(self.candidates) > len(self.elected)

    @property
    def open_seats(self) -> int:
        return self.resolution.seats.count() - len(self.elected)

    @property
    def can_proclaim(self) -> bool:
        if self.has_tied_candidates and self.resolution.has_unbroken_tie():
            return False
        return self.is_awaiting_vote and bool(self.elected)

    @property
    def is_settled(self) -> bool:
        """Whether nothing remains to be voted on, counted or proclaimed."""
        return not (self.running or self.tied or self.votable or self.can_proclaim)

    @property
    def is_unopposed(self) -> bool:
        """Whether an election has a single list, or a seat for each of its candidates."""
        if any(candidate.list_name for candidate in self.candidates):
            return len(build_ballot_options(self.candidates)) == 1
        for post in group_seats(self.resolution.seats.all()):
            seat_ids = {seat.pk for seat in post.seats}
            if sum(candidate.seat_id in seat_ids for candidate in self.candidates) > len(seat_ids):
                return False
        return len(self.candidates) <= self.open_seats

    @property
    def unanimous_vote(self) -> str:
        """The value of the button that adopts this text unanimously."""
        return format_unanimous_vote([self.resolution])

    @property
    def running_ballots(self) -> RunningBallots:
        return RunningBallots([self.running] if self.running else [])


def format_unanimous_vote(resolutions: list[Resolution]) -> str:
    """Return the IDs of some resolutions and their fingerprint, such as "12,13:3fa4c2"."""
    return f"{_join_ids(resolutions)}:{get_fingerprint(resolutions)}"


def _join_ids(records: Iterable[Model]) -> str:
    return ",".join(str(record.pk) for record in records)


@dataclass(frozen=True)
class RunningBallots:
    """Ballots in progress that share their buttons. A button's value lists the IDs that it applies to."""

    ballots: list[Ballot]

    @property
    def to_close(self) -> str:
        return _join_ids(ballot for ballot in self.ballots if ballot.state == Ballot.State.OPEN)

    @cached_property
    def to_reopen(self) -> str:
        return _join_ids(ballot for ballot in self.ballots if ballot.can_reopen)

    @cached_property
    def to_finish(self) -> str:
        """The ballots that can end on the electronic votes alone."""
        return _join_ids(
            ballot
            for ballot in self.ballots
            if ballot.state == Ballot.State.COUNTING and ballot.voted_count and not ballot.has_paper_ballots
        )

    @property
    def first_to_count(self) -> Ballot | None:
        return next((ballot for ballot in self.ballots if ballot.state == Ballot.State.COUNTING), None)

    @property
    def pending_count(self) -> int:
        return sum(ballot.pending_count for ballot in self.ballots)

    @cached_property
    def voters_by_code(self) -> list[str]:
        """The names to read out before the result, so that a member whose code was misused can object."""
        return get_voters_by_code([ballot for ballot in self.ballots if ballot.state != Ballot.State.OPEN])


def get_voters_by_code(ballots: Iterable[Ballot]) -> list[str]:
    """Return the names of the members who voted with a code in any of these ballots."""
    electronic = [ballot for ballot in ballots if ballot.by_phone]
    if not electronic:
        return []
    casters = Elector.objects.filter(ballot__in=electronic, by_code=True).values("caster")
    return [str(participant) for participant in Participant.objects.with_names().filter(pk__in=casters)]


class ItemVotes:
    """The resolutions and conflicts of interest of an agenda item. Its elections are held together."""

    def __init__(self, item: AgendaItem) -> None:
        self.item = item

    @cached_property
    def questions(self) -> list[ResolutionStatus]:
        resolutions = self.item.resolutions.exclude(state=State.WITHDRAWN).prefetch_related(
            Prefetch("ballots", Ballot.objects.with_turnout().order_by("pk")),
            Prefetch("candidates", Candidate.objects.select_related("person", "organisation")),
            Prefetch("seats", Seat.objects.select_related("body", "college")),
        )
        resolutions = resolutions.select_related("college")
        outgoing = get_outgoing_without_candidacy(resolutions, self.item.meeting.day)
        short_terms = get_term_announcements(self.item.meeting, resolutions)
        return [
            ResolutionStatus(resolution, outgoing.get(resolution.pk, ()), short_terms.get(resolution.pk, ""))
            for resolution in resolutions
        ]

    @property
    def outgoing(self) -> list[Mandate]:
        """The mandates of the outgoing members who would not be on the ballots."""
        return [mandate for question in self.questions for mandate in question.outgoing]

    @property
    def elections(self) -> list[ResolutionStatus]:
        return [question for question in self.questions if question.resolution.is_election]

    @property
    def elections_to_open(self) -> list[Resolution]:
        """The elections that await a first round or another one."""
        return [election.resolution for election in self.elections if election.votable]

    @property
    def elections_to_proclaim(self) -> list[ResolutionStatus]:
        """The elections that have winners, once no ballot of the item is in progress."""
        if self.running_elections.ballots:
            return []
        return [election for election in self.elections if election.can_proclaim]

    @cached_property
    def running_elections(self) -> RunningBallots:
        return RunningBallots([election.running for election in self.elections if election.running])

    @property
    def needs_another_round(self) -> bool:
        return any(election.votable and election.last for election in self.elections)

    @property
    def unanimous_election(self) -> str:
        """The value of the button that elects every candidate by show of hands, or "" if it is ruled out."""
        waiting = [election for election in self.elections if election.votable]
        if not waiting or self.needs_another_round or self.item.meeting.rule_set.has_secret_elections:
            return ""
        if not all(election.is_unopposed for election in waiting):
            return ""
        return format_unanimous_vote(self.elections_to_open)

    @property
    def is_settled(self) -> bool:
        if self.outgoing and not self.voted:
            return False
        return all(question.is_settled for question in self.questions)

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
