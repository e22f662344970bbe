"""Sample lists of organisations, copied from registers and extended over the years."""

from association.organisations.models import Department
from association.organisations.models.territory import TerritorySettings
from tests.cms.imports.helpers import csv_bytes
from tests.spreadsheets.spreadsheet import Spreadsheet

ENTITY = "Entité juridique"


def set_region_to_brittany():
    TerritorySettings.objects.update_or_create(defaults={"region": Department.objects.get(code="22").region})


SPREADSHEETS = [
    Spreadsheet(
        "whose numbers Excel took for quantities",
        "organisations",
        csv_bytes(
            [
                ["N° FINESS", "Nom", "Nature", "CP", "Département", "Tél."],
                ["90000019", "CLINIQUE DU LAC", ENTITY, "9110", "9", "561000000"],
                ["3,11E+08", "CLINIQUE DE LA COLLINE", ENTITY, "81000", "81", "561000001"],
            ]
        ),
        {
            2: {
                "N° FINESS": "090000019",
                "Code postal": "09110",
                "Département": "Ariège (09)",
                "Téléphone": "05 61 00 00 00",
            },
            3: "Le tableur a abrégé ce numéro",
        },
    ),
    Spreadsheet(
        "where a word says that there is nothing, or the same as above",
        "organisations",
        csv_bytes(
            [
                ["Nom", "Nature", "Ville", "Téléphone", "Courriel"],
                ["CLINIQUE DU LAC", ENTITY, "Albi", "-", "néant"],
                ["CLINIQUE DE LA COLLINE", "idem", '"', "05 61 00 00 01", "N/A"],
            ]
        ),
        {
            2: {"Commune": "Albi", "Téléphone": None, "Adresse e-mail": None},
            3: {
                "Personnalité juridique": ENTITY,
                "Commune": "Albi",
                "Téléphone": "05 61 00 00 01",
                "Adresse e-mail": None,
            },
        },
    ),
    Spreadsheet(
        "of the whole country",
        "organisations",
        csv_bytes(
            [
                ["Nom", "Nature", "Code postal", "Commune"],
                ["CLINIQUE DU PORT", ENTITY, "22500", "PAIMPOL"],
                ["CLINIQUE DU LAC", ENTITY, "81000", "ALBI"],
            ]
        ),
        {2: {"Département": "Côtes-d’Armor (22)"}, 3: {"Département": "Tarn (81)"}},
        records=set_region_to_brittany,
        elsewhere=(3,),
    ),
]
