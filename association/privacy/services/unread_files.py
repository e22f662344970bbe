"""The files of the messages and letters that named an erased person. No search reads them, so staff do."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet

from association.correspondence.models import Correspondence
from association.privacy.models import ErasureRequest
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.mail.models import Attachment, get_reference
from cms.privacy.table_policies import get_table_policies

if TYPE_CHECKING:
    from association.people.models import User
    from cms.privacy.subjects import Subject

LABEL = Attachment._meta.label


def find_file_ids(subject: Subject) -> list[int]:
    """Return, before an erasure, the files of the entries that it reaches, unless the subject wrote them."""
    references: list[str] = []
    for policy in get_table_policies():
        if policy.model_class is Correspondence:
            rows = policy.get_rows(subject).exclude(author__in=filter(None, [subject.user_id]))
            references += map(get_reference, rows.only("pk"))
    return list(Attachment.objects.filter(related_record__in=references).values_list("pk", flat=True))


def describe_remaining_files(file_ids: Collection[int]) -> dict[str, dict]:
    """Return those of the files that still exist, in the form of `find_remaining_mentions()`."""
    keys = list(Attachment.objects.filter(pk__in=file_ids).values_list("pk", flat=True))
    entry = {"fields": ["content"], "number": len(keys), "keys": keys, "is_unread": True}
    return {LABEL: entry} if keys else {}


def get_listed_files(request: ErasureRequest) -> QuerySet[Attachment]:
    keys = (request.remaining_mentions or {}).get(LABEL, {}).get("keys", [])
    return Attachment.objects.filter(pk__in=keys, message=None).defer("content")


def get_readable_entry(file: Attachment, user: User) -> Correspondence | None:
    """Return the message or the letter that holds a file, if the user may read it."""
    label, _, key = file.related_record.partition(":")
    if label != Correspondence._meta.label_lower:
        return None
    return Correspondence.objects.visible_to(user).filter(pk=key).first()


def check_has_files(request: ErasureRequest) -> None:
    if not get_listed_files(request).exists():
        raise BusinessRuleError("Cette demande n’a pas de pièce jointe à relire.")


@transaction.atomic
def delete_files(*, request: ErasureRequest, attachments: Collection[Attachment], user: User) -> None:
    """Delete some of the files that a request lists. Their messages and letters stay."""
    request = lock_record(request)
    check_has_files(request)
    get_listed_files(request).filter(pk__in=[file.pk for file in attachments]).delete()
    mentions = dict(request.remaining_mentions or {})
    listed = mentions.pop(LABEL)
    request.remaining_mentions = mentions | describe_remaining_files(listed["keys"])
    request.save(update_fields=["remaining_mentions"])
    audit.record(request, "privacy.delete_files", user=user)
