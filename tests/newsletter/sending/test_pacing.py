"""Tests of mailing pacing: rate limits, first batch, office hours and automatic pauses."""

import email
from contextlib import suppress
from datetime import timedelta
from email.utils import parsedate_to_datetime

import pytest
import time_machine
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.modules import Module
from cms.mail.health_checks import check_mail_queue
from cms.mail.models import Message
from cms.mail.sender import drain
from cms.mail.transports import ServerUnreachableError
from newsletter.sending.health_checks import check_campaigns
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.models import Campaign, Delivery, RateLimit
from newsletter.sending.rules import CampaignAction
from newsletter.sending.services import safeguards
from newsletter.sending.services.campaign_actions import (
    apply_campaign_action,
    start_due_campaigns,
)
from newsletter.sending.services.preparing import prepare_campaign
from tests.cms.mail.provider import run_provider
from tests.newsletter.conftest import create_approved_mailing, create_press_contacts
from tests.newsletter.saved_lists import get_sender
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@pytest.fixture
def mailing(issue, press):
    """Return a factory of running mailings to contacts in the given domains."""

    def make(*domains, user=None):
        create_press_contacts(*(f"p{number}@{domain}" for number, domain in enumerate(domains)))
        return create_approved_mailing(
            prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()), user
        )

    return make


@shared_fixture
def scheduled(issue, press):
    """Return a mailing scheduled to start in two hours."""
    create_press_contacts("p@chu.invalid")
    campaign = prepare_campaign(issue=issue, saved_lists=[press], user=get_sender(), lists=["subscribers"])
    later = timezone.now() + timedelta(hours=2)
    return apply_campaign_action(
        campaign=campaign,
        action=CampaignAction.SCHEDULE,
        user=get_sender(),
        scheduled_at=later,
    )


def taken(number=100):
    """Return the domains of the messages that a sender would claim now."""
    return sorted(delivery.domain for delivery in newsletter_queue.claim("somebody", number))


def test_throttling_provider_is_paused(mailing, sink, settings):
    settings.NEWSLETTER_SMTP_CONNECTIONS = 1  # With one connection, the first message gets the first reply.
    mailing(*["orange.invalid"] * 3, "chu.invalid")
    sink.script_replies("rcpt", "451 4.7.1 too fast")
    drain(newsletter_queue)
    rate_limit = RateLimit.objects.get(domains="orange.invalid")
    assert rate_limit.is_paused
    Delivery.objects.update(state="queued", not_before=None, lease_owner="")
    assert taken() == ["chu.invalid"]


def test_first_batch_is_sent_before_the_rest(mailing, sink, monkeypatch):
    monkeypatch.setattr("newsletter.sending.rules.MIN_SIZE_FOR_FIRST_BATCH", 20)
    monkeypatch.setattr("newsletter.sending.rules.FIRST_BATCH_STEP", 10)
    campaign = mailing(*["chu.invalid"] * 30)
    assert drain(newsletter_queue) == 3
    campaign.refresh_from_db()
    assert campaign.is_in_first_batch
    assert drain(newsletter_queue) == 0
    with time_machine.travel(timezone.now() + safeguards.FIRST_BATCH_DELAY + timedelta(seconds=1)):
        assert drain(newsletter_queue) == 27


@pytest.mark.parametrize("reply", ["451 Try again later", "554 Transaction failed"])
def test_rest_waits_until_an_email_of_the_first_batch_has_left(mailing, sink, monkeypatch, reply):
    monkeypatch.setattr("newsletter.sending.rules.MIN_SIZE_FOR_FIRST_BATCH", 20)
    monkeypatch.setattr("newsletter.sending.rules.FIRST_BATCH_STEP", 10)
    campaign = mailing(*["chu.invalid"] * 20)
    sink.script_replies("rcpt", reply, reply)
    with suppress(ServerUnreachableError):
        drain(newsletter_queue)
    newsletter_queue.run_housekeeping()
    campaign.refresh_from_db()
    assert (len(sink.taken), campaign.remaining_start_at) == (0, None)
    campaign.deliveries.update(not_before=None)
    assert drain(newsletter_queue) == 2
    campaign.refresh_from_db()
    assert campaign.remaining_start_at > timezone.now()


