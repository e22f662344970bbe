"""Tests of recovering a killed sender's messages, from its journal or after a delay."""

from contextlib import suppress

import pytest

from cms.mail import journal
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.rules import CampaignAction
from newsletter.sending.services.campaign_actions import apply_campaign_action
from newsletter.sending.services.preparing import prepare_campaign
from tests.newsletter.conftest import create_approved_mailing, create_press_contacts
from tests.newsletter.saved_lists import get_sender

pytestmark = pytest.mark.django_db


@pytest.fixture
def dead(issue, press, settings, tmp_path):
    """Return the journal and keys of a dead sender that claimed six messages and started four."""
    settings.DATA_DIR = tmp_path
    create_press_contacts(*(f"p{number}@chu.invalid" for number in range(6)))
    create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    sender_journal = journal.SenderJournal(newsletter_queue.name, "mort")
    keys = [delivery.pk for delivery in newsletter_queue.claim("mort", 6)]
    newsletter_queue.mark_sending("mort", keys[:4])
    sender_journal.clear_entries()
    sender_journal.record_final_dots([keys[0]])
    sender_journal.record_accepted(keys[0])
    sender_journal.record_final_dots([keys[1]])
    return sender_journal, keys


def states(keys):
    state_by_pk = dict(Delivery.objects.values_list("pk", "state"))
    return [state_by_pk[key] for key in keys]


def test_dead_sender_messages_are_resolved_from_its_journal(dead):
    sender_journal, keys = dead
    path = sender_journal.path
    journal.os.close(sender_journal.file)  # The OS does this when a process dies.
    newsletter_queue.recover_abandoned()
    assert states(keys) == ["accepted", "uncertain", "queued", "queued", "queued", "queued"]
    assert not path.exists()


def test_live_sender_is_not_recovered(dead):
    sender_journal, keys = dead
    newsletter_queue.recover_abandoned()
    assert states(keys) == ["sending"] * 4 + ["claimed"] * 2
    sender_journal.close()


def test_journal_older_than_boot_is_not_trusted(dead, monkeypatch):
    sender_journal, keys = dead
    journal.os.close(sender_journal.file)
    monkeypatch.setattr(journal, "_get_boot_id", lambda: "another start")
    newsletter_queue.recover_abandoned()
    assert states(keys) == ["sending"] * 4 + ["claimed"] * 2  # Unchanged until their leases expire.


def test_journal_is_trusted_when_sender_dies_during_rotation(dead, monkeypatch):
    sender_journal, keys = dead

    def killed(*_):
        raise SystemExit

    monkeypatch.setattr(sender_journal, "_write", killed)  # The sender dies just after ftruncate.
    with suppress(SystemExit):
        sender_journal.clear_entries()
    journal.os.close(sender_journal.file)
    newsletter_queue.recover_abandoned()
    assert states(keys) == ["queued"] * 6


def test_journal_already_recovered_by_another_sender_is_skipped(dead, monkeypatch):
    sender_journal, keys = dead
    journal.os.close(sender_journal.file)
    lock = journal.fcntl.flock

    def late(*arguments):
        """Simulate another sender that recovers and deletes the journal before the lock is acquired."""
        sender_journal.path.unlink(missing_ok=True)
        lock(*arguments)

    monkeypatch.setattr(journal.fcntl, "flock", late)
    newsletter_queue.recover_abandoned()
    assert states(keys) == ["sending"] * 4 + ["claimed"] * 2  # The other sender resolves them.


def test_truncated_journal_line_is_skipped(dead):
    sender_journal, keys = dead
    journal.os.write(sender_journal.file, b"=")
    journal.os.close(sender_journal.file)
    newsletter_queue.recover_abandoned()
    assert states(keys)[1] == "uncertain"


def test_unsent_messages_of_cancelled_mailing_are_never_sent(dead):
    sender_journal, keys = dead
    apply_campaign_action(campaign=Campaign.objects.get(), action=CampaignAction.CANCEL)
    journal.os.close(sender_journal.file)
    newsletter_queue.recover_abandoned()
    assert states(keys) == ["accepted", "uncertain"] + ["cancelled"] * 4


def test_late_reply_completes_its_mailing(dead):
    sender_journal, keys = dead
    Delivery.objects.filter(pk__in=keys[1:]).update(state="accepted", lease_owner="")
    Delivery.objects.filter(pk=keys[0]).update(state="uncertain")
    newsletter_queue.run_housekeeping()
    assert Campaign.objects.get().state == "settling"
    newsletter_queue.accept("mort", [(keys[0], 250, "at last")])
    newsletter_queue.run_housekeeping()
    assert Campaign.objects.get().state == "sent"
    sender_journal.close()


def test_sender_stopping_without_database_keeps_its_journal(dead):
    sender_journal, keys = dead
    sender_journal.close(keep_file=True)
    newsletter_queue.recover_abandoned()
    assert states(keys) == ["accepted", "uncertain", "queued", "queued", "queued", "queued"]
