"""Moving a convened meeting to another time or place, with e-mails to those convened."""

from __future__ import annotations

from dataclasses import asdict
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.convocation import (
    clean_short_notice_reason,
    get_convocation_problems,
    get_location_problems,
    raise_blocking_problems,
)
from association.governance.meetings.services.delegates import get_delegate_answers, notify_delegates
from association.governance.meetings.services.email_batches import send_emails
from association.governance.meetings.services.issued_convocations import issue_convocation
from association.governance.meetings.services.meeting_emails import (
    get_expected_deputies,
    get_expected_recipients,
)
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.withdrawn_invitations import withdraw_invitations
from association.governance.models import Meeting, Presence, Proxy, VotingCode
from association.meetings.changes import describe_changes, get_logistics
from association.meetings.emails import NotificationResult
from association.meetings.services import validate_meeting
from association.records.changes import apply_changes
from cms.core.french import format_list

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def move_meeting(
    *, meeting: Meeting, short_notice_reason: str = "", user: User | None = None, **values: object
) -> NotificationResult:
    """Change the time or place of a convened meeting, and e-mail everybody what changed, with a new letter.

    If the day changes, the notice is checked again. The roll and the rules stay those of the convocation.
    Answers, proxies and arrivals are reset if the day changes, or if the new mode removes a way of attending.

    Args:
        short_notice_reason: Why the meeting is urgent. It is required if the new day leaves a short notice.
        **values: Any of `starts_at`, `ends_at`, `mode`, `place` and `link`.

    Raises:
        BusinessRuleError: Nothing changes, a convocation sent today would be refused, or the meeting is
            already open.
    """
    meeting = lock_meeting(meeting, MeetingAction.MOVE)
    day = meeting.day
    before = get_logistics(meeting)
    changes = apply_changes(meeting, values)
    validate_meeting(meeting)
    another_day = meeting.day != day
    raise_blocking_problems(
        get_convocation_problems(meeting) if another_day else get_location_problems(meeting)
    )
    if another_day:
        meeting.short_notice_reason = clean_short_notice_reason(meeting, short_notice_reason)
    deputies = get_expected_deputies(meeting)
    delegate_answers = list(get_delegate_answers(meeting))
    must_answer_again = another_day or ("mode" in changes and meeting.mode != Meeting.Mode.MIXED)
    if must_answer_again:
        _reset_answers(meeting)
    news = [asdict(change) for change in describe_changes(before, get_logistics(meeting))]
    if news:
        meeting.sequence += 1
    meeting.save()
    log_meeting_action(meeting, "governance.move_meeting", user, changes=changes)
    if not news:
        return NotificationResult(meeting)
    changed = format_list([change["label"].lower() for change in news])
    issue_convocation(meeting, f"Changement : {changed}")
    notify_delegates(
        meeting, delegate_answers, "released" if must_answer_again else "moved", occasion=meeting.sequence
    )
    context = {"changes": news, "again": must_answer_again}
    expected = get_expected_recipients(meeting)
    result = send_emails(meeting, "meeting_changed", expected, occasion=meeting.sequence, **context)
    addresses = {recipient.email for recipient in expected}
    if released := [deputy for deputy in deputies if deputy.email not in addresses]:
        result += send_emails(
            meeting, "meeting_changed", released, occasion=meeting.sequence, withdrawn=True, **context
        )
    withdraw_invitations(meeting)
    return result


def _reset_answers(meeting: Meeting) -> None:
    """Make the earlier answers obsolete without deleting them, and end the proxies.

    Arrivals and voting codes are deleted: people check in again and get a new code.
    """
    for model in (Presence, VotingCode):
        model.objects.filter(participant__meeting=meeting).delete()
    meeting.answers_reset_at = timezone.now()
    active = Proxy.objects.filter(giver__meeting=meeting, ended_at=None)
    active.update(ended_at=meeting.answers_reset_at, end_reason=Proxy.EndReason.MOVED)
