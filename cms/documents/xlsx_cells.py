"""Creation of Excel cells in which text is never run as a formula."""

import datetime
import re
from decimal import Decimal

from openpyxl.cell import Cell, WriteOnlyCell
from openpyxl.worksheet._write_only import WriteOnlyWorksheet

from cms.documents.cell_text import format_cell, to_site_timezone

#: The characters that XML forbids (XML 1.0, section 2.2).
INVALID_XML_CHARACTER_PATTERN = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")


def make_cell(worksheet: WriteOnlyWorksheet, value: object) -> Cell:
    """Return a date, number or text cell for a write-only worksheet."""
    if isinstance(value, datetime.datetime):
        return _make_date_cell(worksheet, to_site_timezone(value).replace(tzinfo=None), "DD/MM/YYYY HH:MM")
    if isinstance(value, datetime.date):
        return _make_date_cell(worksheet, value, "DD/MM/YYYY")
    if isinstance(value, (int, float, Decimal)) and not isinstance(value, bool):
        return WriteOnlyCell(worksheet, value)
    cell = WriteOnlyCell(worksheet, INVALID_XML_CHARACTER_PATTERN.sub("", format_cell(value)) or None)
    if cell.value is not None:
        cell.data_type = "s"  # Otherwise openpyxl treats a leading "=" as a formula.
    return cell


def _make_date_cell(worksheet: WriteOnlyWorksheet, value: datetime.date, number_format: str) -> Cell:
    cell = WriteOnlyCell(worksheet, value)
    cell.number_format = number_format
    return cell
