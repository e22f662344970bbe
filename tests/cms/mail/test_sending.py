"""Handling of SMTP replies, tested against a real local server."""

import threading
from datetime import timedelta
from email import message_from_bytes
from unittest.mock import Mock
from uuid import uuid4

import pytest
from django.db import OperationalError
from django.test import override_settings
from django.utils import timezone

from cms.backoffice.mail import dashboard_panels
from cms.mail import health_checks, services
from cms.mail.message_queue import MessageQueue, compose_message, message_queue
from cms.mail.models import Message, MessageEvent, State
from cms.mail.queues import QUEUES_BY_NAME
from cms.mail.sender import QueueSender, drain, send_until_stopped, sending_in_background
from cms.mail.transports import ServerUnreachableError, SmtpTransport

pytestmark = pytest.mark.django_db


def before_step(monkeypatch, step, action):
    """Run action(connection) each time the sender is about to take a step of the SMTP conversation."""
    original = getattr(SmtpTransport, step)

    def patched(smtp, *arguments):
        action(smtp)
        return original(smtp, *arguments)

    monkeypatch.setattr(SmtpTransport, step, patched)


def again(message):
    message.refresh_from_db()
    return message


def expire_retry_delay():
    """Make deferred messages due now."""
    Message.objects.exclude(not_before=None).update(not_before=timezone.now() - timedelta(seconds=1))


def test_message_is_sent_once_and_marked_sent(sink, make_message):
    message = make_message()
    assert drain(message_queue) == 1
    assert drain(message_queue) == 0
    assert again(message).state == State.ACCEPTED
    assert (message.smtp_code, message.reply, message.attempts) == (250, "taken in charge", 1)
    assert message.lease_owner is None
    (content,) = sink.taken
    assert message_from_bytes(content)["Message-ID"] == message.message_id
    assert [event.kind for event in message.events.all()] == ["accepted"]


def test_claim_interleaves_urgent_kinds_ahead_of_reminders(make_message):
    message_kinds = ["groups.reminder"] * 4 + ["people.no_new_account"] * 4 + ["people.reset_password"]
    message_ids = [make_message(to=f"p{number}@chu.invalid").pk for number in range(len(message_kinds))]
    for message_id, kind in zip(message_ids, message_kinds, strict=True):
        Message.objects.filter(pk=message_id).update(kind=kind)
    assert [row.pk for row in message_queue.claim(uuid4(), 4)] == [
        message_ids[4],
        message_ids[8],
        message_ids[0],
        message_ids[1],
    ]
    assert [row.pk for row in message_queue.claim(uuid4(), 1)] == [message_ids[5]]


def test_messages_share_one_smtp_connection_closed_cleanly(sink, make_message):
    for number in range(3):
        make_message(to=f"p{number}@chu.invalid")
    drain(message_queue)
    assert (len(sink.taken), sink.conversations) == (3, 1)
    assert sink.commands[-1].upper() == "QUIT"


@pytest.mark.parametrize("banner", ["421 too many", "554 no service here", "drop"])
def test_connection_refusal_is_not_counted_against_messages(sink, make_message, banner):
    message = make_message()
    sink.script_replies("banner", banner)
    with pytest.raises(ServerUnreachableError):
        drain(message_queue)
    assert again(message).state == State.QUEUED
    assert (message.attempts, message.not_before) == (0, None)
    drain(message_queue)
    assert again(message).state == State.ACCEPTED


def test_unreachable_server_keeps_messages_queued(sink, make_message, settings, refusing_port):
    settings.SMTP_PORT = refusing_port
    message = make_message()
    with pytest.raises(ServerUnreachableError):
        drain(message_queue)
    assert (again(message).state, message.attempts) == (State.QUEUED, 0)


@pytest.mark.parametrize("reply", ["550 sender unknown", "451 slow down"])
def test_rejected_default_sender_keeps_all_messages_queued(sink, make_message, reply, caplog):
    messages = [make_message(), make_message()]
    sink.script_replies("mail", reply)
    with pytest.raises(ServerUnreachableError, match=reply[:3]):
        drain(message_queue)
    assert [again(message).state for message in messages] == [State.QUEUED] * 2
    assert drain(message_queue) == 2


