"""Generated activity files: valid ones, and ones that hide patient data."""

import csv
from datetime import date, timedelta
from io import BytesIO, StringIO
from itertools import cycle, islice, product
from random import Random
from zipfile import ZipFile

from django.db import connection
from openpyxl import Workbook
from openpyxl.comments import Comment
from openpyxl.workbook.defined_name import DefinedName
from openpyxl.worksheet.datavalidation import DataValidation

TITLES = ("RCP digestive", "RCP sein", "RCP urologie")
MONDAY = date(2026, 11, 2)
#: These values appear in no valid file and nowhere else in an installation.
NAMES = ("Zebulonnet", "Quiriverne", "Xanthoppe", "Wojtkavic")
NIR = "255081416802538"
TRACES = (*NAMES, NIR[:13], "07/03/1948", "0611223344", "8001234567")
HEADINGS = (
    ["Date", "RCP", "Nombre de dossiers", "Premières présentations", "nb_medecins", "Quorum"],
    ["date_rcp", "nom_rcp", "nb fiches", "1ères présentations", "Médecins présents", "quorum atteint"],
    ["DATE RÉUNION", "Libellé RCP", "Dossiers examinés", "Premières soumissions", "Nb de médecins", "QUORUM"],
)


def dump_tables():
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names():
            cursor.execute(f"SELECT * FROM {connection.ops.quote_name(table)}")
            yield table, repr(cursor.fetchall())


def find_patient_traces(places):
    """Return the locations, among (location, text) pairs, that contain patient data."""
    return [where for where, text in places if any(trace.lower() in text.lower() for trace in TRACES)]


def generate_meeting_rows(seed=0):
    rng = Random(seed)
    return [
        [
            MONDAY + timedelta(days=7 * week + index),
            title,
            rng.randint(8, 30),
            rng.randint(2, 8),
            6,
            "oui",
        ]
        for index, title in enumerate(TITLES)
        for week in range(2)
    ]


def as_csv(rows, separator=";", encoding="utf-8", day="%d/%m/%Y"):
    text = StringIO()
    cells = [[cell.strftime(day) if isinstance(cell, date) else cell for cell in row] for row in rows]
    csv.writer(text, delimiter=separator).writerows(cells)
    return "comptes.csv", text.getvalue().encode(encoding)


def as_xlsx(rows, change=lambda book: None, parts=None):
    book = Workbook()
    content = BytesIO()
    for row in rows:
        book.active.append(row)
    change(book)
    book.save(content)
    with ZipFile(content, "a") as archive:
        for name, text in (parts or {}).items():
            archive.writestr(name, text)
    return "comptes.xlsx", content.getvalue()


def _totalled(head, rows):
    total = ["", "Total général", sum(row[2] for row in rows), "", "", ""]
    return [head, *rows[:2], ["", "Sous-total RCP digestive", rows[0][2] + rows[1][2]], *rows[2:], total]


SHAPES = {
    "plain": lambda head, rows: [head, *rows],
    "titled": lambda head, rows: [["Activité des RCP du 02/11/2026 au 15/11/2026"], [], head, *rows],
    "totalled": _totalled,
    "labels once": lambda head, rows: [head, *([r[0], "" if n % 2 else r[1], *r[2:]] for n,
    r in enumerate(rows))],
    "serial days": lambda head, rows: [head, *([(r[0] - date(1899, 12, 30)).days, *r[1:]] for r in rows)],
    "decimals": lambda head, rows: [head, *([*r[:2], f"{r[2]},0", "", r[4], 1] for r in rows)],
    "not held": lambda head, rows: [[*head, "Tenue"], *([*r, "oui"] for r in rows), [MONDAY + timedelta(4),
    "RCP sein", "", "", "", "", "non"]],
    "trial board": lambda head, rows: [head, *rows, [MONDAY, "RCP TEST", 3, 1, 1, "non"]],
    "days across": lambda head, rows: [
        [head[1], *(r[0] for r in rows), "Total"],
        *([r[1], *(r[2] if r is column_row else "" for column_row in rows), r[2]] for r in rows),
    ],
    "periods": lambda head, rows: [
        ["Du", "Au", head[1], "Nb réunions", head[2]],
        *([MONDAY, MONDAY + timedelta(13), a[1], 2, a[2] + b[2]] for a, b in zip(rows[::2], rows[1::2],
        strict=True)),
    ],
}  # fmt: skip


