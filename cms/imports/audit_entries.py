"""The audit log entries of an import: one per record, and one for the import itself."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import TYPE_CHECKING

from django.contrib.contenttypes.models import ContentType
from django.db.models import Model
from django.utils import timezone

from cms.core.models import AuditEntry

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from cms.imports.models import ImportBatch


CONFIRM = "backoffice.import"
UNDO = "backoffice.import_undo"
CREATE = "backoffice.import_create"
CHANGE = "backoffice.import_change"
RESTORE = "backoffice.import_restore"
ACTIONS = {
    CONFIRM: "Import confirmé",
    UNDO: "Import annulé",
    CREATE: "Création par import",
    CHANGE: "Modification par import",
    RESTORE: "Restauration après annulation d’un import",
}


class ImportAuditBuilder:
    """A builder for the audit entries of one confirmation or undo, which share a user, time and UUID."""

    def __init__(self, batch: ImportBatch, user: User | None) -> None:
        self.batch = batch
        self.user = user
        self.now = timezone.now()
        self.uuid = uuid.uuid4()

    def build_entry(
        self,
        instance: Model,
        action: str,
        *,
        line: int | None = None,
        changes: dict[str, list[str]] | None = None,
        data: dict | None = None,
        deleted: bool = False,
    ) -> AuditEntry:
        """Return an unsaved entry about a record.

        Args:
            changes: Field name → [old, new], formatted for display.
        """
        origin = {"import": self.batch.pk}
        if line:
            origin["line"] = line
        data = origin | (data or {})
        if changes:
            data["fields"] = list(changes)
        return AuditEntry(
            content_type_id=ContentType.objects.get_for_model(instance, for_concrete_model=False).pk,
            object_id=str(instance.pk),
            label=str(instance),
            action=action,
            data=data,
            values=changes or None,
            timestamp=self.now,
            uuid=self.uuid,
            user_id=self.user.pk if self.user else None,
            content_changed=True,
            deleted=deleted,
        )

    def build_summary(self, action: str, counts: Mapping[str, int]) -> AuditEntry:
        """Return the unsaved entry about the import itself."""
        return self.build_entry(
            self.batch, action, data={"format": self.batch.format, "sha256": self.batch.sha256, **counts}
        )
