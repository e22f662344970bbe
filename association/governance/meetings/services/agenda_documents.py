"""Services that add, rename, remove, restore and announce the documents of an agenda."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.email_batches import send_emails
from association.governance.meetings.services.meeting_emails import (
    get_expected_recipients,
    get_meeting_messages,
)
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.models import AgendaDocument, AgendaItem, Meeting
from association.meetings.emails import NotificationResult
from cms.core.errors import BusinessRuleError, check_length

if TYPE_CHECKING:
    from django.core.files import File

    from association.people.models import User


@transaction.atomic
def add_document(*, item: AgendaItem, title: str, upload: File, user: User | None = None) -> AgendaDocument:
    """Attach a document to an agenda item.

    Args:
        upload: A file already validated by `cms.backoffice.uploaded_documents`.

    Raises:
        BusinessRuleError: The meeting is closed or cancelled.
    """
    meeting = lock_meeting(item.meeting, MeetingAction.CHANGE_DOCUMENTS)
    document = AgendaDocument.objects.create(item=item, title=title.strip(), file=upload, uploaded_by=user)
    _log(meeting, document, user, [None, document.title])
    return document


@transaction.atomic
def rename_document(*, document: AgendaDocument, title: str, user: User | None = None) -> None:
    """Change the title of a document.

    Raises:
        BusinessRuleError: The title is empty, or the document can no longer change (see `remove_document()`).
    """
    meeting, current = _lock_editable_document(document)
    title = check_length(title, 150)
    if not title:
        raise BusinessRuleError("Donnez un titre au document.")
    if title != current.title:
        former = current.title
        current.title = title
        current.save(update_fields=["title"])
        _log(meeting, current, user, [former, title])


@transaction.atomic
def remove_document(*, document: AgendaDocument, user: User | None = None) -> None:
    """Soft-delete a document.

    Raises:
        BusinessRuleError: The meeting is closed or cancelled, or the convocation listed the document.
    """
    meeting, current = _lock_editable_document(document)
    current.removed_at = timezone.now()
    current.save(update_fields=["removed_at"])
    _log(meeting, current, user, [current.title, None])


@transaction.atomic
def restore_document(*, document: AgendaDocument, user: User | None = None) -> None:
    """Restore a removed document, as if it had just been uploaded."""
    meeting = lock_meeting(document.item.meeting, MeetingAction.CHANGE_DOCUMENTS)
    removed = AgendaDocument.with_removed.filter(pk=document.pk).exclude(removed_at=None)
    if removed.update(removed_at=None, uploaded_at=timezone.now()):
        _log(meeting, document, user, [None, document.title])


def get_unannounced_documents(meeting: Meeting) -> list[AgendaDocument]:
    """Return the documents added since the convocation or the last announcement, except confidential ones."""
    if meeting.state != Meeting.State.CONVENED or meeting.outside_convocation:
        return []
    announcement = get_meeting_messages(meeting).filter(kind="governance.documents_added").first()
    since = announcement.created_at if announcement else meeting.convened_at
    items = meeting.items.exclude(audience=AgendaItem.Audience.CONFIDENTIAL)
    return list(AgendaDocument.objects.filter(item__in=items, uploaded_at__gt=since))


@transaction.atomic
def announce_documents(*, meeting: Meeting, user: User | None = None) -> NotificationResult:
    """E-mail those convened the titles of the documents that they have not been told of.

    Raises:
        BusinessRuleError: There is no such document.
    """
    meeting = lock_meeting(meeting, MeetingAction.CHANGE_DOCUMENTS)
    documents = get_unannounced_documents(meeting)
    if not documents:
        raise BusinessRuleError("Tous les documents ont déjà été annoncés.")
    log_meeting_action(meeting, "governance.announce_documents", user)
    last_upload = max(document.uploaded_at for document in documents)
    return send_emails(
        meeting,
        "documents_added",
        get_expected_recipients(meeting),
        occasion=str(last_upload.timestamp()),
        titles=[document.title for document in documents],
    )


def _lock_editable_document(document: AgendaDocument) -> tuple[Meeting, AgendaDocument]:
    """Lock the meeting and reload the document, raising BusinessRuleError if it can no longer change."""
    meeting = lock_meeting(document.item.meeting, MeetingAction.CHANGE_DOCUMENTS)
    current = AgendaDocument.objects.select_related("item__meeting").filter(pk=document.pk).first()
    if current is None:
        raise BusinessRuleError("Ce document n’est plus disponible.")
    if meeting.state != Meeting.State.DRAFT and not current.is_added_after_convocation:
        raise BusinessRuleError("La convocation annonce ce document : il n’est plus modifiable.")
    return meeting, current


def _log(meeting: Meeting, document: AgendaDocument, user: User | None, title: list[str | None]) -> None:
    log_meeting_action(
        meeting, "governance.change_agenda", user, data={"document": document.pk}, changes={"paper": title}
    )
