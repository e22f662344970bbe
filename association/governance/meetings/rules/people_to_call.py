"""The choice of members to phone before a meeting to reach the quorum, most votes first."""

from collections import Counter, defaultdict
from collections.abc import Collection, Container, Hashable, Iterable, Mapping

from association.governance.meetings.rules.proxies import GivenProxy, ProxyRule, RollMember, partition_proxies
from association.governance.meetings.rules.quorum import Quorum


def get_members_to_call(
    roll: Mapping[int, RollMember],
    present: Collection[int],
    given: Collection[GivenProxy],
    quorum: Quorum,
    *,
    answered: Container[int],
    proxies: ProxyRule,
) -> list[int]:
    """Return the keys of the members whose attendance would reach the quorum, in the order to call them.

    Members who have not replied come before those who declined. Each college below its quorum is filled
    first, then the overall quorum. Among members who have not replied the list is the shortest possible,
    provided that proxies stay within a college and that its members have equal votes.
    """
    planner = CallPlanner(
        roll, present, given, by_weight=quorum.by_weight, answered=answered, proxies=proxies
    )
    for college in quorum.failing:
        while planner.gained[college] < quorum.colleges[college].required - quorum.colleges[college].counted:
            planner.select_next(college)
    while quorum.whole.entitled and planner.gained.total() < quorum.whole.missing:
        planner.select_next()
    return planner.called


class CallPlanner:
    """A greedy selection of members to call, one at a time.

    Attributes:
        called: The keys of the members selected so far.
        gained: What their attendance adds to the count of each college.
    """

    def __init__(
        self,
        roll: Mapping[int, RollMember],
        present: Collection[int],
        given: Collection[GivenProxy],
        *,
        by_weight: bool,
        answered: Container[int],
        proxies: ProxyRule,
    ) -> None:
        self.roll, self.by_weight, self.answered, self.proxies = roll, by_weight, answered, proxies
        self.counted = set(present) | {
            proxy.giver for proxy in partition_proxies(roll, present, given, proxies)[0]
        }
        #: Givers of blank proxies, in the order the proxies were given, which is the order they are assigned
        #: in.
        self.blank = [proxy.giver for proxy in given if proxy.holder is None]
        self.chosen_by = self._get_givers_by_absent_holder(set(present), given)
        self.called: list[int] = []
        self.gained: Counter[Hashable] = Counter()
        away = [key for key, member in roll.items() if member.has_vote and key not in self.counted]
        self.away = sorted(away, key=self._get_sort_key)

    def select_next(self, college: Hashable | None = None) -> None:
        """Select the absent member who adds most to the quorum, within `college` if given.

        At least one such member must remain.
        """
        self.away = [key for key in self.away if key not in self.counted]
        # The list is sorted best first, so only the first member of each college needs to be compared.
        first: dict[tuple[Hashable, bool], int] = {}
        for key in self.away:
            if college in (None, self.roll[key].college):
                first.setdefault((self.roll[key].college, key in self.answered), key)
        waiting, away = defaultdict(list), set(self.away)
        for key in self.blank:
            if key in away:
                waiting[self._get_blank_proxy_pool(key)].append(key)
        brought = {
            key: self._get_members_gained(key, waiting[self._get_blank_proxy_pool(key)])
            for key in first.values()
        }
        best = max(brought, key=lambda key: (key not in self.answered, self._get_weight(brought[key])))
        self.called.append(best)
        self.counted.update(brought[best])
        for key in brought[best]:
            self.gained[self.roll[key].college] += self._get_weight([key])

    def _get_members_gained(self, key: int, waiting: list[int]) -> list[int]:
        """Return who would count if a member came: itself, its named givers, then givers of blank proxies."""
        chose = [giver for giver in self.chosen_by[key] if giver not in self.counted]
        free = [giver for giver in waiting if giver != key]
        return [key, *chose, *free[: self.proxies.cap - len(chose)]]

    def _get_sort_key(self, key: int) -> tuple[bool, int, bool]:
        return key in self.answered, -self._get_weight([key, *self.chosen_by[key]]), key in self.blank

    def _get_weight(self, keys: Iterable[int]) -> int:
        return sum(self.roll[key].vote_weight if self.by_weight else 1 for key in keys)

    def _get_blank_proxy_pool(self, key: int) -> Hashable | None:
        """Return the college within which a member's blank proxy is assigned, or None for any college."""
        return self.roll[key].college if self.proxies.same_college else None

    def _get_givers_by_absent_holder(
        self, present: set[int], given: Collection[GivenProxy]
    ) -> dict[int, list[int]]:
        """Map each absent holder to the givers whose proxies would count if it came."""
        holders = {proxy.holder for proxy in given if proxy.holder is not None} - present
        chosen_by = defaultdict(list)
        for proxy in partition_proxies(self.roll, present | holders, given, self.proxies)[0]:
            if proxy.holder in holders:
                chosen_by[proxy.holder].append(proxy.giver)
        return chosen_by
