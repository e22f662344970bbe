"""Tests that a mailing reaches each recipient once, with correct headers, and honours opt-outs."""

import email
from datetime import timedelta
from email import policy
from unittest.mock import Mock

import pytest
import time_machine
from django.db import OperationalError
from django.test import override_settings
from django.urls import reverse
from django.utils import timezone

from association.people.models import Profession
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.mail.sender import QueueSender, drain
from cms.mail.transports import ServerUnreachableError
from cms.privacy.retention import get_retention_rules
from newsletter.audiences.models import SubscriptionPreference
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.suppression_list import suppress
from newsletter.issues.models import IssuePage
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.rules import CampaignAction
from newsletter.sending.services import preparing
from newsletter.sending.services.campaign_actions import apply_campaign_action
from newsletter.sending.services.preparing import prepare_campaign
from tests import factories
from tests.newsletter.conftest import create_approved_mailing, create_press_contacts
from tests.newsletter.saved_lists import create_list, get_sender, having
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.both_databases]


@shared_fixture
def readers():
    profession = Profession.objects.get(code="10")
    people = []
    for number in range(5):
        person = factories.create_person(
            title="dr", first_name="Éva", last_name=f"Noël{number}", email=f"pro{number}@exemple.invalid"
        )
        person.professions.add(profession)
        people.append(person)
    return people


@shared_fixture
def saved_list(readers):
    return create_list(having("profession", Profession.objects.get(code="10")), name="Médecins")


@shared_fixture
def campaign(issue, saved_list):
    return prepare_campaign(issue=issue, saved_lists=[saved_list], user=get_sender())


def send(campaign):
    create_approved_mailing(campaign)
    return drain(newsletter_queue)


def states(campaign):
    rows = campaign.deliveries.order_by("address").values_list("address", "state")
    return {address.partition("@")[0]: state for address, state in rows}


