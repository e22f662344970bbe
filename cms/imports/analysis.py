"""Analysis of an uploaded file: each line is compared with the database and staged as an ImportRow.

Only the import's own tables are changed. Rows are committed in chunks, so if a worker is killed, the next one
resumes after the last complete chunk.
"""

from __future__ import annotations

import hashlib
import json
import time
from collections.abc import Callable, Collection, Iterable, Mapping
from itertools import islice

from django.core.files import File
from django.core.serializers.json import DjangoJSONEncoder
from django.db import transaction

from cms.core.errors import BusinessRuleError
from cms.imports.column_mapping import (
    apply_column_mapping,
    check_unmapped_columns,
    find_numeric_headings,
    get_first_mapping,
)
from cms.imports.columns import Column, ColumnMappingError, FileLabels, index_columns_by_heading
from cms.imports.file_validation import MAX_ROWS
from cms.imports.formats import ERROR, LineReader, LineResult, get_format
from cms.imports.line_conflicts import LineConflictDetector
from cms.imports.models import ImportBatch, ImportRow
from cms.imports.printed_tables import is_title_or_total
from cms.imports.reading import FileLine, ParsedTable, detect_file_kind, read_sheet_names, read_table
from cms.imports.streams import StreamedFormat

ANALYSIS_CHUNK_SIZE = 500
SAMPLE_ROW_COUNT = 3
Status = ImportBatch.Status


def analyse(
    batch_id: int, after_each_chunk: Callable[[], object] | None = None, seconds: float | None = None
) -> None:
    """Analyse an uploaded file, or resume an interrupted analysis.

    A finished analysis sets the status to READY, to MAPPING if columns must be mapped, or to FAILED. Two
    workers can safely run on one import: each chunk is claimed with a conditional UPDATE, and the worker that
    loses stops.

    Args:
        after_each_chunk: Called after each committed chunk.
        seconds: The CPU time after which the analysis stops at the end of a chunk, to be resumed later.
    """
    batch = ImportBatch.objects.get(pk=batch_id)
    if not _start(batch):
        return
    try:
        with batch.file.open("rb") as file:
            is_complete = _stage_all(batch, file, after_each_chunk, seconds)
    except BusinessRuleError as error:
        status = Status.MAPPING if isinstance(error, ColumnMappingError) else Status.FAILED
        analysed = ImportBatch.objects.filter(pk=batch.pk, status=Status.ANALYSING)
        if analysed.update(status=status, error=str(error)) and status == Status.FAILED:
            batch.delete_uploaded_file()
        return
    if is_complete:
        ImportBatch.objects.filter(pk=batch.pk, status=Status.ANALYSING).update(status=Status.READY)


def _stage_all(
    batch: ImportBatch, file: File, after_each_chunk: Callable[[], object] | None, seconds: float | None
) -> bool:
    """Stage the remaining lines, chunk by chunk.

    Returns:
        False if another worker took over, the import was stopped, or the time ran out.
    """
    lines, reader = _open(batch, file)
    started_at = time.thread_time()
    conflict_detector = LineConflictDetector(get_format(batch.format), batch.rows.all())
    remaining = islice(lines, batch.rows_done, None)
    while chunk := list(islice(remaining, ANALYSIS_CHUNK_SIZE)):
        if seconds and batch.rows_done and time.thread_time() - started_at > seconds:
            return False
        rows = build_staged_rows(batch, reader, chunk, conflict_detector)
        if not batch.rows_done and (missing := _get_missing_columns(batch, reader, rows)):
            _save_sample_rows(batch, chunk)
            raise ColumnMappingError.for_missing_columns(missing)
        if not _commit(batch, rows):
            return False
        if after_each_chunk:
            after_each_chunk()
    return True


def _get_missing_columns(batch: ImportBatch, reader: LineReader, rows: list[ImportRow]) -> list[Column]:
    """Return the `ask_if_missing` columns that the file lacks, and that some of these rows need."""
    refused = {message["column"] for row in rows for message in row.messages if message["level"] == ERROR}
    return [
        column
        for column in get_format(batch.format).columns()
        if column.ask_if_missing and column.column_name in refused - reader.headings.keys()
    ]


def _start(batch: ImportBatch) -> bool:
    """Set the status to ANALYSING. Return False if the import is not waiting for analysis."""
    waiting = ImportBatch.objects.filter(pk=batch.pk, status__in=(Status.UPLOADED, Status.ANALYSING))
    if not waiting.update(status=Status.ANALYSING):
        return False
    batch.refresh_from_db()
    return True


