"""Tests of bounces: hard ones are suppressed, soft ones counted, other replies left to staff."""

import base64
import hashlib
import hmac
import json
import time
from email import message_from_bytes

import pytest
from django.urls import reverse

from cms.mail import bounces
from cms.mail.bounce_reports import parse_bounce
from cms.mail.message_queue import message_queue
from cms.mail.sender import drain
from cms.mail.services import queue_raw_email
from newsletter.audiences.models import Suppression
from newsletter.audiences.services.suppression_list import get_suppression_reason
from newsletter.sending.backoffice import dashboard
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.mime import NEWSLETTER_QUEUE_NAME, CampaignEmailBuilder
from newsletter.sending.models import Bounce, Delivery
from newsletter.sending.services.bounce_suppression import record_delivery_bounce
from newsletter.sending.services.preparing import prepare_campaign
from tests.cms.mail import imap_server
from tests.cms.mail.bounce_samples import (
    build_auto_reply,
    build_complaint,
    build_delivery_report,
    build_exim_bounce,
    build_microsoft_365_bounce,
    build_qmail_bounce,
    build_yahoo_bounce,
)
from tests.newsletter.conftest import create_approved_mailing, create_press_contacts
from tests.newsletter.saved_lists import find_recipients, get_sender

pytestmark = pytest.mark.django_db


@pytest.fixture
def sent(issue, press, sink):
    """Return a delivery sent to a journalist."""
    create_press_contacts("anne@chu.invalid")
    create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    drain(newsletter_queue)
    return Delivery.objects.get()


@pytest.fixture
def box(settings):
    with imap_server.run_imap_server() as server:
        port = server.server_address[1]
        settings.NEWSLETTER_BOUNCE_MAILBOX = (
            f"imap://retours%40reseau.invalid:s%3Acret@127.0.0.1:{port}/INBOX"
        )
        yield server


def back(newsletter):
    """Return the return path (envelope sender) of a delivery."""
    return bounces.make_return_address(NEWSLETTER_QUEUE_NAME, newsletter.pk)


def test_newsletter_sent_by_oauth_has_its_return_address_in_a_header(sent, settings):
    settings.SMTP_USER = "site@reseau.invalid"
    settings.SMTP_OPTIONS = {"client_id": "app"}
    settings.NEWSLETTER_BOUNCE_MAILBOX = "imaps://site@reseau.invalid@mail.invalid"
    assert newsletter_queue.get_envelope(sent).sender == "site@reseau.invalid"
    content = newsletter_queue.compose(sent, sent.address).decode()
    assert bounces.find_return_address(content) == (NEWSLETTER_QUEUE_NAME, sent.pk)


def test_message_has_its_own_return_path(sent, sink):
    assert f"MAIL FROM:<{back(sent)}>".lower() in [line.lower() for line in sink.commands]


def test_hard_bounce_suppresses_address_and_deletes_report(sent, box, newsletter, press):
    box.receive(build_delivery_report(back(sent)))
    assert bounces.read_mailbox() == (1, 0)
    assert box.messages == {}
    assert Suppression.objects.get().reason == "gone"
    assert [recipient.exclusion_reason for recipient in find_recipients(newsletter, press)] == [
        "adresse bloquée (l’adresse n’existe plus)"
    ]


@pytest.mark.parametrize(
    ("status", "action", "kinds"),
    [
        ("5.2.2", "failed", ["full"]),
        ("5.7.1", "failed", ["policy"]),
        ("4.4.1", "failed", ["full"]),
        ("4.4.1", "delayed", []),
    ],
)
def test_soft_bounce_policy_rejection_or_delay_suppresses_nothing(sent, box, status, action, kinds):
    box.receive(build_delivery_report(back(sent), status=status, action=action))
    bounces.read_mailbox()
    assert [bounce.kind for bounce in Bounce.objects.all()] == kinds
    assert not Suppression.objects.exists()


#: Microsoft 365 combines the status code of an unresponsive server with the text for an unknown address.
MICROSOFT = {
    "status": "5.4.1",
    "diagnostic": "550 5.4.1 Recipient address rejected:\n Access denied. [mx.invalid]",
}


