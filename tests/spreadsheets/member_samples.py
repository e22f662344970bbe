"""Sample lists of members, representatives and dues, as a secretary and a treasurer maintain them."""

from tests import factories
from tests.cms.imports.helpers import csv_bytes
from tests.spreadsheets.spreadsheet import Spreadsheet

PAIMPOL = "Centre hospitalier de Paimpol"


def create_hospitals():
    factories.CollegeFactory(name="Établissements")
    return [
        factories.OrganisationFactory(name=name.upper(), display_name=name, city="Paimpol")
        for name in (PAIMPOL, "Clinique d’Armor")
    ]


def create_members():
    for hospital in create_hospitals():
        factories.create_member(hospital)


def create_staff():
    hospital, _ = create_hospitals()
    factories.create_member(hospital)
    for name in ("Durand", "Petit", "Le Goff"):
        factories.create_affiliation(factories.create_person(first_name="Claude", last_name=name), hospital)


SPREADSHEETS = [
    Spreadsheet(
        "of members, by the names everybody gives them, with headings of its own",
        "memberships",
        csv_bytes(
            [
                ["Établissement", "Ville", "N° SIREN", "Adhérent depuis"],
                ["CH Paimpol", "PAIMPOL CEDEX", "356 000 000", "15 mars 2016"],
                ["Clinique Armor", "Paimpol", "", "2014"],
            ]
        ),
        {
            2: {"Fiche": PAIMPOL, "Collège": "Établissements, depuis le 15/03/2016"},
            3: {"Fiche": "Clinique d’Armor", "Collège": "Établissements, depuis le 01/01/2014"},
        },
        records=create_hospitals,
        columns={"Adhérent depuis": "Candidature le"},
        filled={"Collège": "Établissements"},
    ),
    Spreadsheet(
        "of members, put together from two lists",
        "memberships",
        csv_bytes(
            [
                ["Adhérent", "Ville", "Collège", "Candidature le"],
                ["CH Paimpol", "Paimpol", "Établissements", "15/03/2016"],
                ["CENTRE HOSPITALIER", "PAIMPOL", "Établissement", "01/01/2018"],
            ]
        ),
        {2: {"Fiche": PAIMPOL}, 3: "À la ligne 2, cette organisation a déjà une adhésion à ce moment-là"},
        records=create_hospitals,
    ),
    Spreadsheet(
        "of representatives, with two holders for one hospital",
        "memberships",
        csv_bytes(
            [
                ["Établissement", "Représentant", "Désigné le"],
                ["CH Paimpol", "Mme Claude DURAND", "01/01/2024"],
                ["idem", "Dr Claude LE GOFF", "idem"],
            ]
        ),
        {
            2: {"Fiche": PAIMPOL, "Représentant : Qualité": "Titulaire"},
            3: "À la ligne 2, cette fonction est déjà occupée à cette date",
        },
        records=create_staff,
        state="changed",
        columns={"Désigné le": "Représentant : désigné le"},
    ),
    Spreadsheet(
        "of dues, with sums as one writes them, ticks, and a total",
        "memberships",
        csv_bytes(
            [
                ["Adhérent", "Année", "Cotisation", "Payé", "Payé le"],
                ["CH Paimpol", "2025", "1 200,50 €", "x", "12/02/25"],
                ["Clinique d’Armor", "idem", "1\u202f200,50 €", "600 euros", "3.3.2025"],
                ["TOTAL", "", "2 401,00 €", "1 800,50 €", ""],
            ]
        ),
        {
            2: {
                "Cotisation : Montant": "1200,50",
                "Cotisation : Reçu": "1200,50",
                "Cotisation : Reçu le": "12/02/2025",
            },
            3: {
                "Cotisation : Montant": "1200,50",
                "Cotisation : Reçu": "600,00",
                "Cotisation : Reçu le": "03/03/2025",
            },
            4: "un titre ou un total",
        },
        records=create_members,
        state="changed",
    ),
]
