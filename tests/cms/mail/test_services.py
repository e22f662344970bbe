"""What is stored when an e-mail is queued, and what the actions of the staff do to it."""

from datetime import timedelta
from unittest.mock import patch

import pytest
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.core.modules import Module
from cms.mail import rules, services
from cms.mail.calendar import CalendarEvent, CalendarUser
from cms.mail.invitations import Invitation
from cms.mail.models import Message, State
from cms.mail.services import AttachmentFile
from tests.factories import PersonFactory, UserFactory

pytestmark = pytest.mark.django_db

EVA = "eva@chu.invalid"
UNVERIFIED = "pages.form_confirmation"
WARNING = "governance.seat_changed"
PERSONAL_LINK = "https://reseau.invalid/declaration/jeton/"


def queue(**changes):
    """Queue a message, and return it as it is stored."""
    defaults = {"kind": "tests.notice", "to": EVA, "subject": "Avis", "text": "Bonjour."}
    return Message.objects.get(pk=services.queue_raw_email(**defaults | changes).pk)


def list_events(message):
    return [(event.kind, event.user) for event in message.events.order_by("pk")]


def test_queued_message_keeps_its_recipient_its_text_and_its_own_headers():
    person = PersonFactory()
    message = queue(
        to="Éva <Eva@CHU.invalid>",
        html="<p>Bonsoir.</p>",
        recipient=person,
        reply_to="paul@chu.invalid",
        headers={"X-Liste": "une\nligne", "Bcc": "paul@chu.invalid"},
    )
    assert (message.state, message.address, message.recipient_id) == (State.QUEUED, EVA, person.pk)
    assert (message.text, message.reply_to) == ("Bonjour.", "paul@chu.invalid")
    assert message.headers == {"X-Liste": "une ligne"}
    assert not message.is_secret
    assert queue(text="", html="<p>Bonsoir.</p>").text.strip() == "Bonsoir."
    assert queue(to="pas une adresse").address == "pas une adresse"
    with pytest.raises(ValueError, match="name of a header"):
        queue(headers={"X: Y": "a"})


@pytest.mark.parametrize(
    ("default", "sender", "expected"),
    [
        ("site@reseau.invalid", "", '" <site@reseau.invalid>'),
        ("Le site <site@reseau.invalid>", "", "Le site <site@reseau.invalid>"),
        ("site@reseau.invalid", "paul@chu.invalid", "paul@chu.invalid"),
    ],
)
def test_only_the_bare_default_sender_gets_the_name_of_the_network(settings, default, sender, expected):
    settings.DEFAULT_FROM_EMAIL = default
    assert queue(sender=sender).sender.endswith(expected)


@pytest.mark.parametrize(("url", "host"), [("https://reseau.invalid", "reseau.invalid"), ("", "localhost")])
def test_message_id_names_the_host_of_the_site(settings, url, host):
    settings.SITE_URL = url
    assert services.make_message_id().endswith(f"@{host}>")


@pytest.mark.parametrize(("length", "stored_length"), [(200, 200), (201, 64)])
def test_key_queues_a_message_once_and_renders_nothing_again(length, stored_length):
    queue(key="autre")
    key = "k" * length
    message = queue(key=key)
    assert len(message.key) == stored_length
    assert queue(key=key, attachments=[AttachmentFile("a", "text/plain", b"a")]) == message
    assert not message.attachments.exists()
    assert services.queue_email(template="absent.html", context={}, key=key, to=EVA) == message


def test_personal_link_in_the_text_or_in_a_calendar_makes_a_message_confidential():
    folded = PERSONAL_LINK.replace("declaration", "decla\r\n ration").encode()
    assert queue(text=PERSONAL_LINK).is_secret
    assert queue(attachments=[AttachmentFile("a.ics", "text/calendar", folded)]).is_secret
    assert not queue(attachments=[AttachmentFile("a.txt", "text/plain", folded)]).is_secret


def test_link_that_must_not_be_quoted_removes_the_reply_address():
    with patch.object(services, "may_invite_replies", return_value=False):
        assert queue(reply_to="paul@chu.invalid").reply_to == ""


def test_replies_to_an_invitation_go_to_its_organiser_unless_another_address_is_given():
    event = CalendarEvent(
        uid="1", summary="Réunion", starts_at=timezone.now(), ends_at=timezone.now() + timedelta(hours=1)
    )
    invitation = Invitation(event=event, organiser=CalendarUser("Paul Roux", "paul@chu.invalid"))
    assert queue(invitation=invitation).reply_to == "paul@chu.invalid"
    assert queue(invitation=invitation, reply_to="ida@chu.invalid").reply_to == "ida@chu.invalid"


