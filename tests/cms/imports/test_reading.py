"""Parsing of CSV and workbook variants, with line numbers in errors."""

import datetime

import pytest

from cms.core.errors import BusinessRuleError
from cms.imports.reading import read_table
from cms.imports.widgets import DateCellWidget
from tests.cms.imports.helpers import csv_bytes, xlsx_bytes

ROWS = [["Raison sociale", "Commune"], ["Hôpital Œuvre d’Été", "Nîmes"]]


@pytest.mark.parametrize(
    ("separator", "encoding"),
    [
        (",", "utf-8"),
        (";", "utf-8-sig"),
        ("\t", "utf-16"),
        ("|", "utf-16-le"),
        (",", "utf-16-be"),
        (";", "cp1252"),
    ],
)
@pytest.mark.slow
def test_csv_separator_and_encoding_are_detected(separator, encoding):
    table = read_table("csv", csv_bytes(ROWS, separator, encoding))
    assert table.headings == ROWS[0]
    assert table.lines[0].cells == {"Raison sociale": "Hôpital Œuvre d’Été", "Commune": "Nîmes"}


def test_separator_in_quoted_header_is_ignored():
    table = read_table("csv", b'"Nom; complet";Ville\r\n"Le Lac; Albi";Albi\r\n')
    assert table.lines[0].cells == {"Nom; complet": "Le Lac; Albi", "Ville": "Albi"}


def test_lines_are_numbered_as_a_spreadsheet_shows_them():
    table = read_table("csv", b'Nom;Ville\r\nA;B\r\n\r\n;\r\n"C\r\nD";E\r\nF;G\r\n')
    assert [line.number for line in table.lines] == [2, 5, 6]


@pytest.mark.parametrize(
    ("content", "expected_message"),
    [
        (b'Nom;Ville\r\nA;B\r\n"C;D\r\nE;F\r\n', "Ligne 3 .* guillemet"),
        (b'Nom;Ville\r\nA;B\r\n"C"D;E\r\n', "Ligne 3 .* guillemet"),
        (b"Nom;Ville" + b"x" * 300 + b"\r\nA;B\r\nC\x00;D\r\n", "Ligne 3 .* nuls"),
        (b"Nom;Ville\r\nA;B\r\n" + b"x" * 40_000 + b";D\r\n", "Ligne 3 .* dépasse"),
        (b"Nom;Ville\r\nA;B\r\n" + b"x" * 1_000_000 + b";D\r\n", "Ligne 3 .* dépasse"),
        (b"Nom;Ville;Nom\r\nA;B;C\r\n", "« Nom » apparaît deux fois"),
        (b"\r\n\r\n", "vide"),
        (b";;;\r\n", "vide"),
        (b"Nom;Ville\r\n", "titres de colonnes"),
        (b"\xff\xfe" + "Raison sociale".encode("utf-16-le") + b"x", "illisibles"),
        (b"\xef\xbb\xbfNom re\xff\xfe", "illisibles"),
    ],
)
def test_unparsable_csv_is_rejected_with_reason(content, expected_message):
    with pytest.raises(BusinessRuleError, match=expected_message):
        read_table("csv", content)


def test_cells_beyond_headers_are_kept_and_counted():
    (line,) = read_table("csv", b"Nom;Ville\r\nA;B;C;;D\r\n").lines
    assert line.cells == {"Nom": "A", "Ville": "B", "colonne 3": "C", "colonne 5": "D"}
    assert line.extra_cell_count == 2


def test_workbook_values_are_converted_to_text():
    content = xlsx_bytes(
        [["A", "B", "C", "D", "E"], [561022400.0, 43.5, datetime.date(2024, 3, 1), True, "  deux  "]]
    )
    assert list(read_table("xlsx", content).lines[0].cells.values()) == [
        "561022400",
        "43.5",
        "01/03/2024",
        "oui",
        "deux",
    ]


def test_workbook_cell_keeps_time_and_date_field_ignores_it():
    moment = datetime.datetime(2024, 3, 1, 9, 5)  # noqa: DTZ001 (workbook dates have no time zone)
    assert read_table("xlsx", xlsx_bytes([["A"], [moment]])).lines[0].cells == {"A": "01/03/2024 09:05"}
    assert DateCellWidget().clean("01/03/2024 09:05") == datetime.date(2024, 3, 1)


def test_empty_rows_above_headers_are_skipped():
    table = read_table("xlsx", xlsx_bytes([[], [], ["Nom", "Ville"], ["A", "B"]]))
    assert (table.headings, table.lines[0].number) == (["Nom", "Ville"], 4)


def test_escaped_formulas_are_unescaped():
    assert read_table("csv", b"Nom;Ville\r\n'=1+1;'-B\r\n").lines[0].cells == {"Nom": "=1+1", "Ville": "-B"}
