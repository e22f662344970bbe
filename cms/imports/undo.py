"""Undoing a confirmed import, as long as nothing else changed its records."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import ProtectedError
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.models import AuditEntry
from cms.imports.audit_entries import UNDO, ImportAuditBuilder
from cms.imports.confirmation import CHUNK_SIZE
from cms.imports.formats import get_format
from cms.imports.models import ImportBatch, ImportEffect

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


Status = ImportBatch.Status


class ImportUndoBlockedError(BusinessRuleError):
    """The error raised when records changed since the import. `reasons` has a French sentence for each."""

    def __init__(self, reasons: list[str]) -> None:
        self.reasons = reasons
        number = len(reasons)
        subject = f"{number} fiches ont" if number > 1 else "une fiche a"
        super().__init__(f"Cet import ne peut plus être annulé : {subject} changé depuis.")


@dataclass(frozen=True)
class PreparedUndo:
    """A locked import that can be undone."""

    batch: ImportBatch
    effect_chunks: list[list[ImportEffect]]


def prepare_undo(batch: ImportBatch, status: str = Status.CONFIRMED) -> PreparedUndo:
    """Lock an import, check that it can be undone, and return it with its effects in chunks.

    Args:
        status: The status that the import must have.

    Raises:
        ImportUndoBlockedError: A record was since changed, deleted, or referenced (by a membership, a
            contact…).
        BusinessRuleError: The import has another status.
    """
    batch = lock_record(batch)
    if batch.status != status:
        raise BusinessRuleError(
            f"Cet import ne peut pas être annulé : il est « {batch.get_status_display()} »."
        )
    chunks = list(_iter_effect_chunks(batch))
    import_format = get_format(batch.format)
    reasons = []
    for effects in chunks:
        reasons += import_format.get_undo_blockers(effects)
    if reasons:
        raise ImportUndoBlockedError(reasons)
    return PreparedUndo(batch, chunks)


@transaction.atomic
def undo(*, batch: ImportBatch, user: User | None, status: str = Status.CONFIRMED) -> ImportBatch:
    """Restore every record to its state before the import, and return the undone import.

    Raises the same errors as prepare_undo().
    """
    prepared = prepare_undo(batch, status)
    batch = prepared.batch
    # Save the status first, so that code that reacts to changes (such as search indexing) knows that this is
    # a bulk change.
    batch.status = Status.UNDONE
    batch.undone_by = user
    batch.undone_at = timezone.now()
    batch.error = ""
    batch.save(update_fields=["status", "undone_by", "undone_at", "error"])
    import_format = get_format(batch.format)
    audit_builder = ImportAuditBuilder(batch, user)
    for effects in reversed(prepared.effect_chunks):
        try:
            entries = import_format.restore(effects, audit_builder)
        except ProtectedError as error:
            raise ImportUndoBlockedError(
                [f"Élément lié depuis l’import : « {protected} »." for protected in error.protected_objects]
            ) from None
        AuditEntry.objects.bulk_create(entries, batch_size=CHUNK_SIZE)
    ImportEffect.objects.filter(row__batch=batch).delete()
    AuditEntry.objects.bulk_create([audit_builder.build_summary(UNDO, batch.counts)])
    return batch


def _iter_effect_chunks(batch: ImportBatch) -> Iterator[list[ImportEffect]]:
    effects = ImportEffect.objects.filter(row__batch=batch).select_related("row").defer("row__raw")
    last = 0
    while page := list(effects.filter(row__line__gt=last).order_by("row__line")[:CHUNK_SIZE]):
        yield page
        last = page[-1].row.line