@pytest.mark.parametrize(
    ("written", "answer", "kind"),
    [
        (build_qmail_bounce, {}, "gone"),
        (build_qmail_bounce, {"diagnostic": "Sorry, no mailbox here by that name. (#5.1.1)"}, "gone"),
        (build_qmail_bounce, {"diagnostic": "550 Mailbox quota exceeded"}, "full"),
        (build_exim_bounce, {}, "gone"),
        (build_exim_bounce, {"diagnostic": "550-5.1.1 The account does not exist"}, "gone"),
        (build_exim_bounce, {"diagnostic": "552 5.2.2 Mailbox full"}, "full"),
        (build_exim_bounce, {"diagnostic": "554 5.7.1 Spam"}, "policy"),
        (build_microsoft_365_bounce, {}, "gone"),
        (build_yahoo_bounce, {}, "gone"),
        (build_delivery_report, MICROSOFT, "gone"),
        (build_delivery_report, {"status": "5.4.1", "diagnostic": "550 5.4.1 no answer from host"}, "full"),
    ],
)
def test_bounce_formats_of_each_mail_server_are_classified(written, answer, kind):
    report = written(bounces.make_return_address(NEWSLETTER_QUEUE_NAME, 1), **answer)
    assert parse_bounce(message_from_bytes(report)).kind == kind


def test_slow_mailbox_poll_leaves_remainder_to_next_run(sent, box, monkeypatch):
    box.receive(build_delivery_report(back(sent)))
    with monkeypatch.context() as patch:
        patch.setattr(bounces, "MAX_SECONDS", -1)
        assert bounces.read_mailbox() == (0, 0)
    assert bounces.read_mailbox() == (1, 0)


def test_spam_complaint_suppresses_address(sent, box):
    box.receive(build_complaint(back(sent)))
    bounces.read_mailbox()
    assert Suppression.objects.get().reason == "complaint"


def test_human_reply_stays_in_mailbox(sent, box):
    key = box.receive(build_auto_reply(back(sent)))
    assert bounces.read_mailbox() == (0, 1)
    assert box.flags[key] == {r"\Seen"}
    assert bounces.read_mailbox() == (0, 0)


def test_forged_bounce_suppresses_nothing(sent, box):
    forged = back(sent).replace(f".{sent.pk}.", f".{sent.pk + 1}.")
    box.receive(build_delivery_report(forged))
    assert bounces.read_mailbox() == (0, 1)
    assert not Bounce.objects.exists()


#: MIME parts nested beyond Python's recursion limit.
NESTED = b"".join(
    b'Content-Type: multipart/mixed; boundary="b%d"\r\n\r\n--b%d\r\n' % (rank, rank) for rank in range(1000)
)


@pytest.mark.parametrize("unreadable", [b"Content-Type: text/plain; charset*\r\n\r\nBonjour", NESTED])
def test_unparsable_message_does_not_stop_processing(sent, box, unreadable):
    box.receive(unreadable)
    box.receive(build_delivery_report(back(sent)))
    assert bounces.read_mailbox() == (1, 1)


def test_hostile_mail_to_return_path_does_not_stop_bounce_processing(sent, box):
    to = b"To: %s\r\n" % back(sent).encode()
    report_header = b'Content-Type: multipart/report; boundary="b"\r\n\r\n--b\r\n'
    status = b"Content-Type: message/delivery-status\r\n\r\nAction: failed\x0cX: y\r\n--b--"
    box.receive(to + report_header + status)
    box.receive(to + b'Content-Type: multipart/mixed; a="' + b";" * 700_000 + b"\r\n\r\nBonjour")
    box.receive(build_delivery_report(back(sent)))
    assert sum(bounces.read_mailbox()) == 3 and Bounce.objects.exists()


def test_dashboard_names_the_domain_that_blocks_the_sender(sent):
    bounces.record_report(
        build_delivery_report(back(sent), status="5.0.0", diagnostic="554 Your host is on a block list")
    )
    assert dashboard.refusing_domains(get_sender()).lines == [
        ("chu.invalid : 1 refus", sent.campaign.get_backoffice_url())
    ]


# Relay webhooks.


def notice(client, payload, secret="reseau:secret"):
    """Send an authenticated relay webhook."""
    headers = {"Authorization": f"Basic {base64.b64encode(secret.encode()).decode()}"}
    return client.post(
        reverse("newsletter_relay_webhook"), payload, content_type="application/json", headers=headers
    )


def brevo(client, event, secret="reseau:secret", **fields):
    """Post a Brevo webhook event about the only delivery."""
    custom = json.dumps({NEWSLETTER_QUEUE_NAME: str(Delivery.objects.get().pk)})
    return notice(
        client, {"event": event, "email": "Anne@chu.invalid", "X-Mailin-custom": custom} | fields, secret
    )


@pytest.fixture
def by_brevo(settings):
    settings.NEWSLETTER_RELAY = "brevo"
    settings.NEWSLETTER_WEBHOOK_SECRET = "reseau:secret"


def test_relay_reports_hard_bounce(sent, client, by_brevo):
    assert brevo(client, "hard_bounce", reason="550 5.1.1 unknown").status_code == 200
    assert Suppression.objects.get().reason == "gone"


