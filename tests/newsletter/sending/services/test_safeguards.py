"""Tests of the automatic pause of a campaign, and of the wait after its first batch."""

import pytest

from cms.backoffice.roles import Role
from newsletter.issues.models import Newsletter
from newsletter.sending.models import Campaign
from newsletter.sending.services import safeguards
from tests import factories
from tests.effects import record_effects
from tests.newsletter.audiences.factories import create_contact
from tests.newsletter.sending.factories import add_bounce, create_campaign, create_deliveries, minutes_ago


def get_pause_reason(campaign):
    safeguards.pause_failing_campaigns([campaign.pk])
    return Campaign.objects.get(pk=campaign.pk).pause_reason


def test_tenth_failure_since_the_last_review_pauses_its_own_campaign(campaign, issues):
    other = create_campaign(issues[1])
    create_deliveries(other, 10, "rejected")
    create_deliveries(campaign, 9, "rejected")
    create_deliveries(campaign, 1, "rejected", settled_at=minutes_ago(90))
    full, dead, _ = create_deliveries(campaign, 3)
    add_bounce(full, "full")
    assert get_pause_reason(campaign) == ""
    add_bounce(dead, "gone")
    assert get_pause_reason(campaign).startswith("10 e-mails sur 12")
    assert Campaign.objects.get(state="sending") == other


def test_crisis_alert_pauses_only_when_most_verified_recipients_fail(campaign):
    Newsletter.objects.update(is_for_crises=True)
    create_deliveries(campaign, 10)
    create_deliveries(campaign, 10, "rejected")
    create_deliveries(campaign, 1, "rejected", to=create_contact("lecteur", "reader"))
    assert get_pause_reason(campaign) == ""
    create_deliveries(campaign, 1, "rejected")
    assert get_pause_reason(campaign).startswith("11 e-mails sur 21")


def test_pause_is_logged_and_sent_once_to_the_approver_alone(campaign, create_staff_user):
    approver, _ = (create_staff_user(Role.NEWSLETTER_MANAGER) for _ in range(2))
    Campaign.objects.update(approved_by=approver)
    with record_effects() as effects:
        for reason in ("Trop de refus.", "Encore."):
            safeguards.pause_automatically(campaign, reason)
    campaign.refresh_from_db()
    assert (campaign.state, campaign.pause_reason) == ("paused", "Trop de refus.")
    assert (effects.actions, effects.emails) == (["sending.hold"], [("sending.held", approver.email)])


@pytest.mark.parametrize(
    ("states", "is_scheduled"),
    [
        (["accepted"], True),
        (["accepted", "deferred"], True),
        (["accepted", "queued"], False),
        (["rejected", "deferred"], False),
    ],
)
def test_rest_is_scheduled_once_the_first_batch_has_left_or_is_deferred(
    campaign, issues, states, is_scheduled
):
    paused = create_campaign(issues[1], "paused")
    Campaign.objects.update(remaining_start_at=None)
    create_deliveries(campaign, 1, "queued")
    for state in states:
        fields = (
            {"state": "queued", "not_before": minutes_ago(-5)} if state == "deferred" else {"state": state}
        )
        create_deliveries(campaign, 1, is_in_first_batch=True, **fields)
    safeguards.schedule_remaining_recipients()
    scheduled = Campaign.objects.filter(remaining_start_at__gt=factories.now())
    assert list(scheduled) == ([campaign] if is_scheduled else [])
    assert Campaign.objects.get(pk=paused.pk).remaining_start_at is None
