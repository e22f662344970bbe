"""CSV and Excel exports that open correctly in French Excel and are safe from formula injection.

In CSV, text that a spreadsheet would run as a formula is prefixed with an apostrophe (ASVS 5.0, 1.2.10),
which `unescape_formula()` removes on import. In XLSX it is enough to type the cell as text, so the value is
unchanged.
"""

import csv
import io
import re
from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal
from typing import cast

from django.http import HttpResponse, StreamingHttpResponse
from django.utils.http import content_disposition_header

from cms.documents.cell_text import format_cell
from cms.security.export_counts import count_exported

# A formula starts with one of four signs, their full-width forms (which Excel converts), or a control
# character that pushes it into the next cell. Leading spaces, apostrophes and invisible marks do not make it
# safe.
FORMULA_START_PATTERN = re.compile(r"[\s'\u00a0\u200b\u2060\ufeff]*[=+\-@\t\r\n\x00＝＋－＠]|[\t\r\n\x00]")

XLSX_CONTENT_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
CSV_CONTENT_TYPE = "text/csv; charset=utf-8"


def escape_formula(text: str) -> str:
    """Put an apostrophe before a text that a spreadsheet would run as a formula."""
    return f"'{text}" if FORMULA_START_PATTERN.match(text) else text


def unescape_formula(text: str) -> str:
    """Undo escape_formula()."""
    return text[1:] if text.startswith("'") and FORMULA_START_PATTERN.match(text[1:]) else text


def iter_csv_lines(headings: Sequence[str], rows: Iterable[Iterable]) -> Iterator[bytes]:
    """Return the lines of a semicolon-separated UTF-8 file with a BOM, counting rows for the security log."""
    return encode_csv_lines(headings, count_exported(headings, rows))


def encode_csv_lines(headings: Sequence[str], rows: Iterable[Iterable]) -> Iterator[bytes]:
    """Return the same lines as `iter_csv_lines()`, for a file that nobody is downloading."""
    buffer = io.StringIO()
    writer = csv.writer(buffer, delimiter=";", lineterminator="\r\n")
    yield b"\xef\xbb\xbf"
    for row in _with_headings(headings, rows):
        writer.writerow([_format_csv_cell(value) for value in row])
        yield buffer.getvalue().encode()
        buffer.seek(0)
        buffer.truncate()


def _with_headings(headings: Sequence[str], rows: Iterable[Iterable]) -> Iterator[Iterable]:
    yield headings
    yield from rows


def _format_csv_cell(value: object) -> str:
    if isinstance(value, (int, float, Decimal)) and not isinstance(value, bool):
        return format_cell(value)
    return escape_formula(format_cell(value))


def write_csv(headings: Sequence[str], rows: Iterable[Iterable]) -> bytes:
    """Return a whole CSV file. Use `iter_csv_lines()` to stream it instead."""
    return b"".join(iter_csv_lines(headings, rows))


def write_tab_separated(headings: Sequence[str], rows: Iterable[Iterable]) -> bytes:
    """Return a UTF-8 text file without quotes or a BOM. The cells must contain no tab and no line break."""
    lines = _with_headings(headings, count_exported(headings, rows))
    return "".join("\t".join(map(_format_csv_cell, line)) + "\r\n" for line in lines).encode()


def write_xlsx(headings: Sequence[str], rows: Iterable[Iterable], *, title: str = "Feuille 1") -> bytes:
    """Return an Excel workbook with a bold, frozen header row. Text, numbers and dates keep their types."""
    from openpyxl import Workbook
    from openpyxl.styles import Font

    from cms.documents.xlsx_cells import make_cell

    workbook = Workbook(write_only=True)
    worksheet = workbook.create_sheet(title=title)
    worksheet.freeze_panes = "A2"
    bold = Font(bold=True)
    for number, row in enumerate(_with_headings(headings, count_exported(headings, rows))):
        cells = [make_cell(worksheet, value) for value in row]
        if number == 0:
            for cell in cells:
                cell.font = bold
        worksheet.append(cells)
    output = io.BytesIO()
    workbook.save(output)
    return output.getvalue()


def attachment_header(filename: str) -> str:
    """Return the Content-Disposition header of a download. The file name may contain accents."""
    return cast(str, content_disposition_header(as_attachment=True, filename=filename))


def spreadsheet_response(
    file_format: str,
    name: str,
    headings: Sequence[str],
    rows: Iterable[Iterable],
    *,
    in_memory: bool = False,
    title: str = "Feuille 1",
) -> HttpResponse | StreamingHttpResponse:
    """Return a response that downloads rows as a spreadsheet.

    Args:
        file_format: "csv" or "xlsx".
        name: The file name without its extension.
        in_memory: Build a CSV file in memory instead of streaming it.
        title: The name of the Excel worksheet.
    """
    response: HttpResponse | StreamingHttpResponse
    if file_format == "csv" and in_memory:
        response = HttpResponse(write_csv(headings, rows), content_type=CSV_CONTENT_TYPE)
    elif file_format == "csv":
        response = StreamingHttpResponse(iter_csv_lines(headings, rows), content_type=CSV_CONTENT_TYPE)
    else:
        response = HttpResponse(write_xlsx(headings, rows, title=title), content_type=XLSX_CONTENT_TYPE)
    response.headers["Content-Disposition"] = attachment_header(f"{name}.{file_format}")
    return response
