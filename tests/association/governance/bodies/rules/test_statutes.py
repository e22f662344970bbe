"""What a version of the rules must say to be adopted, and the votes that it gives a member."""

import pytest

from association.governance.bodies.rules.statutes import (
    RemoteParticipation,
    Statutes,
    VoteWeight,
    get_adoption_error,
    get_vote_weight,
)
from association.governance.models import DecisionRule, RuleSet

ORDINARY = [DecisionRule(regime="ordinary")]
NO_CALLER = {"board_can_convene": False, "president_can_convene": False, "callers_numerator": 0}


@pytest.mark.parametrize("choice", RemoteParticipation)
def test_one_answer_sets_remote_attendance_and_voting(choice):
    values = choice.rule_values
    assert (
        RemoteParticipation.from_rules(attendance=values["remote_attendance"], voting=values["remote_voting"])
        == choice
    )


@pytest.mark.parametrize(("college", "type_", "votes"), [(2, None, 2), (2, 5, 5), (2, 0, 0), (0, 5, 0)])
def test_type_of_organisation_sets_the_votes_except_in_an_advisory_college(college, type_, votes):
    assert get_vote_weight(college, type_) == votes


def test_version_needs_ordinary_decisions_and_a_voting_college():
    assert "décisions ordinaires" in get_adoption_error(
        Statutes(RuleSet(), [DecisionRule(regime="dissolution")])
    )
    advisory, voting = VoteWeight(1, "Amis", 0), VoteWeight(2, "Hôpitaux", 1)
    assert "Au moins un collège" in get_adoption_error(Statutes(RuleSet(), ORDINARY, [advisory]))
    assert get_adoption_error(Statutes(RuleSet(), ORDINARY, [advisory, voting])) is None


@pytest.mark.parametrize("caller", NO_CALLER)
def test_version_needs_somebody_who_can_convene(caller):
    assert "qui peut convoquer" in get_adoption_error(Statutes(RuleSet(**NO_CALLER), ORDINARY))
    assert get_adoption_error(Statutes(RuleSet(**NO_CALLER | {caller: 1}), ORDINARY)) is None
