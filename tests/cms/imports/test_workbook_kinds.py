"""Tests of OpenDocument workbooks, of workbooks with a Power Query, and of the choice of a worksheet."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from openpyxl import Workbook

from cms.core.errors import BusinessRuleError
from cms.imports.file_validation import check_file
from cms.imports.uploads import choose_sheet
from cms.imports.workbooks import read_worksheet
from tests.cms.imports.helpers import upload, xlsx_bytes

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]


def add_parts(content, parts):
    file = BytesIO(content)
    with ZipFile(file, "a") as archive:
        for name, part in parts.items():
            archive.writestr(name, part)
    return file.getvalue()


def ods_bytes(rows, styles=""):
    table = f'<table:table table:name="Liste">{rows}</table:table>'
    parts = {
        "mimetype": "application/vnd.oasis.opendocument.spreadsheet",
        "META-INF/manifest.xml": "<manifest:manifest/>",
        "content.xml": f"<office:document-content>{styles}{table}</office:document-content>",
    }
    return add_parts(b"", parts)


def cell(text, attributes=""):
    content = f"<text:p>{text}</text:p>"
    return f'<table:table-cell office:value-type="string" {attributes}>{content}</table:table-cell>'


def row(*cells, attributes=""):
    return f"<table:table-row {attributes}>{''.join(cells)}</table:table-row>"


def test_opendocument_is_read_with_merged_cells_and_without_hidden_rows():
    content = ods_bytes(
        row(cell("Raison sociale"), cell("Commune"))
        + row(cell("Clinique A"), cell("Albi", 'table:number-rows-spanned="2"'))
        + row(cell("Clinique B"), "<table:covered-table-cell/>")
        + row(cell("Clinique C"), cell("Dax"), attributes='table:visibility="filter"')
        + row(
            '<table:table-cell table:number-columns-repeated="1024"/>',
            attributes='table:number-rows-repeated="1048572"',
        )
    )
    batch = upload("organisations", content, name="liste.ods")
    assert [list(staged.raw.values()) for staged in batch.rows.all()] == [
        ["Clinique A", "Albi"],
        ["Clinique B", "Albi"],
    ]
    assert "ligne 4" in batch.notes[0]
    with pytest.raises(BusinessRuleError, match="Seuls les fichiers"):
        check_file("liste.ods", content)


def test_opendocument_warns_about_the_same_formats_as_excel():
    styles = "".join(
        f'<style:style style:name="{name}"><style:text-properties {properties}/></style:style>'
        for name, properties in (
            ("struck", 'style:text-line-through-style="solid"'),
            ("raised", 'style:text-position="super 58%"'),
            ("plain", 'style:text-line-through-style="none" style:text-position="0% 100%"'),
        )
    )
    raised = '<text:span text:style-name="raised">{}</text:span>'.format
    rows = (
        '<table:table-column/><table:table-column table:default-cell-style-name="struck"/>'
        + row(cell(f"1{raised('er')}"), cell("Titre", 'table:style-name="plain"'))
        + row(cell(f"10{raised('9')}"), cell("Annulé"))
    )
    notes = []
    read_worksheet(ods_bytes(rows, styles), notes)
    assert notes[0].endswith("A2 et B2.")


@pytest.mark.parametrize(
    "content",
    [
        b"not an archive",
        xlsx_bytes([["A"]]),
        ods_bytes(
            row(
                cell("x", 'table:number-columns-repeated="9999"'),
                attributes='table:number-rows-repeated="999999"',
            )
        ),
    ],
    ids=["text", "excel", "billions of cells"],
)
def test_invalid_opendocument_is_rejected(content):
    with pytest.raises(BusinessRuleError, match="Ce classeur .ods est endommagé"):
        upload("organisations", content, name="liste.ods")


def test_workbook_with_power_query_is_read():
    query = {"customXml/item1.xml": "<DataMashup>AAAA</DataMashup>".encode("utf-16")}
    content = add_parts(xlsx_bytes([["Raison sociale", "Commune"], ["Clinique A", "Albi"]]), query)
    assert upload("organisations", content, name="liste.xlsx").rows.get().state == "new"


@pytest.mark.parametrize("first_headings", [["Raison sociale", "Commune"], ["Total", "Total"]])
def test_another_worksheet_can_be_chosen_even_if_first_is_unreadable(first_headings):
    workbook = Workbook()
    file = BytesIO()
    for sheet, headings in (
        (workbook.active, first_headings),
        (workbook.create_sheet("2026"), ["Nom", "Ville"]),
    ):
        sheet.append(headings)
        sheet.append([f"Clinique {sheet.title}", "Albi"])
    workbook.save(file)
    batch = upload("organisations", file.getvalue(), name="liste.xlsx")
    with pytest.raises(BusinessRuleError, match="Cette feuille ne peut pas être choisie"):
        choose_sheet(batch=batch, name="2027")
    assert choose_sheet(batch=batch, name="2026").rows.get().title == "Clinique 2026"
