"""A corpus of malformed and malicious import files."""

import io
import random
import zipfile
from dataclasses import dataclass, field

from openpyxl import Workbook

from tests.association.organisations.finess_files import make_finess
from tests.cms.imports.helpers import csv_bytes

HEADINGS = [
    "N° FINESS",
    "Raison sociale",
    "Personnalité juridique",
    "Code postal",
    "Commune",
    "Téléphone",
    "Latitude",
    "Longitude",
    "Fermé le",
]
GOOD = [
    "310781406",
    "CENTRE D’ESSAI",
    "Entité juridique",
    "31000",
    "TOULOUSE",
    "0561000000",
    "43,6",
    "1,44",
    "01/02/2020",
]
OTHER = ["310000484", "CLINIQUE D’ESSAI", "Site géographique", "81000", "ALBI", "", "", "", ""]


@dataclass
class Case:
    """A test file with its expected errors.

    Attributes:
        file_error: Part of the message that rejects the whole file. None accepts any outcome except a crash.
        bad: Maps a line number to (column, value, part of the error message).
    """

    name: str
    content: bytes
    file_name: str = "fichier.csv"
    file_error: str = ""
    bad: dict = field(default_factory=dict)


def with_cell(column, value, base=GOOD):
    return [value if heading == column else cell for heading, cell in zip(HEADINGS, base, strict=True)]


BAD_CELLS = [
    ("N° FINESS", "310781407", "clé de contrôle"),
    ("N° FINESS", "31078141", "clé de contrôle"),
    ("N° FINESS", "abc", "9 caractères"),
    ("N° FINESS", "３１０７８１４０６", "9 caractères"),
    ("N° FINESS", "=310781406", "9 caractères"),
    ("Raison sociale", "X" * 201, "201 caractères"),
    ("Raison sociale", "X" * 30_000, "30000 caractères"),
    ("Personnalité juridique", "Fondation", "À quoi correspond cette valeur"),
    ("Personnalité juridique", "<script>alert(1)</script>", "À quoi correspond cette valeur"),
    ("Code postal", "310000", "5 chiffres"),
    ("Code postal", "ABCDE", "5 chiffres"),
    ("Téléphone", "appeler le matin", "10 chiffres"),
    ("Téléphone", "0561", "10 chiffres"),
    ("Latitude", "1e1000000", "pas un nombre"),
    ("Latitude", "9" * 400, "pas un nombre"),
    ("Latitude", "Infinity", "pas un nombre"),
    ("Latitude", "NaN", "pas un nombre"),
    ("Latitude", "143,6", "entre -90 et 90"),
    ("Longitude", "-181", "entre -180 et 180"),
    ("Fermé le", "printemps 2020", "jj/mm/aaaa"),
    ("Fermé le", "01/01/1900", "doit être comprise entre"),
    ("Fermé le", "31/12/2999", "doit être comprise entre"),
    ("Fermé le", "31/02/2020", "n’existe pas"),
    ("Fermé le", "00/00/0000", "n’existe pas"),
    ("Fermé le", "2020-13-01", "n’existe pas"),
    ("Fermé le", "43831", "jj/mm/aaaa"),
]


def list_cases():
    return [*_bad_cells(), *_shapes(), *_workbooks(), *_mutations()]


def _bad_cells():
    """Yield a CSV and a workbook in which each line but the first has one bad cell."""
    rows = [HEADINGS, OTHER]
    bad = {}
    for number, (column, value, reason) in enumerate(BAD_CELLS, start=1):
        rows.append(with_cell(column, value, [make_finess(number), f"CENTRE {number}", *GOOD[2:]]))
        bad[len(rows)] = (column, value[:200], reason)
    yield Case("cells-csv", csv_bytes(rows), bad=bad)
    yield Case("cells-xlsx", xlsx_as_text(rows), "fichier.xlsx", bad=bad)


