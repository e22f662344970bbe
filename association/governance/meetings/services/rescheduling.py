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
from association.governance.meetings.services.copy_readers import get_unwritten_members, notify_copy_readers
from association.governance.meetings.services.delegates import get_delegate_answers, notify_delegates
from association.governance.meetings.services.email_batches import send_convocations, send_emails
from association.governance.meetings.services.issued_convocations import issue_convocation
from association.governance.meetings.services.meeting_emails import (
    get_expected_deputies,
    get_expected_recipients,
    get_withdrawals,
)
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.roll_updates import update_representatives
from association.governance.meetings.services.withdrawn_invitations import withdraw_invitations
from association.governance.models import Meeting, Presence, Proxy, VotingCode
from association.meetings.changes import describe_changes, get_logistics
from association.meetings.emails import NotificationResult, get_email_context
from association.meetings.schedule import Slot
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
    Each reader is told in terms of what they last heard: somebody whom only the new day concerns is convened.
    An on-site meeting that gains a video link can be attended both ways, if the statutes allow it.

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
    former = Slot(meeting.starts_at, meeting.ends_at)
    former_context = get_email_context(meeting)
    withdrawn = get_withdrawals(meeting)
    informed = {row.person for row in get_expected_recipients(meeting) if row.email not in withdrawn}
    if _gains_link_on_site(meeting, values):
        values["mode"] = Meeting.Mode.MIXED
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
    if must_answer_again:
        heard = {name: former_context[name] for name in ("day", "when")}
        notify_delegates(
            meeting, delegate_answers, "released", occasion=meeting.sequence, changes=news, **heard
        )
    else:
        notify_delegates(meeting, delegate_answers, "moved", occasion=meeting.sequence, changes=news)
    context = {"changes": news, "again": must_answer_again}
    expected = get_expected_recipients(meeting)
    newcomers = [row for row in expected if row.person and row.person not in informed]
    others = [row for row in expected if row not in newcomers]
    result = send_emails(meeting, "meeting_changed", others, occasion=meeting.sequence, **context)
    if newcomers:
        update_representatives(meeting)
        entries = meeting.participants.filter(pk__in=[row.participant.pk for row in newcomers]).with_names()
        result += send_convocations(meeting, list(entries), occasion=f"move{meeting.sequence}")
    notify_copy_readers(
        meeting, get_unwritten_members(expected), "moved", occasion=meeting.sequence, changes=news
    )
    addresses = {recipient.email for recipient in expected}
    if released := [deputy for deputy in deputies if deputy.email not in addresses]:
        result += send_emails(
            meeting, "meeting_changed", released, occasion=meeting.sequence, withdrawn=True, **context
        )
    withdraw_invitations(meeting, former=former)
    return result


def _gains_link_on_site(meeting: Meeting, values: dict[str, object]) -> bool:
    stays_on_site = meeting.mode == values.get("mode", meeting.mode) == Meeting.Mode.ON_SITE
    gains_link = bool(values.get("link")) and not meeting.link
    return stays_on_site and gains_link and meeting.rule_set.remote_attendance


def _reset_answers(meeting: Meeting) -> None:
    """Make the earlier answers obsolete without deleting them, and end the proxies.

    Arrivals and voting codes are deleted: people check in again and get a new code.
    """
    for model in (Presence, VotingCode):
        model.objects.filter(participant__meeting=meeting).delete()
    meeting.answers_reset_at = timezone.now()
    active = Proxy.objects.filter(giver__meeting=meeting, ended_at=None)
    active.update(ended_at=meeting.answers_reset_at, end_reason=Proxy.EndReason.MOVED)
