"""Services to upload a file, map its columns, edit the rows of its preview, and abandon the import."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING

from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import Q

from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.upload_limits import MAX_TABLE_BYTES
from cms.imports.analysis import ANALYSIS_CHUNK_SIZE, get_raw_cells, reanalyse
from cms.imports.cell_texts import cell_to_text
from cms.imports.column_mapping import get_heading_answer_key
from cms.imports.columns import NEW_COLUMN_MARKER
from cms.imports.file_validation import MAX_CELL_LENGTH, check_file
from cms.imports.formats import ImportFormat, get_format
from cms.imports.models import ImportBatch, ImportRow
from cms.imports.preview_edits import record_preview_edit
from cms.imports.reading import repeats_long_texts
from cms.imports.stored_answers import store_answer
from cms.imports.streams import StreamedFormat, check_stream, is_small_stream
from cms.imports.tasks import analyse_import

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User
    from django.core.files import File


#: CPU time spent analysing a small file during the request. The worker does the rest.
MAX_INLINE_ANALYSIS_SECONDS = 10

Status = ImportBatch.Status


def receive_file(
    *, import_format: ImportFormat, file: File, user: User, options: dict | None = None
) -> ImportBatch:
    """Validate an uploaded file, save it in private storage, and start its analysis.

    A small file is analysed immediately, a larger one by the worker.

    Args:
        options: The other choices made on the upload form. Only streamed formats use them.

    Raises:
        BusinessRuleError: The file is not accepted. Nothing is stored.
    """
    if isinstance(import_format, StreamedFormat):
        return _receive_stream(import_format, file, user, options or {})
    # Reading one byte over the limit detects an oversized file without loading all of it.
    content = file.read(MAX_TABLE_BYTES + 1)
    checked = check_file(file.name or "", content, accepts_ods=True)
    batch = ImportBatch(
        format=import_format.name,
        file_name=(file.name or "")[:200],
        sha256=hashlib.sha256(content).hexdigest(),
        created_by=user,
    )
    batch.file.save(f"{import_format.name}.{checked.kind}", ContentFile(content), save=False)
    small = checked.is_small and not (checked.kind == "csv" and repeats_long_texts(content))
    return _start_analysis(batch, small)


def _receive_stream(import_format: StreamedFormat, file: File, user: User, options: dict) -> ImportBatch:
    """Receive a streamed file, which is stored as received and never loaded into memory."""
    kind = check_stream(import_format, file)
    batch = ImportBatch(
        format=import_format.name,
        file_name=(file.name or "")[:200],
        sha256=hashlib.file_digest(file, "sha256").hexdigest(),
        options=options,
        created_by=user,
    )
    file.seek(0)
    batch.file.save(f"{import_format.name}.{kind}", file, save=False)
    return _start_analysis(batch, is_small_stream(kind, file.size))


def _start_analysis(batch: ImportBatch, is_small_file: bool) -> ImportBatch:
    batch.save()
    if is_small_file:
        analyse_import.call(batch.pk, MAX_INLINE_ANALYSIS_SECONDS)
        batch.refresh_from_db()
    if not is_small_file or batch.status == batch.Status.ANALYSING:
        analyse_import.enqueue(batch.pk)
    return batch


def save_column_mapping(
    *, batch: ImportBatch, columns: dict[str, str], filled: dict[str, str], user: User | None = None
) -> ImportBatch:
    """Save the column mapping of a file, store it for later files, and restart the analysis.

    Args:
        columns: File heading → format column, "" to skip the column, or NEW_COLUMN_MARKER.
        filled: Format column → constant value for all lines.

    Raises:
        BusinessRuleError: A format column is chosen twice, or the columns can no longer be mapped.
    """
    with transaction.atomic():
        batch = lock_record(batch, full=True)
        if not batch.can_map_columns:
            raise BusinessRuleError("Les colonnes de ce fichier ne sont plus modifiables.")
        import_format = get_format(batch.format)
        numeric = batch.options.get("numeric", ())
        columns = columns | {
            heading: import_format.create_column(heading, is_numeric=heading in numeric)
            for heading, name in columns.items()
            if name == NEW_COLUMN_MARKER
        }
        chosen = [*filter(None, columns.values()), *filled]
        if duplicate := next((name for name in chosen if chosen.count(name) > 1), None):
            raise BusinessRuleError(f"« {duplicate} » est choisie deux fois : gardez-en une.")
        record_preview_edit(batch=batch, user=user)
        for heading, name in columns.items():
            store_answer(get_heading_answer_key(import_format, heading), name)
        batch.rows.all().delete()
        batch.options |= {"columns": columns, "filled": filled}
        batch.status = Status.UPLOADED
        batch.rows_done = 0
        batch.error = ""
        batch.save()
    return _start_analysis(batch, batch.rows_total <= ANALYSIS_CHUNK_SIZE)


def choose_sheet(*, batch: ImportBatch, name: str, user: User | None = None) -> ImportBatch:
    """Restart the analysis of a workbook on another worksheet.

    Raises:
        BusinessRuleError: The workbook has no such worksheet, or the import is no longer in preview.
    """
    with transaction.atomic():
        batch = lock_record(batch, full=True)
        if not batch.can_map_columns or name not in batch.sheet_choices:
            raise BusinessRuleError("Cette feuille ne peut pas être choisie.")
        record_preview_edit(batch=batch, user=user)
        batch.rows.all().delete()
        batch.options = {"sheets": batch.sheet_choices, "sheet": name}
        batch.status = Status.UPLOADED
        batch.rows_done = 0
        batch.error = ""
        batch.save()
    with batch.file.open("rb") as file:
        checked = check_file(batch.file.name or "", file.read(), accepts_ods=True)
    return _start_analysis(batch, checked.is_small)


@transaction.atomic
def set_included(*, batch: ImportBatch, line: int, included: bool) -> None:
    """Include or exclude one row of a preview, and analyse again the rows that may conflict with it."""
    batch = lock_batch_in_preview(batch)
    if batch.rows.filter(line=line).update(is_included=included):
        reanalyse(batch, get_raw_cells(batch, [line]))


@transaction.atomic
def set_out_of_scope_rows_included(*, batch: ImportBatch, included: bool) -> int:
    """Include or exclude all the rows that are out of the network's scope, and return their number."""
    batch = lock_batch_in_preview(batch)
    return get_format(batch.format).get_out_of_scope_rows(batch.rows.all()).update(is_included=included)


