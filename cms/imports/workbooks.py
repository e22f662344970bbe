"""A reader for one table of a workbook, which skips hidden worksheets, rows and columns."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from io import BytesIO
from zipfile import BadZipFile, ZipFile

from python_calamine import CalamineError, CalamineSheet, CalamineWorkbook, SheetTypeEnum, SheetVisibleEnum

from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from cms.core.rich_text import BASELINE_SUPERSCRIPT_PATTERN
from cms.imports.cell_texts import expand_ditto_marks
from cms.imports.file_validation import MAX_COLUMNS, MAX_GRID_CELLS, too_many_columns_error
from cms.imports.hidden_cells import (
    MAX_LISTED_POSITIONS,
    describe_hidden_cells,
    find_hidden_rows_and_columns,
    read_sheet_xml,
)
from cms.imports.opendocument import SheetLayout, is_opendocument, open_opendocument, read_opendocument_layout
from cms.imports.opendocument_formats import SYMBOL_FONT_PATTERN, find_formatted_cells
from cms.imports.spreadsheets import HELP_SHEET_NAME
from cms.imports.workbook_size import keep_only_xml_parts, local_name, parse_xml_part

#: The limit on visible worksheets, which are all opened to find the table. MAX_GRID_CELLS applies to their
#: total size.
MAX_WORKSHEETS = 60
PARSE_ERRORS = (CalamineError, BadZipFile, ValueError, LookupError, OSError, EOFError)
DAMAGED_WORKBOOK_MESSAGE = "Ce classeur est endommagé ou incomplet : enregistrez-le à nouveau."


@dataclass(frozen=True)
class WorksheetRows:
    """The name of a worksheet, and its rows, which can be read once."""

    name: str
    rows: Iterator[list]


def read_worksheet(content: bytes, notes: list[str], name: str = "") -> WorksheetRows:
    """Return the name and the rows of a worksheet, by default the first table. A hidden row is empty.

    Args:
        notes: Receives a sentence for each part of the workbook that is not read.

    Raises:
        BusinessRuleError: The workbook cannot be read.
    """
    try:
        workbook = _open_workbook(content)
        names = _find_tables(workbook)
        # The library does not read the merged cells of an OpenDocument file.
        worksheet = workbook.get_sheet_by_name(
            name or names[0], load_merged_cells=not is_opendocument(content)
        )
        if others := [f"« {other} »" for other in names if other != worksheet.name]:
            notes.append(
                f"Seule la feuille « {worksheet.name} » est lue. À importer séparément : "
                f"{format_list(others)}."
            )
        if worksheet.total_width > MAX_COLUMNS:
            raise too_many_columns_error(worksheet.total_width)
        if is_opendocument(content):
            notes += _describe_formatted_cells(find_formatted_cells(content, worksheet.name))
            layout = read_opendocument_layout(content, worksheet.name, worksheet.end or (0, 0))
        else:
            index = workbook.sheet_names.index(worksheet.name)
            notes += _describe_formatted_cells(_find_formatted_excel_cells(content, index))
            hidden = find_hidden_rows_and_columns(content, index)
            layout = SheetLayout(hidden.rows, hidden.columns, worksheet.merged_cell_ranges or [])
        return WorksheetRows(worksheet.name, _iter_visible_cells(worksheet, layout, notes))
    except PARSE_ERRORS:
        raise BusinessRuleError(DAMAGED_WORKBOOK_MESSAGE) from None


def list_tables(content: bytes) -> list[str]:
    """Return the names of the worksheets that can be imported. Raise BusinessRuleError if it is damaged."""
    try:
        return _find_tables(_open_workbook(content))
    except PARSE_ERRORS:
        raise BusinessRuleError(DAMAGED_WORKBOOK_MESSAGE) from None


def _open_workbook(content: bytes) -> CalamineWorkbook:
    if is_opendocument(content):
        return open_opendocument(content)
    return CalamineWorkbook.from_filelike(keep_only_xml_parts(content))


def iter_all_worksheet_rows(content: bytes) -> Iterator[list]:
    """Yield the rows of all worksheets, hidden or not. Raise BusinessRuleError if the file is damaged."""
    try:
        workbook = _open_workbook(content)
        for index in range(len(workbook.sheet_names)):
            yield from workbook.get_sheet_by_index(index, load_merged_cells=False).iter_rows()
    except PARSE_ERRORS:
        raise BusinessRuleError(DAMAGED_WORKBOOK_MESSAGE) from None


def read_tables(content: bytes) -> list[WorksheetRows]:
    """Return the worksheets of `list_tables()` as stored: with their hidden rows, and no cell repeated."""
    try:
        workbook = _open_workbook(content)
        worksheets = (
            workbook.get_sheet_by_name(name, load_merged_cells=False) for name in _find_tables(workbook)
        )
        return [WorksheetRows(worksheet.name, _iter_rows(worksheet)) for worksheet in worksheets]
    except PARSE_ERRORS:
        raise BusinessRuleError(DAMAGED_WORKBOOK_MESSAGE) from None


def _find_tables(workbook: CalamineWorkbook) -> list[str]:
    """Return the names of the visible worksheets that have several rows and columns, or else of the first."""
    visible = [
        index
        for index, worksheet in enumerate(workbook.sheets_metadata)
        if worksheet.typ == SheetTypeEnum.WorkSheet and worksheet.visible == SheetVisibleEnum.Visible
    ]
    if not visible:
        raise BusinessRuleError("Ce classeur n’a pas de feuille visible.")
    tables = []
    cell_count = 0
    for index in visible:
        # Load one at a time, as each may be very large.
        worksheet = workbook.get_sheet_by_index(index, load_merged_cells=False)
        cell_count += worksheet.height * worksheet.width
        if len(visible) > MAX_WORKSHEETS or cell_count > MAX_GRID_CELLS:
            raise BusinessRuleError(
                "Ce classeur a trop de feuilles, ou des feuilles trop grandes : copiez la feuille à "
                "importer dans un nouveau classeur."
            )
        if min(worksheet.height, worksheet.width) > 1 and worksheet.name != HELP_SHEET_NAME:
            tables.append(worksheet.name)
    return tables or [workbook.sheet_names[visible[0]]]


def _iter_visible_cells(worksheet: CalamineSheet, layout: SheetLayout, notes: list[str]) -> Iterator[list]:
    skipped_rows = []
    width = 0
    hidden_columns = layout.hidden_columns
    for number, row in enumerate(expand_ditto_marks(_expand_merged_cells(worksheet, layout)), start=1):
        width = len(row)
        if number in layout.hidden_rows:
            if any(row):
                skipped_rows.append(number)
            yield []
        elif hidden_columns:
            yield [cell for column, cell in enumerate(row, start=1) if column not in hidden_columns]
        else:
            yield row
    notes += describe_hidden_cells(skipped_rows, [column for column in hidden_columns if column <= width])


def _iter_rows(worksheet: CalamineSheet) -> Iterator[list]:
    try:
        yield from worksheet.iter_rows()
    except PARSE_ERRORS:
        raise BusinessRuleError(DAMAGED_WORKBOOK_MESSAGE) from None


def _expand_merged_cells(worksheet: CalamineSheet, layout: SheetLayout) -> Iterator[list]:
    """Yield the rows of a worksheet, repeating the value of a vertically merged cell in each of its rows."""
    merges_by_top_row: dict[int, list[tuple[int, int]]] = {}
    for (top, column), (bottom, _) in layout.merged_ranges:
        if bottom > top:
            merges_by_top_row.setdefault(top, []).append((column, bottom))
    open_merges: dict[int, tuple[int, object]] = {}
    for number, row in enumerate(_iter_rows(worksheet)):
        for column, (bottom, value) in open_merges.items():
            if number <= bottom:
                row[column] = value
        for column, bottom in merges_by_top_row.get(number, ()):
            if column < len(row):
                open_merges[column] = bottom, row[column]
        yield row


# The code below finds cells whose formatting changes their meaning, because the reader returns plain text.

#: An XML part that contains none of these words does not need to be parsed.
FORMATTING_WORDS_PATTERN = re.compile(rb"strike|vertAlign|Symbol|dings")


def _find_formatted_excel_cells(content: bytes, sheet_index: int) -> list[str]:
    """Return the names of the cells that have struck-out text, a superscript, a subscript or a symbol font.

    Args:
        content: An XLSX file whose size was checked.
        sheet_index: The position of the worksheet in the workbook, from 0.
    """
    reader = _FormatReader()
    with ZipFile(BytesIO(content)) as archive:
        for name in {"xl/styles.xml", "xl/sharedStrings.xml"} & set(archive.namelist()):
            xml = archive.read(name)
            if FORMATTING_WORDS_PATTERN.search(xml):
                reader.read(xml)
    worksheet = read_sheet_xml(content, sheet_index)
    if any(reader.styles) or any(reader.strings) or FORMATTING_WORDS_PATTERN.search(worksheet):
        reader.read(worksheet)
    return reader.cells


def _describe_formatted_cells(names: list[str]) -> list[str]:
    if not names:
        return []
    cells = names[:MAX_LISTED_POSITIONS]
    if len(names) > MAX_LISTED_POSITIONS:
        cells.append(f"{len(names) - MAX_LISTED_POSITIONS} de plus")
    return [
        "Le texte barré, les exposants, les indices et les polices de symboles sont importés comme du texte "
        f"ordinaire (10⁹ devient 109). Vérifiez dans le classeur : {format_list(cells)}."
    ]


def _is_meaningful(name: str, value: str | None) -> bool:
    """Tell whether a property of a font changes how its text is understood."""
    if name == "strike":
        return value not in ("0", "false")
    if name == "vertAlign":
        return value != "baseline"
    return name in ("name", "rFont") and bool(SYMBOL_FONT_PATTERN.fullmatch(value or ""))


class _FormatReader:
    """Reads the styles and the shared strings of a workbook, then one of its worksheets."""

    def __init__(self) -> None:
        #: For each font, cell style and shared string, in order: whether it is formatted.
        self.fonts: list[bool] = []
        self.styles: list[bool] = []
        self.strings: list[bool] = []
        self.cells: list[str] = []
        self._path: list[str] = []
        self._cell: dict[str, str] = {}
        self._properties: set[str] = set()
        self._text = ""
        self._has_formatted_run = False

    def read(self, xml: bytes) -> None:
        parse_xml_part(xml, self._start, self._end, self._add_text)

    def _start(self, name: str, attributes: dict[str, str]) -> None:
        name = local_name(name)
        if name in ("font", "r", "si", "c"):
            self._properties = set()
            self._text = ""
        if name in ("si", "c"):
            self._cell = attributes
            self._has_formatted_run = False
        elif name == "xf" and self._path[-1:] == ["cellXfs"]:
            self.styles.append(_is_flagged(self.fonts, attributes.get("fontId", "")))
        elif _is_meaningful(name, attributes.get("val")):
            self._properties.add(name)
        self._path.append(name)

    def _add_text(self, text: str) -> None:
        self._text += text

    def _end(self, _: str) -> None:
        name = self._path.pop()
        text = self._text.strip()
        if name == "font" and self._path[-1:] == ["fonts"]:
            self.fonts.append(bool(self._properties))
        elif name == "r" and self._properties and text:
            is_only_raised = self._properties == {"vertAlign"}
            is_ordinal = is_only_raised and bool(BASELINE_SUPERSCRIPT_PATTERN.fullmatch(text))
            if not is_ordinal:
                self._has_formatted_run = True
        elif name == "si":
            self.strings.append(self._has_formatted_run)
        elif name == "c":
            has_formatted_string = self._cell.get("t") == "s" and _is_flagged(self.strings, text)
            has_formatted_style = bool(text) and _is_flagged(self.styles, self._cell.get("s", ""))
            if self._has_formatted_run or has_formatted_string or has_formatted_style:
                self.cells.append(self._cell.get("r", "une cellule"))


def _is_flagged(flags: list[bool], index: str) -> bool:
    return index.isdecimal() and int(index) < len(flags) and flags[int(index)]
