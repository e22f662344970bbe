"""An import warns about the cells whose formatting carries a meaning."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from openpyxl import Workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.styles import Font

from cms.imports.workbooks import read_worksheet

pytestmark = pytest.mark.usefixtures("unbounded_reader")


def make_workbook() -> bytes:
    workbook = Workbook()
    superscript = InlineFont(vertAlign="superscript")
    workbook.active.append(["Titre", "Programme"])
    workbook.active.append(
        [CellRichText("1", TextBlock(superscript, "er")), CellRichText("10", TextBlock(superscript, "9"))]
    )
    workbook.active.append(["Annulé", "m"])
    workbook.active["A1"].font = Font(bold=True, strike=False, vertAlign="baseline")
    workbook.active["A3"].font = workbook.active["C3"].font = Font(strike=True)
    workbook.active["B3"].font = Font(name="Symbol")
    workbook.save(file := BytesIO())
    return file.getvalue()


def read_notes(content: bytes) -> list[str]:
    notes = []
    read_worksheet(content, notes)
    return notes


def test_warning_lists_strikethrough_superscript_and_symbol_cells():
    (note,) = read_notes(make_workbook())
    assert note.endswith("Vérifiez dans le classeur : B2, A3 et B3.")


def test_warning_lists_cell_with_superscript_in_shared_string():
    superscript_runs = '<r><t>10</t></r><r><rPr><vertAlign val="superscript"/></rPr><t>9</t></r>'
    row = '<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" t="s"><v>1</v></c></row>'
    with ZipFile(BytesIO(make_workbook())) as source, ZipFile(file := BytesIO(), "w") as copy:
        parts = {name: source.read(name) for name in source.namelist()} | {
            "xl/sharedStrings.xml": f"<sst><si><t>PNN</t></si><si>{superscript_runs}</si></sst>",
            "xl/worksheets/sheet1.xml": f"<worksheet><sheetData>{row}</sheetData></worksheet>",
        }
        for name, xml in parts.items():
            copy.writestr(name, xml)
    (note,) = read_notes(file.getvalue())
    assert note.endswith(" : B1.")