def test_personal_link_is_redacted_from_smtp_error(sink, make_message):
    message = make_message()
    sink.script_replies("dot", "550 listed URL: https://reseau.example/declaration/le-jeton/")
    with pytest.raises(ServerUnreachableError, match=r"/declaration/\*\*\*"):
        drain(message_queue)
    assert again(message).reply.endswith("/declaration/***")


def test_rejected_custom_sender_affects_only_its_message(sink, make_message):
    custom_sender_message = make_message(sender="autre@ailleurs.invalid")
    default_sender_message = make_message()
    sink.script_replies("mail", "550 not yours")
    drain(message_queue)
    assert (again(custom_sender_message).state, again(default_sender_message).state) == (
        State.QUEUED,
        State.ACCEPTED,
    )


@pytest.mark.parametrize("step", ["rcpt", "data", "dot"])
def test_temporary_failure_is_retried_and_sent(sink, make_message, step):
    message = make_message()
    other = make_message(to="hugo@chu.invalid")
    sink.script_replies(step, "450 greylisted")
    drain(message_queue)
    assert (again(message).state, again(other).state) == (State.QUEUED, State.ACCEPTED)
    assert (message.smtp_code, message.attempts) == (450, 1)
    assert timedelta(seconds=50) < message.not_before - timezone.now() < timedelta(seconds=75)
    assert drain(message_queue) == 0, "it comes back before its time"
    expire_retry_delay()
    drain(message_queue)
    assert (again(message).state, message.attempts) == (State.ACCEPTED, 2)
    assert [event.kind for event in message.events.all()] == ["deferred", "accepted"]
    assert len(sink.taken) == 2


@pytest.mark.parametrize("step", ["rcpt", "data", "dot"])
def test_message_refused_twice_while_another_is_accepted_is_rejected(sink, make_message, step):
    message = make_message()
    other = make_message(to="hugo@chu.invalid")
    for _ in range(2):
        sink.script_replies(step, "554 5.7.1 not here")
        drain(message_queue)
        expire_retry_delay()
    assert (again(message).state, again(other).state) == (State.REJECTED, State.ACCEPTED)
    assert (message.smtp_code, message.reply) == (554, "5.7.1 not here")
    assert len(sink.taken) == 1


@pytest.mark.parametrize("step", ["rcpt", "dot"])
def test_sender_reconnects_after_server_closes_connection(sink, make_message, step):
    message = make_message()
    other = make_message(to="hugo@chu.invalid")
    sink.script_replies(step, "421 closing")
    drain(message_queue)
    assert (again(message).state, again(other).state) == (State.QUEUED, State.ACCEPTED)
    assert sink.conversations == 2


def test_ten_temporary_failures_become_permanent(sink, make_message):
    message = make_message()
    sink.script_replies("rcpt", *["452 mailbox full"] * 20)
    for _ in range(10):
        drain(message_queue)
        expire_retry_delay()
    assert (again(message).state, message.attempts) == (State.REJECTED, 10)
    assert drain(message_queue) == 0


@pytest.mark.parametrize("step", ["rcpt", "data"])
@pytest.mark.parametrize("how", ["drop", "hang", "nonsense"])
@pytest.mark.slow
def test_disconnect_before_data_defers_only_that_message(sink, make_message, step, how):
    poison = make_message()
    other = make_message(to="hugo@chu.invalid")
    sink.script_replies(step, how)
    with override_settings(SMTP_TIMEOUT=2), pytest.raises(ServerUnreachableError):
        drain(message_queue)
    assert (again(poison).state, poison.attempts) == (State.QUEUED, 1)
    assert drain(message_queue) == 1
    assert again(other).state == State.ACCEPTED
    expire_retry_delay()
    drain(message_queue)
    assert again(poison).state == State.ACCEPTED
    assert len(sink.taken) == 2