def _shapes():
    duplicate_message = "Même identifiant que la ligne 2"
    yield Case(
        "duplicate-key", csv_bytes([HEADINGS, GOOD, OTHER, GOOD]), bad={4: ("", "", duplicate_message)}
    )
    yield Case(
        "duplicate-lost-zero",
        csv_bytes([HEADINGS, with_cell("N° FINESS", "090000019"), with_cell("N° FINESS", "90000019")]),
        bad={3: ("", "", duplicate_message)},
    )
    extra_cells_message = "plus de cellules que la ligne de titres"
    yield Case(
        "spilled", csv_bytes([HEADINGS, OTHER, [*GOOD, "reste"]]), bad={3: ("", "", extra_cells_message)}
    )
    yield Case(
        "alias-twice", csv_bytes([[*HEADINGS, "Nom"], [*GOOD, "X"]]), file_error="correspondent au même champ"
    )
    yield Case("no-heading", csv_bytes([GOOD, OTHER]), file_error="Il manque la colonne")
    yield Case(
        "10000-columns",
        csv_bytes([[f"c{i}" for i in range(10_000)], ["1"] * 10_000]),
        file_error="10000 colonnes",
    )
    yield Case("10000-cells", csv_bytes([HEADINGS, ["1"] * 10_000]), file_error="10000 colonnes")
    yield Case(
        "too-many-rows", b"Nom re\xc3\xa7u\r\n" + b"X\r\n" * 60_100, file_error="le maximum est de 60000"
    )
    yield Case("one-column", "Nom reçu\r\nLIGUE\r\n".encode())
    yield Case(
        "unknown-kind",
        "Nom reçu\r\nX\r\n".encode(),
        bad={2: ("Personnalité juridique", "X", "Quelle est la personnalité juridique")},
    )
    yield Case("old-line-ends", csv_bytes([HEADINGS, OTHER]).replace(b"\r\n", b"\r"))
    formula = ["310000484", "=HYPERLINK(1)", "Site géographique", "", "@SUM(1)", "", "", "", ""]
    yield Case("formulas-as-text", csv_bytes([HEADINGS, formula]))


def _workbooks():
    content = xlsx_as_text([HEADINGS, OTHER, GOOD])
    # Cases are named by index, not by size: a workbook's size depends on its timestamp, and test IDs must be
    # stable.
    for number, cut in enumerate((10, 100, 1_000, len(content) // 2, len(content) - 10)):
        yield Case(f"truncated-{number}", content[:cut], "fichier.xlsx", file_error="endommagé")
    links = {
        "xl/externalLinks/externalLink1.xml": b'<externalLink><externalBook r:id="rId1"/></externalLink>'
    }
    yield Case("external-links", replace_archive_parts(content, links), "fichier.xlsx")
    garbage = replace_archive_parts(content, {"xl/worksheets/sheet1.xml": b"<worksheet><sheetData><row"})
    yield Case("garbage-sheet", garbage, "fichier.xlsx", file_error="")
    merged = Workbook()
    for row in (HEADINGS, OTHER, ["340000199", *GOOD[1:]], ["300782117", None, *GOOD[2:]]):
        merged.active.append(row)
    merged.active.merge_cells("B3:B4")
    yield Case("merged", workbook_bytes(merged), "fichier.xlsx")
    hidden = Workbook()
    hidden.active.title = "Vide"
    hidden.active.sheet_state = "hidden"
    visible_worksheet = hidden.create_sheet("Données")
    visible_worksheet.append(HEADINGS)
    visible_worksheet.append(OTHER)
    hidden.active = 1
    yield Case("hidden-sheet", workbook_bytes(hidden), "fichier.xlsx")


def _mutations():
    """Yield a valid CSV and workbook with random bytes changed. They may be rejected but must not crash."""
    rng = random.Random(2020)
    sources = (("csv", csv_bytes([HEADINGS, OTHER, GOOD])), ("xlsx", xlsx_as_text([HEADINGS, OTHER, GOOD])))
    for kind, source in sources:
        for number in range(25):
            content = bytearray(source)
            for _ in range(rng.randint(1, 12)):
                content[rng.randrange(len(content))] = rng.randrange(256)
            yield Case(f"mutation-{kind}-{number}", bytes(content), f"fichier.{kind}", file_error=None)


def xlsx_as_text(rows):
    """Return a workbook in which every cell has the text type, even formulas."""
    workbook = Workbook()
    for number, row in enumerate(rows, start=1):
        for column, value in enumerate(row, start=1):
            cell = workbook.active.cell(number, column)
            cell.value = value
            if value:
                cell.data_type = "s"
    return workbook_bytes(workbook)


def workbook_bytes(workbook):
    output = io.BytesIO()
    workbook.save(output)
    return output.getvalue()


def replace_archive_parts(content, parts):
    """Return the workbook with some parts of its archive replaced or added."""
    output = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(content)) as source:
        archive_parts = {name: source.read(name) for name in source.namelist()}
    with zipfile.ZipFile(output, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, part in (archive_parts | parts).items():
            archive.writestr(name, part)
    return output.getvalue()
