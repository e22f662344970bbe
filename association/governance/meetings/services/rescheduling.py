"""Moving a convened meeting to another time or place, with e-mails to those convened."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.agendas import get_rule_set_in_force
from association.governance.meetings.services.convocation import (
    clean_short_notice_reason,
    get_convocation_problems,
    get_location_problems,
    raise_blocking_problems,
)
from association.governance.meetings.services.email_batches import send_emails
from association.governance.meetings.services.meeting_emails import (
    Recipient,
    get_expected_deputies,
    get_meeting_recipients,
)
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.roll_updates import update_roll
from association.governance.models import Meeting, Presence, Proxy, VotingCode
from association.meetings.services import apply_changes, validate_meeting

if TYPE_CHECKING:
    from association.meetings.emails import NotificationResult
    from association.people.models import User


@transaction.atomic
def move_meeting(
    *, meeting: Meeting, short_notice_reason: str = "", user: User | None = None, **values: object
) -> NotificationResult:
    """Change the time or place of a convened meeting, and e-mail everybody an updated calendar file.

    If the day changes, the notice is checked again and the rule set and roll become those of the new day.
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
    changes = apply_changes(meeting, values)
    validate_meeting(meeting)
    another_day = meeting.day != day
    if another_day:
        meeting.rule_set = get_rule_set_in_force(meeting.body, meeting.starts_at)
    raise_blocking_problems(
        get_convocation_problems(meeting) if another_day else get_location_problems(meeting)
    )
    if another_day:
        meeting.short_notice_reason = clean_short_notice_reason(meeting, short_notice_reason)
    deputies = get_expected_deputies(meeting)
    must_answer_again = another_day or ("mode" in changes and meeting.mode != Meeting.Mode.MIXED)
    if must_answer_again:
        _reset_answers(meeting)
    meeting.sequence += 1
    meeting.save()
    newcomers = update_roll(meeting) if another_day else []
    meeting.participants.filter(invited_at=None).update(invited_at=timezone.now())
    log_meeting_action(meeting, "governance.move_meeting", user, changes=changes)
    return _send_change_emails(
        meeting, {participant.pk for participant in newcomers}, deputies, must_answer_again
    )


def _reset_answers(meeting: Meeting) -> None:
    """Make the earlier answers obsolete without deleting them, and end the proxies.

    Arrivals and voting codes are deleted: people check in again and get a new code.
    """
    for model in (Presence, VotingCode):
        model.objects.filter(participant__meeting=meeting).delete()
    meeting.answers_reset_at = timezone.now()
    active = Proxy.objects.filter(giver__meeting=meeting, ended_at=None)
    active.update(ended_at=meeting.answers_reset_at, end_reason=Proxy.EndReason.MOVED)


def _send_change_emails(
    meeting: Meeting, newcomers: set[int], deputies: list[Recipient], again: bool
) -> NotificationResult:
    """E-mail the change to those already convened and expected deputies, and a convocation to newcomers."""
    already_convened = list(deputies)
    new: list[Recipient] = []
    for recipient in get_meeting_recipients(meeting):
        (new if recipient.participant.pk in newcomers else already_convened).append(recipient)
    result = send_emails(meeting, "meeting_changed", already_convened, occasion=meeting.sequence, again=again)
    if new:
        result += send_emails(meeting, "convocation", new, occasion="first")
    return result