@transaction.atomic
def correct_row(*, batch: ImportBatch, line: int, cells: Mapping[str, str]) -> ImportRow:
    """Replace cells of one row, analyse it again, and return it.

    Args:
        cells: Heading → text. Other cells are unchanged. A column that the file lacks is added to its
            headings.

    Raises:
        BusinessRuleError: A cell is too long, or the import is no longer in preview.
    """
    batch = lock_batch_in_preview(batch)
    row = batch.rows.get(line=line)
    if any(len(text) > MAX_CELL_LENGTH for text in cells.values()):
        raise BusinessRuleError(f"Une cellule dépasse {MAX_CELL_LENGTH} caractères.")
    cleaned = {heading: cell_to_text(text) for heading, text in cells.items()}
    corrected = row.raw | {heading: text for heading, text in cleaned.items() if text or heading in row.raw}
    add_filled_headings(batch, [corrected])
    reanalyse(batch, {line: corrected})
    row.refresh_from_db()
    return row


@transaction.atomic
def analyse_again(*, batch: ImportBatch) -> None:
    """Compare a preview with the current records and rules, keeping its answers and corrections.

    In a long file, only the rows that have an error, a question or a warning are read again.
    """
    batch = lock_batch_in_preview(batch)
    rows = batch.rows.all()
    if batch.rows_total > ANALYSIS_CHUNK_SIZE:
        rows = rows.filter(Q(state__in=ImportRow.BLOCKED_STATES) | Q(has_warning=True))
    reanalyse(batch, dict(rows.values_list("line", "raw")))


@transaction.atomic
def abandon(*, batch: ImportBatch) -> None:
    """Abandon an unconfirmed import and delete its rows and its file. Raise BusinessRuleError if too late."""
    batch = lock_record(batch, full=True)
    if batch.status not in (Status.UPLOADED, Status.ANALYSING, Status.MAPPING, Status.READY):
        raise BusinessRuleError(
            f"Cet import ne peut plus être abandonné : il est « {batch.get_status_display()} »."
        )
    batch.rows.all().delete()
    batch.delete_uploaded_file()
    batch.status = Status.ABANDONED
    batch.save(update_fields=["status"])


def add_filled_headings(batch: ImportBatch, rows: Collection[dict[str, str]]) -> None:
    """Add to the headings of the import any format column that was filled by hand in these rows."""
    names = [column.column_name for column in get_format(batch.format).columns()]
    added = [name for name in names if name not in batch.headings and any(name in cells for cells in rows)]
    if added:
        batch.headings = [*batch.headings, *added]
        batch.save(update_fields=["headings"])


def lock_batch_in_preview(batch: ImportBatch) -> ImportBatch:
    """Return the import, locked. Raise BusinessRuleError unless it is in preview."""
    batch = lock_record(batch)
    if batch.status != Status.READY:
        raise BusinessRuleError(
            f"Cet aperçu n’est plus modifiable : l’import est « {batch.get_status_display()} »."
        )
    return batch
