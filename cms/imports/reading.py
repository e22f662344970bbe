"""Parsing of a validated CSV file or workbook into a table of texts: its headings and the lines below."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from math import inf

from cms.core.errors import BusinessRuleError
from cms.imports.bounded_reading import IMPORT_LIMITS, ResourceLimits, read_with_limits
from cms.imports.cell_texts import cell_to_text, expand_ditto_marks
from cms.imports.csv_files import iter_csv_rows
from cms.imports.file_validation import (
    MAX_CELL_LENGTH,
    MAX_COLUMNS,
    MAX_EXTRA_CELLS,
    MAX_GRID_CELLS,
    MAX_ROWS,
    MAX_SMALL_FILE_TEXT_LENGTH,
    MAX_TABLE_TEXT_LENGTH,
    too_many_columns_error,
    too_many_rows_error,
    too_much_text_error,
)
from cms.imports.printed_tables import get_first_table_lines, is_heading_row
from cms.imports.workbooks import iter_all_worksheet_rows, list_tables, read_worksheet

#: The heading row is searched for in this many non-empty lines at the top of the file.
MAX_HEADING_SEARCH_LINES = 6
#: The separator of a report is guessed from that many lines, so as to reach the table below its summary.
MAX_SUMMARY_LINES = 12


@dataclass(frozen=True)
class FileLine:
    """One line of the file. `number` is its row number in a spreadsheet, and `cells` is heading → text."""

    number: int
    cells: dict[str, str]
    extra_cell_count: int = 0  # The number of non-empty cells after the last heading.


@dataclass
class ParsedTable:
    """A parsed table. `notes` are French sentences about the parts of the file that were skipped."""

    headings: list[str]
    lines: list[FileLine]
    notes: list[str]
    sheet_name: str = ""


def detect_file_kind(content: bytes) -> str:
    """Return "xlsx" for a validated workbook of either kind, which is a zip archive, and otherwise "csv"."""
    return "xlsx" if content.startswith(b"PK") else "csv"


def repeats_long_texts(content: bytes) -> bool:
    """Return whether a small CSV file exceeds MAX_SMALL_FILE_TEXT_LENGTH once each « idem » is expanded."""
    length = 0
    with suppress(BusinessRuleError):  # The analysis reports the error later.
        for row in expand_ditto_marks(iter_csv_rows(content)):
            length += sum(map(len, row))
    return length > MAX_SMALL_FILE_TEXT_LENGTH


def read_table(
    kind: str,
    content: bytes,
    names: Collection[str] = frozenset(),
    *,
    limits: ResourceLimits = IMPORT_LIMITS,
    max_lines: float = inf,
    max_text: int = MAX_TABLE_TEXT_LENGTH,
    sheet_name: str = "",
) -> ParsedTable:
    """Parse a validated file in a resource-limited child process.

    The heading row is the first of the top lines that contains several of the expected headings, or else the
    first that has several non-empty cells.

    Args:
        kind: "csv" or "xlsx".
        names: The expected headings, normalised (see columns.index_columns_by_heading).
        max_lines: The number of non-empty lines beyond which the file is rejected.
        max_text: The number of characters beyond which the file is rejected.
        sheet_name: The worksheet to read. By default, it is the first that holds a table.

    Raises:
        BusinessRuleError: No table can be read. The message gives the line number when there is one.
    """
    return read_with_limits(
        limits, lambda: _parse_table(kind, content, names, max_lines, max_text, sheet_name)
    )


def read_sheet_names(content: bytes) -> list[str]:
    """Return the names of the worksheets of a validated file that can be imported. A CSV file has none."""
    if detect_file_kind(content) == "csv":
        return []
    return read_with_limits(IMPORT_LIMITS, lambda: list_tables(content))


@dataclass(frozen=True)
class FileRows:
    """All the rows of a file."""

    #: The (line number, texts of the cells) of each row that is not empty.
    rows: list[tuple[int, list[str]]]
    #: French sentences that say what was left out of a workbook.
    notes: list[str]


def read_rows(kind: str, content: bytes, *, limits: ResourceLimits, max_text: int) -> FileRows:
    """Read all the rows of a checked file that holds several tables, or a summary above its table.

    Args:
        limits: The memory and time that reading may take.
        max_text: The number of characters beyond which the file is refused.

    Raises:
        BusinessRuleError: The file cannot be read.
    """

    def read() -> FileRows:
        notes: list[str] = []
        if kind == "csv":
            rows = iter_csv_rows(content, MAX_SUMMARY_LINES)
        else:
            rows = read_worksheet(content, notes).rows
        return FileRows(list(_iter_non_empty_lines(rows, inf, max_text)), notes)

    return read_with_limits(limits, read)


def has_row(content: bytes, is_wanted: Callable[[list[str]], object]) -> bool:
    """Return whether any row of a validated file satisfies a predicate on the texts of its cells.

    This includes the rows that an import skips: titles, a second table, other worksheets.

    Raises:
        BusinessRuleError: The file cannot be read.
    """
    rows = iter_csv_rows if detect_file_kind(content) == "csv" else iter_all_worksheet_rows
    return read_with_limits(
        IMPORT_LIMITS, lambda: any(is_wanted([*map(cell_to_text, row)]) for row in rows(content))
    )


def _parse_table(
    kind: str, content: bytes, names: Collection[str], max_lines: float, max_text: int, sheet_name: str
) -> ParsedTable:
    notes: list[str] = []
    if kind == "csv":
        sheet_name = ""
        rows = expand_ditto_marks(iter_csv_rows(content))
    else:
        worksheet = read_worksheet(content, notes, sheet_name)
        sheet_name = worksheet.name
        rows = worksheet.rows
    lines = list(_iter_non_empty_lines(rows, max_lines, max_text))
    if not lines:
        raise BusinessRuleError(" ".join(["Ce fichier est vide.", *notes]))
    heading_index = _find_heading_index(lines, names)
    heading_number, heading_cells = lines[heading_index]
    if heading_index:
        notes.append(
            f"Le tableau commence à la ligne {heading_number} : les lignes précédentes sont ignorées."
        )
    headings = _clean_headings(heading_cells)
    # The headings are stored again with every row, so they count towards the limits.
    if (
        len(lines) * sum(map(len, headings)) > MAX_TABLE_TEXT_LENGTH
        or len(lines) * len(headings) > MAX_GRID_CELLS
    ):
        raise too_much_text_error()
    table_lines = get_first_table_lines(lines[heading_index + 1 :], heading_cells, names, notes)
    data_lines = [_build_line(number, cells, headings) for number, cells in table_lines]
    if not data_lines:
        raise BusinessRuleError(
            " ".join(["Ce fichier ne contient que des titres de colonnes : aucune ligne à importer.", *notes])
        )
    return ParsedTable(headings, data_lines, notes, sheet_name)


def _iter_non_empty_lines(
    rows: Iterable[list], max_lines: float, max_text: int
) -> Iterator[tuple[int, list[str]]]:
    """Yield (line number, texts) for each non-empty row.

    Characters are counted while reading, because a few kilobytes can repeat one long text in thousands of
    merged cells.
    """
    length = line_count = 0
    for number, row in enumerate(rows, start=1):
        length += sum(len(value) for value in row if type(value) is str)  # Count before cleaning.
        if length > max_text or line_count >= max_lines:
            raise too_much_text_error()
        cells = _row_to_texts(row, number)
        if any(cells):
            line_count += 1
            yield number, cells


def _row_to_texts(row: list, number: int) -> list[str]:
    if number > MAX_ROWS + 1:
        raise too_many_rows_error(number - 1)
    cells = [cell_to_text(value) for value in row]
    if max(map(len, cells), default=0) > MAX_CELL_LENGTH:
        raise BusinessRuleError(f"Ligne {number} : une cellule dépasse {MAX_CELL_LENGTH} caractères.")
    return cells


def _find_heading_index(lines: list[tuple[int, list[str]]], names: Collection[str]) -> int:
    """Return the index of the heading row, which may follow title rows. It is 0 for a one-column table."""
    candidates = []
    for index, (_, cells) in enumerate(lines[:MAX_HEADING_SEARCH_LINES]):
        filled = [cell for cell in cells if cell]
        if len(filled) > 1:
            if is_heading_row(cells, names):
                return index
            candidates.append(index)
    return candidates[0] if candidates else 0


def _clean_headings(cells: list[str]) -> list[str]:
    while cells and not cells[-1]:
        cells.pop()
    if len(cells) > MAX_COLUMNS:
        raise too_many_columns_error(len(cells))
    headings = [cell or f"colonne {index}" for index, cell in enumerate(cells, start=1)]
    seen: dict[str, str] = {}
    for heading in headings:
        if seen.setdefault(heading.casefold(), heading) is not heading or headings.count(heading) > 1:
            raise BusinessRuleError(f"La colonne « {heading} » apparaît deux fois : gardez-en une.")
    return headings


def _build_line(number: int, cells: list[str], headings: list[str]) -> FileLine:
    cells_by_heading = dict(zip(headings, cells, strict=False))
    for heading in headings[len(cells) :]:
        cells_by_heading[heading] = ""
    extra_cells = cells[len(headings) :]
    extra_columns = [*extra_cells[:MAX_EXTRA_CELLS], ";".join(filter(None, extra_cells[MAX_EXTRA_CELLS:]))]
    for index, cell in enumerate(extra_columns, start=len(headings) + 1):
        if cell:
            cells_by_heading[f"colonne {index}"] = cell
    return FileLine(number, cells_by_heading, sum(1 for cell in extra_cells if cell))
