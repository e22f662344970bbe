"""The forecast of the quorum if everybody does as they answered, and of whom to call to reach it.

It uses the same `compute_quorum()` as the meeting itself, so a correct forecast gives the same figures.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from association.governance.meetings.rules.people_to_call import get_members_to_call
from association.governance.meetings.rules.proxies import (
    GivenProxy,
    ProxyRule,
    RollMember,
    choose_blank_proxy_holders,
)
from association.governance.meetings.rules.quorum import Quorum, QuorumRule, compute_quorum

#: The kinds of answer which mean that somebody will attend.
ATTENDING_ANSWERS = frozenset({"present", "remote", "deputy"})


@dataclass(frozen=True)
class QuorumForecast:
    quorum: Quorum
    #: The members whose attendance would reach the quorum, in the order to call them. Empty if it is reached.
    to_call: list[int]


def forecast_quorum(
    members: Iterable[RollMember],
    answers: Mapping[int, str],
    given: Iterable[GivenProxy],
    *,
    rule: QuorumRule,
    proxies: ProxyRule,
) -> QuorumForecast:
    """Forecast the quorum from the answers and the proxies.

    As in the meeting, the proxy of a member who attends ends, then blank proxies are assigned to attendees.

    Args:
        answers: The kind of each member's latest answer. A member without an answer is taken as absent.
        given: The active proxies, one per giver.
    """
    roll = {member.key: member for member in members}
    present = {key for key, kind in answers.items() if kind in ATTENDING_ANSWERS and key in roll}
    given = [] if rule.in_person else [proxy for proxy in given if proxy.giver not in present]
    assigned = choose_blank_proxy_holders(roll, present, given, proxies)
    given = [GivenProxy(proxy.giver, assigned.get(proxy.giver, proxy.holder)) for proxy in given]
    result = compute_quorum(roll.values(), present, given, rule=rule, proxies=proxies)
    if result.reached:
        return QuorumForecast(result, [])
    return QuorumForecast(
        result, get_members_to_call(roll, present, given, result, answered=answers, proxies=proxies)
    )
