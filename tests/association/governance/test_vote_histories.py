"""Stateful test of a vote: each member counts once and the last result stands."""

from contextlib import suppress

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule, run_state_machine_as_test

from association.governance.meetings.services import attendance
from association.governance.models import Ballot, Presence, Resolution
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import ballots, corrections, counting, roll_call
from association.governance.votes.services.roll_call_answers import ROLL_CALL_ANSWERS
from cms.core.errors import BusinessRuleError
from tests.association.governance.factories import mark_present, reload_meeting
from tests.association.governance.recount import recount
from tests.association.governance.vote_helpers import (
    build_hand_count,
    cast_member_vote,
    create_open_assembly,
    create_resolution,
)
from tests.examples import few_examples

NAMES = [f"Hôpitaux {number}" for number in range(1, 6)]
members = st.sampled_from(NAMES)
ways = st.sampled_from(
    [{}, {"by_phone": True}, {"secret": True}, {"secret": True, "by_phone": True}]
)  # Show of hands, roll call, secret on paper, secret by phone.
choices = st.sampled_from([[FOR], [AGAINST], []])


class History(RuleBasedStateMachine):
    """A state machine with one resolution and five members. Refusals change nothing."""

    @initialize()
    def begin(self):
        Ballot.objects.all().delete()
        Resolution.objects.all().delete()
        Presence.objects.all().delete()
        mark_present(self.meeting, *NAMES)
        self.text = create_resolution(reload_meeting(self.meeting))

    def last(self):
        return self.text.ballots.order_by("pk").last()

    def tries(self, action, **data):
        with suppress(BusinessRuleError):
            action(**data)

    @rule(name=members)
    def comes_or_leaves(self, name):
        participant = self.meeting.participants.get(organisation__display_name=name)
        self.tries(
            attendance.record_departure
            if participant.presences.filter(left_at=None)
            else attendance.record_arrival,
            participant=participant,
        )

    @rule(way=ways)
    def opens(self, way):
        self.tries(ballots.open_ballot, resolution=self.text, **way)

    @rule(name=members, choice=choices)
    def votes_from_a_telephone(self, name, choice):
        if ballot := self.last():
            self.tries(lambda: cast_member_vote(ballot, self.meeting, name, *choice))

    @rule(answer=st.sampled_from(sorted(ROLL_CALL_ANSWERS)), place=st.integers(0, 4))
    def is_called(self, answer, place):
        ballot = self.last()
        electors = list(ballot.electors.all()) if ballot else []
        if place < len(electors):
            self.tries(
                roll_call.record_roll_call_answer, ballot=ballot, answer=answer, elector=electors[place].pk
            )

    @rule(
        action=st.sampled_from(
            [ballots.close_phone_voting, ballots.reopen_phone_voting, counting.close_without_manual_count]
        )
    )
    def closes_or_reopens(self, action):
        if ballot := self.last():
            self.tries(action, ballot=ballot)

    @rule(against=st.integers(0, 5), abstained=st.integers(0, 2))
    def is_counted(self, against, abstained):
        if ballot := self.last():
            in_favour = max(sum(counting.count_remaining_electors(ballot)) - against - abstained, 0)
            tallies = [build_hand_count(in_favour, against, abstained)]
            self.tries(counting.enter_count, ballot=ballot, tallies=tallies, user=None)

    @rule(against=st.integers(0, 5))
    def is_corrected(self, against):
        if ballot := self.last():
            arguments = {"ballot": ballot, "because": "Mal saisi"}
            if ballot.by_hand:
                self.tries(
                    corrections.correct_show_of_hands,
                    tallies=[build_hand_count(5 - against, against)],
                    **arguments,
                )
            else:
                self.tries(corrections.reopen_count, **arguments)

    @rule(way=ways)
    def is_contested(self, way):
        if ballot := self.last():
            self.tries(corrections.repeat_vote, ballot=ballot, because="Contesté", **way)

    @rule()
    def is_cancelled(self):
        if ballot := self.last():
            self.tries(ballots.cancel_ballot, ballot=ballot, because="Question mal posée")

    @invariant()
    def each_member_counts_once(self):
        for ballot in self.text.ballots.exclude(result_sheet={}):
            assert recount(ballot.result_sheet)[1] == []
            counted = sum(box["ballots"] for box in ballot.result_sheet["urns"])
            elector_count = ballot.electors.count()
            assert counted == elector_count if ballot.by_hand else 0 < counted <= elector_count
        for ballot in self.text.ballots.running().filter(secret=True):
            assert ballot.secret_votes.count() == ballot.electors.filter(voted=True).count()

    @invariant()
    def the_last_result_holds(self):
        outcomes = [ballot.outcome for ballot in self.text.ballots.valid() if ballot.result_sheet]
        assert len(outcomes) <= 1, "two results for one text"
        expected = "prepared" if outcomes in ([], ["tied"]) else outcomes[0]
        self.text.refresh_from_db()
        assert self.text.state == expected


@pytest.mark.hypothesis
@pytest.mark.django_db
def test_any_sequence_counts_each_member_once_and_keeps_last_result():
    History.meeting = create_open_assembly(colleges=["Hôpitaux"], per_college=5)
    run_state_machine_as_test(History, settings=settings(few_examples, stateful_step_count=25))
