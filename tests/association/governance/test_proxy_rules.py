"""Proxy validity, compared with a brute-force count for up to six members."""

from hypothesis import given
from hypothesis import strategies as st

from association.governance.meetings.rules.proxies import (
    GivenProxy,
    ProxyDenialReason,
    ProxyRule,
    RollMember,
    UncountedReason,
    get_proxy_denial_reason,
    partition_proxies,
)
from tests.association.governance import oracle


def by_key(roll):
    return {member.key: member for member in roll}


@given(oracle.rooms(), oracle.proxy_rules)
def test_valid_proxies_match_statutes(room, rule):
    roll, present, proxies = room
    counted, uncounted = partition_proxies(by_key(roll), present, proxies, rule)
    assert counted == oracle.get_valid_proxies(roll, present, proxies, rule)
    givers = [proxy.giver for proxy in (*counted, *(proxy for proxy, _ in uncounted))]
    assert sorted(givers) == sorted({proxy.giver for proxy in proxies}), "each proxy counts, or says why not"


@given(st.data(), oracle.proxy_rules)
def test_merged_members_have_proxy_limits_of_one_member(data, rule):
    """A merge moves the absorbed member's rows to the survivor, even if together they break the rules."""
    roll, present, proxies = data.draw(oracle.rooms(allowed_by=rule).filter(lambda room: len(room[0]) > 1))
    surviving, absorbed = data.draw(st.permutations(sorted(by_key(roll))))[:2]

    def now(key):
        return surviving if key == absorbed else key

    roll = {key: member for key, member in by_key(roll).items() if key != absorbed}
    present = {now(key) for key in present}
    proxies = [GivenProxy(now(proxy.giver), now(proxy.holder)) for proxy in proxies]
    counted, _ = partition_proxies(roll, present, proxies, rule)
    holders, givers = [proxy.holder for proxy in counted], [proxy.giver for proxy in counted]
    assert all(holders.count(holder) <= rule.cap for holder in holders)
    assert len(givers) == len(set(givers))
    assert not present.intersection(givers) and present.issuperset(holders)


@given(st.data(), oracle.proxy_rules)
def test_valid_proxies_all_count_when_only_holders_are_present(data, rule):
    """Proxies accepted one by one never form a chain or exceed the cap, so only blank ones are uncounted."""
    roll, _, proxies = data.draw(oracle.rooms(allowed_by=rule))
    _, uncounted = partition_proxies(by_key(roll), {proxy.holder for proxy in proxies}, proxies, rule)
    assert {reason for _, reason in uncounted} <= {UncountedReason.BLANK}


ROLL = {key: RollMember(key, college) for key, college in [("a", 1), ("b", 1), ("c", 1), ("d", 1), ("e", 2)]}
ONE = ProxyRule(cap=1, same_college=True)


def test_proxy_cannot_be_subdelegated():
    active = [GivenProxy("b", "a")]
    assert get_proxy_denial_reason(ROLL, active, GivenProxy("a", "c"), ONE) == ProxyDenialReason.GIVER_HOLDS
    assert get_proxy_denial_reason(ROLL, active, GivenProxy("c", "b"), ONE) == ProxyDenialReason.HOLDER_GAVE
    counted, uncounted = partition_proxies(ROLL, {"c"}, [GivenProxy("a", "b"), GivenProxy("b", "c")], ONE)
    assert counted == [GivenProxy("b", "c")]
    assert uncounted == [(GivenProxy("a", "b"), UncountedReason.HOLDER_ABSENT)]
