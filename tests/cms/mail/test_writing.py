"""Queueing of messages: scheduling, idempotency keys and retention."""

import threading
import time
from datetime import timedelta

import pytest
from django.db import connection, transaction
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.mail import services
from cms.mail.message_queue import EXPIRED_LINK_ERROR, message_queue
from cms.mail.models import Message, State
from cms.mail.sender import drain
from cms.mail.services import AttachmentFile, queue_raw_email
from cms.mail.tasks import expire_messages, send_messages
from cms.mail.transports import ServerUnreachableError

NOTICE = {"kind": "tests.notice", "to": "eva@chu.invalid", "subject": "Avis", "text": "Bonjour."}


def age(message, **delta):
    Message.objects.filter(pk=message.pk).update(created_at=timezone.now() - timedelta(**delta))


@pytest.mark.django_db
def test_message_from_rolled_back_transaction_is_not_sent(sink):
    with pytest.raises(ZeroDivisionError), transaction.atomic():
        queue_raw_email(**NOTICE)
        raise ZeroDivisionError
    assert drain(message_queue) == 0
    assert sink.taken == []


@pytest.mark.django_db
def test_delayed_message_waits_until_scheduled_time(sink):
    message = queue_raw_email(**NOTICE, not_before=timezone.now() + timedelta(hours=1))
    assert drain(message_queue) == 0
    Message.objects.filter(pk=message.pk).update(not_before=timezone.now())
    assert drain(message_queue) == 1


@pytest.mark.django_db(transaction=True)
def test_concurrent_producers_queue_message_once():
    barrier = threading.Barrier(4)
    message_ids = []

    def produce():
        barrier.wait()
        message_ids.append(queue_raw_email(**NOTICE, key="rappel:12").pk)
        connection.close()

    producers = [threading.Thread(target=produce) for _ in range(4)]
    for producer in producers:
        producer.start()
    for producer in producers:
        producer.join()
    assert len(message_ids) == 4
    assert set(message_ids) == {Message.objects.get().pk}


@pytest.mark.django_db
def test_undeclared_message_kind_raises_error():
    with pytest.raises(LookupError):
        queue_raw_email(**NOTICE | {"kind": "tests.unknown"})


@pytest.mark.django_db
class TestSecrets:
    """The body of a secret message, such as a sign-in link, is purged from the database."""

    @pytest.fixture
    def secret(self, settings):
        settings.OUTBOX_KEEP_SECRET_BODIES = False
        return queue_raw_email(
            **NOTICE | {"kind": "tests.secret"}, html="<p>x</p>",
            attachments=[AttachmentFile("code.png", "image/png", b"x")],
        )  # fmt: skip

    def is_forgotten(self, message):
        message.refresh_from_db()
        return (message.text, message.html, message.attachments.count()) == ("", "", 0)

    def test_secret_is_purged_once_sent(self, secret, sink):
        drain(message_queue)
        assert len(sink.taken) == 1
        assert self.is_forgotten(secret)

    def test_secret_is_purged_once_its_recipient_is_unknown(self, secret, sink):
        sink.script_replies("rcpt", "550 5.1.1 unknown")
        drain(message_queue)
        assert self.is_forgotten(secret)
        with pytest.raises(BusinessRuleError, match="effacé.*Demandez un nouveau lien"):
            services.resend(message=secret, user=None)

    def test_secret_is_purged_once_cancelled(self, secret):
        services.cancel(message=secret, user=None)
        assert self.is_forgotten(secret)

    def test_secret_is_kept_while_uncertain_and_purged_once_resolved(self, secret, sink):
        sink.script_replies("dot", "drop")
        with pytest.raises(ServerUnreachableError):
            drain(message_queue)
        assert not self.is_forgotten(secret)
        services.mark_delivered(message=secret, user=None)
        assert self.is_forgotten(secret)

    def test_uncertain_secret_is_purged_after_a_week_and_cannot_be_resent(self, secret, sink):
        sink.script_replies("dot", "drop")
        with pytest.raises(ServerUnreachableError):
            drain(message_queue)
        age(secret, days=8)
        expire_messages()
        assert self.is_forgotten(secret)
        assert secret.state == State.UNCERTAIN
        with pytest.raises(BusinessRuleError, match="effacé"):
            services.resend(message=secret, user=None)

    def test_expired_secret_is_rejected_but_late_notice_is_sent(self, secret, sink):
        notice = queue_raw_email(**NOTICE)
        for message in (secret, notice):
            age(message, days=8)
        expire_messages()
        assert self.is_forgotten(secret)
        assert (secret.state, secret.reply) == (State.REJECTED, EXPIRED_LINK_ERROR)
        assert drain(message_queue) == 1, "what is not confidential leaves, even late"

    def test_secret_is_kept_when_keep_secret_bodies_is_set(self, secret, settings):
        settings.OUTBOX_KEEP_SECRET_BODIES = True
        drain(message_queue)
        assert not self.is_forgotten(secret)


@pytest.mark.django_db
class TestStaffActions:
    @pytest.mark.parametrize(
        ("action", "possible"),
        [
            (services.resend, {State.REJECTED, State.UNCERTAIN}),
            (services.mark_delivered, {State.UNCERTAIN}),
            (services.cancel, {State.QUEUED, State.CLAIMED}),
        ],
    )
    def test_actions_are_refused_from_other_states(self, make_message, action, possible):
        message = make_message()
        for state in set(State) - possible:
            Message.objects.filter(pk=message.pk).update(state=state, lease_owner=message.uuid)
            with pytest.raises(BusinessRuleError, match="maintenant"):
                action(message=message, user=None)

    def test_invalid_address_is_not_retried(self, make_message):
        message = make_message(to="pas une adresse")
        with pytest.raises(BusinessRuleError, match="n’est pas valide"):
            services.resend(message=message, user=None)


@pytest.mark.django_db
class TestWithoutASender:
    """An installation that uses cron instead of a sender process."""

    def test_periodic_job_sends_queued_messages(self, sink, make_message):
        make_message()
        send_messages()
        assert len(sink.taken) == 1

    def test_periodic_job_sends_nothing_while_a_worker_is_running(self, sink, make_message):
        from cms.ops.jobs.models import Worker

        Worker.objects.create(kind=Worker.Kind.WORKER, host="a", pid=1)
        make_message()
        send_messages()
        assert sink.taken == []

    def test_drain_stops_at_its_time_limit(self, sink, make_message, monkeypatch):
        monkeypatch.setattr(message_queue, "compose", lambda *_: time.sleep(0.2) or b"Bonjour.")
        for number in range(6):
            make_message(to=f"p{number}@chu.invalid")
        drain(message_queue, seconds=0.01)
        assert Message.objects.filter(state=State.QUEUED).count() >= 5

    def test_unreachable_server_is_logged(self, sink, make_message, caplog):
        make_message()
        sink.script_replies("banner", "421 busy")
        send_messages()
        assert "No message leaves" in caplog.text
        assert "chu.invalid" not in caplog.text