def test_relay_reports_the_bounce_of_a_transactional_message(sink, client, by_brevo):
    message = queue_raw_email(
        kind="outbox.other", to="anne@chu.invalid", subject="Convocation", text="Bonjour."
    )
    drain(message_queue)
    header = message_from_bytes(sink.taken[0])["X-Mailin-custom"]
    notice(client, {"event": "hard_bounce", "reason": "550 5.1.1 unknown", "X-Mailin-custom": header})
    message.refresh_from_db()
    assert message.get_state_display() == "Non distribué"
    assert get_suppression_reason("anne@chu.invalid") == "gone"


@pytest.mark.parametrize(
    ("event", "state", "reason"),
    [("unsubscribed", "accepted", "objection"), ("blocked", "rejected", "blocked")],
)
def test_transactional_message_tells_staff_to_unblock_at_the_relay(
    sink, client, by_brevo, event, state, reason
):
    message = queue_raw_email(kind="outbox.other", to="anne@chu.invalid", subject="Facture", text="Bonjour.")
    drain(message_queue)
    for _ in range(2):
        notice(client, {"event": event, "X-Mailin-custom": json.dumps({"message": str(message.pk)})})
    message.refresh_from_db()
    [_, report] = message.events.all()
    assert (message.state, get_suppression_reason("anne@chu.invalid")) == (state, reason)
    assert "service d’envoi" in report.detail
    assert "débloquer" in report.detail


@pytest.mark.parametrize(
    ("kinds", "reason"),
    [
        (["blocked", "complaint"], "complaint"),
        (["unsub", "blocked"], "objection"),
        (["gone", "blocked"], "gone"),
    ],
)
def test_block_at_the_relay_never_hides_its_cause(sent, kinds, reason):
    for kind in kinds:
        record_delivery_bounce(delivery=sent.pk, kind=kind)
    assert get_suppression_reason("anne@chu.invalid") == reason


def test_newsletter_turns_tracking_off(sent, sink):
    assert message_from_bytes(sink.taken[0])["X-Mailjet-TrackClick"] == "0"


def test_message_carries_identifier_echoed_by_relay(sent, by_brevo):
    composer = CampaignEmailBuilder(sent.campaign)
    assert f'X-Mailin-custom: {{"letter": "{sent.pk}"}}\r\n'.encode() in composer.message(sent, sent.address)


@pytest.mark.parametrize("custom", ["{}", "[1]", '{"letter": "x"}'])
def test_event_for_another_message_changes_no_delivery(sent, client, by_brevo, custom):
    assert brevo(client, "spam", **{"X-Mailin-custom": custom}).status_code == 200
    assert not Bounce.objects.exists()


def test_unauthenticated_webhook_is_rejected(sent, client, by_brevo):
    assert brevo(client, "spam", secret="reseau:autre").status_code == 400
    assert (
        client.post(reverse("newsletter_relay_webhook"), "{", content_type="application/json").status_code
        == 400
    )
    assert not Bounce.objects.exists()


def test_malformed_webhook_payload_causes_no_server_error(client, settings):
    for relay in ("brevo", "mailjet", "mailgun"):
        settings.NEWSLETTER_RELAY = relay
        settings.NEWSLETTER_WEBHOOK_SECRET = "reseau:secret"
        for payload in ("[]", '"x"', '{"items": 1}', "[" * 100_000):
            assert notice(client, payload).status_code in (200, 400), (relay, payload[:20])


def test_webhook_is_unavailable_without_relay(client):
    assert client.post(reverse("newsletter_relay_webhook")).status_code == 404


def test_webhook_accepts_valid_signature_and_rejects_forged_one(sent, client, settings):
    settings.NEWSLETTER_RELAY = "mailgun"
    settings.NEWSLETTER_WEBHOOK_SECRET = "key-1"

    now = int(time.time())

    def post_event(key, what="complained", at=now, token="token"):
        signature = hmac.new(key.encode(), f"{at}{token}".encode(), hashlib.sha256).hexdigest()
        event = {"event": what, "timestamp": at, "user-variables": {NEWSLETTER_QUEUE_NAME: str(sent.pk)}}
        signed = {"timestamp": str(at), "token": token, "signature": signature}
        data = json.dumps({"signature": signed, "event-data": event})
        return client.post(
            reverse("newsletter_relay_webhook"), data, content_type="application/json"
        ).status_code

    assert post_event("key-2") == post_event("key-1", at=now - 25 * 3600) == 400
    # A signature cannot be reused for another payload.
    assert [post_event("key-1", what, token="vu") for what in ("opened", "opened", "complained")] == [
        200,
        200,
        400,
    ]
    # A malformed payload never causes a server error.
    assert (
        client.post(reverse("newsletter_relay_webhook"), "[]", content_type="application/json").status_code
        == 400
    )
    assert not Bounce.objects.exists()
    assert post_event("key-1") == 200
    assert Suppression.objects.get().reason == "complaint"
