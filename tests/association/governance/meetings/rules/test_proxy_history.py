"""Who held each proxy between the opening of a meeting, at 18:00, and its closing, at 21:00."""

from datetime import UTC, datetime

from association.governance.meetings.rules.proxies import GivenProxy, ProxyRule, RollMember, UncountedReason
from association.governance.meetings.rules.proxy_history import TimedValue, get_proxy_history

ROLL = {key: RollMember(key, None) for key in "abcd"}


def at(hour):
    return hour and datetime(2026, 3, 12, hour, tzinfo=UTC)


def during(value, since, until=None):
    return TimedValue(value, at(since), at(until))


def get_history(presences, given):
    rule = ProxyRule(2, same_college=False)
    return get_proxy_history(ROLL, presences, given, rule, opened=at(18), closed=at(21))


def test_a_proxy_held_all_evening_is_one_period_whoever_else_comes_and_goes():
    history = get_history([during("a", 17, 22), during("c", 19, 20)], [during(GivenProxy("b", "a"), 9)])

    assert (history.holders, history.uncounted) == ({"b": [during("a", 18, 21)]}, {})


def test_a_proxy_that_is_transferred_has_one_period_for_each_holder():
    given = [during(GivenProxy("b", "a"), 9, 19), during(GivenProxy("b", "c"), 19)]

    history = get_history([during("a", 18), during("c", 18, 21)], given)

    assert history.holders == {"b": [during("a", 18, 19), during("c", 19, 21)]}


def test_a_proxy_stops_counting_while_its_holder_is_out_and_one_that_never_counted_says_why():
    unlucky = GivenProxy("c", "d")
    given = [during(GivenProxy("b", "a"), 9), during(unlucky, 9)]

    history = get_history([during("a", 17, 19), during("a", 20), during("d", 21)], given)

    assert history.holders == {"b": [during("a", 18, 19), during("a", 20, 21)]}
    assert history.uncounted == {"c": (unlucky, UncountedReason.HOLDER_ABSENT)}
