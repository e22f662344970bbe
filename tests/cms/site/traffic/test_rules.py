"""Tests of the counting rules, the visitor estimate and the growth calculations."""

import random
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.site.traffic import rules
from cms.site.traffic.rules import get_percent_change, is_download, is_robot, truncate_ip_address

hashes = st.lists(st.integers(0, 2**64 - 1), max_size=30)


def seen(numbers):
    registers = bytearray(rules.EMPTY_SKETCH)
    for number in numbers:
        update = rules.get_register_and_value(number)
        registers[update.register] = max(registers[update.register], update.value)
    return bytes(registers)


@given(hashes, hashes)
def test_merged_sketches_equal_sketch_of_union(first, other):
    whole = seen(first + other)
    assert (
        rules.merge_sketches(seen(first), seen(other))
        == rules.merge_sketches(seen(other), seen(first))
        == whole
    )
    assert rules.merge_sketches(whole, seen(first)) == whole
    assert seen(sorted(first + other) * 2) == whole


@given(st.integers(0, 2**64 - 1))
def test_register_and_value_stay_within_bounds(hashed):
    update = rules.get_register_and_value(hashed)
    assert 0 <= update.register < rules.REGISTER_COUNT
    assert 1 <= update.value <= 54


@pytest.mark.parametrize("number", [0, 1, 10, 300, 2543, 5000, 12438, 60000])
def test_the_estimate_is_within_four_standard_errors(number):
    rng = random.Random(number)
    estimate = rules.estimate_visitors(seen(rng.getrandbits(64) for _ in range(number)))
    assert abs(estimate - number) <= max(1, 0.092 * number)


@pytest.mark.parametrize(
    ("address", "network"),
    [
        ("203.0.113.77", "203.0.113.0"),
        ("2001:db8:1:2:3::4", "2001:db8:1::"),
        ("::ffff:203.0.113.77", "203.0.113.0"),
        ("", ""),
        ("n’importe quoi", ""),
    ],
)
def test_ip_address_is_truncated_before_use(address, network):
    assert truncate_ip_address(address) == network


@given(st.text(max_size=40))
def test_any_text_is_accepted_as_ip_address(text):
    assert isinstance(truncate_ip_address(text), str)


@pytest.mark.parametrize("agent", [
    "Googlebot/2.1", "Mozilla/5.0 (compatible; bingbot/2.0)", "curl/8", "Wget/1.21", "python-requests/2",
    "facebookexternalhit/1.1", "Feedly/1.0 feed fetcher", "UptimeRobot monitor", "", "YandexBot/3.0",
    "Mozilla/5.0 AppleWebKit Chrome-Lighthouse",
])  # fmt: skip
def test_self_declared_bots_are_detected(agent):
    assert is_robot(agent)


@pytest.mark.parametrize("agent", [
    "Mozilla/5.0 (X11; Linux x86_64; rv:145.0) Gecko/20100101 Firefox/145.0",
    "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 Version/18.0 Mobile Safari",
    "Mozilla/5.0 (Linux; Android 14; CUBOT X30) AppleWebKit/537.36 Chrome/130.0 Mobile Safari/537.36",
    "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/130.0.0.0 Safari/537.36 Edg/130",
])  # fmt: skip
def test_browsers_are_not_bots(agent):
    assert not is_robot(agent)


@pytest.mark.parametrize(
    ("method", "headers", "counted"),
    [
        ("GET", {}, True),
        ("HEAD", {}, False),
        ("GET", {"Range": "bytes=0-"}, True),
        ("GET", {"Range": "bytes=0-1"}, False),
        ("GET", {"Range": "bytes=65536-"}, False),
        ("GET", {"Range": "pages=1"}, False),
        ("GET", {"If-None-Match": '"empreinte"'}, False),
        ("GET", {"If-None-Match": '"ancienne"'}, True),
        ("GET", {"Sec-Purpose": "prefetch"}, False),
        ("GET", {"User-Agent": "curl/8"}, False),
    ],
)
def test_only_full_unconditional_responses_count_as_downloads(method, headers, counted):
    assert is_download(method, {"User-Agent": "Mozilla/5.0 Firefox/145.0"} | headers, "empreinte") is counted