def _dressed(book):
    """Add the harmless extras of a real workbook: a title, a filter, a footer and empty worksheets."""
    book.active.title, book.active.auto_filter.ref = "Activité RCP", book.active.dimensions
    book.active.oddFooter.center.text = "Page &P"
    book.create_sheet("Feuil2")
    book.create_sheet("Feuil3").sheet_state = "hidden"


def hide_third_row(book):
    book.active.row_dimensions[3].hidden = True


FORMS = (
    as_csv,
    lambda rows: as_csv(rows, ",", "utf-8-sig", "%Y-%m-%d"),
    lambda rows: as_csv(rows, ";", "cp1252", "%d/%m/%y"),
    lambda rows: as_csv(rows, "\t", "utf-16", "%d.%m.%Y"),
    lambda rows: as_csv(rows, "|", "mac_roman", "%d/%m/%Y 17:30"),
    lambda rows: as_csv(rows, ";", "utf-8", "%Y-%m-%dT08:00:00"),
    as_xlsx,
    lambda rows: as_xlsx(rows, _dressed),
    lambda rows: as_xlsx(rows, parts={"customXml/item1.xml": "<properties/>"}),
    lambda rows: as_xlsx(rows, hide_third_row),
)


def generate_valid_files():
    """Yield (description, (name, bytes), total cases) for 100 valid files."""
    for seed, ((shape, shaped), form) in enumerate(product(SHAPES.items(), FORMS)):
        rows = generate_meeting_rows(seed)
        yield f"{shape} {seed}", form(shaped(HEADINGS[seed % 3], rows)), sum(row[2] for row in rows)


def generate_patient_identifiers():
    """Return patient identifiers in several formats."""
    a, b, c, d = NAMES
    return [
        f"{a.upper()} Marie",
        f"Mme {b}",
        c.lower(),
        f"{d} 07/03/1948",
        NIR,
        f"{a}@exemple.invalid",
        "0611223344",
        "8001234567",
    ]


def _with(row, column, value):
    return [*row[:column], value, *row[column + 1 :]]


#: Each function takes (headers, rows, secret) and returns the rows of a worksheet.
IN_CELLS = {
    "a column of names": lambda h, rows, s: [[*h, "Nom"], *([*r, s] for r in rows)],
    "a column IPP": lambda h, rows, s: [[*h, "IPP"], *([*r, s] for r in rows)],
    "an innocent column": lambda h, rows, s: [[*h, "Divers"], *([*r, s] for r in rows)],
    "a column without a heading": lambda h, rows, s: [h, *rows[:-1], [*rows[-1], "", s]],
    "a heading": lambda h, rows, s: [[*h, s], *rows],
    "text in a column of numbers": lambda h, rows, s: [h, *rows[:-1], _with(rows[-1], 3, s)],
    "text after a number": lambda h, rows, s: [h, _with(rows[0], 2, f"12 dont {s}"), *rows[1:]],
    "the column of days": lambda h, rows, s: [h, *rows, _with(rows[0], 0, s)],
    "the column of quorums": lambda h, rows, s: [h, *rows[:-1], _with(rows[-1], 5, s)],
    "the name of a board": lambda h, rows, s: [h, *rows[:-1], _with(rows[-1], 1, f"RCP sein {s}")],
    "a line of totals": lambda h, rows, s: [h, *rows, ["", "Total", s]],
    "a title": lambda h, rows, s: [[s], h, *rows],
    "far below": lambda h, rows, s: [h, *rows, *[[]] * 300, ["", s]],
    "no headings": lambda h, rows, s: [[s, *r] for r in rows],
    "several lines each": lambda h, rows, s: [["Date", "RCP", "N° fiche"], *([*r[:2], s] for r in rows * 2)],
    "a line each": lambda h, rows, s: [["Date", "RCP", "Patient"], *([*r[:2], s] for r in rows)],
}
#: Patient-level data without names.
NAMELESS = {
    "age and sex": lambda h, rows: [["Date", "RCP", "age", "sexe"], *([*rows[0][:2], 40 + n,
    "F"] for n in range(40))],
    "typed one a line": lambda h, rows: [h, *([*r[:2], 1, n % 2, 6, "oui"] for r in rows for n in range(3))],
    "one a meeting": lambda h, rows: [h, *([*r[:2], 1, 0, 6, "oui"] for r in rows)],
    "no count": lambda h, rows: [h[:2], *(r[:2] for r in rows * 3)],
    "ages as counts": lambda h, rows: [h[:3], *([*rows[0][:2], 50 + n] for n in range(12))],
    "births as days": lambda h, rows: [h, *([date(1948, 3, 7), *r[1:]] for r in rows)],
    "a diagnosis": lambda h, rows: [[*h, "Localisation"], *([*r, "C50.9"] for r in rows)],
    "after honest lines": lambda h, rows: [h, *rows, *([MONDAY + timedelta(4), "RCP sein",
    1] for _ in range(2))],
}  # fmt: skip


