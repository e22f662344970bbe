"""The history of who held each proxy during a meeting, as holders leave and proxies are transferred."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import pairwise

from association.governance.meetings.rules.proxies import (
    GivenProxy,
    ProxyRule,
    RollMember,
    UncountedReason,
    partition_proxies,
)


@dataclass(frozen=True)
class TimedValue[Value]:
    """A value that applied during a period of time.

    Attributes:
        value: The key of an attendee or of a proxy holder, or a GivenProxy.
        until: The end of the period, excluded. None if it never ended.
    """

    value: Value
    since: datetime
    until: datetime | None

    def applies_at(self, moment: datetime) -> bool:
        return self.since <= moment and (self.until is None or moment < self.until)


@dataclass(frozen=True)
class ProxyHistory:
    """What became of the proxies of a meeting, by the key of their giver.

    Attributes:
        holders: The successive holders of each proxy that counted.
        uncounted: Each proxy that never counted, and the last reason why.
    """

    holders: dict[int, list[TimedValue[int | None]]]
    uncounted: dict[int, tuple[GivenProxy, UncountedReason]]


def get_proxy_history(
    roll: Mapping[int, RollMember],
    presences: Collection[TimedValue[int]],
    given: Collection[TimedValue[GivenProxy]],
    rule: ProxyRule,
    *,
    opened: datetime,
    closed: datetime,
) -> ProxyHistory:
    """Work out who held each proxy between the opening and the closing of a meeting.

    Proxies are evaluated again at each arrival, departure or change of proxy.
    """
    periods: list[TimedValue] = [*presences, *given]
    change_times = {
        moment
        for period in periods
        for moment in (period.since, period.until)
        if moment and opened < moment < closed
    }
    carried: dict[int, list[TimedValue[int | None]]] = {}
    uncounted: dict[int, tuple[GivenProxy, UncountedReason]] = {}
    for since, until in pairwise([opened, *sorted(change_times), closed]):
        present = [period.value for period in presences if period.applies_at(since)]
        active = [period.value for period in given if period.applies_at(since)]
        partition = partition_proxies(roll, present, active, rule)
        for proxy, reason in partition.uncounted.items():
            uncounted[proxy.giver] = (proxy, reason)
        for proxy in partition.counted:
            holders = carried.setdefault(proxy.giver, [])
            if holders and holders[-1].value == proxy.holder and holders[-1].until == since:
                holders[-1] = replace(holders[-1], until=until)
            else:
                holders.append(TimedValue(proxy.holder, since, until))
    never_counted = {giver: rejection for giver, rejection in uncounted.items() if giver not in carried}
    return ProxyHistory(holders=carried, uncounted=never_counted)
