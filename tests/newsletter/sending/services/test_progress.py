"""Tests of the progress of a campaign."""

from datetime import timedelta

from newsletter.sending.services.progress import CampaignProgress, get_campaign_progress
from tests import factories
from tests.newsletter.sending.factories import create_deliveries, minutes_ago


def test_progress_leaves_out_the_excluded():
    progress = CampaignProgress({"accepted": 1, "queued": 3, "excluded": 6}, 0, timedelta(seconds=5))
    assert (progress.total, progress.done, progress.percent, progress.minutes_left) == (4, 1, 25, 1)


def test_time_left_comes_from_the_last_minutes_of_a_running_campaign(campaign):
    now = factories.now()
    recently = {"settled_at": now - timedelta(minutes=1)}
    create_deliveries(campaign, 6, "queued")
    create_deliveries(campaign, 1)
    create_deliveries(campaign, 1, "excluded", **recently)
    create_deliveries(campaign, 1, **recently)
    assert get_campaign_progress(campaign).time_left is None
    create_deliveries(campaign, 1, **recently)
    progress = get_campaign_progress(campaign, now)
    assert (progress.rate, progress.minutes_left) == (2, 3)
    assert get_campaign_progress(campaign, now + timedelta(minutes=5)).time_left is None
    campaign.remaining_start_at = minutes_ago(-5)
    assert get_campaign_progress(campaign, now).time_left is None
    campaign.state = "paused"
    assert get_campaign_progress(campaign, now).time_left is None
