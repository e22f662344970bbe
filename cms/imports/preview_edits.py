"""Tracking of who edited a preview.

An import is attributed to the user who confirms it, and that user may not be the one who edited it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from cms.imports.models import ImportBatch


EDIT_AUDIT_ACTION = "backoffice.edit_import"


def record_preview_edit(*, batch: ImportBatch, user: User | None) -> None:
    """Record in the audit log that a user submitted a change to the rows or columns of a preview."""
    audit.record(batch, EDIT_AUDIT_ACTION, user=user)


def get_preview_edits(batch: ImportBatch) -> QuerySet[AuditEntry]:
    return AuditEntry.objects.for_instance(batch).filter(action=EDIT_AUDIT_ACTION)


def get_preview_editor_names(batch: ImportBatch) -> list[str]:
    """Return the sorted names of the users who edited a preview."""
    names = (
        get_preview_edits(batch).order_by().values_list("user__first_name", "user__last_name", "user__email")
    )
    return sorted(
        f"{first} {last}".strip() or email or "un compte effacé" for first, last, email in names.distinct()
    )


def count_edits_by_others(batch: ImportBatch, user: User) -> int:
    return get_preview_edits(batch).exclude(user=user).count()


def check_no_unseen_edits(*, batch: ImportBatch, user: User, seen_edit_count: str) -> None:
    """Raise BusinessRuleError if other users edited the preview since it was displayed.

    Args:
        seen_edit_count: The result of count_edits_by_others() at that time, as a string.
    """
    if str(count_edits_by_others(batch, user)) != seen_edit_count:
        raise BusinessRuleError(
            "Rien n’a été importé : quelqu’un d’autre vient de modifier cet aperçu. Relisez-le, puis "
            "confirmez."
        )