def _open(batch: ImportBatch, file: File) -> tuple[Iterable[FileLine], LineReader]:
    """Return the lines of the file and their reader, and save the headings, row count and notes."""
    if hashlib.file_digest(file, "sha256").hexdigest() != batch.sha256:
        raise BusinessRuleError("Le fichier déposé n’est plus celui d’origine : déposez-le à nouveau.")
    file.seek(0)
    import_format = get_format(batch.format)
    if isinstance(import_format, StreamedFormat):
        return _open_stream(batch, import_format, file)
    content = file.read()
    table = _read_chosen_sheet(batch, content, index_columns_by_heading(import_format.columns()))
    if "headings" not in batch.options:
        headings = [heading for heading in table.headings if not import_format.is_always_read(heading)]
        labels = FileLabels(batch.file_name, table.sheet_name, headings)
        mapping = get_first_mapping(import_format, labels, table.lines)
        batch.options |= {"headings": headings, "sheet": table.sheet_name}
        batch.options |= {"columns": mapping.columns, "filled": mapping.filled}
        batch.options["numeric"] = find_numeric_headings(table)
    table = apply_column_mapping(table, batch.options["columns"], batch.options["filled"])
    try:
        reader = import_format.get_reader(table.headings)
        check_unmapped_columns(import_format, reader, batch.options)
    except ColumnMappingError as error:  # The missing column may be one that was skipped, so add the notes.
        _save_file_summary(batch, table.headings, len(table.lines), table.notes)
        _save_sample_rows(batch, table.lines)
        raise ColumnMappingError(" ".join([str(error), *table.notes])) from None
    notes = [*table.notes, *import_format.get_file_notes(reader.headings, reader.unused)]
    _save_file_summary(batch, table.headings, len(table.lines), notes)
    return table.lines, reader


def _read_chosen_sheet(batch: ImportBatch, content: bytes, names: Collection[str]) -> ParsedTable:
    """Parse the file. If its worksheet is unreadable and it has others, let the user choose another."""
    if not batch.options:
        batch.options = {"sheets": read_sheet_names(content)}
    try:
        return read_table(
            detect_file_kind(content), content, names, sheet_name=batch.options.get("sheet", "")
        )
    except BusinessRuleError as error:
        if not batch.sheet_choices:
            raise
        _save_file_summary(batch, [], 0, [])
        raise ColumnMappingError(str(error)) from None


def _open_stream(
    batch: ImportBatch, import_format: StreamedFormat, file: File
) -> tuple[Iterable[FileLine], LineReader]:
    """Do the same as _open() for a streamed file, which is read once to validate it and again to stage it."""
    stream = import_format.open_stream(file, batch.options)
    if stream.rows > MAX_ROWS:
        raise BusinessRuleError(import_format.describe_too_many_rows(stream.rows, MAX_ROWS))
    _save_file_summary(batch, stream.headings, stream.rows, stream.notes)
    return stream.lines(), import_format.get_reader(stream.headings)


def _save_sample_rows(batch: ImportBatch, lines: list[FileLine]) -> None:
    """Store the first lines without analysing them, as examples for the column mapping form."""
    refused = ImportRow.State.REFUSED
    ImportRow.objects.bulk_create(
        ImportRow(batch=batch, line=line.number, state=refused, raw=line.cells)
        for line in lines[:SAMPLE_ROW_COUNT]
    )


def _save_file_summary(batch: ImportBatch, headings: list[str], rows_total: int, notes: list[str]) -> None:
    batch.headings = headings
    batch.rows_total = rows_total
    batch.notes = notes
    batch.save(update_fields=["headings", "rows_total", "notes", "options"])


def _commit(batch: ImportBatch, rows: list[ImportRow]) -> bool:
    """Save a chunk of rows and the progress atomically.

    Returns:
        False if another worker already saved the chunk, or the import was stopped.
    """
    done = batch.rows_done + len(rows)
    with transaction.atomic():
        unchanged_batch = ImportBatch.objects.filter(
            pk=batch.pk, status=Status.ANALYSING, rows_done=batch.rows_done
        )
        if not unchanged_batch.update(rows_done=done):
            return False
        ImportRow.objects.bulk_create(rows, batch_size=ANALYSIS_CHUNK_SIZE)
    batch.rows_done = done
    return True