def test_daily_limit_counts_the_tried_messages_of_one_kind_to_one_mailbox(monkeypatch):
    monkeypatch.setattr(rules, "MAX_UNVERIFIED_EMAILS_PER_DAY", 2)

    def store(address=EVA, kind=UNVERIFIED, **fields):
        return Message.objects.create(
            address=address, kind=kind, message_id=services.make_message_id(), **fields
        )

    Message.objects.filter(pk=store().pk).update(created_at=timezone.now() - timedelta(hours=25))
    store(state=State.REJECTED)
    store(kind="tests.notice")
    for address in ("ida@chu.invalid", "ida+1@chu.invalid", "eva+1@ch.invalid"):
        store(address)
    store("eva+1@chu.invalid")
    assert not services.has_reached_daily_limit(UNVERIFIED, "eva+2@chu.invalid")
    store(state=State.REJECTED, attempts=1)
    assert services.has_reached_daily_limit(UNVERIFIED, "eva+2@chu.invalid")
    assert not services.has_reached_daily_limit(UNVERIFIED, EVA)
    assert [queue(kind=UNVERIFIED).state for _ in range(2)] == [State.QUEUED, State.REJECTED]


def test_daily_limit_applies_to_another_kind_only_if_the_address_is_unverified(monkeypatch):
    monkeypatch.setattr(rules, "MAX_UNVERIFIED_EMAILS_PER_DAY", 0)
    assert queue().state == State.QUEUED
    assert queue(has_unverified_recipient=True).reply == services.DAILY_LIMIT_ERROR


def test_module_that_is_off_sends_only_its_security_warnings(disable_modules):
    disable_modules(*Module)
    assert queue(kind="governance.convocation_copy").state == State.CANCELLED
    warning = queue(kind=WARNING)
    assert warning.state == State.QUEUED
    with pytest.raises(BusinessRuleError, match="alerte de sécurité"):
        services.cancel(message=warning, user=None)


def test_rejected_message_keeps_its_reason_and_loses_a_confidential_body(settings):
    settings.OUTBOX_KEEP_SECRET_BODIES = False
    secret, notice = queue(kind="tests.secret"), queue()
    for message in (secret, notice):
        services.reject_message(message, "Boîte inconnue")
        message.refresh_from_db()
        assert (message.state, message.reply) == (State.REJECTED, "Boîte inconnue")
        assert message.settled_at
        assert list_events(message) == [("rejected", None)]
    assert (secret.text, notice.text) == ("", "Bonjour.")


@pytest.mark.parametrize(
    ("service", "before", "after", "event"),
    [
        (services.resend, State.UNCERTAIN, State.QUEUED, "resent"),
        (services.mark_delivered, State.UNCERTAIN, State.ACCEPTED, "delivered"),
        (services.cancel, State.QUEUED, State.CANCELLED, "cancelled"),
    ],
)
def test_staff_action_is_recorded_and_erases_a_confidential_body_that_will_not_leave(
    settings, service, before, after, event
):
    settings.OUTBOX_KEEP_SECRET_BODIES = False
    message, user = queue(kind="tests.secret"), UserFactory()
    Message.objects.update(state=before)
    service(message=message, user=user)
    message.refresh_from_db()
    will_leave = after == State.QUEUED
    assert (message.state, bool(message.text), message.settled_at is None) == (after, will_leave, will_leave)
    assert list_events(message) == [(event, user)]


@pytest.mark.parametrize("keeps_bodies", [False, True])
def test_confidential_body_is_erased_with_its_attachments_unless_the_site_keeps_them(settings, keeps_bodies):
    settings.OUTBOX_KEEP_SECRET_BODIES = keeps_bodies
    message = queue(
        kind="tests.secret", html="<p>a</p>", attachments=[AttachmentFile("a", "image/png", b"a")]
    )
    services.erase_secret_body(message)
    assert [bool(message.text), bool(message.html), message.attachments.exists()] == [keeps_bodies] * 3


def test_only_waiting_messages_are_cancelled_together_and_lose_their_link(settings):
    settings.OUTBOX_KEEP_SECRET_BODIES = False
    waiting, sent = (
        services.queue_raw_email(kind="outbox.other", to=EVA, subject="Lien", text=PERSONAL_LINK)
        for _ in range(2)
    )
    Message.objects.filter(pk=sent.pk).update(state=State.ACCEPTED)
    services.cancel_waiting(Message.objects.all())
    states = dict(Message.objects.values_list("pk", "state"))
    assert states == {waiting.pk: State.CANCELLED, sent.pk: State.ACCEPTED}
    assert Message.objects.get(pk=waiting.pk).text == ""
