"""The service that publishes the minutes of a group meeting, as a versioned PDF in private storage."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import prefetch_related_objects
from django.utils import timezone

from association.groups.documents import MINUTES_PREFETCHES, build_minutes_data
from association.groups.models import GroupMeeting
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services.meetings import check_action_allowed, lock_group_meeting
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.documents import pdf

if TYPE_CHECKING:
    from association.people.models import User


def publish_minutes(*, meeting: GroupMeeting, correction: str = "", user: User | None = None) -> GroupMeeting:
    """Generate the minutes of a held meeting for its group to read, replacing any previous version.

    Args:
        correction: What this version corrects, printed in the PDF. Required after the first version.

    Raises:
        BusinessRuleError: Attendance has not been taken, the meeting is cancelled, a required correction is
            missing, or the meeting changed while the PDF was being generated.
    """
    correction = correction.strip()
    now = timezone.now()
    # The PDF is built before the transaction: it may take seconds, during which SQLite would block all other
    # writes.
    data = _prepare_next_version(
        GroupMeeting.objects.select_related("group").get(pk=meeting.pk), correction, now
    )
    content = pdf.compile("association/groups/documents/minutes.typ", data)
    with transaction.atomic():
        meeting = lock_group_meeting(meeting)
        if _prepare_next_version(meeting, correction, now) != data:
            raise BusinessRuleError("La réunion vient d’être modifiée : relisez-la, puis publiez à nouveau.")
        _save(meeting, content, correction, user)
    return meeting


def _prepare_next_version(meeting: GroupMeeting, correction: str, at: datetime) -> dict:
    """Increment the version of the minutes, without saving, and return the data for the PDF."""
    check_action_allowed(meeting, GroupMeetingAction.PUBLISH)
    if meeting.minutes_version and not correction:
        raise BusinessRuleError(
            f"Un compte rendu est déjà publié (version {meeting.minutes_version}) : indiquez l’objet de la "
            "correction."
        )
    before = meeting.minutes_published_at
    meeting.minutes_published_at = at
    meeting.minutes_version += 1
    meeting.has_outdated_minutes = False
    prefetch_related_objects([meeting], *MINUTES_PREFETCHES)
    return build_minutes_data(meeting, correction=correction, replaces=before)


def _save(meeting: GroupMeeting, content: bytes, correction: str, user: User | None) -> None:
    replaced = meeting.minutes.name
    name = f"reunion-{meeting.pk}-v{meeting.minutes_version}.pdf"
    meeting.minutes.save(name, ContentFile(content), save=False)
    meeting.save(
        update_fields=[
            "minutes",
            "minutes_published_at",
            "minutes_version",
            "has_outdated_minutes",
            "updated_at",
        ]
    )
    if replaced:
        storage = meeting.minutes.storage
        transaction.on_commit(lambda: storage.delete(replaced))
    audit.record(
        meeting,
        "groups.publish_minutes",
        user=user,
        data={"group": meeting.group_id, "version": meeting.minutes_version},
        changes={"correction": ["", correction]} if correction else None,
    )