def test_oncomip_figures_give_expected_growth():
    """Oncomip's 2016 presentation claims « 50 % », which its own figures contradict."""
    assert get_percent_change(2543, 12438) == Decimal("389.1")
    assert get_percent_change(6559, 49120) == Decimal("648.9")


def test_change_needs_two_values_and_a_base():
    assert get_percent_change(0, 5) is get_percent_change(None, 5) is get_percent_change(5, None) is None


@pytest.mark.parametrize(
    ("clicks", "counted"),
    [
        ({0: 1, 0.1: 2, 0.2: 3}, []),
        ({0: 1, 1.2: 2, 2.4: 3, 3.6: 4, 4.8: 5, 6: 6, 7.2: 7}, []),
        ({0: 1, 0.1: 2, 0.2: 3, 0.3: 4, 30: 2, 32: 3}, [30, 32]),
        ({0: 1, 0.8: 2, 1.6: 3}, [0, 0.8, 1.6]),
        ({0: 1, 3: 2, 6: 3, 9: 4}, [0, 3, 6, 9]),
        ({0: 1, 0.1: 1, 0.2: 1, 0.3: 2}, [0, 0.1, 0.2, 0.3]),
    ],
    ids=["at once", "one a second", "reader after scanner", "three tabs", "four links", "colleagues"],
)
def test_bursts_are_a_scanners_and_other_clicks_a_readers(clicks, counted):
    bursts = rules.find_bursts(rules.Click(*click) for click in clicks.items())
    assert sorted(clicks.keys() - {click.seconds for click in bursts}) == counted


@given(st.lists(st.builds(rules.Click, st.integers(0, 20), st.integers(1, 5)), max_size=15))
def test_bursts_are_the_clicks_of_every_period_that_reaches_a_limit(clicks):
    expected = set()
    for link_count, seconds in rules.BURST_LIMITS:
        for first in clicks:
            period = {click for click in clicks if 0 <= click.seconds - first.seconds <= seconds}
            if len({click.link_id for click in period}) >= link_count:
                expected |= period
    assert rules.find_bursts(clicks) == expected


@pytest.mark.parametrize(
    ("last", "size", "counted"), [(99, 100, True), (98, 100, False), (99, None, False), (0, 0, False)]
)
def test_explicit_range_counts_if_it_reaches_the_end_of_the_file(last, size, counted):
    headers = {"User-Agent": "Mozilla/5.0", "Range": f"bytes=0-{last}"}
    assert is_download("GET", headers, "empreinte", size) is counted


def test_either_header_opts_out_of_tracking():
    headers = [{"DNT": "1"}, {"Sec-GPC": "1"}, {"DNT": "0"}, {}]
    assert [*map(rules.has_tracking_opt_out, headers)] == [True, True, False, False]


def test_prefetching_and_prerendering_are_recognised():
    headers = [{"Purpose": "prefetch"}, {"Sec-Purpose": "prerender"}, {}]
    assert [*map(rules.is_prefetch, headers)] == [True, True, False]


def test_burst_includes_a_click_on_its_last_second():
    clicks = {rules.Click(0, 1), rules.Click(0.5, 2), rules.Click(1, 3)}
    assert rules.find_bursts(clicks) == clicks


def test_register_holds_the_rank_of_the_first_set_bit():
    assert rules.get_register_and_value(2**62 + 5) == rules.RegisterUpdate(register=5, value=2)


def test_large_sketch_with_an_empty_register_is_not_estimated_from_its_empty_registers():
    assert rules.estimate_visitors(bytes([0] + [6] * (rules.REGISTER_COUNT - 1))) > 80_000


def test_small_sketch_without_an_empty_register_has_an_estimate():
    assert rules.estimate_visitors(bytes([1] * rules.REGISTER_COUNT)) == 2953
