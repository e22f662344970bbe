"""Tests of the services that start, pause and cancel a campaign."""

import pytest

from cms.core.errors import BusinessRuleError
from newsletter.issues.models import IssuePage
from newsletter.sending.models import Campaign
from newsletter.sending.rules import CampaignAction
from newsletter.sending.services import campaign_actions
from newsletter.sending.services.campaign_actions import apply_campaign_action
from newsletter.sending.services.preparing import select_recipients
from tests import factories
from tests.effects import record_effects
from tests.newsletter.audiences.factories import create_contact, create_preference
from tests.newsletter.sending.factories import create_campaign, create_deliveries, get_states, minutes_ago


def test_cancelling_stops_what_has_not_begun_to_leave(campaign):
    for state in ("queued", "claimed", "sending", "accepted"):
        create_deliveries(campaign, 1, state)
    with record_effects() as effects:
        apply_campaign_action(campaign=campaign, action=CampaignAction.CANCEL)
    campaign.refresh_from_db()
    assert (campaign.state, campaign.ended_at is not None) == ("cancelled", True)
    assert get_states(campaign) == ["cancelled", "cancelled", "sending", "accepted"]
    assert (effects.actions, effects.emails) == (["sending.cancel"], [])
    with pytest.raises(BusinessRuleError, match="annulé"):
        apply_campaign_action(campaign=campaign, action=CampaignAction.RESUME)


@pytest.mark.parametrize("has_first_batch", [False, True])
def test_approval_opens_the_campaign_to_all_unless_it_has_a_first_batch(campaign, has_first_batch):
    Campaign.objects.update(state="prepared", remaining_start_at=None, failures_reviewed_at=None)
    create_deliveries(campaign, 1, "queued", is_in_first_batch=has_first_batch)
    user = factories.UserFactory()
    apply_campaign_action(campaign=campaign, action=CampaignAction.APPROVE, user=user)
    campaign.refresh_from_db()
    assert (campaign.state, campaign.approved_by, campaign.is_in_first_batch) == (
        "sending",
        user,
        has_first_batch,
    )
    assert (get_states(campaign), campaign.failures_reviewed_at is not None) == (["queued"], True)


def test_scheduling_forgets_todays_recipients(campaign):
    Campaign.objects.update(state="prepared", candidate_count=1)
    create_deliveries(campaign, 1, "queued")
    later = minutes_ago(-60)
    apply_campaign_action(campaign=campaign, action=CampaignAction.SCHEDULE, scheduled_at=later)
    campaign.refresh_from_db()
    assert (campaign.state, campaign.scheduled_at, campaign.candidate_count) == ("scheduled", later, 0)
    assert get_states(campaign) == []


def test_wait_after_the_first_batch_is_skipped_once(campaign):
    Campaign.objects.update(remaining_start_at=None)
    with record_effects() as effects:
        campaign_actions.send_to_all_now(campaign=campaign)
    assert (Campaign.objects.get().is_in_first_batch, effects.actions) == (False, ["sending.open"])
    with pytest.raises(BusinessRuleError, match="déjà commencé"):
        campaign_actions.send_to_all_now(campaign=campaign)


def test_general_pause_holds_scheduled_and_running_campaigns_only(campaign, issues):
    create_campaign(issues[1], "sent")
    create_campaign(issues[1], "scheduled", scheduled_at=minutes_ago(-60))
    with record_effects() as effects:
        campaign_actions.pause_approved_campaigns("Module désactivé.")
    assert list(Campaign.objects.order_by("pk").values_list("state", "scheduled_at")) == [
        ("paused", None),
        ("sent", None),
        ("paused", None),
    ]
    assert effects.actions == ["sending.hold"] * 2


def test_only_a_scheduled_campaign_whose_time_has_come_starts(campaign, issues):
    Campaign.objects.update(state="scheduled", scheduled_at=minutes_ago(1))
    create_campaign(issues[1], "cancelled", scheduled_at=minutes_ago(1))
    create_campaign(issues[1], "scheduled", scheduled_at=minutes_ago(-60))
    assert campaign_actions.start_due_campaigns() == 1
    assert Campaign.objects.get(state="sending") == campaign


def test_start_selects_the_readers_of_the_moment_and_freezes_a_private_email(campaign, issues, newsletter):
    Campaign.objects.update(released_at=None, lists=["subscribers"])
    campaign.refresh_from_db()
    create_deliveries(campaign, 1, "queued")
    create_preference(create_contact("anne"), newsletter, True)
    with record_effects() as effects:
        campaign_actions.start_campaign(campaign)
    campaign.refresh_from_db()
    assert (campaign.deliveries.get().address, campaign.candidate_count) == ("anne@chu.invalid", 1)
    assert str(campaign.private_key) in campaign.html
    sent = IssuePage.objects.get(first_published_at__isnull=False)
    assert (sent, sent.live, effects.emails) == (issues[0], False, [])

    IssuePage.objects.update(subject="Un autre objet")
    campaign_actions.release_campaign(campaign)
    assert Campaign.objects.get().subject == "Mars"


def test_selection_is_dated_and_needs_somebody(campaign, newsletter):
    campaign.lists = ["subscribers"]
    with pytest.raises(BusinessRuleError, match="Personne ne recevrait"):
        select_recipients(campaign)
    create_preference(create_contact("anne"), newsletter, True)
    select_recipients(campaign)
    campaign.refresh_from_db()
    assert campaign.prepared_at == campaign.remaining_start_at > minutes_ago(1)