def test_each_recipient_gets_one_personalized_message(campaign, sink):
    assert send(campaign) == 5
    assert drain(newsletter_queue) == 0
    campaign.refresh_from_db()
    assert campaign.state == "sent"
    messages = [email.message_from_bytes(mail, policy=policy.default) for mail in sink.taken]
    assert sorted(message["To"] for message in messages) == [f"pro{n}@exemple.invalid" for n in range(5)]
    mail = next(message for message in messages if message["To"] == "pro3@exemple.invalid")
    text = mail.get_body(("plain",)).get_content()
    html = mail.get_body(("html",)).get_content()
    for part in (text, html):
        assert "Bonjour Dr Éva Noël3," in part
        assert "Le service déménage" in part.replace("\u00a0", " ")
        assert "[[" not in part
        assert "/lettre/stop/" in part
    assert mail["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click"
    assert mail["List-Id"].endswith("<covid-et-cancer.lettres.testserver>")
    assert str(mail["Subject"]) == "Tout change en mars"
    assert max(len(line) for line in sink.taken[0].split(b"\r\n")) <= 200


def test_opt_out_between_preparation_and_sending_prevents_delivery(campaign, sink, readers, newsletter):
    record_preference(
        subscriber=readers[0],
        newsletter=newsletter,
        is_subscribed=False,
        source=SubscriptionPreference.Source.ONE_CLICK,
    )
    suppress(address="pro1@exemple.invalid", reason="gone")
    send(campaign)
    by_recipient = states(campaign)
    assert (by_recipient["pro0"], by_recipient["pro1"], by_recipient["pro2"]) == (
        "excluded",
        "excluded",
        "accepted",
    )
    assert len(sink.taken) == 3


def test_opt_out_of_contact_who_became_a_person_since_preparation_prevents_delivery(issue, press, sink):
    create_press_contacts("lea@presse.invalid")
    campaign = prepare_campaign(issue=issue, saved_lists=[press], user=get_sender())
    person = factories.create_person(email="lea@presse.invalid")
    record_preference(subscriber=person, newsletter=None, is_subscribed=False, source="link")
    send(campaign)
    assert states(campaign) == {"lea": "excluded"}


def test_opt_out_during_preparation_prevents_delivery(
    issue, saved_list, sink, readers, newsletter, monkeypatch
):
    def leaving(domains):
        record_preference(
            subscriber=readers[0],
            newsletter=newsletter,
            is_subscribed=False,
            source=SubscriptionPreference.Source.ONE_CLICK,
        )
        return []

    monkeypatch.setattr(preparing, "select_first_batch", leaving)
    campaign = prepare_campaign(issue=issue, saved_lists=[saved_list], user=get_sender())
    send(campaign)
    assert states(campaign)["pro0"] == "excluded"


def test_headers_preserve_accents(issue, saved_list, sink):
    issue.newsletter.name = "Lettre du réseau régional de cancérologie d’Occitanie et de ses partenaires"
    issue.newsletter.reply_to = "lettre@réseau-santé.example"
    issue.newsletter.save()
    send(prepare_campaign(issue=issue, saved_lists=[saved_list], user=get_sender()))
    headers, _, _ = sink.taken[0].partition(b"\r\n\r\n")
    assert b"\n" not in headers.replace(b"\r\n", b"")
    message = email.message_from_bytes(sink.taken[0], policy=policy.default)
    assert message["Reply-To"] == "lettre@xn--rseau-sant-b7aj.example"
    assert message["List-Id"].startswith(issue.newsletter.name)


def test_database_failure_during_sending_loses_no_message(campaign, sink, monkeypatch):
    create_approved_mailing(campaign)
    with monkeypatch.context() as broken, QueueSender(newsletter_queue) as sender:
        broken.setattr("cms.mail.transports.SmtpTransport.send", Mock(side_effect=OperationalError))
        with pytest.raises(OperationalError):
            sender.drain()
    assert set(states(campaign).values()) == {"queued"}
    assert drain(newsletter_queue) == 5
    assert len(sink.taken) == 5


def test_retention_rule_also_anonymizes_excluded_recipients(campaign, sink, readers, newsletter):
    record_preference(
        subscriber=readers[0],
        newsletter=newsletter,
        is_subscribed=False,
        source=SubscriptionPreference.Source.ONE_CLICK,
    )
    send(campaign)
    rule = next(candidate for candidate in get_retention_rules() if candidate.code == "sending.deliveries")
    rule.purge_rows(rule.find_expired(timezone.now() + timedelta(days=1)))
    assert set(Delivery.objects.values_list("address", "address_hash", "reason")) == {("", "", "")}


def test_paused_or_cancelled_mailing_sends_nothing(campaign, sink):
    create_approved_mailing(campaign)
    apply_campaign_action(campaign=campaign, action=CampaignAction.PAUSE)
    assert drain(newsletter_queue) == 0
    apply_campaign_action(campaign=campaign, action=CampaignAction.RESUME)
    apply_campaign_action(campaign=campaign, action=CampaignAction.CANCEL)
    assert drain(newsletter_queue) == 0
    assert set(states(campaign).values()) == {"cancelled"}
    assert sink.taken == []


def test_message_deferred_after_cancellation_stays_cancelled(campaign, sink):
    create_approved_mailing(campaign)
    [delivery] = newsletter_queue.claim("somebody", 1)
    newsletter_queue.mark_sending("somebody", [delivery.pk])
    apply_campaign_action(campaign=campaign, action=CampaignAction.CANCEL)
    newsletter_queue.fail("somebody", delivery.pk, 451, "later")
    assert set(states(campaign).values()) == {"cancelled"}


def test_missing_reply_marks_message_uncertain_without_retry(campaign, sink):
    sink.script_replies("dot", "take, drop")
    send(campaign)
    by_recipient = states(campaign)
    assert list(by_recipient.values()).count("uncertain") == 1
    assert drain(newsletter_queue) == 0
    campaign.refresh_from_db()
    assert campaign.state == "settling"
    assert len(sink.taken) == 5


def test_unresponsive_server_does_not_consume_attempts(campaign, sink):
    create_approved_mailing(campaign)
    sink.script_replies("banner", *["421 busy"] * 8)
    with pytest.raises(ServerUnreachableError):
        drain(newsletter_queue)
    assert set(campaign.deliveries.values_list("state", "attempts")) == {("queued", 0)}
    assert drain(newsletter_queue) == 5


@pytest.mark.slow
def test_server_hanging_after_data_leaves_one_message_uncertain(campaign, sink):
    sink.script_replies("dot", "hang")
    with override_settings(OUTBOX_REPLY_TIMEOUT=2):
        send(campaign)
    assert sorted(states(campaign).values()) == ["queued"] * 4 + [
        "uncertain"
    ]  # The others are retried later.
    with time_machine.travel(timezone.now() + timedelta(minutes=2)):
        Delivery.objects.filter(state="queued").update(not_before=None)
        drain(newsletter_queue)
    assert sorted(states(campaign).values()) == ["accepted"] * 4 + ["uncertain"]


def test_interrupted_smtp_session_is_not_marked_sent(campaign, sink):
    sink.drop_in_content = True
    with pytest.raises(ServerUnreachableError):
        send(campaign)
    assert sink.taken == []
    # The server may disconnect just after the final dot is sent, and the outcome is then unknown.
    assert set(states(campaign).values()) <= {"queued", "uncertain"}


def test_deferred_message_is_requeued_and_refused_one_is_rejected(campaign, sink):
    sink.script_replies("rcpt", "450 later", "550 No such user")
    send(campaign)
    kinds = sorted(states(campaign).values())
    assert kinds == ["accepted"] * 3 + ["queued", "rejected"]
    assert Delivery.objects.get(state="queued").not_before


def test_in_flight_message_of_dead_sender_is_uncertain(campaign, settings):
    settings.OUTBOX_CLAIM_LEASE = -1
    settings.OUTBOX_REPLY_TIMEOUT = -70
    create_approved_mailing(campaign)
    claimed = newsletter_queue.claim("elsewhere", 3)
    assert newsletter_queue.mark_sending("elsewhere", [claimed[0].pk]) == {claimed[0].pk}
    newsletter_queue.recover_abandoned()
    assert sorted(states(campaign).values()) == ["queued"] * 4 + ["uncertain"]


def test_empty_issue_cannot_be_prepared(issue, saved_list):
    issue.body = []
    with pytest.raises(BusinessRuleError, match="La newsletter est vide"):
        prepare_campaign(issue=issue, saved_lists=[saved_list], user=get_sender())


def test_issue_with_unfinished_mailing_cannot_be_prepared_again(issue, saved_list, campaign):
    with pytest.raises(BusinessRuleError, match="n’est pas terminé"):
        prepare_campaign(issue=issue, saved_lists=[saved_list], user=get_sender())
    assert Campaign.objects.count() == 1


# The back office.


def test_staff_resolve_uncertain_messages(manager_client, campaign, sink):
    sink.script_replies("dot", "take, drop")
    send(campaign)
    manager_client.post(reverse("campaign:regler", args=[campaign.pk]), {"resend": "non"})
    campaign.refresh_from_db()
    assert (campaign.state, set(states(campaign).values())) == ("sent", {"accepted"})


def test_messages_go_to_local_mailbox_when_sending_is_disabled(campaign, settings):
    settings.OUTBOX_TRANSPORT = "local"
    assert send(campaign) == 5
    received = Message.objects.filter(kind="sending.letter").order_by("address").first()
    assert (received.subject, received.state) == ("Tout change en mars", "accepted")
    assert "Bonjour Dr Éva Noël0," in received.text
    assert "Bonjour Dr Éva Noël0," in received.html


def test_name_cannot_inject_header_or_html(issue, sink):
    person = factories.create_person(
        first_name="Éva\r\nBcc: voleur@exemple.invalid", last_name="<b>Noël</b>", email="eva@exemple.invalid"
    )
    record_preference(
        subscriber=person,
        newsletter=issue.newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.SPACE,
    )
    IssuePage.objects.filter(pk=issue.pk).update(subject="Pour [[nom]]")
    issue.refresh_from_db()
    send(prepare_campaign(issue=issue))
    [message] = [email.message_from_bytes(data, policy=policy.default) for data in sink.taken]
    assert message["Bcc"] is None
    assert "Bcc: voleur" in message["Subject"]
    assert "&lt;b&gt;Noël&lt;/b&gt;" in message.get_body(("html",)).get_content()


def test_addresses_are_deduplicated_case_insensitively(issue, sink):
    for address in (
        "Anne@exemple.invalid",
        "anne@Exemple.invalid",
        "hôpital@exemple.invalid",
        "a@hôpital.invalid",
    ):
        person = factories.create_person(email=address)
        record_preference(
            subscriber=person,
            newsletter=issue.newsletter,
            is_subscribed=True,
            source=SubscriptionPreference.Source.SPACE,
        )
    campaign = prepare_campaign(issue=issue)
    send(campaign)
    assert sorted(line[9:-1].lower() for line in sink.commands if line.lower().startswith("rcpt")) == [
        "a@xn--hpital-ixa.invalid",
        "anne@exemple.invalid",
    ]
    assert sorted(campaign.deliveries.filter(state="excluded").values_list("reason", flat=True)) == [
        "adresse e-mail non valide",
        "même adresse qu’un autre destinataire",
    ]
