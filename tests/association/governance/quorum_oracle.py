"""Brute-force reference implementation of the proxy and quorum rules, for up to six members.

« Un membre absent peut donner pouvoir à un membre présent. Seuls comptent ceux qui ont le droit de vote. Nul
ne porte plus de n pouvoirs : les premiers donnés comptent. Un nouveau pouvoir révoque le précédent. »
"""

from fractions import Fraction
from itertools import chain, combinations

from hypothesis import strategies as st

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.meetings.rules.proxies import (
    GivenProxy,
    ProxyRule,
    RollMember,
    get_proxy_denial_reason,
)
from association.governance.meetings.rules.quorum import QuorumRule

SIZES = (6, 5, 4, 3, 2, 1, 0)


@st.composite
def attendance_scenarios(draw, allowed_by=None):
    """Generate (roll, keys of present members, proxies), biased so that most examples have a valid proxy.

    By default the proxies include invalid data: chains, proxies to oneself, several from one member.

    Args:
        allowed_by: A ProxyRule. If given, the proxies are applied in order and only those it allows are kept.
    """
    colleges = st.sampled_from(["Hôpitaux"] * 4 + ["Libéraux"] * 2 + [None])
    voices = st.sampled_from([1] * 6 + [2, 3, 0])
    roll = [RollMember(key, draw(colleges), draw(voices)) for key in range(draw(st.sampled_from(SIZES)))]
    present = [member.key for member in roll if draw(st.sampled_from([False, True, False]))]
    absent = [member.key for member in roll if member.key not in present]
    any_member = st.sampled_from([member.key for member in roll] or [None])
    holders = st.sampled_from([*present[:1] * 4, *present, None]) | any_member
    proxies = [GivenProxy(giver, draw(holders)) for giver in draw(st.permutations(absent))]
    proxies += draw(st.lists(st.builds(GivenProxy, any_member, any_member), max_size=2 if roll else 0))
    return roll, set(present), _given_in_turn(roll, proxies, allowed_by) if allowed_by else proxies


def _given_in_turn(roll, proxies, rule):
    active_proxies = []
    for proxy in proxies:
        if get_proxy_denial_reason({item.key: item for item in roll}, active_proxies, proxy, rule) is None:
            active_proxies = [*(item for item in active_proxies if item.giver != proxy.giver), proxy]
    return active_proxies


proxy_rules = st.builds(ProxyRule, st.sampled_from([1, 2, 1, 2, 3, 0]), st.booleans())
shares = st.builds(
    lambda part, whole, strict: RequiredFraction(min(part, whole), whole, strict),
    st.integers(0, 5),
    st.integers(1, 5),
    st.booleans(),
)
quorum_rules = st.builds(
    QuorumRule, shares, st.booleans(), st.booleans(), in_person=st.sampled_from([False, False, True])
)


def iter_subsets(things):
    things = list(things)
    return chain.from_iterable(combinations(things, size) for size in range(len(things) + 1))


def get_valid_proxies(roll, present, given, rule):
    """Return the proxies that count: among all the valid sets, the one that keeps the earliest given."""
    valid_sets = [
        ranks
        for ranks in iter_subsets(range(len(given)))
        if _is_valid_proxy_set(roll, present, given, ranks, rule)
    ]
    best = max(valid_sets, key=lambda ranks: [rank in ranks for rank in range(len(given))])
    return [given[rank] for rank in best]


def _is_valid_proxy_set(roll, present, given, ranks, rule):
    entitled = {member.key: member.college for member in roll if member.vote_weight}
    for rank in ranks:
        giver = given[rank].giver
        holder = given[rank].holder
        revoked = any(later.giver == giver for later in given[rank + 1 :])
        absent_to_present = giver not in present and holder in present
        both_vote = giver in entitled and holder in entitled
        if revoked or not absent_to_present or not both_vote:
            return False
        if rule.same_college and entitled[giver] != entitled[holder]:
            return False
    holders = [given[rank].holder for rank in ranks]
    return all(holders.count(holder) <= rule.cap for holder in holders)


def is_quorate(roll, present, given, rule, proxy_rule):
    """Return whether enough members (or votes) are present or represented, overall and per college."""
    counted_keys = {*present}
    if not rule.in_person:
        counted_keys |= {proxy.giver for proxy in get_valid_proxies(roll, present, given, proxy_rule)}

    def enough(members):
        def weight(group):
            return sum(member.vote_weight if rule.by_weight else 1 for member in group if member.vote_weight)

        threshold = Fraction(rule.share.numerator, rule.share.denominator) * weight(members)
        counted_weight = weight(member for member in members if member.key in counted_keys)
        return counted_weight > threshold if rule.share.strict else counted_weight >= threshold

    colleges = {
        member.college for member in roll if member.college and member.vote_weight and rule.per_college
    }
    has_counted_voter = any(member.key in counted_keys and member.vote_weight for member in roll)
    return (
        has_counted_voter
        and enough(roll)
        and all(enough([member for member in roll if member.college == college]) for college in colleges)
    )
