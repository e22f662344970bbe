"""Spreadsheet exports: formula escaping and round trip of values."""

import csv
import io
from datetime import UTC, date, datetime
from decimal import Decimal
from types import SimpleNamespace

import openpyxl
import pytest
from hypothesis import given
from hypothesis import strategies as st
from openpyxl.cell.cell import ILLEGAL_CHARACTERS_RE
from wagtail.admin.views.mixins import SpreadsheetExportMixin

from cms.documents import exports
from cms.security.export_counts import ExportCounter

LIVE_STARTS = ["=", "+", "-", "@", "\t", "\r", "\n", "\x00", "＝", "＋", "－", "＠"]
BEFORE = ["", " ", "\u00a0", "\u202f", "\ufeff", "'", "   '"]

texts = st.builds(
    "".join,
    st.lists(st.one_of(st.sampled_from([*LIVE_STARTS, *BEFORE, ";", '"']), st.text(max_size=5)), max_size=6),
).filter(lambda text: all(not "\ud800" <= char <= "\udfff" for char in text))


def read_csv(content):
    return list(csv.reader(io.StringIO(content.decode("utf-8-sig"), newline=""), delimiter=";"))


def read_xlsx(content):
    return list(openpyxl.load_workbook(io.BytesIO(content)).active.iter_rows())


@pytest.mark.parametrize("start", LIVE_STARTS)
@pytest.mark.parametrize("before", BEFORE)
def test_formula_like_cell_is_prefixed_with_apostrophe(start, before):
    text = f"{before}{start}cmd|' /C calc'!A1"
    assert exports.escape_formula(text) == f"'{text}"
    assert exports.unescape_formula(exports.escape_formula(text)) == text


@pytest.mark.parametrize("text", ["", "Clinique", "O'Brien", "12 rue de l’Église", "a=b", "'quoted'"])
def test_an_ordinary_text_is_left_as_it_is(text):
    assert exports.escape_formula(text) == text
    assert exports.unescape_formula(text) == text


@given(texts)
def test_csv_cells_are_escaped_and_round_trip(text):
    (cell,) = read_csv(exports.write_csv(["titre", "fin"], [[text, "fin"]]))[1][:1]
    assert not cell.lstrip(" \u00a0\u202f\ufeff").startswith(tuple(LIVE_STARTS))
    assert exports.unescape_formula(cell) == text


@given(texts)
def test_xlsx_cells_are_escaped_and_round_trip(text):
    cell = read_xlsx(exports.write_xlsx(["titre", "fin"], [[text, "fin"]]))[1][0]
    assert cell.data_type != "f"
    assert (cell.value or "") == ILLEGAL_CHARACTERS_RE.sub("", text).replace("\ufffe", "").replace(
        "\uffff", ""
    )


def test_illegal_xlsx_characters_are_removed():
    assert read_xlsx(exports.write_xlsx(["nom"], [["Se\uffffr\x0bres\ufffe"]]))[1][0].value == "Serres"


def test_csv_format_suits_french_excel():
    rows = [["Clinique", date(2024, 3, 1), Decimal("1.5"), True, None, ["a", "b"]]]
    content = exports.write_csv(["Nom", "Le", "Montant", "Oui ?", "Rien", "Liste"], rows)
    assert content.startswith(b"\xef\xbb\xbf")
    assert read_csv(content)[1] == ["Clinique", "01/03/2024", "1,5", "oui", "", "a, b"]


def test_a_workbook_keeps_dates_as_dates_and_leading_zeros_as_text():
    moment = datetime(2024, 7, 1, 10, 0, tzinfo=UTC)
    xlsx_rows = read_xlsx(
        exports.write_xlsx(["a", "b", "c", "d"], [[date(2024, 3, 1), "010007300", 12, moment]])
    )
    day, finess, number, when = xlsx_rows[1]
    assert day.value.date() == date(2024, 3, 1)
    assert (finess.value, finess.data_type) == ("010007300", "s")
    assert number.value == 12
    assert when.value == datetime(2024, 7, 1, 12, 0)  # noqa: DTZ001 — a cell has no time zone: Paris time
    assert xlsx_rows[0][0].font.bold


def test_a_negative_number_stays_a_number():
    assert read_csv(exports.write_csv(["a"], [[-5]]))[1] == ["-5"]


def test_wagtail_export_escapes_headers_and_uses_paris_time():
    view = SpreadsheetExportMixin()
    view.list_export = ["sent"]
    view.export_headings = {"sent": "=1+1"}
    response = view.as_spreadsheet([SimpleNamespace(sent=datetime(2026, 7, 1, 8, tzinfo=UTC))], "xlsx")
    (heading,), (cell,) = read_xlsx(response.content)
    assert (heading.value, heading.data_type, cell.value.hour) == ("=1+1", "s", 10)


def test_export_counter_counts_two_people_who_share_an_email():
    counter = ExportCounter()
    for name in ("Éva Durand", "Hugo Petit"):
        counter.add([name, "Annonce (info@reseau.invalid)"], name_indexes=[0])
    assert counter.people == 2