def test_widely_rejected_mailing_pauses_and_reports_it(mailing, sink, create_staff_user):
    officer = create_staff_user(Role.NEWSLETTER_MANAGER)
    campaign = mailing(*["chu.invalid"] * 130, user=officer)
    sink.script_replies("rcpt", *["550 5.2.1 disabled"] * 130)
    drain(newsletter_queue)
    campaign.refresh_from_db()
    assert campaign.state == Campaign.State.PAUSED
    assert campaign.pause_reason.startswith("9")  # Checked per batch, so after about 100 rejections.
    assert campaign.deliveries.filter(state="queued").exists()
    assert "est suspendu" in Message.objects.get(kind="sending.held").subject


def test_manually_resumed_mailing_is_not_paused_again(mailing, sink):
    campaign = mailing(*["chu.invalid"] * 130)
    sink.script_replies("rcpt", *["550 5.2.1 disabled"] * 90)
    drain(newsletter_queue)
    campaign.refresh_from_db()
    assert campaign.state == Campaign.State.PAUSED
    apply_campaign_action(campaign=campaign, action=CampaignAction.RESUME)
    drain(newsletter_queue)
    campaign.refresh_from_db()
    assert campaign.state == Campaign.State.SENT


def test_scheduled_mailing_is_sent_on_time(scheduled, sink):
    assert (start_due_campaigns(), drain(newsletter_queue)) == (0, 0)
    with time_machine.travel(scheduled.scheduled_at + timedelta(minutes=1)):
        assert (start_due_campaigns(), drain(newsletter_queue)) == (1, 1)
    date_header = email.message_from_bytes(sink.taken[0])["Date"]
    assert parsedate_to_datetime(date_header) == scheduled.scheduled_at.replace(microsecond=0)


@pytest.mark.parametrize("is_running", [False, True])
def test_switching_newsletters_off_pauses_mailing(
    scheduled, sink, disable_modules, django_capture_on_commit_callbacks, is_running
):
    state = create_approved_mailing(scheduled).state if is_running else scheduled.state
    with django_capture_on_commit_callbacks(execute=True):
        disable_modules(Module.TRAINING)
    assert Campaign.objects.get().state == state
    with django_capture_on_commit_callbacks(execute=True):
        disable_modules(Module.NEWSLETTERS)
    assert taken() == []  # This ends the loop of a sender that is already running.
    disable_modules()
    with time_machine.travel(scheduled.scheduled_at + timedelta(minutes=1)):
        assert (start_due_campaigns(), drain(newsletter_queue)) == (0, 0)
    assert "a été désactivé" in Campaign.objects.get().pause_reason
    apply_campaign_action(campaign=scheduled, action=CampaignAction.RESUME)
    assert drain(newsletter_queue) == 1


def test_mailing_of_unpublished_issue_is_not_sent(issue, scheduled, sink):
    issue.first_published_at = timezone.now()
    issue.unpublish()
    with pytest.raises(BusinessRuleError, match="n’est plus publié"):
        create_approved_mailing(scheduled)
    assert (start_due_campaigns(scheduled.scheduled_at), drain(newsletter_queue)) == (1, 0)
    scheduled.refresh_from_db()
    assert "n’est plus publié" in scheduled.pause_reason
    with pytest.raises(BusinessRuleError, match="Publiez-le de nouveau"):
        apply_campaign_action(campaign=scheduled, action=CampaignAction.RESUME)


@pytest.mark.parametrize("reply", ["502 5.7.0 Your SMTP account is not yet activated", "554 Compte suspendu"])
def test_mailing_waits_while_the_provider_refuses_the_site(mailing, settings, reply):
    campaign = mailing(*["chu.invalid"] * 30)
    with run_provider(settings) as provider:
        provider.refusal = reply
        for _ in range(3):
            with pytest.raises(ServerUnreachableError, match=reply):
                drain(newsletter_queue)
            Delivery.objects.update(not_before=None)
        assert campaign.deliveries.filter(state="queued").count() == 30
        assert (check_mail_queue()["ok"], check_campaigns()["ok"]) == (False, False)
        provider.refusal = ""
        drain(newsletter_queue)
    assert len(provider.accepted) == 30
    assert (check_mail_queue()["ok"], check_campaigns()["ok"]) == (True, True)
