"""The services that keep and publish the minutes of a group meeting, as a versioned file."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from pathlib import PurePath
from typing import TYPE_CHECKING

from django.core.files.base import File
from django.db import transaction
from django.db.models import prefetch_related_objects
from django.utils import timezone

from association.groups.document_kinds import GROUP_MINUTES
from association.groups.documents import MINUTES_PREFETCHES, build_minutes_data, render_minutes_pdf
from association.groups.models import GroupMeeting
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services.meetings import check_action_allowed
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.documents.models import IssuedDocument
from cms.documents.services import add_version, get_current_version, get_versions

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def save_draft_minutes(*, meeting: GroupMeeting, upload: File | None) -> GroupMeeting:
    """Keep a file until the minutes are published, in place of the previous one. None removes that one."""
    meeting = lock_record(meeting)
    if replaced := meeting.draft_minutes.name:
        storage = meeting.draft_minutes.storage
        transaction.on_commit(lambda: storage.delete(replaced))
    meeting.draft_minutes = upload or ""
    meeting.save(update_fields=["draft_minutes"])
    return meeting


def publish_minutes(
    *,
    meeting: GroupMeeting,
    upload: File | None = None,
    correction: str = "",
    notify: bool = False,
    deletes_former: bool = False,
    user: User | None = None,
) -> GroupMeeting:
    """Publish the minutes of a held meeting for its group to read. Staff can still read the former versions.

    Args:
        upload: The author's own file, validated by `clean_uploaded_document()`. Without it, a PDF is
            generated from the attendance and the notes.
        correction: What this version corrects. A generated PDF prints it, and requires it after the first
            version.
        notify: Announce a corrected version in the next digest. The first version always is.
        deletes_former: Delete the former versions for good, as `delete_former_minutes()` does.

    Raises:
        BusinessRuleError: Attendance has not been taken, the meeting is cancelled, a required correction is
            missing, this file is already published, a PDF without notes would replace an uploaded file, or
            the meeting changed while the PDF was being generated.
    """
    correction = correction.strip()
    if upload:
        return _publish_upload(meeting, upload, correction, notify, deletes_former, user)
    now = timezone.now()
    # The PDF is built before the transaction: it may take seconds, during which SQLite would block all other
    # writes.
    data = _prepare_next_version(
        GroupMeeting.objects.select_related("group").get(pk=meeting.pk), correction, now, notify
    )
    content = render_minutes_pdf(data)
    with transaction.atomic():
        meeting = lock_record(meeting)
        if _prepare_next_version(meeting, correction, now, notify) != data:
            raise BusinessRuleError("La réunion vient d’être modifiée : relisez-la, puis publiez à nouveau.")
        _save(meeting, content, ".pdf", correction, deletes_former, user)
    return meeting


@transaction.atomic
def _publish_upload(
    meeting: GroupMeeting,
    upload: File,
    correction: str,
    notify: bool,
    deletes_former: bool,
    user: User | None,
) -> GroupMeeting:
    meeting = lock_record(meeting)
    check_action_allowed(meeting, GroupMeetingAction.PUBLISH)
    content = b"".join(upload.chunks())
    if _is_published(meeting, content):
        raise BusinessRuleError("Ce fichier est déjà le compte rendu publié.")
    _increment_version(meeting, timezone.now(), notify)
    meeting.has_uploaded_minutes = True
    _save(meeting, content, PurePath(str(upload.name)).suffix, correction, deletes_former, user)
    return meeting


def _is_published(meeting: GroupMeeting, content: bytes) -> bool:
    current = get_current_version(GROUP_MINUTES, meeting)
    try:
        return current is not None and current.read() == content
    except FileNotFoundError:
        return False


def _increment_version(meeting: GroupMeeting, at: datetime, notify: bool) -> None:
    if notify:
        meeting.announced_minutes_published_at = None
    elif meeting.announced_minutes_published_at is None:
        meeting.announced_minutes_published_at = meeting.minutes_published_at
    meeting.minutes_published_at = at
    meeting.minutes_version += 1
    meeting.has_outdated_minutes = False


def _prepare_next_version(meeting: GroupMeeting, correction: str, at: datetime, notify: bool) -> dict:
    """Increment the version of the minutes, without saving, and return the data for the PDF."""
    check_action_allowed(meeting, GroupMeetingAction.PUBLISH)
    if meeting.has_uploaded_minutes and not (meeting.summary or meeting.decisions.exists()):
        raise BusinessRuleError("Choisissez le fichier qui remplace le compte rendu publié.")
    if meeting.minutes_version and not correction:
        raise BusinessRuleError(
            f"Un compte rendu est déjà publié (version {meeting.minutes_version}) : indiquez l’objet de la "
            "correction."
        )
    before = meeting.minutes_published_at
    _increment_version(meeting, at, notify)
    meeting.has_uploaded_minutes = False
    prefetch_related_objects([meeting], *MINUTES_PREFETCHES)
    return build_minutes_data(meeting, correction=correction, replaces=before)


def _save(
    meeting: GroupMeeting,
    content: bytes,
    suffix: str,
    correction: str,
    deletes_former: bool,
    user: User | None,
) -> None:
    add_version(kind=GROUP_MINUTES, record=meeting, content=content, suffix=suffix, reason=correction)
    meeting.save(
        update_fields=[
            "minutes_published_at",
            "minutes_version",
            "has_outdated_minutes",
            "has_uploaded_minutes",
            "announced_minutes_published_at",
            "updated_at",
        ]
    )
    audit.record(
        meeting,
        "groups.publish_minutes",
        user=user,
        data={"group": meeting.group_id, "version": meeting.minutes_version},
        changes={"correction": ["", correction]} if correction else None,
    )
    if deletes_former:
        delete_former_minutes(meeting=meeting, versions=range(meeting.minutes_version), user=user)


def get_former_minutes(meeting: GroupMeeting) -> list[IssuedDocument]:
    return get_versions(GROUP_MINUTES, meeting)[:-1]


def check_has_former_minutes(meeting: GroupMeeting) -> None:
    """Raise BusinessRuleError unless a replaced version of the minutes is still kept."""
    if meeting.minutes_version < 2 or not get_former_minutes(meeting):
        raise BusinessRuleError("Ce compte rendu n’a pas d’ancienne version.")


@transaction.atomic
def delete_former_minutes(
    *, meeting: GroupMeeting, versions: Collection[int], user: User | None = None
) -> None:
    """Delete replaced versions and their files for good, as when one names a patient. The last one stays."""
    meeting = lock_record(meeting)
    for document in get_former_minutes(meeting):
        if document.version in versions:
            document.delete()
            audit.record(
                meeting,
                "groups.delete_former_minutes",
                user=user,
                data={"group": meeting.group_id},
                changes={"minutes_version": [document.version, None]},
            )
