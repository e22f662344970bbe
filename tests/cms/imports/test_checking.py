"""Unsafe files are rejected before parsing, with an actionable message."""

import re
import zipfile

import pytest

from cms.core.errors import BusinessRuleError
from cms.imports.bounded_reading import MEGABYTE, ResourceLimits
from cms.imports.file_validation import check_file
from cms.imports.workbooks import read_worksheet
from tests import files
from tests.cms.imports.corpus import replace_archive_parts
from tests.cms.imports.helpers import xlsx_bytes

BINARY_TARGET = b'<Relationships><Relationship Target="data.bin"/></Relationships>'
FIRST = "xl/worksheets/sheet1.xml"
TEXTS = "xl/sharedStrings.xml"
WORKSHEET = b"<worksheet><sheetData>%s</sheetData></worksheet>"
LAST, FAR, VAST = (b'<c r="%s"><v>1</v></c>' % place for place in (b"XFD1", b"ALL100000", b"GR60000"))
REPEATED = WORKSHEET % ((b"<row>" + b'<c t="s"><v>0</v></c>' * 100 + b"</row>") * 110)
RUN = b"<r><t>" + b"x" * 20_000 + b"</t></r>"
LITTLE = ResourceLimits(unzipped=50 * MEGABYTE, memory=30 * MEGABYTE, seconds=5)


def build_workbook(parts):
    """Return a minimal workbook with the given archive parts replaced or added."""
    return replace_archive_parts(xlsx_bytes([["A"], ["1"]]), parts)


def assert_rejected(name, content, message):
    with pytest.raises(BusinessRuleError, match=re.escape(message)):
        check_file(name, content, LITTLE)


def test_a_plain_workbook_and_a_plain_csv_pass():
    assert check_file("a.xlsx", xlsx_bytes([["A"], ["1"]])).kind == "xlsx"
    assert check_file("a.CSV", b"Nom;Ville\r\nA;B\r\n").kind == "csv"


@pytest.mark.parametrize(
    ("name", "content", "expected_message"),
    [
        ("a.csv", b"", "vide"),
        ("a.csv", b"\xef\xbb\xbf", "vide"),
        ("a.csv", b"\x00" * 500, "vide"),
        ("a.csv", b"x" * (5 * 1024 * 1024 + 1), "le maximum est de 5 Mo"),
        ("a.pdf", b"%PDF-1.7", "Seuls les fichiers .csv et .xlsx"),
        ("a", b"Nom;Ville", "Seuls les fichiers"),
        ("a.xlsm", b"PK\x03\x04", "macros"),
        ("a.xlsx", b"Nom;Ville", "n’est pas un classeur"),
        ("a.xlsx", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"0" * 600, "mot de passe"),
        ("a.csv", b"PK\x03\x04 trailing", "n’est pas un CSV"),
        ("a.xlsx", b"PK\x03\x04 not a zip at all", "endommagé"),
        ("a.xlsx", xlsx_bytes([["A"], ["1"]])[:2500], "endommagé"),
    ],
)
def test_unsupported_file_types_are_rejected(name, content, expected_message):
    assert_rejected(name, content, expected_message)


@pytest.mark.parametrize(
    ("parts", "expected_message"),
    [
        ({"xl/vbaProject.bin": b"x"}, "macros"),
        ({f"xl/x{number}.xml": b"" for number in range(200)}, "trop d’éléments"),
        # One cell in the far corner would make the parser allocate the whole grid.
        (
            {FIRST: WORKSHEET % (b'<row r="1"><c r="A1"/></row><row r="1048576">' + LAST + b"</row>")},
            "1048576 lignes",
        ),
        ({FIRST: WORKSHEET % (b"<row r='1'>" + LAST + b"</row>")}, "16384 colonnes"),
        ({FIRST: WORKSHEET % (b"<row></row>" * 60_000 + b"<row><c><v>1</v></c></row>")}, "60001 lignes"),
        ({FIRST: (WORKSHEET % LAST).decode().encode("utf-16")}, "endommagé"),
        # The parser would read this as row 1,000,000.
        ({FIRST: WORKSHEET % b'<row r="A1000000"><c><v>1</v></c></row>'}, "endommagé"),
        # First, a shared string that is used too many times. Second, a text whose two runs count together.
        ({TEXTS: b"<sst><si><t>" + b"x" * 30_000 + b"</t></si></sst>", FIRST: REPEATED}, "textes trop longs"),
        ({TEXTS: b"<sst><si>" + RUN * 2 + b"</si></sst>"}, "dépasse 32767 caractères"),
    ],
)
def test_unsafe_file_contents_are_rejected(parts, expected_message):
    assert_rejected("a.xlsx", build_workbook(parts), expected_message)


