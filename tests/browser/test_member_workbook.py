"""Browser test of a new network that takes over its own workbook of members, in one import."""

import re

import pytest
from openpyxl import Workbook
from playwright.sync_api import expect

from association.membership.models import Membership
from cms.backoffice.roles import Role
from tests import factories

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

HEADINGS = ["Établissement", "Ville", "Collège", "Adhérent depuis", "Représentant", "Mail du représentant"]
HEADINGS += ["Portable", "Cotisation 2024", "Payé", "GHT"]
ROWS = [
    [
        "CH de Dax",
        "Dax",
        "Hôpitaux",
        2019,
        "Éva DURAND",
        "eva@dax.invalid",
        "06 39 98 00 01",
        500,
        "x",
        "Landes",
    ],
    ["Clinique du Lac", "Albi", "Hôpitaux", 2021, "Luc PETIT", "luc@lac.invalid", "", 250, "", ""],
]


def test_workbook_gives_organisations_members_representatives_and_dues(enter, sound, tmp_path):
    factories.CollegeFactory(name="Hôpitaux")
    workbook = Workbook()
    workbook.active.title = "Adhérents 2023"
    for sheet, rows in ((workbook.active, ROWS[:1]), (workbook.create_sheet("Adhérents 2024"), ROWS)):
        for row in (HEADINGS, *rows):
            sheet.append(row)
    workbook.save(tmp_path / "adherents.xlsx")

    page = enter(Role.MEMBERSHIP_ADMINISTRATOR)
    page.goto("/admin/imports/memberships/nouveau/")
    page.get_by_role("button", name=re.compile("^Fichier")).set_input_files(tmp_path / "adherents.xlsx")
    page.get_by_role("button", name="Analyser le fichier").click()
    page.get_by_role("button", name="Adhérents 2024").click()
    page.get_by_label("GHT").select_option(label="Créer un champ personnalisé (organisation)")
    sound(page)
    page.get_by_role("button", name="Valider les colonnes").click()
    sound(page)
    summary = "2 nouvelles organisations, 2 représentants et 2 cotisations pour 2024"
    page.get_by_role("button", name=f"Créer 2 adhésions (avec {summary})").click()
    expect(page.locator("main")).to_contain_text("2 adhésions créées")
    assert Membership.objects.get(organisation__city="Dax").organisation.describe_custom_values() == {
        "GHT": "Landes"
    }