@pytest.mark.parametrize("how", ["take, drop", "drop", "hang", "nonsense"])
def test_disconnect_before_reply_marks_uncertain_without_resend(sink, make_message, settings, how):
    settings.OUTBOX_REPLY_TIMEOUT = 2
    message = make_message()
    sink.script_replies("dot", how)
    with pytest.raises(ServerUnreachableError):
        drain(message_queue)
    assert again(message).state == State.UNCERTAIN
    assert "avant la réponse" in message.reply
    message_queue.recover_abandoned()
    assert drain(message_queue) == 0
    assert len(sink.taken) == (how == "take, drop")


def test_disconnect_during_data_causes_no_duplicate(sink, make_message):
    message = make_message(text="x" * 2_000_000)
    sink.drop_in_content = True
    with pytest.raises(ServerUnreachableError):
        drain(message_queue)
    assert again(message).state in (State.QUEUED, State.UNCERTAIN)
    assert sink.taken == []


def test_closed_idle_connection_costs_no_attempt(sink, make_message, monkeypatch):
    message = make_message()
    second = make_message(to="hugo@chu.invalid")
    before_step(
        monkeypatch, "send_mail_from", lambda smtp: smtp.connection and smtp.connection.sock.shutdown(2)
    )
    drain(message_queue)
    assert (again(message).state, again(second).state) == (State.ACCEPTED, State.ACCEPTED)
    assert (second.attempts, sink.conversations) == (1, 2)


def test_very_slow_server_reply_is_still_recorded(sink, make_message, monkeypatch):
    """The 250 reply arrives after other senders have presumed this one dead."""
    message = make_message()

    def expire_lease(smtp):
        Message.objects.update(lease_until=timezone.now() - timedelta(seconds=1))
        message_queue.recover_abandoned()
        assert again(message).state == State.UNCERTAIN

    before_step(monkeypatch, "read_final_reply", expire_lease)
    drain(message_queue)
    assert (again(message).state, message.reply) == (State.ACCEPTED, "taken in charge")


def test_invalid_recipient_is_refused_and_others_are_sent(sink, make_message):
    poison = make_message()
    other = make_message(to="hugo@chu.invalid")
    Message.objects.filter(pk=poison.pk).update(address="a@chu.invalid\r\nBcc: tous@chu.invalid")
    drain(message_queue)
    assert (again(poison).state, again(other).state) == (State.REJECTED, State.ACCEPTED)
    assert len(sink.taken) == 1


@pytest.mark.parametrize("error", [TypeError, ValueError, NameError])
def test_programming_error_keeps_the_message_and_alerts(sink, make_message, monkeypatch, caplog, error):
    broken = make_message(subject="Résultats confidentiels")
    other = make_message(to="hugo@chu.invalid")

    def fail_on_first(message):
        if message == broken:
            raise error(message.subject)
        return compose_message(message)

    with monkeypatch.context() as patched:
        patched.setattr("cms.mail.message_queue.compose_message", fail_on_first)
        drain(message_queue)
    assert (again(broken).state, broken.attempts, again(other).state) == (State.QUEUED, 0, State.ACCEPTED)
    assert (health_checks.check_mail_queue()["ok"], health_checks.check_mail_queue()["blocked"]) == (False, 1)
    assert dashboard_panels.blocked_messages_panel(None).count == 1
    assert "fail_on_first" in caplog.text and "confidentiels" not in caplog.text

    Message.objects.update(not_before=None)
    drain(message_queue)
    assert again(broken).state == State.ACCEPTED
    assert health_checks.check_mail_queue()["ok"]


def test_cancelled_message_is_not_sent_even_if_claimed(sink, make_message, monkeypatch):
    message = make_message()
    before_step(monkeypatch, "read_rcpt_to_reply", lambda smtp: services.cancel(message=message, user=None))
    drain(message_queue)
    assert again(message).state == State.CANCELLED
    assert sink.taken == []
    assert "rset" in sink.commands


