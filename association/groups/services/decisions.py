"""Services that save the notes of a group meeting: its summary and its decisions."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils.text import Truncator

from association.groups.models import Decision, GroupMeeting
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services.attendance import mark_minutes_outdated
from association.groups.services.meetings import check_action_allowed
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User


#: The audit log keeps this many characters of the removed text, and as many of the added text. It is limited
#: because the erasure of personal data reads them all.
MAX_LOGGED_LENGTH = 5_000


#: A meeting cannot gain decisions beyond this number, because its pages show them all.
MAX_DECISIONS = 60


@transaction.atomic
def save_meeting_notes(
    *,
    meeting: GroupMeeting,
    summary: str,
    decisions: Iterable[tuple[str, str]],
    user: User | None = None,
) -> GroupMeeting:
    """Replace the summary and the decisions of a meeting.

    Raises:
        BusinessRuleError: See `record_decisions()` and `save_summary()`.
    """
    meeting = lock_record(meeting)
    # Browsers submit line breaks as CRLF.
    decisions = [(text.replace("\r\n", "\n"), method) for text, method in decisions]
    record_decisions(meeting=meeting, decisions=decisions, user=user)
    return save_summary(meeting=meeting, summary=summary.replace("\r\n", "\n"), user=user)


@transaction.atomic
def record_decisions(
    *, meeting: GroupMeeting, decisions: Iterable[tuple[str, str]], user: User | None = None
) -> list[Decision]:
    """Replace the decisions of a meeting. If they change, published minutes are marked as outdated.

    Args:
        decisions: The (text, Decision.Method) pairs, in order. Empty texts are skipped.

    Raises:
        BusinessRuleError: The meeting is a draft or is cancelled, a Decision.Method value is invalid, or
            there are too many decisions.
    """
    meeting = lock_record(meeting)
    check_action_allowed(meeting, GroupMeetingAction.NOTE)
    after = [(text.strip(), method) for text, method in decisions if text.strip()]
    if {method for _, method in after} - set(Decision.Method.values):
        raise BusinessRuleError("Choisissez comment la décision a été prise.")
    before = [(row.text, row.method) for row in meeting.decisions.all()]
    if before == after:
        return list(meeting.decisions.all())
    if len(after) > max(MAX_DECISIONS, len(before)):
        raise BusinessRuleError(f"Une réunion compte au plus {MAX_DECISIONS} décisions.")
    meeting.decisions.all().delete()
    created = Decision.objects.bulk_create(
        Decision(meeting=meeting, text=text, method=method, order=order)
        for order, (text, method) in enumerate(after, 1)
    )
    _save(meeting)
    changes = {"decisions": _diff_lines([text for text, _ in before], [text for text, _ in after])}
    audit.record(meeting, "groups.decisions", user=user, data={"group": meeting.group_id}, changes=changes)
    return created


@transaction.atomic
def save_summary(*, meeting: GroupMeeting, summary: str, user: User | None = None) -> GroupMeeting:
    """Replace the summary of a meeting. If it changes, published minutes are marked as outdated.

    Raises:
        BusinessRuleError: The meeting is a draft or is cancelled.
    """
    meeting = lock_record(meeting)
    check_action_allowed(meeting, GroupMeetingAction.NOTE)
    before = meeting.summary
    meeting.summary = summary.strip()
    if before == meeting.summary:
        return meeting
    _save(meeting, "summary")
    audit.record(
        meeting,
        "groups.summary",
        user=user,
        data={"group": meeting.group_id},
        changes={"summary": _diff_lines(before.splitlines(), meeting.summary.splitlines())},
    )
    return meeting


def _diff_lines(before: Sequence[str], after: Sequence[str]) -> list[str]:
    """Return [removed lines, added lines], each joined and truncated, for the audit log."""
    return [
        Truncator("\n".join(line for line in lines if line not in others)).chars(MAX_LOGGED_LENGTH)
        for lines, others in ((before, set(after)), (after, set(before)))
    ]


def _save(meeting: GroupMeeting, *fields: str) -> None:
    mark_minutes_outdated(meeting)
    meeting.save(update_fields=[*fields, "has_outdated_minutes", "updated_at"])
