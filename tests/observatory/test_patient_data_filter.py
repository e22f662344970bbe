"""Tests of the patient-data filter. `make drill-gate` uploads the same files to the real view."""

from datetime import date

import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from cms.imports import bounded_reading
from observatory.models import RejectedUpload
from observatory.uploads.patient_data_filter import parse_counts_file
from observatory.uploads.rules import cells
from observatory.uploads.rules.allowed_words import WordAllowList
from observatory.uploads.rules.headings import detect_column_type
from observatory.uploads.rules.identifiers import contains_nir, find_patient_identifier
from observatory.uploads.rules.patient_data_words import find_forbidden_word
from observatory.uploads.rules.rejections import FileRejectedError, RejectionRule
from tests.cms.backoffice.forms import shown
from tests.observatory import drill, files

TODAY = date(2026, 12, 1)
SHEET = [files.HEADINGS[0], *files.meetings()]


def get_rejection(file):
    try:
        parse_counts_file(*file, WordAllowList(), TODAY)
    except FileRejectedError as error:
        return error
    return None


@pytest.fixture
def read_here(monkeypatch):
    """Read files in this process, because forking for each of hundreds of files is too slow."""
    for module in ("observatory.uploads.patient_data_filter", "cms.imports.file_validation"):
        monkeypatch.setattr(f"{module}.read_with_limits", lambda limits, read: read())


@pytest.mark.slow
def test_patient_files_are_rejected_without_quoting_patient_data(read_here):
    results = [(place, get_rejection(file)) for place, file in files.generate_patient_files()]
    assert len(results) >= 300
    assert [place for place, error in results if error is None] == []
    assert drill.find_patient_traces((place, str(error)) for place, error in results) == []
    assert {place for place, error in results if error.rule == RejectionRule.UNREADABLE} == {
        "a whole export",
        "a damaged workbook",
    }


def test_hundred_valid_files_are_read_with_correct_total(read_here):
    valid_files = list(files.generate_valid_files())
    assert len(valid_files) == 100
    for shape, file, total in valid_files:
        table = parse_counts_file(*file, WordAllowList(), TODAY)
        column = [meaning for _, meaning in table.columns].index("cases")
        assert sum(line.values[column] or 0 for line in table.lines if "TEST" not in line.label) == total, (
            shape
        )


@pytest.mark.parametrize(
    ("file", "rule"),
    [
        (files.as_csv([[*SHEET[0], "IPP"], [*SHEET[1], 12]]), RejectionRule.FORBIDDEN_WORD),
        (files.as_xlsx(SHEET, parts={files.PARTS[0]: "<records/>"}), RejectionRule.PIVOT_CACHE),
        (files.as_csv(files.NAMELESS["age and sex"](SHEET[0], SHEET[1:])), RejectionRule.FORBIDDEN_WORD),
        (files.as_csv(files.NAMELESS["typed one a line"](SHEET[0], SHEET[1:])), RejectionRule.LINE_PER_FILE),
        (files.as_xlsx([["Date", "RCP", "dossiers " + '"' * 32_700], SHEET[1][:3]]), RejectionRule.FREE_TEXT),
        (files.as_csv([["Date", "RCP", *["dossiers"] * 197], SHEET[1][:3]]), RejectionRule.UNREADABLE),
        (files.as_csv([SHEET[0], [*SHEET[1][:2], 501]]), RejectionRule.WRONG_VALUE),
        (files.as_csv([["Du", "Au", "RCP", "Dossiers"], ["01/10/2026", "31/10/2026", "RCP sein", 80]]),
        RejectionRule.LONG_PERIODS),
        (files.as_csv([["RCP", "01/09/2026", "01/10/2026"], ["RCP sein", 80, 75]]),
         RejectionRule.LONG_PERIODS),
        (files.as_csv([SHEET[0], *([f"01/{month}/2026", "RCP sein", 80] for month in (9, 10))]),
        RejectionRule.LONG_PERIODS),
        (files.as_csv([SHEET[0]]), RejectionRule.NO_TABLE),
    ],
    ids=lambda value: value if isinstance(value, RejectionRule) else "",
)  # fmt: skip
def test_each_rejection_names_its_rule(file, rule):
    assert get_rejection(file).rule == rule


@pytest.mark.parametrize(
    ("heading", "meaning"),
    [
        ("Nombre de dossiers", "cases"), ("nom_rcp", "board"), ("nb_medecins", "physicians"), ("inscrits",
        "cases"),
        ("Nouveaux patients", "new_patients"), ("Nb de patients", "cases"), ("Date de la séance", "date"),
        ("Nb réunions", "meetings"), ("Nombre moyen de médecins", "mean_physicians"),
        ("Nom de l’établissement", "place"),
        ("Nombre de dossier", "cases"), ("Dossier", None), ("RCP non tenue", None),
        ("Nom", None), ("Patient", None), ("N° dossier", None), ("Date de naissance", None), ("INS", None),
    ],
)  # fmt: skip
def test_headers_are_matched_on_whole_words(heading, meaning):
    assert detect_column_type(heading) == meaning
    assert not (meaning and find_forbidden_word(heading))


def test_social_security_number_is_detected_by_its_checksum():
    assert contains_nir("2 55 08 14 168 025 38")
    assert not contains_nir("2 55 08 14 168 025 39")
    assert contains_nir(f"255082A168025{97 - 2550819168025 % 97:02}")


