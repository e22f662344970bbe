"""Browser test from the import of the national FINESS file to a member on the public map."""

import csv
import re
from pathlib import Path

import pytest
from django.conf import settings
from django.core.management import call_command
from playwright.sync_api import expect

from association.membership.models import Membership
from association.organisations.models import Organisation
from cms.backoffice.roles import Role
from tests import factories
from tests.public_site import make_site, make_territory

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

REAL_FILE = Path(settings.BASE_DIR) / "demo/data/facilities-occitanie.csv"
HOSPITAL = "CENTRE HOSPITALIER DE REVEL"


@pytest.fixture
def file_with_a_mistyped_number(tmp_path):
    """The real file, where one digit of one FINESS number was mistyped."""
    lines = list(csv.reader(REAL_FILE.read_text(encoding="utf-8").splitlines()))
    line = next(line for line in lines if line[1] == HOSPITAL)
    correct_number, line[0] = line[0], line[0][:-1] + str((int(line[0][-1]) + 1) % 10)
    path = tmp_path / "facilities.csv"
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(lines)
    return path, correct_number


def test_facility_import_leads_to_member_on_public_map(enter, file_with_a_mistyped_number):
    make_site()
    make_territory()
    factories.founding_texts()
    college = factories.CollegeFactory(name="Autres établissements de santé")
    path, right_number = file_with_a_mistyped_number

    page = enter(Role.MEMBERSHIP_ADMINISTRATOR)
    page.goto("/admin/imports/facilities/nouveau/")
    page.get_by_role("button", name=re.compile("^Fichier")).set_input_files(path)
    page.get_by_role("button", name="Analyser le fichier").click()
    call_command("run_jobs", verbosity=0)  # Stands in for the worker.
    page.reload()

    page.get_by_role("link", name=re.compile("^Refusées 1$")).click()
    expect(page.locator("main")).to_contain_text("clé")
    assert not Organisation.objects.exists(), "a preview writes nothing"
    page.get_by_role("link", name="Corriger").click()
    page.get_by_label("id", exact=True).fill(right_number)
    page.get_by_role("button", name="Valider la ligne").click()

    page.get_by_role("button", name=re.compile("Créer 569 organisations")).click()
    expect(page.locator("main")).to_contain_text("569 organisations créées")
    assert Organisation.objects.count() == 569

    hospital = Organisation.objects.get(name=HOSPITAL)
    page.goto(f"/admin/organisation/inspect/{hospital.pk}/")
    page.get_by_role("link", name="Enregistrer une candidature").first.click()
    page.get_by_label("Collège demandé").select_option(label=college.name)
    page.get_by_label("Candidature reçue le").fill("2024-01-10")
    confirm(page)

    for text in ("Convention constitutive", "Charte du réseau"):
        open_action(page, "Enregistrer une signature")
        option = page.locator("option", has_text=text).first.get_attribute("value")
        page.get_by_label("Texte signé").select_option(option)
        page.get_by_label("Signé le").fill("2024-02-01")
        page.get_by_role("textbox", name="Signataire").fill("Dominique Petit")
        page.get_by_label("Qualité").fill("directrice")
        confirm(page)
    assert not Membership.objects.active().exists(), "signed, but nobody decided yet"
    open_action(page, "Admettre")
    page.get_by_label("Date").fill("2024-03-15")
    page.get_by_label("Décision").fill("CA du 15 mars 2024, n° 2024-03")
    confirm(page)
    expect(page.locator("main")).to_contain_text("Actif")

    page.goto("/adherents/?q=revel")
    expect(page.get_by_role("link", name="Centre hospitalier de Revel").first).to_be_visible()
    marker = page.locator(".leaflet-marker-icon[title*='Revel'], .leaflet-marker-icon[aria-label*='Revel']")
    expect(marker).to_have_count(1)
    expect(page.locator("main")).to_contain_text("Eurostat")


def open_action(page, name):
    """Open one of the actions of the displayed record."""
    page.get_by_role("link", name=name).first.click()


def confirm(page):
    """Submit the form by keyboard, because Wagtail's date picker covers the button while a date has focus."""
    page.locator("main form button[type=submit]").last.press("Enter")
    page.wait_for_url(re.compile("/inspect/"))
