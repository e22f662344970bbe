"""Confirmation of an import: its staged rows are written to the records in one short transaction."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from django.db import IntegrityError, transaction
from django.db.models import QuerySet
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.models import AuditEntry
from cms.imports.analysis import find_stale_rows, get_raw_cells, reanalyse
from cms.imports.audit_entries import CONFIRM, ImportAuditBuilder
from cms.imports.formats import get_format
from cms.imports.models import ImportBatch, ImportEffect, ImportRow
from cms.imports.preview_edits import check_no_unseen_edits, record_preview_edit

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


CHUNK_SIZE = 1000
State = ImportRow.State
Status = ImportBatch.Status


class StaleRowsError(BusinessRuleError):
    """The error raised when records changed between the preview and the confirmation."""

    def __init__(self, rows: list[ImportRow]) -> None:
        self.rows = rows
        numbers = sorted(row.line for row in rows)
        shown = ", ".join(str(number) for number in numbers[:10]) + ("…" if len(numbers) > 10 else "")
        clause = (
            f"la ligne {shown} a été actualisée"
            if len(numbers) == 1
            else f"les lignes {shown} ont été actualisées"
        )
        super().__init__(
            f"Rien n’a été importé : des fiches ont changé depuis l’aperçu, {clause}. "
            "Vérifiez l’aperçu, puis confirmez."
        )


def confirm(
    *, batch: ImportBatch, user: User, seen_edit_count: str | None = None, is_question_accepted: bool = False
) -> ImportBatch:
    """Write the included new and changed rows of a preview, atomically, and return the confirmed import.

    Args:
        seen_edit_count: The result of count_edits_by_others() when the preview was displayed. None skips that
            check.
        is_question_accepted: Whether the user accepted the confirmation question of the format, if it has
            one.

    Raises:
        StaleRowsError: Records changed since the preview. Their rows are analysed again for the user to
            review.
        BusinessRuleError: The import is not awaiting confirmation (a double click, another user), another
            user edited the preview, the question is unanswered, no row is included, or two rows violate a
            database constraint.
    """
    try:
        with transaction.atomic():
            return _confirm(batch.pk, user, seen_edit_count, is_question_accepted)
    except IntegrityError:
        # A conflicting record may have been saved concurrently, in which case its row is now stale.
        stale = [
            row for rows in iter_row_chunks(get_rows_to_import(batch)) for row in find_stale_rows(batch, rows)
        ]
    except StaleRowsError as error:
        stale = error.rows
    if not stale:
        raise BusinessRuleError(
            "Rien n’a été importé : deux de ces lignes ne peuvent pas être enregistrées ensemble. Ignorez "
            "les lignes en double, puis confirmez à nouveau."
        )
    with transaction.atomic():
        batch = lock_record(batch)
        if batch.status == Status.READY:
            record_preview_edit(batch=batch, user=user)  # A colleague may still have the old rows on screen.
            reanalyse(batch, get_raw_cells(batch, [row.line for row in stale]))
    raise StaleRowsError(stale)


def _delete_unneeded_files(batch: ImportBatch) -> None:
    """Delete the file of a confirmed import or, if its format keeps the latest, those that it replaces."""
    if not get_format(batch.format).is_file_kept:
        batch.delete_uploaded_file()
        return
    earlier = ImportBatch.objects.filter(format=batch.format, confirmed_at__isnull=False)
    for replaced in earlier.exclude(pk=batch.pk).exclude(file=""):
        replaced.delete_uploaded_file()


def _confirm(
    batch_id: int, user: User, seen_edit_count: str | None, is_question_accepted: bool
) -> ImportBatch:
    batch = lock_record(batch_id, ImportBatch.objects)
    if batch.status != Status.READY:
        raise BusinessRuleError(_get_not_ready_message(batch))
    if seen_edit_count is not None:
        check_no_unseen_edits(batch=batch, user=user, seen_edit_count=seen_edit_count)
    import_format = get_format(batch.format)
    if not is_question_accepted and (question := import_format.get_confirmation_question(batch)):
        raise BusinessRuleError(f"Rien n’a été importé : cochez d’abord la case « {question.answer} ».")
    import_format.apply_refused_rows(batch)
    audit_builder = ImportAuditBuilder(batch, user)
    counts: dict[str, int] = {State.NEW: 0, State.CHANGED: 0}
    stale = []
    for rows in iter_row_chunks(get_rows_to_import(batch)):
        stale += import_format.find_stale_rows(batch, rows)
        if stale:
            continue  # Stop writing, but check the other chunks to report every stale row.
        written = import_format.write(rows, audit_builder)
        ImportEffect.objects.bulk_create(written.effects, batch_size=CHUNK_SIZE)
        AuditEntry.objects.bulk_create(written.entries, batch_size=CHUNK_SIZE)
        for row in rows:
            counts[row.state] += 1
    if stale:
        raise StaleRowsError(stale)
    if not any(counts.values()) and not import_format.describe_refused_rows(batch):
        raise BusinessRuleError("Il n’y a rien à importer : aucune ligne nouvelle ou modifiée n’est retenue.")
    batch.status = Status.CONFIRMED
    batch.confirmed_by = user
    batch.confirmed_at = timezone.now()
    batch.counts = {"created": counts[State.NEW], "changed": counts[State.CHANGED]}
    batch.save(update_fields=["status", "confirmed_by", "confirmed_at", "counts"])
    _delete_unneeded_files(batch)
    AuditEntry.objects.bulk_create([audit_builder.build_summary(CONFIRM, batch.counts)])
    return batch


def get_rows_to_import(batch: ImportBatch) -> QuerySet[ImportRow]:
    """Return the included new and changed rows, loading only the fields that writing needs."""
    rows = batch.rows.filter(state__in=(State.NEW, State.CHANGED), is_included=True)
    return rows.only("batch", "line", "state", "values", "changes", "object_id")


def iter_row_chunks(rows: QuerySet[ImportRow]) -> Iterator[list[ImportRow]]:
    """Yield the rows in lists of CHUNK_SIZE, in line order."""
    last = 0
    while page := list(rows.filter(line__gt=last).order_by("line")[:CHUNK_SIZE]):
        yield page
        last = page[-1].line


def _get_not_ready_message(batch: ImportBatch) -> str:
    if batch.status == Status.CONFIRMED:
        by_user = f" par {batch.confirmed_by}" if batch.confirmed_by else ""
        return f"Cet import a déjà été confirmé{by_user} : il n’a pas été relancé."
    if batch.is_being_analysed:
        return "L’analyse de ce fichier n’est pas terminée."
    return f"Cet import ne peut plus être confirmé : il est « {batch.get_status_display()} »."
