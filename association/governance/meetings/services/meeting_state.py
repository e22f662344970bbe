"""Helpers that lock a meeting, check and change its state, and write to its audit log."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils import timezone

from association.governance.meetings.rules.meetings import (
    LEFT_OPEN_AFTER,
    TARGET_STATES,
    MeetingAction,
    get_action_error,
)
from association.governance.models import Ballot, Meeting, WrittenVote
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User
    from cms.core.models import AuditEntry


def lock_meeting(meeting: Meeting, action: MeetingAction | None = None) -> Meeting:
    """Reload a meeting and lock its row until the end of the transaction.

    The rule set is deliberately not joined: if it changed while this waited for the lock, PostgreSQL would
    return no row.

    Raises:
        BusinessRuleError: `action` is given and the state of the meeting does not allow it.
    """
    row = lock_record(meeting, full=True)
    if action is not None:
        check_action_allowed(row, action)
    return row


def check_action_allowed(meeting: Meeting, action: MeetingAction) -> None:
    """Raise BusinessRuleError if the state of the meeting does not allow an action."""
    error = get_action_error(
        action, meeting.state, is_day_past=is_over(meeting), is_consultation=meeting.is_consultation
    )
    if error:
        raise BusinessRuleError(error)


def is_action_allowed(meeting: Meeting, action: MeetingAction) -> bool:
    """Return whether an action is allowed now. It makes no query, so listings can call it for each row."""
    return (
        get_action_error(
            action, meeting.state, is_day_past=is_over(meeting), is_consultation=meeting.is_consultation
        )
        is None
    )


def is_over(meeting: Meeting) -> bool:
    """Return whether the last day of a meeting has passed, in local time.

    An open meeting is never over, because some go on after midnight.
    """
    last = max(meeting.ends_at, meeting.closed_at or meeting.ends_at)
    return meeting.state != Meeting.State.OPEN and timezone.localdate(last) < timezone.localdate()


def is_left_open(meeting: Meeting) -> bool:
    """Return whether a meeting is still open long after its scheduled end."""
    return meeting.state == Meeting.State.OPEN and meeting.ends_at + LEFT_OPEN_AFTER < timezone.now()


def change_state(
    meeting: Meeting, action: MeetingAction, log_action: str, *, user: User | None = None, **values: object
) -> Meeting:
    """Check, save and log a transition. The caller must have locked the meeting.

    When the meeting ends, its written votes keep who voted but not how: a ballot may have been secret. The
    totals of the secret votes by phone, which served to correct a paper count, are erased.

    Args:
        log_action: The name of the audit log action.
        **values: Other fields to save with the new state.
    """
    check_action_allowed(meeting, action)
    before = meeting.state
    meeting.state = TARGET_STATES[action]
    for name, value in values.items():
        setattr(meeting, name, value)
    meeting.save(update_fields=["state", "updated_at", *values])
    if before not in Meeting.State.ended() and meeting.state in Meeting.State.ended():
        WrittenVote.objects.filter(participant__meeting=meeting).update(choice=[])
        Ballot.objects.filter(resolution__item__meeting=meeting).update(phone_count={})
    log_meeting_action(meeting, log_action, user, changes={"state": [before, meeting.state]})
    return meeting


def log_meeting_action(
    meeting: Meeting, action: str, user: User | None, *, data: dict | None = None, changes: dict | None = None
) -> AuditEntry:
    return audit.record(
        meeting, action, user=user, data={"body": meeting.body_id} | (data or {}), changes=changes
    )


def add_later_change(meeting: Meeting, paragraph: str) -> None:
    """Save a French paragraph about a change made after the convocation, which the minutes will print."""
    meeting.later_changes = f"{meeting.later_changes}\n{paragraph}".strip()
    meeting.save(update_fields=["later_changes", "updated_at"])
