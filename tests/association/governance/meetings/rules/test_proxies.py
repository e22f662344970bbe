"""Proxy validity, compared with a brute-force count for up to six members."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.governance.meetings.rules.proxies import (
    GivenProxy,
    ProxyDenialReason,
    ProxyPartition,
    ProxyRule,
    RollMember,
    UncountedReason,
    choose_blank_proxy_holders,
    get_proxy_denial_reason,
    partition_proxies,
)
from tests.association.governance import quorum_oracle


def by_key(roll):
    return {member.key: member for member in roll}


@given(quorum_oracle.attendance_scenarios(), quorum_oracle.proxy_rules)
def test_valid_proxies_match_statutes(room, rule):
    roll, present, proxies = room
    partition = partition_proxies(by_key(roll), present, proxies, rule)
    assert partition.counted == quorum_oracle.get_valid_proxies(roll, present, proxies, rule)
    givers = [proxy.giver for proxy in (*partition.counted, *partition.uncounted)]
    assert sorted(givers) == sorted({proxy.giver for proxy in proxies}), "each proxy counts, or says why not"


@given(st.data(), quorum_oracle.proxy_rules)
def test_merged_members_have_proxy_limits_of_one_member(data, rule):
    """A merge moves the absorbed member's rows to the survivor, even if together they break the rules."""
    roll, present, proxies = data.draw(
        quorum_oracle.attendance_scenarios(allowed_by=rule).filter(lambda room: len(room[0]) > 1)
    )
    surviving, absorbed = data.draw(st.permutations(sorted(by_key(roll))))[:2]

    def now(key):
        return surviving if key == absorbed else key

    roll = {key: member for key, member in by_key(roll).items() if key != absorbed}
    present = {now(key) for key in present}
    proxies = [GivenProxy(now(proxy.giver), now(proxy.holder)) for proxy in proxies]
    counted = partition_proxies(roll, present, proxies, rule).counted
    holders = [proxy.holder for proxy in counted]
    givers = [proxy.giver for proxy in counted]
    assert all(holders.count(holder) <= rule.cap for holder in holders)
    assert len(givers) == len(set(givers))
    assert not present.intersection(givers) and present.issuperset(holders)


@given(st.data(), quorum_oracle.proxy_rules)
def test_valid_proxies_all_count_when_only_holders_are_present(data, rule):
    """Proxies accepted one by one never form a chain or exceed the cap, so only blank ones are uncounted."""
    roll, _, proxies = data.draw(quorum_oracle.attendance_scenarios(allowed_by=rule))
    partition = partition_proxies(by_key(roll), {proxy.holder for proxy in proxies}, proxies, rule)
    assert set(partition.uncounted.values()) <= {UncountedReason.BLANK}


ROLL = {key: RollMember(key, college) for key, college in [("a", 1), ("b", 1), ("c", 1), ("d", 1), ("e", 2)]}
ONE = ProxyRule(cap=1, same_college=True)


def test_proxy_cannot_be_subdelegated():
    active = [GivenProxy("b", "a")]
    assert get_proxy_denial_reason(ROLL, active, GivenProxy("a", "c"), ONE) == ProxyDenialReason.GIVER_HOLDS
    assert get_proxy_denial_reason(ROLL, active, GivenProxy("c", "b"), ONE) == ProxyDenialReason.HOLDER_GAVE
    partition = partition_proxies(ROLL, {"c"}, [GivenProxy("a", "b"), GivenProxy("b", "c")], ONE)
    assert partition.counted == [GivenProxy("b", "c")]
    assert partition.uncounted == {GivenProxy("a", "b"): UncountedReason.HOLDER_ABSENT}


#: « x » has no vote, and « z » is not on the roll.
WIDER_ROLL = ROLL | {"x": RollMember("x", 1, vote_weight=0)}


@pytest.mark.parametrize(
    ("giver", "holder", "present", "reason"),
    [
        ("b", None, "a", UncountedReason.BLANK),
        ("b", "b", "a", UncountedReason.SELF),
        ("b", "c", "bc", UncountedReason.GIVER_PRESENT),
        ("x", "c", "c", UncountedReason.GIVER_WITHOUT_VOTE),
        ("z", "c", "c", UncountedReason.GIVER_WITHOUT_VOTE),
        ("b", "x", "x", UncountedReason.HOLDER_WITHOUT_VOTE),
        ("b", "z", "z", UncountedReason.HOLDER_WITHOUT_VOTE),
        ("e", "a", "a", UncountedReason.COLLEGE),
        ("b", "a", "a", UncountedReason.CAP),
    ],
)
def test_uncounted_proxy_comes_with_its_first_obstacle(giver, holder, present, reason):
    earlier = GivenProxy("d", "a")
    proxy = GivenProxy(giver, holder)
    partition = partition_proxies(WIDER_ROLL, {"a", *present}, [earlier, proxy], ONE)
    assert partition == ProxyPartition(counted=[earlier], uncounted={proxy: reason})


@pytest.mark.parametrize(
    ("giver", "holder", "rule", "reason"),
    [
        ("b", None, ONE, None),
        ("b", None, ProxyRule(cap=0, same_college=False), ProxyDenialReason.NONE_ALLOWED),
        ("x", "a", ONE, ProxyDenialReason.GIVER),
        ("z", "a", ONE, ProxyDenialReason.GIVER),
        ("b", "x", ONE, ProxyDenialReason.HOLDER),
        ("b", "z", ONE, ProxyDenialReason.HOLDER),
        ("b", "e", ONE, ProxyDenialReason.COLLEGE),
        ("b", "e", ProxyRule(cap=1, same_college=False), None),
    ],
)
def test_proxy_is_given_only_between_voting_members_as_the_statutes_allow(giver, holder, rule, reason):
    assert get_proxy_denial_reason(WIDER_ROLL, [], GivenProxy(giver, holder), rule) == reason


def test_blank_proxies_go_in_turn_to_the_eligible_attendee_who_holds_the_fewest():
    blank = [GivenProxy(giver, None) for giver in "cde"]
    assert choose_blank_proxy_holders(ROLL, "ab", blank, ProxyRule(2, same_college=True)) == {
        "c": "a",
        "d": "b",
    }


@pytest.mark.parametrize(
    ("proxy", "present", "holders"),
    [
        (GivenProxy("c", "b", auto_assigned=True), "a", {"c": "a"}),
        (GivenProxy("c", "b", auto_assigned=True), "ab", {}),
        (GivenProxy("c", "b"), "a", {}),
        (GivenProxy("c", None), "ac", {}),
    ],
)
def test_proxy_is_assigned_only_if_its_giver_is_absent_and_chose_no_holder(proxy, present, holders):
    assert choose_blank_proxy_holders(ROLL, present, [proxy], ONE) == holders


def test_a_lapsed_proxy_is_not_blamed_on_the_cap_of_its_holder():
    lapsed = GivenProxy("c", "a")

    partition = partition_proxies(ROLL, {"a", "c"}, [GivenProxy("b", "a"), lapsed], ONE)

    assert partition.uncounted == {lapsed: UncountedReason.GIVER_PRESENT}
