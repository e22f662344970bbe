"""Bulk e-mails to the participants of a meeting, queued during the request if few, else by the worker.

Rendering two hundred e-mails takes a minute, so it is done outside the request and outside any transaction.
Each e-mail has a unique key in the outbox, so a restarted batch creates no duplicates.
"""

from collections.abc import Sequence
from datetime import timedelta
from functools import partial

from django.db import transaction
from django.tasks import task
from django.utils import timezone

from association.governance.meetings.services.meeting_emails import (
    Recipient,
    get_meeting_recipients,
    load_participant_and_person,
    make_email_sender,
    merge_recipients,
)
from association.governance.models import EmailBatch, Meeting, Participant
from association.meetings.emails import NotificationResult
from cms.ops.jobs.recovery import resumable

#: Up to this many e-mails are queued during the request, which takes about a second.
MAX_INLINE_EMAILS = 20
#: These e-mails are the same for each seat that a person stands for, so one is enough.
KINDS_WITHOUT_LINK = ("cancelled", "consultation_result")
#: A batch that has made no progress for this long is assumed to have lost its worker.
STALLED_AFTER = timedelta(minutes=2)


def send_emails(
    meeting: Meeting, kind: str, to: Sequence[Recipient], *, occasion: str | int, **context: object
) -> NotificationResult:
    """Queue an e-mail of one kind, such as "convocation", for each recipient who has an address.

    Somebody who represents several members gets one e-mail for all of them.

    Args:
        occasion: Part of the deduplication key: the same kind and occasion reach a recipient only once.
        **context: Extra template variables, which must be JSON-serialisable.
    """
    # The former holder of a seat that awaits an update of the roll is no longer to be told anything.
    to = [row for row in to if row.person or not (row.participant.seat_id and row.participant.person_id)]
    to = merge_recipients(to)
    if kind in KINDS_WITHOUT_LINK:
        to = list({row.person or row.participant: row for row in to}.values())
    reachable = [recipient for recipient in to if recipient.email]
    result = NotificationResult(
        meeting,
        len(reachable),
        [recipient.person or recipient.participant for recipient in to if not recipient.email],
    )
    if len(reachable) <= MAX_INLINE_EMAILS:
        write = make_email_sender(meeting, kind, occasion=occasion, **context)
        for recipient in reachable:
            write(recipient)
        return result
    keys = [
        [recipient.participant.pk, recipient.person.pk, *(other.pk for other in recipient.others)]
        for recipient in reachable
        if recipient.person
    ]
    batch = EmailBatch.objects.create(
        meeting=meeting, kind=kind, occasion=str(occasion), context=context, recipients=keys, total=len(keys)
    )
    transaction.on_commit(partial(process_email_batch.enqueue, batch.pk))
    return result


def send_convocations(
    meeting: Meeting, participants: Sequence[Participant] | None = None, *, occasion: str = "first"
) -> NotificationResult:
    """E-mail the convocation, or the texts of a consultation, to some participants or else to all."""
    kind = "consultation" if meeting.is_consultation else "convocation"
    return send_emails(meeting, kind, get_meeting_recipients(meeting, participants), occasion=occasion)


@resumable
@task(backend="background")
def process_email_batch(key: int) -> None:
    """Queue the remaining e-mails of a batch, saving the progress after each one."""
    batches = EmailBatch.objects.select_related("meeting__body", "meeting__rule_set", "meeting__first_call")
    batch = batches.filter(pk=key).first()
    if batch is None or not batch.recipients:
        return
    if batch.meeting.state == Meeting.State.CANCELLED and batch.kind != "cancelled":
        batch.delete()  # The meeting was cancelled meanwhile, so the remaining e-mails are obsolete.
        return
    write = make_email_sender(batch.meeting, batch.kind, occasion=batch.occasion, **batch.context)
    for position, keys in enumerate(batch.recipients[batch.queued_count :], start=batch.queued_count + 1):
        participant_id, person_id, *other_ids = keys
        pairs = [
            load_participant_and_person(pk, person_id, batch.kind) for pk in (participant_id, *other_ids)
        ]
        for recipient in merge_recipients(Recipient(*pair) for pair in pairs if pair):
            write(recipient)
        EmailBatch.objects.filter(pk=key).update(queued_count=position, last_progress_at=timezone.now())
    EmailBatch.objects.filter(pk=key).update(recipients=[])


def resume_stalled_email_batches() -> None:
    """Finish the batches whose worker has stopped."""
    stalled = EmailBatch.objects.exclude(recipients=[]).filter(
        last_progress_at__lt=timezone.now() - STALLED_AFTER
    )
    for batch_id in list(stalled.values_list("pk", flat=True)):
        process_email_batch.call(batch_id)
