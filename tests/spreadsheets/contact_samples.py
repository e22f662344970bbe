"""Sample contact lists, gathered over the years and saved by various programs."""

from tests.cms.imports.helpers import csv_bytes, xlsx_bytes
from tests.spreadsheets.spreadsheet import Spreadsheet

HEADINGS = ["Adresse e-mail", "Nom", "Source", "Date de collecte"]
DAYS = [
    "3/2/24",
    "01.09.21",
    "15 mars 2016",
    "15/03/2024 00:00:00",
    "1er févr. 98",
    "15-mars-16",
    "2024-03-15",
]
UNDERSTOOD = [
    "03/02/2024",
    "01/09/2021",
    "15/03/2016",
    "15/03/2024",
    "01/02/1998",
    "15/03/2016",
    "15/03/2024",
]

SPREADSHEETS = [
    Spreadsheet(
        "dates typed by six colleagues",
        "contacts",
        csv_bytes([HEADINGS, *([f"c{n}@presse.invalid", "", "Congrès", day] for n, day in enumerate(DAYS))]),
        {line: {"Date de collecte": day} for line, day in enumerate(UNDERSTOOD, start=2)},
    ),
    Spreadsheet(
        "formulas that look for an address elsewhere, and fail",
        "contacts",
        csv_bytes(
            [
                HEADINGS,
                ["a@presse.invalid", "#N/A", "Congrès", "#VALEUR!"],
                ["#REF!", "Camille Exemple", "Congrès", ""],
            ]
        ),
        {
            2: {"Adresse e-mail": "a@presse.invalid", "Nom": None, "Date de collecte": None},
            3: "Indiquez l’adresse.",
        },
    ),
    Spreadsheet(
        "addresses copied from web pages and from a chat",
        "contacts",
        xlsx_bytes(
            [
                HEADINGS,
                ["\u200ba@presse.invalid", "Invi\u00adsible", "Congrès", ""],
                ["a@presse.invalid\ufeff", "", "Congrès", ""],
            ]
        ),
        {2: {"Adresse e-mail": "a@presse.invalid", "Nom": "Invisible"}, 3: "Même identifiant que la ligne 2"},
        file_name="contacts.xlsx",
    ),
    Spreadsheet(
        "copied from letters, with quotes, semicolons and line ends inside",
        "contacts",
        csv_bytes(
            [
                HEADINGS,
                ["Camille Exemple <a@presse.invalid>", 'Exemple ; "Camille"', "Congrès ;\nsalle A", ""],
                ["b@presse.invalid ; c@presse.invalid", "", "Congrès", ""],
            ]
        ),
        {
            2: {
                "Adresse e-mail": "a@presse.invalid",
                "Nom": 'Exemple ; "Camille"',
                "Source": "Congrès ; salle A",
            },
            3: "Une seule valeur est possible : laquelle garder ?",
        },
    ),
]
