"""Delays between attempts, permanent failures and the addresses that can be put on an envelope."""

from datetime import timedelta

import pytest

from cms.mail import rules


def test_delay_grows_with_the_attempts_until_the_last():
    assert rules.get_retry_delay(1, jitter=0) == timedelta(minutes=1)
    assert rules.get_retry_delay(2, jitter=1) == timedelta(minutes=6)
    assert rules.get_retry_delay(rules.MAX_ATTEMPTS - 1, jitter=0) == timedelta(hours=24)
    assert rules.get_retry_delay(rules.MAX_ATTEMPTS, jitter=0) is None
    with pytest.raises(ValueError, match="nothing was attempted"):
        rules.get_retry_delay(0, jitter=0)


@pytest.mark.parametrize(("attempts", "minutes"), [(1, 1), (4, 15), (rules.MAX_ATTEMPTS, 15)])
def test_held_email_is_tried_at_least_every_quarter_of_an_hour(attempts, minutes):
    assert rules.get_hold_delay(attempts, jitter=0) == timedelta(minutes=minutes)


def test_only_5xx_replies_are_permanent_failures():
    assert list(filter(rules.is_permanent_failure, [None, 250, 499, 500, 599, 600])) == [500, 599]


def test_envelope_address_has_at_most_254_characters():
    domain = ".".join(["a" * 62] * 3) + ".fr"
    assert rules.to_envelope_address(f"{'e' * 62}@{domain}")
    assert rules.to_envelope_address(f"{'e' * 63}@{domain}") is None


@pytest.mark.parametrize(
    "address", ["chu.invalid", "éva@chu.invalid", '"eva"@chu.invalid', "eva@-chu.invalid"]
)
def test_invalid_address_has_no_envelope_form(address):
    assert rules.to_envelope_address(address) is None