def test_erasing_claimed_message_does_not_break_sender(sink, make_message, monkeypatch):
    erased = make_message()
    other = make_message(to="hugo@chu.invalid")
    before_step(monkeypatch, "send_mail_from", lambda smtp: Message.objects.filter(pk=erased.pk).delete())
    drain(message_queue)
    assert (again(other).state, len(sink.taken)) == (State.ACCEPTED, 1)


def test_stop_finishes_current_message_and_releases_others(sink, make_message, monkeypatch):
    messages = [make_message(to=f"p{number}@chu.invalid") for number in range(5)]
    with QueueSender(message_queue) as sender:
        before_step(monkeypatch, "send_data_command", lambda smtp: sender.stop.set())
        sender.drain()
    states = [again(message).state for message in messages]
    assert states == [State.ACCEPTED, *[State.QUEUED] * 4]


def test_nothing_is_sent_if_intent_is_not_committed(sink, make_message, monkeypatch):
    message = make_message()
    with monkeypatch.context() as patch:
        patch.setattr(MessageQueue, "mark_sending", Mock(side_effect=OperationalError))
        with pytest.raises(OperationalError):
            drain(message_queue)
    assert (again(message).state, sink.taken) == (State.QUEUED, [])
    drain(message_queue)
    assert again(message).state == State.ACCEPTED


@pytest.mark.parametrize("step", ["claim", "record"])
def test_sender_survives_a_database_outage_and_sends_once(sink, make_message, monkeypatch, step):
    message = make_message()
    stop = threading.Event()
    monkeypatch.setattr("cms.mail.sender.MIN_PAUSE_SECONDS", 0)
    monkeypatch.setattr("cms.mail.sender.connection", Mock())
    monkeypatch.setattr("cms.mail.sender.close_old_connections", Mock())
    original = getattr(MessageQueue, step)
    outage = [OperationalError] * 3

    def unreliable(*arguments):
        if outage:
            raise outage.pop()
        if sink.taken:
            stop.set()
        return original(*arguments)

    monkeypatch.setattr(MessageQueue, step, unreliable)
    send_until_stopped(message_queue, stop)
    assert (again(message).state, len(sink.taken)) == (State.ACCEPTED, 1)


def test_resent_message_is_byte_identical(sink, make_message):
    message = make_message()
    sink.script_replies("dot", "take, drop")
    with pytest.raises(ServerUnreachableError):
        drain(message_queue)
    services.resend(message=message, user=None)
    drain(message_queue)
    assert again(message).state == State.ACCEPTED
    first, second = sink.taken
    assert first == second, "the same bytes, so that a server can tell"
    assert [event.kind for event in MessageEvent.objects.order_by("pk")] == [
        "uncertain",
        "resent",
        "accepted",
    ]


def test_international_domain_is_sent_as_ascii(sink, make_message):
    message = make_message(to="Éva Durand <eva@hôpital.invalid>")
    drain(message_queue)
    assert again(message).address == "eva@hôpital.invalid"
    assert "rcpt TO:<eva@xn--hpital-ixa.invalid>" in sink.commands
    assert message_from_bytes(sink.taken[0])["To"] == "eva@xn--hpital-ixa.invalid"


def test_lines_starting_with_dot_are_preserved(sink, make_message):
    make_message(text=".\n..\n.fin\n")
    drain(message_queue)
    parsed = message_from_bytes(sink.taken[0])
    assert parsed.get_payload(0).get_payload(decode=True).decode().splitlines() == [".", "..", ".fin"]


@pytest.mark.django_db(transaction=True)
def test_password_reset_is_sent_while_newsletter_sender_is_busy(sink, make_message, monkeypatch):
    busy = threading.Event()
    sent = threading.Event()
    monkeypatch.setattr(QUEUES_BY_NAME["letter"], "has_work", lambda: busy.set() or not sent.wait(60))
    monkeypatch.setattr(MessageQueue, "after_batch", lambda *_: sent.set())
    with sending_in_background():
        assert busy.wait(30)
        make_message(kind="people.reset_password")
        assert sent.wait(30)
    assert len(sink.taken) == 1
