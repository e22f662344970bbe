"""Services that add, remove and restore the private documents of a group."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.groups.models import GroupDocument, GroupMeeting, WorkingGroup
from association.groups.services.active_groups import check_row_limit, filter_last_year, lock_active_group
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from django.core.files import File

    from association.people.models import User


@transaction.atomic
def add_document(
    *,
    group: WorkingGroup,
    title: str,
    upload: File,
    meeting: GroupMeeting | None = None,
    user: User | None = None,
) -> GroupDocument:
    """Store a file for the members of a group.

    Args:
        upload: A file already validated by `cms.backoffice.uploaded_documents.clean_uploaded_document`.
        meeting: The meeting that the document relates to, if any.

    Raises:
        BusinessRuleError: The group is not active or has too many documents, or the meeting belongs to
            another group.
    """
    group = lock_active_group(group)
    if meeting is not None and meeting.group_id != group.pk:
        raise BusinessRuleError("Cette réunion appartient à un autre groupe.")
    all_documents = GroupDocument.with_removed.filter(group=group)
    check_row_limit(filter_last_year(all_documents, "uploaded_at"), "documents déposés en un an")
    document = GroupDocument.objects.create(
        group=group, meeting=meeting, title=title.strip(), file=upload, uploaded_by=user
    )
    _log(document, "groups.add_document", user, [None, document.title])
    return document


@transaction.atomic
def remove_document(*, document: GroupDocument, user: User | None = None) -> None:
    """Soft-delete a document. `restore_document()` undoes it.

    Raises:
        BusinessRuleError: The group is not active, or the document is already removed.
    """
    lock_active_group(document.group)
    current = lock_record(document, if_missing="Ce document n’est plus disponible.")
    _log(current, "groups.remove_document", user, [current.title, None])
    current.removed_at = timezone.now()
    current.save(update_fields=["removed_at"])


@transaction.atomic
def restore_document(*, document: GroupDocument, user: User | None = None) -> None:
    """Restore a soft-deleted document.

    Raises:
        BusinessRuleError: The group is not active.
    """
    lock_active_group(document.group)
    if GroupDocument.with_removed.filter(pk=document.pk).exclude(removed_at=None).update(removed_at=None):
        _log(document, "groups.add_document", user, [None, document.title])


def _log(document: GroupDocument, action: str, user: User | None, title: list[str | None]) -> None:
    data = {"group": document.group_id, "document": document.pk}
    audit.record(document.group, action, user=user, data=data, changes={"title": title})
