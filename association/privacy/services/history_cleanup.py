"""Removal of an erased person from histories, which keep the old text after a manual correction."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, cast

from django.contrib.contenttypes.models import ContentType
from django.db import transaction
from django.db.models import Exists, OuterRef, Q
from django.utils import timezone
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Revision

from association.people.models import PersonEmail
from association.privacy.models import ErasureRequest
from association.privacy.services.remaining_mentions import (
    find_remaining_mentions,
    get_phone_notations,
    load_remaining_mentions,
    merge_search_results,
)
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.models import AuditEntry, AuditEntryQuerySet
from cms.mail.personal_data import erase_message_contents, get_messages_to, redact_messages
from cms.privacy.erasure_lock import acquire_erasure_lock
from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import get_table_policies
from cms.site.search.tasks import rebuild_later

if TYPE_CHECKING:
    from association.people.models import User


#: The revision that changes a page's title still stores the old value in these fields.
STALE_REVISION_FIELDS = ("url_path", "draft_title")
AUDIT_ACTION = "privacy.clear_histories"
#: Each run reveals which tables contain the typed text, so thousands of runs could reconstruct a text
#: character by character.
MAX_CLEANUPS_PER_DAY = 30


def check_erased(request: ErasureRequest) -> None:
    """Raise BusinessRuleError unless the erasure has been done."""
    if request.state != ErasureRequest.State.DONE:
        raise BusinessRuleError("Cet effacement n’a pas encore été effectué.")


@transaction.atomic
def clear_histories(
    *,
    request: ErasureRequest,
    first_name: str,
    last_name: str,
    email: str = "",
    phone: str = "",
    erases_last_name_alone: bool = False,
    by: User | None = None,
) -> dict[str, dict]:
    """Remove a name, e-mail address and phone number from histories, e-mails and redirects; search again.

    Staff must type these values, because the erasure kept none of them.

    Args:
        first_name: It may be empty. The last name is then searched for, but not removed.
        erases_last_name_alone: Also erase the audit entries that contain the last name, among those of the
            records that the request lists. The other histories keep it, since a name such as « Petit » would
            spoil unrelated texts.

    Returns:
        The result of `find_remaining_mentions`, which is also merged into `request.remaining_mentions`.

    Raises:
        BusinessRuleError: The erasure has not been done, or MAX_CLEANUPS_PER_DAY is reached.
    """
    request = lock_record(request)
    check_erased(request)
    recent_runs = AuditEntry.objects.filter(
        action=AUDIT_ACTION, timestamp__gt=timezone.now() - timedelta(days=1)
    )
    if recent_runs.count() >= MAX_CLEANUPS_PER_DAY:
        raise BusinessRuleError(
            f"Cette action est limitée à {MAX_CLEANUPS_PER_DAY} fois par jour : réessayez demain."
        )
    subject = Subject(
        names=((first_name, last_name),),
        emails=(email.lower(),) if email else (),
        phones=get_phone_notations({phone} - {""}),
    )
    mentions = Mentions(subject)
    acquire_erasure_lock()
    for policy in get_table_policies():
        if policy.is_history:
            keys = list(policy.get_rows(subject).values_list("pk", flat=True))
            policy.erase_rows(policy.table.filter(pk__in=keys), subject)
    data = {}
    if erases_last_name_alone:
        data["entries"] = _find_listed_entries(request, last_name).erase_values()
    # A former address is not erased with its owner. What was sent to it goes, unless somebody has it today.
    if not PersonEmail.objects.filter(address__in=subject.emails).exists():
        erase_message_contents(get_messages_to(subject).exclude(settled_at=None))
    redact_messages(mentions)
    mentions.rows(Redirect.objects.all(), "old_path").delete()
    for revision in mentions.rows(Revision.objects.all(), "content"):
        stale = {
            name: mentions.redact_value(revision.content[name])
            for name in STALE_REVISION_FIELDS
            if name in revision.content
        }
        Revision.objects.filter(pk=revision.pk).update(content=revision.content | stale)
    audit.record(request, AUDIT_ACTION, user=by, data=data)
    remaining = find_remaining_mentions(subject, subject.phones)
    request.remaining_mentions = merge_search_results(request.remaining_mentions or {}, remaining)
    request.save(update_fields=["remaining_mentions"])
    transaction.on_commit(rebuild_later.enqueue)
    return remaining


def _find_listed_entries(request: ErasureRequest, last_name: str) -> AuditEntryQuerySet:
    """Return the audit entries whose values contain a last name, for the records that the request lists.

    A record is listed itself, or through one of its entries. Staff have thus seen how far it goes. A record
    that bears the name itself, such as a namesake's, is left out: its history holds the former addresses that
    its own erasure would need.
    """
    results = request.remaining_mentions or {}
    listed = results.get(AuditEntry._meta.label, {})
    same_record = AuditEntry.objects.filter(
        pk__in=listed.get("keys", []),
        content_type=OuterRef("content_type"),
        object_id=OuterRef("object_id"),
    )
    is_listed = Q(Exists(same_record))
    for mention in load_remaining_mentions(results):
        content_type = ContentType.objects.get_for_model(mention.model)
        is_listed |= Q(content_type=content_type, object_id__in=[str(row.pk) for row in mention.rows])
    mentions = Mentions(Subject(names=(("", last_name),)), is_search_only=True)
    entries = mentions.rows(AuditEntry.objects.filter(is_listed), "values")
    of_namesakes = mentions.rows(entries, "label")
    return cast(AuditEntryQuerySet, entries.exclude(pk__in=of_namesakes))
