"""Tests of which deliveries may leave now."""

from datetime import timedelta

import pytest
from django.utils import timezone

from newsletter.issues.models import Newsletter
from newsletter.sending.models import Campaign, RateLimit
from newsletter.sending.services.throttling import lock_next_deliveries, slow_down
from tests.clock import advance_clock
from tests.newsletter.sending.factories import create_campaign, create_deliveries, minutes_ago

pytestmark = pytest.mark.both_databases


def queue(campaign, count=1, domain="chu.invalid", **fields):
    return [row.pk for row in create_deliveries(campaign, count, "queued", domain, **fields)]


def test_only_queued_and_due_deliveries_of_a_running_campaign_leave(campaign, issues):
    due = queue(campaign) + queue(campaign, not_before=minutes_ago(5))
    queue(campaign, not_before=minutes_ago(-5))
    create_deliveries(campaign, 1, "claimed")
    queue(create_campaign(issues[1], "paused"))
    assert lock_next_deliveries(10) == due
    assert lock_next_deliveries(1) == due[:1]


@pytest.mark.parametrize("wait", [None, 10])
def test_rest_waits_behind_the_first_batch(campaign, issues, wait):
    Campaign.objects.update(remaining_start_at=wait and minutes_ago(-wait))
    first = queue(campaign, is_in_first_batch=True)
    queue(campaign)
    queue(create_campaign(issues[1], "paused"), is_in_first_batch=True)
    assert lock_next_deliveries(10) == first


def test_only_a_newsletter_kept_to_office_hours_waits_for_monday(campaign):
    waiting = queue(campaign)
    now = timezone.localtime()
    advance_clock((now + timedelta(days=12 - now.weekday())).replace(hour=11))  # A Saturday.
    assert lock_next_deliveries(10) == waiting
    Newsletter.objects.update(sending_hours="office")
    assert lock_next_deliveries(10) == []
    advance_clock(timedelta(days=2))
    assert lock_next_deliveries(10) == waiting


def test_limit_of_a_provider_holds_across_calls_and_spares_the_others(campaign):
    others = queue(campaign, 2)
    limited = queue(campaign, 3, "orange.invalid")
    RateLimit.objects.create(domains="orange.invalid wanadoo.invalid", per_minute=1)
    idle = RateLimit.objects.create(domains="free.invalid", per_minute=1)
    assert lock_next_deliveries(2) == [limited[0], others[0]]
    assert lock_next_deliveries(10) == others
    assert RateLimit.objects.get(next_send_at=None) == idle


def test_limit_without_a_domain_covers_every_provider(campaign):
    first = queue(campaign, 2)[0]
    RateLimit.objects.create(domains="", per_minute=1)
    assert lock_next_deliveries(10) == [first]
    assert lock_next_deliveries(10) == []


def test_providers_without_a_rate_share_the_batch(campaign):
    waiting = queue(campaign, 2, "orange.invalid") + queue(campaign, 2, "free.invalid")
    for domain in ("orange.invalid", "free.invalid"):
        RateLimit.objects.create(domains=domain)
    assert lock_next_deliveries(3) == waiting[:3]


def test_provider_that_asks_to_slow_down_is_paused_with_its_other_domains(campaign):
    RateLimit.objects.create(domains="free.invalid")
    RateLimit.objects.create(domains="orange.invalid wanadoo.invalid")
    queue(campaign, domain="wanadoo.invalid")
    queue(campaign, domain="sfr.invalid")
    others = queue(campaign, domain="free.invalid") + queue(campaign)
    slow_down("orange.invalid", 451, "4.7.1 too fast")
    slow_down("sfr.invalid", 421, "busy")
    slow_down("chu.invalid", 450, "4.2.1 mailbox busy")
    slow_down("", 421, "busy")
    assert lock_next_deliveries(10) == others
    assert RateLimit.objects.get(domains="sfr.invalid").last_reply == "421 busy"
