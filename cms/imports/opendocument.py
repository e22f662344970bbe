"""OpenDocument workbooks (.ods): what the cell reader does not report about them.

One element can declare a billion repeated cells, so these files are only opened under resource limits
(bounded_reading.py), and only staff may send them.
"""

from dataclasses import dataclass, field
from io import BytesIO
from zipfile import ZipFile

from python_calamine import CalamineWorkbook

from cms.imports.workbook_size import WorkbookExtent, local_name, parse_xml_part, read_part

READ_PARTS = ("mimetype", "META-INF/manifest.xml", "content.xml")


@dataclass
class SheetLayout:
    """The layout of a worksheet.

    Attributes:
        hidden_rows, hidden_columns: Their numbers, counted from 1.
        merged_ranges: The (row, column) of the first and last cells of each range, counted from 0.
    """

    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: set[int] = field(default_factory=set)
    merged_ranges: list[tuple[tuple[int, int], tuple[int, int]]] = field(default_factory=list)


def is_opendocument(content: bytes) -> bool:
    """Return whether a zip archive has the parts of an OpenDocument file, and is not an Excel workbook."""
    with ZipFile(BytesIO(content)) as archive:
        names = set(archive.namelist())
    return names.issuperset(READ_PARTS) and "xl/workbook.xml" not in names


def open_opendocument(content: bytes) -> CalamineWorkbook:
    """Open a copy of a workbook that has only the parts needed to read its cells."""
    file = BytesIO()
    with ZipFile(BytesIO(content)) as archive, ZipFile(file, "w") as copy:
        for name in READ_PARTS:
            copy.writestr(name, read_part(archive, archive.getinfo(name)))
    file.seek(0)
    return CalamineWorkbook.from_filelike(file)


def measure_opendocument(content: bytes) -> WorkbookExtent:
    """Return the combined extent of the worksheets of a workbook. Raise ValueError if its XML is unsafe."""
    with ZipFile(BytesIO(content)) as archive:
        for name in READ_PARTS[1:]:
            parse_xml_part(read_part(archive, archive.getinfo(name)), lambda name, attributes: None)
    workbook = open_opendocument(content)
    extent = WorkbookExtent()
    for name in workbook.sheet_names:
        worksheet = workbook.get_sheet_by_name(name, load_merged_cells=False)
        if worksheet.end:
            rows, columns = (position + 1 for position in worksheet.end)
            longest = max(len(str(cell)) for row in worksheet.iter_rows() for cell in row)
            extent = extent.combined_with(WorkbookExtent(rows, columns, rows * columns, longest))
    return extent


def read_opendocument_layout(content: bytes, sheet_name: str, last_cell: tuple[int, int]) -> SheetLayout:
    """Return the layout of a worksheet, as far as the (row, column) of its last cell, counted from 0."""
    layout = SheetLayout()
    row_count = last_cell[0] + 1
    column_count = last_cell[1] + 1
    is_wanted = False
    row = column = declared_columns = 0

    def note(name: str, prefixed: dict[str, str]) -> None:
        nonlocal is_wanted, row, column, declared_columns
        name = local_name(name)
        attributes = {local_name(key): value for key, value in prefixed.items()}
        if name == "table":
            is_wanted = attributes.get("name") == sheet_name
        if not is_wanted:
            return
        is_hidden = attributes.get("visibility") in ("collapse", "filter")
        count = int(attributes.get("number-rows-repeated") or attributes.get("number-columns-repeated") or 1)
        if name == "table-column":
            first = declared_columns + 1
            declared_columns += count
            if is_hidden:
                layout.hidden_columns.update(range(first, min(declared_columns, column_count) + 1))
        elif name == "table-row":
            first = row + 1
            row += count
            column = 0
            if is_hidden:
                layout.hidden_rows.update(range(first, min(row, row_count) + 1))
        elif name in ("table-cell", "covered-table-cell"):
            if height := int(attributes.get("number-rows-spanned", 0)):
                layout.merged_ranges.append(((row - 1, column), (row + height - 2, column)))
            column += count

    with ZipFile(BytesIO(content)) as archive:
        parse_xml_part(read_part(archive, archive.getinfo("content.xml")), note)
    return layout
