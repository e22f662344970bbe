"""Tiny files cannot exhaust the site's time, memory or disk."""

import re
import zipfile
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from openpyxl import Workbook
from wagtail.contrib.redirects.models import Redirect

from cms.core.errors import BusinessRuleError
from cms.imports.file_validation import check_file
from cms.imports.reading import read_table
from tests.cms.imports.corpus import replace_archive_parts, workbook_bytes
from tests.cms.imports.helpers import csv_bytes, upload, xlsx_bytes
from training.registration.connection_log import read_log

FIRST = "xl/worksheets/sheet1.xml"
PEOPLE = [["Nom", "Prénom"], ["Martin", "Anne"]]


def workbook_holding(xml, rows=PEOPLE):
    """Return a workbook with `xml` inserted before the cells of its worksheet."""
    content = xlsx_bytes(rows)
    worksheet_xml = zipfile.ZipFile(BytesIO(content)).read(FIRST)
    return replace_archive_parts(
        content, {FIRST: worksheet_xml.replace(b"<sheetData>", xml + b"<sheetData>")}
    )


def merged_down(text, last):
    """Return a workbook with `text` in a cell merged from row 2 down to row `last`."""
    workbook = Workbook()
    for row in (["Nom", "Notes"], ["Martin", text]):
        workbook.active.append(row)
    workbook.active.cell(last, 1, "Durand")
    workbook.active.merge_cells(f"B2:B{last}")
    return workbook_bytes(workbook)


def one_distant_cell():
    workbook = Workbook()
    workbook.active["A1048576"] = "x"
    return workbook_bytes(workbook)


@pytest.mark.parametrize(
    "xml",
    [
        b"<!-- hidden= <row " + b"a" * 1_000_000 + b" > -->",
        b'<!-- <col min="-1000000000000" max="1" hidden="1"/> -->',
        b'<cols><col min="-1000000000000" max="-1" hidden="1"/></cols>',
        b'<cols><col min="3" max="1000000000000" hidden="1"/></cols>',
    ],
    ids=["endless word", "comment", "columns before the first", "columns without end"],
)
def test_huge_or_fake_hidden_ranges_do_not_affect_parsing(xml):
    table = read_table("xlsx", workbook_holding(xml))
    assert [table.headings, *(list(line.cells.values()) for line in table.lines)] == PEOPLE


def test_workbook_listing_one_worksheet_many_times_is_rejected():
    workbook = Workbook()
    workbook.active["A1"] = workbook.active["GN10000"] = "x"
    content = workbook_bytes(workbook)
    workbook_xml = zipfile.ZipFile(BytesIO(content)).read("xl/workbook.xml")
    (worksheet_xml,) = re.findall(rb"<sheet .*?/>", workbook_xml)
    with pytest.raises(BusinessRuleError, match="trop de feuilles"):
        read_table(
            "xlsx",
            replace_archive_parts(
                content, {"xl/workbook.xml": workbook_xml.replace(worksheet_xml, worksheet_xml * 50)}
            ),
        )


def test_merged_cell_text_counts_once_per_cell(user):
    assert read_table("xlsx", merged_down("x" * 30_000, 9)).lines[-1].cells["Notes"] == "x" * 30_000
    content = merged_down("x" * 30_000, 5_000)
    assert len(content) < 50_000
    batch = upload("people", content, user, name="liste.xlsx")
    assert "textes trop longs" in batch.error
    assert not batch.rows.exists()


def test_header_size_counts_once_per_row():
    with pytest.raises(BusinessRuleError, match="textes trop longs"):
        read_table("csv", csv_bytes([["Nom", "x" * 30_000], *([["Martin", "x"]] * 2_000)]))


def test_workbook_over_ten_thousand_rows_is_not_considered_small():
    assert check_file("liste.xlsx", merged_down("x", 10_000)).is_small
    assert not check_file("liste.xlsx", merged_down("x", 10_001)).is_small


def test_connection_log_with_too_many_rows_is_rejected():
    with pytest.raises(BusinessRuleError, match="trop volumineux : enregistrez le relevé"):
        read_log(SimpleUploadedFile("releve.xlsx", merged_down("x", 10_001)), [], slot=None)


class TestRedirections:
    """Wagtail's import of redirects from a file."""

    def send(self, editor, name, content):
        return editor.post(
            reverse("wagtailredirects:start_import"),
            {"import_file": SimpleUploadedFile(name, content)},
            follow=True,
        )

    @pytest.mark.parametrize(
        ("name", "content", "expected_message"),
        [
            ("liste.xlsx", one_distant_cell(), "1048576 lignes"),
            ("liste.xlsx", merged_down("x", 10_001), "trop volumineux"),
            ("liste.csv", b"de;vers\r\n" + b"/a;/b\r\n" * 10_000, "trop volumineux"),
            ("liste.csv", b"a;b;c;d;e;f;g;h;i;j\n" + b"a\n" * 2001, "trop volumineux"),
            ("liste.xlsx", b"de;vers", "pas un classeur"),
        ],
        ids=["a million lines", "merged", "long", "empty cells", "no workbook"],
    )
    def test_oversized_or_invalid_file_is_rejected(self, editor_client, name, content, expected_message):
        assert expected_message in self.send(editor_client, name, content).text

    @pytest.mark.parametrize("make", [xlsx_bytes, csv_bytes])
    def test_workbook_and_semicolon_csv_are_imported(self, editor_client, make):
        name = "liste.csv" if make is csv_bytes else "liste.xlsx"
        preview = self.send(editor_client, name, make([["De", "Vers"], ["/été", "https://exemple.invalid/"]]))
        form_data = preview.context["form"].initial | {"from_index": "0", "to_index": "1"}
        editor_client.post(reverse("wagtailredirects:process_import"), form_data)
        assert Redirect.objects.get().redirect_link == "https://exemple.invalid/"


def test_small_file_with_many_headers_and_rows_is_rejected():
    content = (";".join(map(str, range(200))) + "\n" + "a\n" * 32_000).encode()
    assert not check_file("liste.csv", content).is_small
    with pytest.raises(BusinessRuleError, match="textes trop longs"):
        read_table("csv", content)