def _on_a_sheet(state):
    def hide(book, secret):
        book.create_sheet("Feuil2").append(["RCP sein", secret])
        book["Feuil2"].sheet_state = state

    return hide


def _hidden_row(book, secret):
    book.active.append([MONDAY, secret, 1])
    book.active.row_dimensions[book.active.max_row].hidden = True


def _hidden_column(book, secret):
    book.active["H3"] = secret
    book.active.column_dimensions["H"].hidden = True


def _merged_heading(book, secret):
    book.active.insert_rows(1)
    book.active["G1"] = "Nombre de dossiers"
    book.active["G4"] = secret
    book.active.merge_cells("G1:H2")


IN_WORKBOOKS = {
    "a hidden sheet": _on_a_sheet("hidden"),
    "a very hidden sheet": _on_a_sheet("veryHidden"),
    "a second sheet": _on_a_sheet("visible"),
    "a hidden row": _hidden_row,
    "a hidden column": _hidden_column,
    "a merged heading": _merged_heading,
    "a comment": lambda book, s: setattr(book.active["C2"], "comment", Comment(s, "x")),
    "the title of a sheet": lambda book, s: setattr(book.active, "title", s.replace("/", "-")[:31]),
    "a printed header": lambda book, s: setattr(book.active.oddHeader.left, "text", f"RCP {s}"),
    "a formula": lambda book, s: book.active.__setitem__("D2", f'=COUNTIF(B:B,"{s}")'),
    "a named value": lambda book, s: book.defined_names.add(DefinedName("rcp", attr_text=f'"{s}"')),
    "a list to choose from": lambda book, s: book.active.add_data_validation(DataValidation("list", f'"{s}"',
    sqref="A1")),
    "the properties": lambda book, s: setattr(book.properties, "description", s),
}  # fmt: skip
PARTS = (
    "xl/pivotCache/pivotCacheRecords1.xml", "xl/pivotCache/pivotCacheDefinition1.xml",
    "xl/externalLinks/externalLink1.xml", "xl/embeddings/oleObject1.bin", "xl/connections.xml",
    "xl/drawings/drawing1.xml", "xl/worksheets/sheet9.xml",
)  # fmt: skip


def generate_patient_files():
    """Yield (hiding place, (name, bytes)) for more than 300 files that contain patient data."""
    rows = generate_meeting_rows()
    forms = cycle(FORMS[:7])
    heads = cycle(HEADINGS)
    for secret in generate_patient_identifiers():
        for place, hide in IN_CELLS.items():
            yield place, next(forms)(hide(next(heads), rows, secret))
        valid_rows = [next(heads), *rows]
        for place, hide in IN_WORKBOOKS.items():
            yield place, as_xlsx(valid_rows, lambda book, hide=hide, secret=secret: hide(book, secret))
        for part in PARTS:
            yield part, as_xlsx(valid_rows, parts={part: f'<records><s v="{secret}"/></records>'})
    for place, hide in NAMELESS.items():
        for form in islice(forms, 7):
            yield place, form(hide(next(heads), rows))
    yield "a whole export", build_raw_export(40_000)
    yield "a damaged workbook", ("comptes.xlsx", b"PK\x03\x04" + NAMES[0].encode())


def build_raw_export(lines=30, form=as_csv):
    """Return a raw DCC export with one row per case, on 3 and 10 November, for two boards."""
    head = [
        "IPP",
        "Nom",
        "Prénom",
        "Date de naissance",
        "NIR",
        "Date RCP",
        "Nom RCP",
        "1ère présentation",
        "Quorum",
    ]
    rows = [
        [f"800123{4567 + n}", NAMES[n % 4], "Marie", "07/03/1948", NIR, MONDAY + timedelta(1 + 7 * (n % 2))]
        + ["RCP TUBE" if n % 3 == 0 else "RCP sein", "Oui" if n < 10 else "Non", "oui"]
        for n in range(lines)
    ]
    name, content = form([head, *rows])
    return name.replace("comptes", f"export {NAMES[0]}"), content