def build_staged_rows(
    batch: ImportBatch,
    reader: LineReader,
    lines: list[FileLine],
    conflict_detector: LineConflictDetector,
) -> list[ImportRow]:
    """Analyse lines, check them for conflicts with earlier lines, and return unsaved rows.

    The lines that the user excluded are not checked for conflicts.
    """
    rows = []
    for line, result in zip(lines, reader.read(lines), strict=True):
        if is_title_or_total([line.cells.get(heading, "") for heading in batch.headings]):
            result = _reject_title_or_total(line)
        if result.is_included and not result.is_rejected and line.number not in reader.excluded_lines:
            conflict_detector.compare(line.number, result)
        rows.append(
            ImportRow(
                batch_id=batch.pk,
                line=line.number,
                state=ImportRow.State.ASKED if result.needs_answer else result.state,
                has_warning=result.has_warning,
                is_included=result.is_included,
                raw=line.cells,
                values=result.values,
                changes=result.changes,
                messages=result.messages,
                keys=result.keys,
                title=result.title,
                object_id=result.object_id,
            )
        )
    return rows


def _reject_title_or_total(line: FileLine) -> LineResult:
    result = LineResult(title=next(filter(None, line.cells.values()))[:250])
    result.add_error(
        "Cette ligne semble être un titre ou un total : elle n’est pas importée. S’il s’agit d’une fiche, "
        "complétez-la."
    )
    return result


REANALYSED_FIELDS = [
    "state",
    "has_warning",
    "raw",
    "values",
    "changes",
    "messages",
    "keys",
    "title",
    "object_id",
]


def reanalyse(batch: ImportBatch, corrected: Mapping[int, dict[str, str]]) -> None:
    """Analyse some staged rows again. The caller must hold the lock on the import.

    Rows that share a key with them, before or after the correction, are analysed again too, because
    correcting one of two conflicting lines clears the error on the other.

    Args:
        corrected: Line number → its current cells.
    """
    import_format = get_format(batch.format)
    reader = import_format.get_reader(batch.headings)
    reader.excluded_lines = set(batch.rows.filter(is_included=False).values_list("line", flat=True))
    lines = {number: _build_line(number, cells, batch.headings) for number, cells in corrected.items()}
    keys_by_line = dict(batch.rows.values_list("line", "keys"))
    affected_keys = {key for number in lines for key in keys_by_line[number]}
    affected_keys |= {key for result in reader.read(list(lines.values())) for key in result.keys}
    others = [
        number for number, keys in keys_by_line.items() if number not in lines and affected_keys & set(keys)
    ]
    for number, cells in batch.rows.filter(line__in=others).values_list("line", "raw"):
        lines[number] = _build_line(number, cells, batch.headings)
    rows = list(batch.rows.filter(line__in=list(lines)))
    conflict_detector = LineConflictDetector(import_format, batch.rows.exclude(line__in=list(lines)))
    staged = build_staged_rows(batch, reader, [lines[number] for number in sorted(lines)], conflict_detector)
    fresh = {row.line: row for row in staged}
    for row in rows:
        for name in REANALYSED_FIELDS:
            setattr(row, name, getattr(fresh[row.line], name))
    ImportRow.objects.bulk_update(rows, REANALYSED_FIELDS, batch_size=100)


def get_raw_cells(batch: ImportBatch, lines: Iterable[int]) -> dict[int, dict[str, str]]:
    """Return line number → raw cells, for some staged rows."""
    return dict(batch.rows.filter(line__in=lines).values_list("line", "raw"))


def find_stale_rows(batch: ImportBatch, rows: list[ImportRow]) -> list[ImportRow]:
    """Return the rows whose analysis would now give a different result. Nothing is saved."""
    reader = get_format(batch.format).get_reader(batch.headings)
    cells = get_raw_cells(batch, [row.line for row in rows])
    results = reader.read([_build_line(row.line, cells[row.line], batch.headings) for row in rows])
    return [
        row
        for row, result in zip(rows, results, strict=True)
        if _as_stored(result) != [row.state, row.object_id, row.values, row.changes]
    ]


def _as_stored(line_result: LineResult) -> list:
    """Return the compared fields of a LineResult as they would be loaded from the database."""
    fields = [line_result.state, line_result.object_id, line_result.values, line_result.changes]
    return json.loads(json.dumps(fields, cls=DjangoJSONEncoder))


def _build_line(number: int, cells: dict[str, str], headings: list[str]) -> FileLine:
    extra_headings = cells.keys() - set(headings)
    return FileLine(number, cells, sum(1 for heading in extra_headings if cells[heading]))
