"""Sample informal lists of workplaces and group memberships."""

from tests import factories
from tests.cms.imports.helpers import csv_bytes
from tests.spreadsheets.spreadsheet import Spreadsheet


def create_hospital():
    name = "Centre hospitalier de Paimpol"
    return factories.OrganisationFactory(name=name.upper(), display_name=name, city="Paimpol")


def create_group():
    factories.create_working_group(name="Thorax")
    factories.create_person(first_name="Éva", last_name="Durand", email="eva@ch.invalid")
    factories.create_person(first_name="Yann", last_name="Le Goff", email="yann@ch.invalid")


SPREADSHEETS = [
    Spreadsheet(
        "with whole names, several addresses and several telephones in one cell",
        "people",
        csv_bytes(
            [
                ["Nom et prénom", "Mail", "Téléphone", "Établissement", "Fonction", "Arrivée"],
                [
                    "Dr LE GOFF Yann",
                    "yann@ch.invalid ; bloc@ch.invalid",
                    "02 96 00 00 00",
                    "CH Paimpol",
                    "Chirurgien",
                    "1/9/19",
                ],
                [
                    "Éva DURAND",
                    "Éva Durand <eva@ch.invalid>\nÉva <eva@libre.invalid>",
                    "",
                    "idem",
                    "Infirmière",
                    "1/9/19",
                ],
                ["Anne PETIT", "", "02 96 00 00 01 / 06 12 00 00 00", "idem", "Infirmière", "1/9/19"],
            ]
        ),
        {
            2: {
                "Civilité": "Dr",
                "Nom": "LE GOFF",
                "Prénom": "Yann",
                "Adresse e-mail": "yann@ch.invalid ; bloc@ch.invalid",
                "Poste": "Centre hospitalier de Paimpol, Chirurgien, depuis le 1er septembre 2019",
            },
            3: {"Nom": "DURAND", "Prénom": "Éva", "Adresse e-mail": "eva@ch.invalid ; eva@libre.invalid"},
            4: "Une seule valeur est possible : laquelle garder ?",
        },
        records=create_hospital,
        columns={"Arrivée": "Depuis le"},
        filled={"Prénom": ""},
    ),
    Spreadsheet(
        "with another table below the first",
        "people",
        csv_bytes(
            [
                ["Nom", "Prénom", "Téléphone"],
                ["Durand", "Éva", "02 96 00 00 00"],
                ["Le Goff", "Yann", "02 96 00 00 01"],
                [],
                ["Établissement", "Ville", "Téléphone"],
                ["CH Paimpol", "Paimpol", "02 96 00 00 02"],
            ]
        ),
        {2: {"Fiche": "Éva Durand"}, 3: {"Fiche": "Yann Le Goff"}},
        notes=("Un autre tableau commence à la ligne 5",),
    ),
    Spreadsheet(
        "of a working group, where women have their own words and days their names",
        "group-roles",
        csv_bytes(
            [
                ["Groupe", "Nom", "Prénom", "Mail", "Rôle", "Depuis"],
                ["Thorax", "DURAND", "Éva", "eva@ch.invalid", "Animatrice", "jeudi 1er septembre 2022"],
                ["idem", "LE GOFF", "Yann", "yann@ch.invalid", "Expert", "2023"],
            ]
        ),
        {
            2: {"Fiche": "Éva Durand, Thorax", "Rôle": "Animateur", "À partir du": "01/09/2022"},
            3: "Cette date est incomplète : précisez le jour.",
        },
        records=create_group,
        columns={"Depuis": "À partir du"},
    ),
]
