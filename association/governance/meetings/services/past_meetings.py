"""Recording a meeting that was held without Maillage, from its signed minutes."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.core.files.base import File
from django.db import transaction
from django.utils import timezone

from association.governance.meetings.document_kinds import MINUTES
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.attendance import close_presences
from association.governance.meetings.services.meeting_state import (
    change_state,
    check_action_allowed,
    lock_meeting,
)
from association.governance.meetings.services.participants import fix_roll
from association.governance.models import Meeting, Proxy
from association.governance.register.services import add_register_entry
from cms.core.errors import BusinessRuleError
from cms.documents.services import add_version

if TYPE_CHECKING:
    from association.people.models import User


def check_can_record(meeting: Meeting) -> None:
    """Raise BusinessRuleError unless the meeting has ended without being opened."""
    check_action_allowed(meeting, MeetingAction.RECORD_PAST)
    if not meeting.is_past_end_time:
        raise BusinessRuleError("Cette séance n’est pas encore terminée.")


@transaction.atomic
def record_past_meeting(*, meeting: Meeting, signed: File, on: date, user: User | None = None) -> Meeting:
    """Add the signed minutes of a past meeting that was never opened to the register. Nobody is e-mailed.

    The members of that day are put on its roll, which lets them read the minutes in Mon espace.

    Args:
        signed: The PDF of the signed minutes.
        on: The day they were approved or signed.

    Raises:
        BusinessRuleError: The meeting was opened or has not ended, or `on` is before it or in the future.
    """
    meeting = lock_meeting(meeting)
    check_can_record(meeting)
    if not meeting.day <= on <= timezone.localdate():
        raise BusinessRuleError("Cette date ne peut être ni antérieure à la séance ni dans le futur.")
    fix_roll(meeting)
    close_presences(meeting, timezone.now())
    Proxy.objects.filter(giver__meeting=meeting).update(instruction="")
    signed.seek(0)
    content = signed.read()
    add_version(kind=MINUTES, record=meeting, content=content)
    values = {"minutes_approved_on": on, "is_recorded_afterwards": True}
    change_state(meeting, MeetingAction.RECORD_PAST, "governance.record_past_meeting", user=user, **values)
    add_register_entry(meeting, content, user=user)
    return meeting
