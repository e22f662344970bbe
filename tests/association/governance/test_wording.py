"""The French of minutes and screens: clear majorities and votes by correspondence."""

import pytest

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.meetings.rules.proxies import GivenProxy, ProxyRule, RollMember
from association.governance.meetings.rules.quorum import QuorumRule, compute_quorum, explain_quorum
from association.governance.votes.result_wording import is_clear_majority


@pytest.mark.parametrize(
    ("for_", "against", "share", "base", "is_clear"),
    [
        (13, 3, (1, 2, True), "cast", True),
        (3, 13, (1, 2, True), "cast", True),
        (9, 7, (1, 2, True), "cast", False),
        (55, 45, (1, 2, True), "cast", False),
        (56, 44, (1, 2, True), "cast", True),
        (13, 3, (2, 3, False), "cast", False),
        (13, 3, (1, 2, True), "members", False),
    ],
)
def test_majority_is_clear_only_if_simple_and_not_close(for_, against, share, base, is_clear):
    box = {"name": "", "voices": 1, "electors": 100, "ballots": for_ + against, "blank": 0, "void": 0}
    rule = dict(zip(("numerator", "denominator", "strict"), share, strict=True), base=base)
    sheet = {"kind": "text", "rule": rule, "urns": [box | {"votes": {"for": for_, "against": against}}]}
    assert is_clear_majority(sheet) == is_clear


def test_quorum_tells_votes_by_correspondence_from_proxies():
    members, rule = [RollMember(key, 1, 1) for key in range(6)], QuorumRule(RequiredFraction(1, 2))
    quorum = compute_quorum(
        members, [0], [GivenProxy(1, 0)], rule=rule, proxies=ProxyRule(1, False), written=[2, 3]
    )
    expected = "1 est présent, 1 est représenté et 2 ont voté par correspondance, soit 4"
    assert expected in explain_quorum(quorum, rule=rule, names={})
