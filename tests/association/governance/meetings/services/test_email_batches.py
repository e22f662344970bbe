"""Bulk e-mails, queued at once if they are few and otherwise by the worker."""

from django.utils import timezone

from association.governance.meetings.services import email_batches
from association.governance.meetings.services.meeting_emails import Recipient, get_meeting_recipients
from association.governance.models import EmailBatch
from tests.association.governance.meetings.scenes import (
    MINUTE,
    emails,
    get_roles,
    read_email,
    reload,
    replace_holder,
    share_representative,
    update,
)
from tests.effects import record_effects


def remind_all(meeting):
    recipients = get_meeting_recipients(meeting)
    return email_batches.send_emails(meeting, "reminder", recipients, occasion=1, is_reminder=True)


def create_batch(meeting, members, kind="reminder", **fields):
    return meeting.email_batches.create(
        kind=kind,
        occasion="1",
        context={"is_reminder": True},
        recipients=[[member.pk, member.person_id] for member in members],
        total=len(members),
        **fields,
    )


def test_a_few_emails_are_queued_at_once_and_those_without_an_address_are_named(
    assembly, albi, brive, cahors, dax, monkeypatch
):
    monkeypatch.setattr(email_batches, "MAX_INLINE_EMAILS", 1)
    share_representative(albi, brive)
    cahors.person.emails.all().delete()
    get_roles(dax).delete()

    with record_effects() as effects:
        result = remind_all(assembly)

    assert (result.queued_count, result.without_email) == (1, [cahors.person, dax])
    assert effects.emails == emails(reminder="Albi")
    assert "CH Albi et CH Brive" in read_email(effects, "Albi")


def test_the_former_holder_of_a_seat_is_told_nothing_and_not_listed_to_call(board, roux, vidal):
    replace_holder(roux)
    get_roles(vidal).delete()
    update(vidal, person=None)

    with record_effects() as effects:
        result = remind_all(board)

    assert effects.emails == emails(reminder="Petit")
    assert result.without_email == [vidal]


def test_a_cancellation_reaches_a_person_once_whatever_their_seats(board, petit, roux, vidal):
    unrepresented = [Recipient(update(member, person=None), None) for member in (roux, vidal)]
    recipients = [Recipient(petit, petit.person), Recipient(roux, petit.person), *unrepresented]

    with record_effects() as effects:
        result = email_batches.send_emails(board, "cancelled", recipients, occasion="once")

    assert effects.emails == emails(cancelled="Petit")
    assert (result.queued_count, result.without_email) == (1, [roux, vidal])


def test_many_emails_wait_for_the_worker_which_skips_who_has_left(assembly, albi, brive, dax, monkeypatch):
    monkeypatch.setattr(email_batches, "MAX_INLINE_EMAILS", 2)
    share_representative(albi, brive)
    with record_effects() as request:
        assert remind_all(assembly).queued_count == 3
    batch = EmailBatch.objects.get()
    replace_holder(dax)

    with record_effects() as worker:
        email_batches.process_email_batch.call(batch.pk)

    assert request.emails == []
    assert worker.emails == emails(reminder="Albi Cahors")
    assert "CH Albi et CH Brive" in read_email(worker, "Albi")
    assert EmailBatch.objects.values_list("total", "queued_count", "recipients").get() == (3, 3, [])


def test_only_a_stalled_batch_is_resumed_and_from_where_it_stopped(assembly, albi, brive, cahors, dax):
    running = create_batch(assembly, [dax])
    stalled = create_batch(assembly, [albi, brive, cahors], queued_count=1)
    update(stalled, last_progress_at=timezone.now() - 3 * MINUTE)

    with record_effects() as effects:
        email_batches.resume_stalled_email_batches()

    assert effects.emails == emails(reminder="Brive Cahors")
    assert (reload(stalled).queued_count, reload(stalled).recipients) == (3, [])
    assert (reload(running).queued_count, reload(running).recipients) == (0, running.recipients)


def test_an_email_that_was_queued_just_before_a_crash_is_not_sent_twice(assembly, albi):
    batch = create_batch(assembly, [albi])

    with record_effects() as effects:
        for _ in range(2):
            email_batches.process_email_batch.call(batch.pk)
            batch.save()

    assert effects.emails == emails(reminder="Albi")


def test_a_cancelled_meeting_sends_only_its_cancellation(assembly, albi, brive):
    update(assembly, state="cancelled")
    finished = create_batch(assembly, [])
    obsolete = create_batch(assembly, [albi])
    cancellation = create_batch(assembly, [brive], "cancelled")

    with record_effects() as effects:
        for batch in (finished, obsolete, obsolete, cancellation):
            email_batches.process_email_batch.call(batch.pk)

    assert effects.emails == emails(cancelled="Brive")
    assert set(EmailBatch.objects.all()) == {finished, cancellation}
