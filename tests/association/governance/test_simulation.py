"""The quorum simulator: its forecast is right, and the members it suggests calling are sufficient."""

from dataclasses import replace

from hypothesis import example, given
from hypothesis import strategies as st

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.meetings.rules.proxies import (
    GivenProxy,
    ProxyRule,
    RollMember,
    choose_blank_proxy_holders,
)
from association.governance.meetings.rules.quorum import QuorumRule, compute_quorum
from association.governance.meetings.rules.simulation import ATTENDING_ANSWERS, forecast_quorum
from tests.association.governance import oracle

VOICES = {"Hôpitaux": 2, "Libéraux": 1, None: 3}
coming, staying = st.sampled_from(sorted(ATTENDING_ANSWERS)), st.sampled_from(["absent", "proxy"])


@st.composite
def plans(draw):
    """Generate (roll, answers by member key, active proxies, quorum rule, proxy rule)."""
    rule, proxy_rule = draw(oracle.quorum_rules), draw(oracle.proxy_rules)
    roll, present, proxies = draw(oracle.rooms(allowed_by=proxy_rule))
    answers = {key: draw(coming) for key in present}
    answers |= {
        member.key: draw(staying) for member in roll if member.key not in present and draw(st.booleans())
    }
    return roll, answers, proxies, rule, proxy_rule


def held(roll, arrivals, active_proxies, rule, proxy_rule):
    """Return the actual quorum: each arrival ends that member's proxy, then blank proxies are assigned."""
    for member_key in arrivals:
        active_proxies = [proxy for proxy in active_proxies if proxy.giver != member_key]
    assigned = choose_blank_proxy_holders(
        {member.key: member for member in roll}, arrivals, active_proxies, proxy_rule
    )
    active_proxies = [
        GivenProxy(proxy.giver, assigned.get(proxy.giver, proxy.holder)) for proxy in active_proxies
    ]
    return compute_quorum(roll, arrivals, active_proxies, rule=rule, proxies=proxy_rule)


@given(plans(), st.randoms(use_true_random=False))
def test_forecast_matches_quorum_when_members_follow_their_answers(plan, chance):
    """This holds with blank proxies too, in any order of arrival."""
    roll, answers, proxies, rule, proxy_rule = plan
    arrivals = [key for key, kind in answers.items() if kind in ATTENDING_ANSWERS]
    chance.shuffle(arrivals)
    forecast = forecast_quorum(roll, answers, proxies, rule=rule, proxies=proxy_rule).quorum
    assert forecast == held(roll, arrivals, proxies, rule, proxy_rule)


#: An example in which blank proxies go to attendees in the order given, regardless of college.
BLANKS = (
    [RollMember(0, "Hôpitaux"), RollMember(1, "Hôpitaux"), RollMember(2, None), RollMember(3, "Hôpitaux")],
    {2: "absent"},
    [GivenProxy(key, None) for key in range(4)],
    QuorumRule(RequiredFraction(3, 4), per_college=True),
    ProxyRule(cap=2, same_college=False),
)


@given(plans())
@example(BLANKS)
def test_suggested_calls_reach_quorum_without_duplicates_or_attendees(plan):
    roll, answers, proxies, rule, proxy_rule = plan
    to_call = forecast_quorum(roll, answers, proxies, rule=rule, proxies=proxy_rule).to_call
    attending = [key for key, kind in answers.items() if kind in ATTENDING_ANSWERS]
    if any(member.vote_weight for member in roll):
        assert held(roll, attending + to_call, proxies, rule, proxy_rule).reached
    assert len(set(to_call)) == len(to_call) and not set(to_call) & set(attending)


@given(plans())
def test_suggested_call_list_is_minimal(plan):
    """No shorter list reaches the quorum.

    This assumes that nobody declined and that vote weights depend only on the college. Cases with proxies
    across colleges are skipped when the quorum is per college or counts votes.
    """
    roll, answers, proxies, rule, proxy_rule = plan
    roll = [
        replace(member, vote_weight=VOICES[member.college] if member.vote_weight else 0) for member in roll
    ]
    answers = {key: kind for key, kind in answers.items() if kind in ATTENDING_ANSWERS}
    if not proxy_rule.same_college and (rule.per_college or rule.by_weight):
        return
    to_call = forecast_quorum(roll, answers, proxies, rule=rule, proxies=proxy_rule).to_call
    unanswered = [member.key for member in roll if member.key not in answers]
    shorter = [subset for subset in oracle.subsets(unanswered) if len(subset) < len(to_call)]
    assert not any(held(roll, [*answers, *subset], proxies, rule, proxy_rule).reached for subset in shorter)
