"""Sample lists of people, with accents re-encoded by several programs."""

import unicodedata

from tests.cms.imports.helpers import csv_bytes
from tests.spreadsheets.spreadsheet import Spreadsheet

PEOPLE = [
    ["Civilité", "Nom", "Prénom"],
    ["Docteur", "Lefèvre-Exemple", "Hélène"],
    ["Madame", "D’Essai", "Zoé"],
]
SAID = {
    2: {"Civilité": "Dr", "Nom": "Lefèvre-Exemple", "Prénom": "Hélène"},
    3: {"Civilité": "Mme", "Nom": "D’Essai", "Prénom": "Zoé"},
}
UTF_8 = csv_bytes(PEOPLE)

SPREADSHEETS = [
    Spreadsheet(
        "exported by a program that tells Excel the separator",
        "people",
        b"sep=,\r\n" + csv_bytes(PEOPLE, ","),
        SAID,
    ),
    Spreadsheet(
        "saved by Excel as « CSV (Macintosh) »",
        "people",
        csv_bytes(PEOPLE, encoding="mac_roman").replace(b"\r\n", b"\r"),
        SAID,
    ),
    Spreadsheet(
        "opened in the wrong encoding, then saved, on Windows",
        "people",
        UTF_8.decode("cp1252").encode(),
        SAID,
    ),
    Spreadsheet(
        "opened in the wrong encoding, then saved, on a Mac",
        "people",
        UTF_8.decode("mac_roman").encode(),
        SAID,
    ),
    Spreadsheet(
        "copied from a PDF file, its accents beside their letters",
        "people",
        unicodedata.normalize("NFD", UTF_8.decode()).encode(),
        SAID,
    ),
    Spreadsheet(
        "with letters that no program can bring back",
        "people",
        csv_bytes([PEOPLE[0], ["", "Exemple", "H\ufffdl\ufffdne"]]),
        {2: "Des caractères de cette cellule sont illisibles"},
    ),
]
