"""Tests that mailings wait for staff after a restore: a backup may list sent messages as pending."""

from datetime import timedelta

import pytest
from django.db import connection
from django.utils import timezone

from cms.mail.sender import drain
from cms.mail.tasks import send_messages
from cms.ops.backup.restored_data import post_restore_statements
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.models import Campaign
from newsletter.sending.rules import CampaignAction
from newsletter.sending.services.campaign_actions import apply_campaign_action, start_due_campaigns
from newsletter.sending.services.preparing import prepare_campaign
from newsletter.sending.services.uncertain_messages import resolve_uncertain_deliveries
from newsletter.sending.tasks import start_scheduled_campaigns
from tests.newsletter.conftest import create_approved_mailing, create_press_contacts
from tests.newsletter.saved_lists import get_sender
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def campaign(issue, press):
    create_press_contacts("anne@chu.invalid", "luc@chu.invalid")
    return prepare_campaign(issue=issue, saved_lists=[press], user=get_sender())


def simulate_restore():
    """Run the SQL statements that follow the restore of a backup."""
    with connection.cursor() as cursor:
        for statement in post_restore_statements:
            cursor.execute(statement)


def scheduled(campaign, hour):
    apply_campaign_action(
        campaign=campaign, action=CampaignAction.SCHEDULE, scheduled_at=hour, user=get_sender()
    )


@pytest.mark.parametrize("was", ["under way", "paused", "due"])
def test_possibly_sent_mailing_does_not_resume_automatically(campaign, sink, was):
    if was == "due":
        scheduled(campaign, timezone.now() - timedelta(minutes=1))
    else:
        create_approved_mailing(campaign)
    if was == "paused":
        apply_campaign_action(campaign=campaign, action=CampaignAction.PAUSE)
    simulate_restore()
    start_scheduled_campaigns()
    send_messages()
    newsletter_queue.run_housekeeping()
    assert sink.taken == []
    campaign.refresh_from_db()
    assert campaign.state == Campaign.State.SETTLING

    assert resolve_uncertain_deliveries(campaign=campaign, resend=True) == 2
    drain(newsletter_queue)
    assert len(sink.taken) == 2


def test_mailing_whose_start_was_undone_can_be_cancelled(campaign):
    scheduled(campaign, timezone.now() - timedelta(minutes=1))
    simulate_restore()
    assert apply_campaign_action(campaign=campaign, action=CampaignAction.CANCEL).state == "cancelled"


def test_future_mailing_stays_scheduled_after_restore(campaign, sink):
    scheduled(campaign, timezone.now() + timedelta(days=1))
    simulate_restore()
    campaign.refresh_from_db()
    assert campaign.state == Campaign.State.SCHEDULED
    start_due_campaigns(campaign.scheduled_at)
    assert drain(newsletter_queue) == 2
