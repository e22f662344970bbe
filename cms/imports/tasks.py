"""Background tasks that analyse or undo a large import."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.tasks import task

from cms.core.errors import BusinessRuleError
from cms.imports import analysis
from cms.imports.models import ImportBatch, ImportEffect
from cms.imports.undo import ImportUndoBlockedError, prepare_undo, undo
from cms.ops.jobs.recovery import RecoveryOutcome, on_recovery, resumable

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


Status = ImportBatch.Status
#: An import that wrote at most this many records is undone during the request.
MAX_INLINE_UNDO_RECORDS = 500


@resumable
@task(backend="background")
def analyse_import(batch_id: int, seconds: float | None = None) -> None:
    """Analyse an uploaded file. After a crash, the task resumes from the last committed chunk."""
    try:
        analysis.analyse(batch_id, seconds=seconds)
    except Exception:
        _mark_failed(
            batch_id,
            "L’analyse s’est arrêtée sur une erreur imprévue. Prévenez la personne qui administre le site.",
        )
        raise


@on_recovery(analyse_import)
def _analysis_recovered(recovery: RecoveryOutcome, batch_id: int) -> None:
    if not recovery.resumed:
        _mark_failed(batch_id, f"L’analyse a été interrompue. {recovery.message}")


def _mark_failed(batch_id: int, error: str) -> None:
    unfinished = ImportBatch.objects.filter(pk=batch_id, status__in=(Status.UPLOADED, Status.ANALYSING))
    if unfinished.update(status=Status.FAILED, error=error):
        ImportBatch.objects.get(pk=batch_id).delete_uploaded_file()


def start_undo(*, batch: ImportBatch, user: User) -> ImportBatch:
    """Undo an import immediately, or enqueue the task if it is large. Return the updated import.

    Raises the same errors as undo(). The worker repeats the checks, because records may change in between.
    """
    if ImportEffect.objects.filter(row__batch=batch).count() <= MAX_INLINE_UNDO_RECORDS:
        return undo(batch=batch, user=user)
    with transaction.atomic():
        batch = prepare_undo(batch).batch
        batch.status = Status.UNDOING
        batch.undone_by = user
        batch.save(update_fields=["status", "undone_by"])
    undo_import.enqueue(batch.pk)
    return batch


@resumable
@task(backend="background")
def undo_import(batch_id: int) -> None:
    """Undo a large import in one transaction, so that the task can start over after a crash."""
    batch = ImportBatch.objects.select_related("undone_by").get(pk=batch_id)
    if batch.status != Status.UNDOING:
        return
    try:
        undo(batch=batch, user=batch.undone_by, status=Status.UNDOING)
    except ImportUndoBlockedError as blocked:
        _cancel_undo(batch_id, " ".join([str(blocked), *blocked.reasons[:10]]))
    except BusinessRuleError as error:
        _cancel_undo(batch_id, str(error))
    except Exception:
        _cancel_undo(batch_id, "L’annulation s’est arrêtée sur une erreur imprévue : rien n’a changé.")
        raise


@on_recovery(undo_import)
def _undoing_recovered(recovery: RecoveryOutcome, batch_id: int) -> None:
    if not recovery.resumed:
        _cancel_undo(batch_id, f"L’annulation a été interrompue : rien n’a changé. {recovery.message}")


def _cancel_undo(batch_id: int, error: str) -> None:
    """Set the import back to CONFIRMED, and store the reason why it was not undone."""
    unfinished = ImportBatch.objects.filter(pk=batch_id, status=Status.UNDOING)
    unfinished.update(status=Status.CONFIRMED, undone_by=None, error=error)
