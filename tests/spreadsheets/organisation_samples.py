"""Sample lists of member organisations, laid out for printing."""

import io

from openpyxl import Workbook

from tests.cms.imports.helpers import xlsx_bytes
from tests.spreadsheets.spreadsheet import Spreadsheet

HEADINGS = ["N° FINESS", "N° SIRET", "Raison sociale", "Nature", "Commune", "Téléphone"]
LAKE = [
    "31 078 140 6",
    "356 000 000 00048",
    "CLINIQUE DU LAC",
    "Entité juridique",
    "ALBI",
    "+33 (0)5 61 00 00 00",
]
HILL = ["310000484", "", "CLINIQUE DE LA COLLINE", "Entité juridique", "ALBI", "05.61.00.00.01"]


SECTIONS = [
    ["Nom", "CP", "Ville", "Tél."],
    ["Haute-Garonne"],
    ["CLINIQUE DU LAC", "31000", "TOULOUSE", "05 61 00 00 00"],
    ["Sous-total : 1 adhérent"],
    ["Tarn"],
    ["Nom", "CP", "Ville", "Tél."],
    ["CLINIQUE DE LA COLLINE", "81000", "ALBI", None],
    ["TOTAL", None, None, "2 adhérents"],
]


def build_workbook(rows, change):
    """Return the bytes of a workbook after applying `change` to its worksheet."""
    book = Workbook()
    for row in rows:
        book.active.append(row)
    change(book.active)
    output = io.BytesIO()
    book.save(output)
    return output.getvalue()


def add_title(sheet):
    sheet.merge_cells("A1:F1")
    sheet.merge_cells("D4:D5")
    sheet.merge_cells("E4:E5")


def add_filter(sheet):
    sheet.row_dimensions[3].hidden = True
    sheet.column_dimensions["F"].hidden = True


def add_other_worksheets(sheet):
    """Add a cover worksheet before this one and last year's worksheet after it."""
    sheet.title = "Adhérents 2026"
    cover = sheet.parent.create_sheet("Lisez-moi", 0)
    cover.append(["Réseau d’essai"])
    cover.append(["À jour en décembre"])
    previous_year = sheet.parent.create_sheet("Adhérents 2025")
    for row in (HEADINGS, HILL):
        previous_year.append(row)


def format_last_row(sheet):
    sheet.cell(1_048_576, 30).number_format = "0.00"


SPREADSHEETS = [
    Spreadsheet(
        "with a title, cells merged where a word would repeat, and numbers in groups",
        "organisations",
        build_workbook(
            [["Nos adhérents au 31/12/2026"], [], HEADINGS, LAKE, [*HILL[:3], None, None, HILL[5]]],
            add_title,
        ),
        {
            4: {"N° FINESS": "310781406", "N° SIRET": "35600000000048", "Téléphone": "05 61 00 00 00"},
            5: {
                "Personnalité juridique": "Entité juridique",
                "Commune": "Albi",
                "Téléphone": "05 61 00 00 01",
            },
        },
        notes=("Le tableau commence à la ligne 3",),
        file_name="adherents.xlsx",
    ),
    Spreadsheet(
        "filtered before it was sent",
        "organisations",
        build_workbook([HEADINGS, LAKE, HILL, [*HILL[:2], "CLINIQUE DE LA COLLINE", *HILL[3:]]], add_filter),
        {2: {"Raison sociale": "CLINIQUE DU LAC"}, 4: {"Raison sociale": "CLINIQUE DE LA COLLINE"}},
        notes=("non importés : ligne 3.", "non importés : colonne F."),
        file_name="adherents.xlsx",
    ),
    Spreadsheet(
        "in sections, with their titles, their totals and the headings again on each page",
        "organisations",
        xlsx_bytes(SECTIONS),
        {
            2: "un titre ou un total",
            3: {
                "Fiche": "CLINIQUE DU LAC",
                "Personnalité juridique": "Entité juridique",
                "Code postal": "31000",
            },
            4: "un titre ou un total",
            5: "un titre ou un total",
            7: {"Fiche": "CLINIQUE DE LA COLLINE", "Personnalité juridique": "Entité juridique"},
            8: "un titre ou un total",
        },
        file_name="adherents.xlsx",
        filled={"Personnalité juridique": "Entité juridique"},
    ),
    Spreadsheet(
        "with a cover, and a sheet a year",
        "organisations",
        build_workbook([HEADINGS, LAKE], add_other_worksheets),
        {2: {"Raison sociale": "CLINIQUE DU LAC"}},
        notes=("Seule la feuille « Adhérents 2026 » est lue", "À importer séparément : « Adhérents 2025 »"),
        file_name="adherents.xlsx",
    ),
    Spreadsheet(
        "with ticks, and a format given to cells down to the last row",
        "organisations",
        build_workbook(
            [[*HEADINGS, "Pôle régional de recours"], [*LAKE, "x"], [*HILL, True]],
            format_last_row,
        ),
        {2: {"Pôle régional de recours": "oui"}, 3: {"Pôle régional de recours": "oui"}},
        file_name="adherents.xlsx",
    ),
]
