"""The patient-data filter, which validates a whole file in memory without using database, disk or logs."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from cms.core.date_input import normalize_date_input
from cms.core.errors import BusinessRuleError
from cms.imports.bounded_reading import PUBLIC_UPLOAD_LIMITS, ReaderBusyError, read_with_limits
from cms.imports.cell_texts import cell_to_text
from cms.imports.csv_files import iter_csv_rows
from cms.imports.file_validation import check_file
from observatory.uploads import workbooks
from observatory.uploads.rules.rejections import FileRejectedError, RejectionRule
from observatory.uploads.rules.tables import MAX_TITLE_ROWS, CountsTable, check_granularity, parse_worksheet
from observatory.uploads.upload import MAX_UPLOAD_BYTES

if TYPE_CHECKING:
    from observatory.uploads.rules.allowed_words import WordAllowList


TOO_LARGE_MESSAGE = "plus de 2 Mo : vérifiez qu’il ne s’agit pas de l’export brut"

#: The limit applies to all distinct cells together. Ten years of dates and 500 board names make 60,000.
MAX_FILE_CHARACTERS = 300_000


def parse_counts_file(file_name: str, content: bytes, allow_list: WordAllowList, today: date) -> CountsTable:
    """Parse a CSV or XLSX file that must contain counts and nothing else.

    No other exception than these two is raised, because a parser's error could quote a cell.

    Raises:
        FileRejectedError: The file is unreadable or could contain patient data.
        Busy: The server cannot read another file at the moment.
    """
    if len(content) > MAX_UPLOAD_BYTES:
        raise FileRejectedError(RejectionRule.UNREADABLE, TOO_LARGE_MESSAGE)
    try:
        is_workbook = check_file(file_name, content, PUBLIC_UPLOAD_LIMITS).kind == "xlsx"
        return read_with_limits(PUBLIC_UPLOAD_LIMITS, lambda: _parse(is_workbook, content, allow_list, today))
    except FileRejectedError as rejected:
        rejection = FileRejectedError(rejected.rule, rejected.where)
    except ReaderBusyError:
        raise
    except BusinessRuleError as error:
        rejection = FileRejectedError(RejectionRule.UNREADABLE, str(error).rstrip("."))
    except Exception:  # noqa: BLE001 - an error of a reader may quote a cell, and would be logged
        rejection = FileRejectedError(RejectionRule.UNREADABLE, "enregistrez-le à nouveau, en CSV")
    raise rejection


def _parse(is_workbook: bool, content: bytes, allow_list: WordAllowList, today: date) -> CountsTable:
    sheets = (
        workbooks.read_worksheets(content) if is_workbook else [("", iter_csv_rows(content, MAX_TITLE_ROWS))]
    )
    tables, in_cells, characters = [], set(), 0
    for sheet_number, (name, values) in enumerate(sheets, start=1):
        allow_list.check(name, f"nom de la feuille {sheet_number}")
        values = list(values)
        if len(values) * max(map(len, values), default=0) > workbooks.MAX_CELLS:
            raise FileRejectedError(RejectionRule.UNREADABLE, "trop de cellules")
        cells = set().union(*values)
        characters += sum(len(cell) for cell in cells if isinstance(cell, str))
        if characters > MAX_FILE_CHARACTERS:
            raise FileRejectedError(RejectionRule.FREE_TEXT, "trop de texte pour un fichier d’activité")
        texts = {cell: normalize_date_input(cell_to_text(cell)) for cell in cells}
        rows = [[texts[cell] for cell in row] for row in values]
        in_cells.update(texts)
        try:
            tables.append(parse_worksheet(rows, allow_list, today))
        except FileRejectedError as rejected:
            sheet = f"feuille {sheet_number}" if len(sheets) > 1 else ""
            raise FileRejectedError(rejected.rule, ", ".join(filter(None, (sheet, rejected.where)))) from None
    for text in workbooks.extract_non_cell_texts(content) - in_cells if is_workbook else ():
        allow_list.check(text, "en-tête, formule, propriété ou reste d’une cellule effacée")
    return _merge_tables([table for table in tables if table and table.lines])


def _merge_tables(tables: list[CountsTable]) -> CountsTable:
    """Merge worksheets that have the same columns (one per month or per board) and check the result."""
    if not tables:
        raise FileRejectedError(RejectionRule.NO_TABLE)
    table, *others = tables
    for other in others:
        if other.columns != table.columns:
            raise FileRejectedError(
                RejectionRule.UNREADABLE, "ses feuilles n’ont pas les mêmes colonnes : importez-les une à une"
            )
        table.lines += other.lines
        table.totals += other.totals
    check_granularity(table)
    return table