@pytest.mark.parametrize(
    "text", ["Mme Durand attend", "une patiente de 54 ans", "homme, 71 ans", "née le 3 mai", "vu 07/03/1948"]
)
def test_sentence_about_a_person_is_detected(text):
    assert find_patient_identifier(text)


@pytest.mark.parametrize(
    "text", ["Bloc fermé depuis le 12/11/2026", "Poste vacant depuis 2 ans", "3 patients attendent un PET"]
)
def test_sentence_about_a_ward_is_not_flagged(text):
    assert not find_patient_identifier(text)


def test_spreadsheet_number_and_date_formats_are_parsed():
    assert cells.parse_number_cell("2\u202f120", maximum=9999) == 2120
    assert (cells.parse_number_cell("12,0"), cells.parse_number_cell("0"), cells.parse_number_cell("")) == (
        12,
        0,
        None,
    )
    assert cells.parse_date_cell("43906", TODAY) == date(2020, 3, 16)


@given(name=st.text("bcdfgjkqvwxz", min_size=4, max_size=12), row=st.integers(0, 6), column=st.integers(0, 5))
@pytest.mark.slow
def test_unknown_word_in_any_cell_causes_rejection(name, row, column):
    rows = [list(sheet_row) for sheet_row in SHEET]
    rows[row][column] = f"{rows[row][column]} {name}"
    assert get_rejection(files.as_csv(rows))


@given(content=st.binary(max_size=200), name=st.sampled_from(["a.csv", "a.xlsx", "a.pdf"]))
def test_arbitrary_bytes_are_rejected_without_crash(content, name):
    assert get_rejection((name, content))


def test_rejected_raw_export_logs_its_rule_and_leaves_no_patient_data(manager, monkeypatch):
    spooled = []
    monkeypatch.setattr("django.core.files.temp.NamedTemporaryFile", lambda **_: spooled.append(1))
    for lines in (30, 40_000):  # By default, Django would spool the larger file to disk.
        page = shown(drill.send(manager, files.raw_export(lines)))
        assert "Fichier refusé" in page
    assert not spooled
    assert [rejection.rule for rejection in RejectedUpload.objects.all()] == [
        RejectionRule.UNREADABLE,
        RejectionRule.FORBIDDEN_WORD,
    ]
    assert drill.find_patient_traces([*drill.dump_tables(), ("page", page)]) == []
    assert "Information sur des patients" in shown(manager.get(reverse("observatory_quality")))


def test_trace_search_detects_planted_data(manager):
    RejectedUpload.objects.create(rule=files.NAMES[0])
    assert drill.find_patient_traces(drill.dump_tables()) == ["observatory_rejectedupload"]


def test_parser_error_becomes_rejection_without_leaking_details(monkeypatch):
    monkeypatch.setattr(
        "observatory.uploads.patient_data_filter.parse_worksheet", lambda *_: int(files.NAMES[0])
    )
    error = get_rejection(files.as_csv(SHEET))
    assert (error.rule, error.__context__) == (RejectionRule.UNREADABLE, None)


def test_saint_names_of_clinics_do_not_let_patient_name_pass():
    vocabulary = WordAllowList([["Clinique Saint-Martin"], ["Clinique Sainte-Marie"]])
    vocabulary.check("RCP sein St Martin", "", RejectionRule.UNKNOWN_BOARD)
    for label in ("RCP digestive (MARTIN Marie)", "RCP sein Martin 54"):
        with pytest.raises(FileRejectedError):
            vocabulary.check(label, "", RejectionRule.UNKNOWN_BOARD)


def test_unlabelled_sum_is_a_total_but_department_row_is_not():
    rows = [
        ["Jour", "Date", "Heure", "RCP", "Département", "Dossiers"],
        ["mardi", "03/11/2026", "17:30:00", "RCP sein", "Somme", 18],
        ["", "", "", "", "", 18],
    ]
    table = parse_counts_file(*files.as_csv(rows), WordAllowList(), TODAY)
    assert ([line.values for line in table.lines], table.totals) == ([(18,)], 1)


def test_short_rows_under_very_wide_header_are_not_read():
    content = b"Date;RCP;Dossiers" + b";" * 1990 + b"\n" + b"total\n" * 1000
    with pytest.raises(FileRejectedError, match="trop de cellules"):
        parse_counts_file("a.csv", content, WordAllowList(), TODAY)


def test_label_joined_from_name_columns_is_bounded():
    rows = [["Date", *["RCP"] * 60, "Dossiers"], ["03/11/2026", *["RCP sein"] * 60, 18]]
    assert get_rejection(files.as_csv(rows)).rule == RejectionRule.FREE_TEXT


def test_file_unread_for_lack_of_capacity_is_not_treated_as_invalid(monkeypatch):
    monkeypatch.setattr(bounded_reading, "SEMAPHORE_TIMEOUT_SECONDS", 0)
    with (
        bounded_reading.READER_SEMAPHORE,
        bounded_reading.READER_SEMAPHORE,
        pytest.raises(bounded_reading.ReaderBusyError),
    ):
        parse_counts_file(*files.as_csv(SHEET), WordAllowList(), TODAY)
