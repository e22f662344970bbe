"""Outbox health checks, deployment checks, erasure and retention."""

from datetime import timedelta

import pytest
from django.utils import timezone

from cms.mail.checks import check_mail_settings
from cms.mail.health_checks import check_mail_queue
from cms.mail.models import Message, State
from cms.ops.jobs.health import run_health_checks
from cms.privacy import retention

LONG_DELAY = timedelta(minutes=16)


@pytest.mark.django_db
class TestHealth:
    def test_healthy_when_no_message_is_overdue(self, make_message):
        make_message()
        make_message(not_before=timezone.now() + timedelta(days=1))
        assert check_mail_queue() == {"ok": True, "waiting": 2, "late": 0, "blocked": 0, "uncertain": 0}

    def test_unhealthy_when_queued_message_is_overdue(self, make_message):
        message = make_message()
        Message.objects.filter(pk=message.pk).update(created_at=timezone.now() - LONG_DELAY)
        assert check_mail_queue() == {"ok": False, "waiting": 1, "late": 1, "blocked": 0, "uncertain": 0}

    def test_healthy_when_retry_is_not_yet_due(self, make_message):
        message = make_message()
        Message.objects.filter(pk=message.pk).update(
            created_at=timezone.now() - LONG_DELAY, not_before=timezone.now() + timedelta(hours=4)
        )
        assert check_mail_queue()["ok"]

    @pytest.mark.parametrize("state", [State.CLAIMED, State.SENDING])
    def test_unhealthy_when_dead_sender_messages_are_not_recovered(self, make_message, state):
        message = make_message()
        Message.objects.filter(pk=message.pk).update(
            state=state, lease_owner=message.uuid, lease_until=timezone.now() - LONG_DELAY
        )
        assert check_mail_queue() == {"ok": False, "waiting": 0, "late": 1, "blocked": 0, "uncertain": 0}

    def test_mail_check_is_included_in_site_health_checks(self, make_message):
        assert run_health_checks()["checks"]["mail"]["ok"]


class TestDeployment:
    @pytest.fixture(autouse=True)
    def as_deployed(self, settings):
        settings.OUTBOX_TRANSPORT = "smtp"
        settings.SMTP_HOST = "mail.example"
        settings.OUTBOX_LOCAL_MAILBOX = settings.OUTBOX_KEEP_SECRET_BODIES = False
        settings.DEFAULT_FROM_EMAIL = "Réseau <contact@reseau.example>"

    def notified(self):
        return [issue.id for issue in check_mail_settings(None)]

    def test_valid_mail_settings_pass_check(self):
        assert self.notified() == []

    @pytest.mark.parametrize(
        ("name", "value", "expected_text"),
        [
            ("OUTBOX_TRANSPORT", "local", "outbox.E001"),
            ("SMTP_HOST", "", "outbox.E001"),
            ("OUTBOX_LOCAL_MAILBOX", True, "outbox.E002"),
            ("OUTBOX_KEEP_SECRET_BODIES", True, "outbox.E002"),
            ("DEFAULT_FROM_EMAIL", "réseau", "outbox.E003"),
            ("DEFAULT_FROM_EMAIL", "reseau@localhost", "outbox.W001"),
        ],
    )
    def test_unusable_or_unsafe_mail_settings_fail_check(self, settings, name, value, expected_text):
        setattr(settings, name, value)
        assert self.notified() == [expected_text]


@pytest.mark.django_db
class TestErasureAndRetention:
    def test_only_expired_final_messages_are_purged(self, make_message):
        (rule,) = [rule for rule in retention.get_retention_rules() if rule.code == "outbox.messages"]
        old = make_message()
        make_message()
        Message.objects.filter(pk=old.pk).update(state=State.ACCEPTED, settled_at=timezone.now() - LONG_DELAY)
        assert list(rule.find_expired(timezone.now())) == [old]
