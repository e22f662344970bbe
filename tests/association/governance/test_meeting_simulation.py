"""Simulation of whole meetings: in any order of actions, nobody votes twice and every attendee counts."""

import contextlib
import itertools

import pytest
from django.db import transaction
from hypothesis import given, settings
from hypothesis import strategies as st

from association.governance.meetings.rules.proxies import GivenProxy, RollMember
from association.governance.meetings.services import attendance, proxies
from association.governance.models import Ballot
from association.governance.votes.result_sheet import get_weighted_totals
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import ballots, counting, roll_call, voting
from cms.core.errors import BusinessRuleError
from tests.association.governance.quorum_oracle import get_valid_proxies
from tests.association.governance.vote_helpers import (
    build_hand_count,
    create_open_assembly,
    create_resolution,
)

pytestmark = pytest.mark.django_db
MEMBERS = 6
CHOICES = [[FOR], [AGAINST], []]


class MeetingSimulation:
    """A driver that applies actions to a real meeting and tracks the expected state in a simple model.

    Members are identified by their index in `lines`. Every action takes two integers, even if it ignores
    them.

    Attributes:
        here: The members who are present.
        given: The active proxies, as {giver: (order of creation, holder)}.
        lost: The proxy that each member's arrival ended, if any.
        there: The members whose votes the current ballot must count.
    """

    def __init__(self, meeting):
        self.meeting = meeting
        self.lines = list(meeting.participants.order_by("pk"))
        self.here = set()
        self.given = {}
        self.lost = {}
        self.ranks = itertools.count()
        self.ballot = None
        self.there = set()

    def arrive(self, index, other):
        attendance.record_arrival(participant=self.lines[index])
        if index not in self.here:
            self.here.add(index)
            self.lost[index] = self.given.pop(index, None)

    def leave(self, index, other):
        attendance.record_departure(participant=self.lines[index])
        self.here.discard(index)

    def undo(self, index, other):
        """Undo a mistaken arrival, which restores the member's proxy."""
        if attendance.undo_arrival(participant=self.lines[index]):
            self.here.discard(index)
            if self.lost[index]:
                self.given[index] = self.lost[index]

    def give(self, index, other):
        proxies.give_proxy(giver=self.lines[index], holder=self.lines[other], via="staff")
        if index not in self.given or self.given[index][1] != other:
            self.given[index] = (next(self.ranks), other)

    def take_back(self, index, other):
        proxies.revoke_proxy(giver=self.lines[index])
        self.given.pop(index, None)

    def vote(self, index, other):
        """Open a ballot on a new resolution, secret if `index` is odd, and check its electors."""
        if self.ballot:
            return
        self.ballot = ballots.open_ballot(
            resolution=create_resolution(self.meeting), secret=bool(index % 2), by_phone=True
        )
        roll = [RollMember(rank, participant.college_id) for rank, participant in enumerate(self.lines)]
        given = [
            GivenProxy(giver, holder)
            for giver, (_, holder) in sorted(self.given.items(), key=lambda row: row[1])
        ]
        counted = get_valid_proxies(roll, self.here, given, self.meeting.rule_set.proxy_rule)
        self.there = self.here | {proxy.giver for proxy in counted}
        electors = set(self.ballot.electors.values_list("participant", flat=True))
        assert electors == {self.lines[rank].pk for rank in self.there}

    def cast(self, index, other):
        """Cast all of a member's votes, then vote again. Changed or refused, each vote counts once."""
        if not self.ballot:
            return
        caster = self.lines[index]
        elector_ids = list(self.ballot.electors.filter(caster=caster).values_list("pk", flat=True))
        voting.cast_phone_vote(
            ballot=self.ballot, casters=[caster], electors=elector_ids, choice=CHOICES[other % 3]
        )
        assert index in self.here
        with contextlib.suppress(BusinessRuleError), transaction.atomic():
            second_vote = {
                "electors": elector_ids[:1],
                "choice": CHOICES[(other + 1) % 3],
                "sending": "again",
            }
            voting.cast_phone_vote(ballot=self.ballot, casters=[caster], **second_vote)
        voted = self.ballot.electors.filter(voted=True).count()
        assert self.ballot.secret_votes.count() == (voted if self.ballot.secret else 0)

    def close(self, index, other):
        if self.ballot:
            ballots.close_phone_voting(ballot=self.ballot)

    def reopen(self, index, other):
        if self.ballot:
            ballots.reopen_phone_voting(ballot=self.ballot)

    def cancel(self, index, other):
        if self.ballot:
            ballots.cancel_ballot(ballot=self.ballot, because="Question mal posée")
            self.ballot = None

    def count(self, index, other):
        """Count the remaining electors (by roll call, or on paper) and check the totals."""
        if not self.ballot:
            return
        if self.ballot.secret:
            tallies = [build_hand_count(number) for number in counting.count_remaining_electors(self.ballot)]
            closed_ballot = counting.enter_count(ballot=self.ballot, tallies=tallies, user=None)
        else:
            for elector in self.ballot.electors.filter(voted=False):
                roll_call.record_roll_call_answer(ballot=self.ballot, answer="pour", elector=elector.pk)
            closed_ballot = roll_call.end_roll_call(ballot=self.ballot)
        assert closed_ballot.state == Ballot.State.CLOSED
        votes = get_weighted_totals(closed_ballot.result_sheet)
        assert (
            votes.ballots == votes.get_votes(FOR) + votes.get_votes(AGAINST) + votes.blank == len(self.there)
        )
        self.ballot = None


ACTIONS = ["arrive"] * 5 + ["vote"] * 3 + ["cast"] * 4 + ["give"] * 3 + ["leave", "undo", "take_back"]
ACTIONS += ["close"] * 2 + ["reopen", "cancel", "count", "count"]
members = st.integers(0, MEMBERS - 1)
#: Initial actions: three members arrive, and two of them receive a proxy.
BEFORE = [("arrive", 0, 0), ("arrive", 1, 0), ("arrive", 3, 0), ("give", 2, 0), ("give", 5, 3)]


@pytest.mark.slow
def test_simulated_meeting_counts_each_voter_exactly_once():
    meeting = create_open_assembly(per_college=MEMBERS // 2, present=[])

    @settings(max_examples=settings.default.max_examples // 10)
    @given(st.lists(st.tuples(st.sampled_from(ACTIONS), members, members), min_size=15, max_size=30))
    def play(actions):
        with transaction.atomic():
            simulation = MeetingSimulation(meeting)
            for action, first, second in [*BEFORE, *actions, ("close", 0, 0), ("count", 0, 0)]:
                try:
                    with transaction.atomic():
                        getattr(simulation, action)(first, second)
                except BusinessRuleError:
                    continue
            transaction.set_rollback(True)

    play()
