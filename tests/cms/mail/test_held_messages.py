"""A refusal that is not provably the recipient's loses nothing, and blocks nobody for ever."""

from contextlib import suppress
from datetime import timedelta

import pytest
from django.db.models.functions import Now

from cms.mail import services
from cms.mail.bounce_reports import BounceKind, blames_recipient
from cms.mail.health_checks import BOUNCES_BEFORE_ALERT, check_mail_queue
from cms.mail.message_queue import expire_secrets, message_queue
from cms.mail.models import Message, MessageEvent, State
from cms.mail.refusals import describe_outage
from cms.mail.rules import MAX_ATTEMPTS
from cms.mail.sender import BATCH_SIZE, MAX_REJECTIONS_IN_A_ROW, drain
from cms.mail.transports import ServerUnreachableError
from tests.cms.mail.provider import run_provider

UNKNOWN_REFUSAL = "554 Compte suspendu"
OVERSIZED_TEXT = "Bonjour.\n" * 30_000


@pytest.fixture
def provider(settings):
    with run_provider(settings) as provider:
        yield provider


@pytest.fixture
def queue_secrets(make_message):
    def queue(count, **changes):
        return [make_message(kind="tests.secret", to=f"p{n}@chu.invalid", **changes) for n in range(count)]

    return queue


def retry():
    """Make the waiting messages due, and let the sender try."""
    Message.objects.update(not_before=None)
    with suppress(ServerUnreachableError):
        drain(message_queue)


def count_kept(state):
    return Message.objects.filter(state=state).exclude(text="").count()


@pytest.mark.parametrize(
    ("reply", "is_recipient_at_fault"),
    [
        ("5.1.1 User unknown", True),
        ("No such user here", True),
        ("5.1.1 Mailbox unavailable", True),
        ("5.2.2 Over quota", True),
        ("Mailbox full", True),
        ("Requested action not taken: mailbox unavailable", False),
        ("Quota exceeded", False),
        ("5.1.1 Sender address rejected: User unknown", False),
        ("5.7.1 Recipient address rejected: Access denied", False),
        ("", False),
    ],
)
def test_what_proves_that_the_recipient_is_at_fault(reply, is_recipient_at_fault):
    assert blames_recipient(reply) == is_recipient_at_fault


@pytest.mark.parametrize(
    ("step", "reply"),
    [
        ("DATA", "502 5.7.0 Your SMTP account is not yet activated"),
        ("DATA", "550 5.4.5 Daily SMTP relay limit exceeded for user"),
        ("RCPT", "554 5.7.1 Relay access denied"),
        ("RCPT", UNKNOWN_REFUSAL),
        ("DATA", "550 User unknown"),
    ],
)
def test_refused_site_keeps_its_queue_until_it_is_accepted_again(provider, queue_secrets, step, reply):
    queue_secrets(10)
    provider.step = step
    provider.refusal = reply
    for _ in range(4):
        retry()
    assert count_kept(State.QUEUED) == 10
    assert reply in describe_outage()
    assert not check_mail_queue()["ok"]

    provider.refusal = ""
    retry()
    assert len(provider.accepted) == 10
    assert check_mail_queue()["ok"]


def test_cancellation_waits_for_the_held_invitation_that_it_cancels(provider, make_message):
    invitation = make_message(subject="Convocation")
    provider.refusal = UNKNOWN_REFUSAL
    retry()
    provider.refusal = ""
    cancellation = make_message(subject="Annulation")
    Message.objects.update(invitation_key="the same event")
    other = make_message(subject="Facture")

    drain(message_queue)
    assert Message.objects.get(state=State.ACCEPTED) == other
    retry()
    accepted = MessageEvent.objects.filter(kind=State.ACCEPTED).order_by("pk")
    assert [event.message for event in accepted] == [other, invitation, cancellation]


def test_sender_stops_after_a_refused_batch(provider, queue_secrets):
    queue_secrets(BATCH_SIZE + 1)
    provider.refusal = UNKNOWN_REFUSAL
    with pytest.raises(ServerUnreachableError, match=UNKNOWN_REFUSAL):
        drain(message_queue)
    assert Message.objects.filter(attempts=0).count() == 1


def test_long_refusal_uses_up_no_attempts(provider, queue_secrets):
    queue_secrets(1)
    provider.refusal = UNKNOWN_REFUSAL
    for _ in range(MAX_ATTEMPTS + 1):
        retry()
    assert Message.objects.filter(not_before__lte=Now() + timedelta(minutes=15)).exists()
    provider.refusal = "451 Slow down"
    retry()
    assert count_kept(State.QUEUED) == 1


def test_quota_in_unknown_words_keeps_holding_the_queue(provider, queue_secrets):
    queue_secrets(10)
    provider.refusal = UNKNOWN_REFUSAL
    retry()
    provider.allowance = 3
    retry()
    assert count_kept(State.REJECTED) == MAX_REJECTIONS_IN_A_ROW
    assert count_kept(State.QUEUED) == 7 - MAX_REJECTIONS_IN_A_ROW
    assert not check_mail_queue()["ok"]


def test_oversized_message_is_rejected_with_its_text(provider, queue_secrets, make_message):
    [oversized] = queue_secrets(1, text=OVERSIZED_TEXT)
    make_message()
    retry()
    assert len(provider.accepted) == 1
    assert not check_mail_queue()["ok"]
    retry()
    assert count_kept(State.REJECTED) == 1
    assert check_mail_queue()["ok"]
    assert services.resend(message=oversized, user=None).state == State.QUEUED
    assert check_mail_queue()["ok"]


def test_new_message_goes_before_the_held_ones(provider, queue_secrets, make_message):
    queue_secrets(BATCH_SIZE)
    provider.refusal = UNKNOWN_REFUSAL
    retry()
    new = make_message()
    Message.objects.update(not_before=None)
    assert message_queue.lock_next(1) == [new.pk]


def test_message_deferred_for_an_hour_fails_the_check_and_ends_with_its_text(provider, queue_secrets):
    queue_secrets(1)
    provider.refusal = "451 4.3.0 Try again later"
    results = []
    for _ in range(MAX_ATTEMPTS):
        retry()
        results.append(check_mail_queue()["ok"])
    assert results[3:5] == [True, False]
    assert count_kept(State.REJECTED) == 1


@pytest.mark.parametrize(("days", "kept"), [(6, 1), (8, 0)])
def test_rejected_secret_is_kept_for_a_week_after_its_rejection(settings, queue_secrets, days, kept):
    settings.OUTBOX_KEEP_SECRET_BODIES = False
    queue_secrets(1)
    Message.objects.update(
        state=State.REJECTED, created_at=Now() - timedelta(days=30), settled_at=Now() - timedelta(days=days)
    )
    expire_secrets()
    assert count_kept(State.REJECTED) == kept


@pytest.mark.parametrize(
    ("kind", "is_ok"), [(BounceKind.DROPPED, False), (BounceKind.POLICY, False), (BounceKind.FULL, True)]
)
def test_provider_that_accepts_then_returns_everything_fails_the_check(queue_secrets, kind, is_ok):
    messages = queue_secrets(BOUNCES_BEFORE_ALERT)
    drain(message_queue)
    for message in messages:
        assert check_mail_queue()["ok"]
        message_queue.record_bounce(message.pk, kind, "5.7.708")
    assert check_mail_queue()["ok"] == is_ok