def test_a_long_namespace_is_not_copied_for_each_element():
    elements = b"".join(b"<e%d/>" % number for number in range(300))
    content = build_workbook({"xl/other.xml": b'<a xmlns="%s">%s</a>' % (b"n" * 1_000_000, elements)})
    assert check_file("a.xlsx", content, LITTLE)


def test_an_encrypted_archive_is_refused():
    content = build_workbook({})
    content = content.replace(b"PK\x01\x02\x14\x03\x14\x00\x00", b"PK\x01\x02\x14\x03\x14\x00\x01")
    assert_rejected("a.xlsx", content, "mot de passe")


def test_a_zip_that_is_no_workbook_is_refused():
    assert_rejected("a.xlsx", files.make_zip("readme.txt"), "n’est pas un classeur")


def test_zip_bomb_is_rejected_by_declared_size():
    content = build_workbook({"xl/bomb.xml": b" " * (60 * 1024 * 1024)})
    assert len(content) < 200_000
    assert_rejected("a.xlsx", content, "Une fois décompressé")


@pytest.mark.parametrize("method", [zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA])
def test_zip_bomb_with_false_size_is_not_decompressed(method):
    content = files.make_zip_bomb("xl/styles.xml", method, "[Content_Types].xml", "xl/workbook.xml")
    assert_rejected("a.xlsx", content, "endommagé")


@pytest.mark.parametrize(
    ("parts", "message"),
    [
        ({FIRST: WORKSHEET % b'<row><c x=">" r="XFD1048576"><v>1</v></c></row>'}, "1048576 lignes"),
        (
            {FIRST: b'<a-b:worksheet xmlns:a-b="u"><a-b:c r="ALL100000"><a-b:v/></a-b:c></a-b:worksheet>'},
            "100000 lignes",
        ),
        ({"xl/data.xml": WORKSHEET % FAR}, "100000 lignes"),
        ({FIRST: b"<!DOCTYPE x>" + WORKSHEET % b""}, "endommagé"),
        ({FIRST: WORKSHEET % VAST}, "presque vides"),
        ({FIRST: b"<c " * 16_000}, "endommagé"),
        (
            {"xl/_rels/workbook.xml.rels": BINARY_TARGET},
            "endommagé",
        ),
        (
            {"xl/sharedStrings.xml": b"<sst><si><t>%s</t><c/></si></sst>" % (b"a" * 500_000)},
            "dépasse 32767 caractères",
        ),
    ],
    ids=[
        "quoted bracket",
        "prefix",
        "other part",
        "doctype",
        "vast and empty",
        "endless tag",
        "not XML",
        "nested",
    ],
)
def test_disguised_huge_grid_is_rejected_before_resource_limits(parts, message):
    content = build_workbook(parts)
    assert_rejected("a.xlsx", content, message)


def test_polyglot_workbook_is_not_parsed_as_embedded_format():
    """An .xlsx file is not checked for OpenDocument's repeated rows, which can be a billion."""
    row = "<table:table-row>" + '<table:table-cell office:value-type="string" office:string-value="x"/>' * 2
    rows = f"{row}</table:table-row>" * 2
    table = f'<table:table table:name="a">{rows}</table:table>'
    hidden = {
        "xl/_rels/workbook.xml.rels": b"<Relationships>",
        "mimetype": b"application/vnd.oasis.opendocument.spreadsheet",
        "META-INF/manifest.xml": b"<m/>",
        "content.xml": f'<r xmlns:table="t" xmlns:office="o">{table}</r>',
    }
    with pytest.raises(BusinessRuleError, match="endommagé"):
        read_worksheet(build_workbook(hidden), [])
