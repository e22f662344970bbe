"""Tests of stopping, correcting and rescheduling a mailing, and of resubscribing."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from association.people.models import PersonEmail
from association.people.services.consents import record_consent
from cms.backoffice.roles import Role
from cms.mail.sender import drain
from cms.mail.tasks import send_messages
from cms.ops.jobs.models import Worker
from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression
from newsletter.audiences.services.links import load_subscription_token, make_subscription_token
from newsletter.audiences.services.recipients import get_recipients
from newsletter.audiences.services.suppression_list import suppress
from newsletter.issues.models import Newsletter
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.mime import CampaignEmailBuilder
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.rules import CampaignAction
from newsletter.sending.services.bounce_suppression import record_delivery_bounce
from newsletter.sending.services.campaign_actions import apply_campaign_action
from newsletter.sending.services.preparing import prepare_campaign
from tests import factories
from tests.cms.backoffice.helpers import get_edit_data
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.newsletter.conftest import create_approved_mailing, create_press_contacts
from tests.newsletter.saved_lists import get_sender

pytestmark = pytest.mark.django_db


@pytest.fixture
def press(press):
    """Create the press list with three contacts."""
    create_press_contacts(*(f"p{number}@chu.invalid" for number in range(3)))
    return press


def outs(campaign):
    """Return {e-mail address: exclusion reason} for the excluded deliveries of a mailing."""
    return dict(campaign.deliveries.filter(state="excluded").values_list("address", "reason"))


def test_stopped_mailing_is_resent_only_to_remaining_recipients(issue, press, sink):
    first = create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    delivered = first.deliveries.order_by("pk").first()
    Delivery.objects.filter(pk=delivered.pk).update(state="accepted")
    apply_campaign_action(campaign=first, action=CampaignAction.CANCEL)
    Contact.objects.filter(pk=delivered.contact_id).update(address="ailleurs@chu.invalid")
    second = prepare_campaign(issue=issue, saved_lists=[press], user=get_sender())
    assert outs(second) == {"ailleurs@chu.invalid": "numéro déjà reçu"}
    create_approved_mailing(second)
    assert drain(newsletter_queue) == 2


def test_mailing_can_be_rescheduled(issue, press):
    campaign = prepare_campaign(issue=issue, saved_lists=[press], user=get_sender())
    for hours in (2, 3):
        scheduled_at = timezone.now() + timedelta(hours=hours)
        campaign = apply_campaign_action(
            campaign=campaign,
            action=CampaignAction.SCHEDULE,
            scheduled_at=scheduled_at,
        )
    assert (campaign.state, campaign.scheduled_at) == ("scheduled", scheduled_at)


def test_office_hours_mailing_shows_when_it_resumes(issue, press, manager_client):
    Newsletter.objects.update(sending_hours=Newsletter.SendingHours.OFFICE)
    campaign = create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    Campaign.objects.update(remaining_start_at=campaign.approved_at)
    friday_evening = timezone.localtime().replace(year=2027, month=1, day=8, hour=20)
    with time_machine.travel(friday_evening):
        manager_client.force_login(
            factories.UserFactory(is_superuser=True)
        )  # The first session has expired by then.
        assert (
            "L’envoi reprendra lundi 11 janvier 2027, à 8"
            in manager_client.get(campaign.get_backoffice_url()).text
        )


def test_address_unknown_to_server_is_suppressed_immediately(issue, press, sink):
    create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    sink.script_replies("rcpt", "550 5.1.1 <p@chu.invalid> unknown", "550 5.7.1 blocked")
    drain(newsletter_queue)
    assert Suppression.objects.get().reason == "gone"


def test_periodic_jobs_send_when_no_sender_runs(issue, press, sink):
    create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    sender = Worker.objects.create(kind=Worker.Kind.WORKER, host="a", pid=1)
    send_messages()
    assert sink.taken == []
    sender.delete()
    send_messages()
    assert len(sink.taken) == 3


def test_subscribing_lifts_suppression(client, newsletter, reader):
    suppress(address="anne@exemple.invalid", reason="gone")
    client.force_login(reader.user)
    url = reverse("espace_newsletters")
    assert "Vous ne recevez plus aucune newsletter" in client.get(url).text
    client.post(url, {"newsletters": []})
    assert Suppression.objects.exists(), "who wants none is left alone"
    client.post(url, {"newsletters": [newsletter.pk]})
    assert "Vous ne recevez plus aucune newsletter" not in client.get(url).text
    assert [recipient.exclusion_reason for recipient in get_recipients(newsletter)] == [""]


def test_opted_out_person_must_confirm_by_email(client, newsletter, reader):
    suppress(address="anne@exemple.invalid", reason="objection")
    Newsletter.objects.update(has_public_form=False)
    client.force_login(reader.user)
    url = reverse("espace_newsletters")
    assert "checked" not in client.get(url).text
    assert "cliquez sur son lien" in client.post(url, {"newsletters": [newsletter.pk]}, follow=True).text
    assert Suppression.objects.exists()
    client.post(extract_link(get_emails_to("anne@exemple.invalid")[-1], "/lettre/confirmer/"))
    assert [recipient.exclusion_reason for recipient in get_recipients(newsletter)] == [""]


def test_old_link_does_not_undo_later_unsubscription(client, newsletter):
    with time_machine.travel(timezone.now() - timedelta(hours=1)):
        link = f"/lettre/confirmer/{make_subscription_token('lou@exemple.invalid', newsletter)}/"
        client.post(link)
    SubscriptionPreference.objects.create(
        contact=SubscriptionPreference.objects.get().contact,
        is_subscribed=False,
        source="link",
        at=timezone.now(),
    )
    client.post(link)
    assert not SubscriptionPreference.objects.active_subscriptions().exists()


def test_opt_out_by_unverified_claimant_does_not_revoke_links(newsletter, reader):
    with time_machine.travel(timezone.now() - timedelta(hours=1)):
        token = make_subscription_token("lou@exemple.invalid", newsletter)
    PersonEmail.objects.create(person=reader, address="lou@exemple.invalid", source=PersonEmail.FROM_SPACE)
    SubscriptionPreference.objects.create(
        person=reader, is_subscribed=False, source="space", at=timezone.now()
    )
    assert load_subscription_token(token)


def test_consent_based_newsletter_reaches_people_with_global_opt_in(newsletter, reader):
    Newsletter.objects.update(legal_basis="consent")
    newsletter.refresh_from_db()
    willing, unwilling = (
        factories.create_person(email=f"{name}@exemple.invalid") for name in ("paul", "lou")
    )
    for person, given in ((willing, True), (unwilling, False)):
        record_consent(person=person, purpose="newsletters", given=given, source="space")
    reasons = {
        recipient.address: recipient.exclusion_reason or recipient.reason
        for recipient in get_recipients(newsletter)
    }
    assert reasons == {
        "anne@exemple.invalid": "vous avez demandé à la recevoir",
        "paul@exemple.invalid": "vous acceptez les newsletters du réseau",
    }


def test_campaign_page_shows_bounces(client, create_staff_user, issue, reader, sink):
    campaign = create_approved_mailing(prepare_campaign(issue=issue))
    drain(newsletter_queue)
    record_delivery_bounce(delivery=Delivery.objects.get().pk, kind="full", status="5.2.2")
    client.force_login(create_staff_user(Role.NETWORK_ADMINISTRATOR))
    assert "Rebonds" in client.get(campaign.get_backoffice_url()).text


def test_programming_error_pauses_the_mailing_and_keeps_its_messages(issue, press, sink, monkeypatch):
    campaign = create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    with monkeypatch.context() as patched:
        patched.setattr(CampaignEmailBuilder, "message", lambda *_: len(None))
        drain(newsletter_queue)
    campaign.refresh_from_db()
    assert campaign.state == "paused" and "erreur technique" in campaign.pause_reason
    assert set(Delivery.objects.values_list("state", flat=True)) == {"queued"}


def test_message_that_keeps_failing_does_not_pause_the_mailing_again(issue, press, sink, monkeypatch):
    campaign = create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    broken = Delivery.objects.first()
    compose = CampaignEmailBuilder.message
    Delivery.objects.filter(pk=broken.pk).update(attempts=1)
    monkeypatch.setattr(
        CampaignEmailBuilder,
        "message",
        lambda self, row, to: len(None) if row == broken else compose(self, row, to),
    )
    drain(newsletter_queue)
    campaign.refresh_from_db()
    assert (campaign.pause_reason, len(sink.taken)) == ("", 2)
    assert Delivery.objects.get(pk=broken.pk).state == "queued"


def test_mailing_with_invalid_return_address_is_paused(issue, press, sink, settings):
    campaign = create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    settings.NEWSLETTER_BOUNCE_ADDRESS = "pas une adresse"
    drain(newsletter_queue)
    campaign.refresh_from_db()
    assert "n’est pas valide" in campaign.pause_reason
    assert set(campaign.deliveries.values_list("state", flat=True)) == {"queued"}


def test_accented_sender_domain_is_encoded_as_punycode(issue, press, sink, settings):
    settings.NEWSLETTER_FROM_EMAIL = settings.NEWSLETTER_BOUNCE_ADDRESS = "lettres@réseau.invalid"
    create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    assert drain(newsletter_queue) == 3
    assert b"lettres@xn--rseau-bsa.invalid" in sink.taken[0]


def test_dead_sender_is_recovered_during_large_mailing(issue, press, sink, monkeypatch, settings):
    settings.NEWSLETTER_SMTP_CONNECTIONS = 1
    monkeypatch.setattr("cms.mail.sender.BATCH_SIZE", 1)
    monkeypatch.setattr("cms.mail.sender.HOUSEKEEPING_SECONDS", -1)
    create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    newsletter_queue.claim("dead", 1)

    def its_lease_ends(campaigns):
        past = timezone.now() - timedelta(minutes=1)
        Delivery.objects.filter(lease_owner="dead").update(lease_until=past)

    monkeypatch.setattr(newsletter_queue, "after_batch", its_lease_ends)
    assert drain(newsletter_queue) == 3


@pytest.mark.parametrize(
    ("source", "changes"),
    [(SubscriptionPreference.Source.IMPORT, True), (SubscriptionPreference.Source.LINK, False)],
)
def test_contact_email_cannot_change_after_opt_out_by_link(staff_client, source, changes):
    contact = Contact.objects.create(address="avant@presse.invalid", source="Congrès")
    SubscriptionPreference.objects.create(
        contact=contact, is_subscribed=False, source=source, at=timezone.now()
    )
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    url = reverse("contact:edit", args=[contact.pk])
    client.post(url, get_edit_data(client, url, address="apres@presse.invalid"))
    assert Contact.objects.filter(address="apres@presse.invalid").exists() is changes


def test_opt_out_replaces_bounce_as_suppression_reason_but_not_the_reverse():
    for reason in ("gone", "objection", "gone"):
        suppression = suppress(address="partie@exemple.invalid", reason=reason)
    assert suppression.reason == "objection"
