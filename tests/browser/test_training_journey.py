"""Browser test of course publication: blockers, declarations, review, signature, funding, amendment."""

import csv
import re

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests.cms.mail.reading import link_in, mailed
from tests.public_site import make_site, publish
from tests.training import making
from training.catalogue.models import CataloguePage, Course
from training.charter.models import FundingCharter, FundingRegisterPage

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
TITLE = "Annoncer une maladie grave"
BUDGET = "Budget et engagements"


@pytest.fixture
def course(live_server):
    site = make_site()
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    publish(site.home, FundingRegisterPage(title="Financements", slug="financements"))
    making.adopted_text()
    making.funder()
    making.president()
    new_course = making.course(TITLE)
    making.session(new_course, city="Albi")
    return new_course


def open_charter_detail(page, version=1):
    charter = FundingCharter.objects.get(version=version)
    page.goto(reverse("fundingcharter:inspect", args=[charter.pk]))


def run_charter_action(page, name, confirm=None):
    """Open an action from the detail page and confirm it."""
    page.get_by_role("navigation", name="Actes possibles").get_by_role("link", name=name).click()
    page.get_by_role("button", name=confirm or name).click()


def declare_budget(page, nothing):
    page.get_by_role("navigation", name="Actes possibles").get_by_role("link", name=BUDGET).click()
    page.get_by_label("Budget de la formation").fill("8000")
    page.get_by_label("Aucun financement industriel").set_checked(nothing)
    page.wait_for_load_state()
    for box in page.locator("input[name=commitments]").all():
        box.check()
    page.get_by_role("button", name=BUDGET).click()


def review_and_sign(reader, officer, version):
    """Have an uninvolved colleague review the charter, and the secretary sign it for the president."""
    open_charter_detail(reader, version)
    reader.get_by_role("navigation", name="Actes possibles").get_by_role("link", name="Relire").click()
    reader.get_by_label("Tout est exact").check()
    reader.get_by_role("button", name="Relire").click()
    open_charter_detail(officer, version)
    officer.get_by_role("navigation", name="Actes possibles").get_by_role("link", name="Signer").click()
    officer.get_by_label("Dr Anne Martin, présidence du réseau").check()
    officer.get_by_label("Cette personne a décidé de signer").check()
    officer.get_by_role("button", name="Signer").click()
    expect(officer.get_by_text("le dossier est signé")).to_be_visible(timeout=30_000)


def add_funding(page, sound):
    page.get_by_role("navigation", name="Actes possibles").get_by_role(
        "link", name="Ajouter un financement"
    ).click()
    sound(page)
    page.get_by_role("button", name="Choisir un financeur").click()
    page.get_by_role("dialog").get_by_role("link", name="Laboratoire Exemple").click()
    page.get_by_label("Catégorie").select_option("grant")
    page.get_by_label("Montant ou valeur").fill("1500")
    page.get_by_label("Objet").fill("Location de la salle")
    page.get_by_label("Référence de la convention").fill("C-2026-4")
    page.get_by_role("button", name="Ajouter un financement").click()


def test_course_is_signed_then_listed_in_public_register(course, enter, open_page, sound, tmp_path):
    manager, reviewer = enter(Role.TRAINING_MANAGER), enter(Role.TRAINING_MANAGER)
    officer = enter(Role.GOVERNANCE_SECRETARY)

    # The page explains what blocks publication.
    manager.goto(reverse("course:inspect", args=[course.pk]))
    expect(manager.get_by_text(re.compile("Pas en ligne.*n’est pas signé"))).to_be_visible()
    expect(manager.get_by_role("link", name="Indiquer le budget de la formation")).to_be_visible()
    sound(manager)
    manager.get_by_role("link", name="Voir le dossier de financement").click()
    expect(manager.get_by_role("link", name="Mettre en ligne")).to_have_count(0)
    sound(manager)

    # Funding is declared, and interests are declared through a link.
    declare_budget(manager, nothing=True)
    run_charter_action(manager, "Demander les liens d’intérêts")
    speaker = open_page()
    speaker.goto(link_in(mailed("intervenante@exemple.invalid")[0], "/interets/"))
    sound(speaker)
    speaker.get_by_label("Je n’ai aucun lien").check()
    speaker.get_by_role("button", name="Déclarer sur l’honneur").click()
    expect(speaker.get_by_text("Votre déclaration est enregistrée")).to_be_visible()
    open_charter_detail(manager)
    expect(manager.get_by_text("Aucun élément manquant : envoyez le dossier en relecture.")).to_be_visible()
    run_charter_action(manager, "Envoyer en relecture")

    # A colleague reviews the charter, which is signed, and the course is published.
    review_and_sign(reviewer, officer, 1)
    visitor = open_page()
    visitor.goto("/formations/")
    visitor.get_by_label("Thème").select_option("soins-de-support")
    visitor.get_by_role("button", name="Chercher").last.click()
    visitor.get_by_role("link", name=TITLE).click()
    expect(visitor.get_by_text("Aucun financement industriel.")).to_be_visible()
    expect(visitor.get_by_text("Aucun lien d’intérêts déclaré.")).to_be_visible()
    sound(visitor, fits=True)

    # Adding a funder later opens an amendment, and the site keeps showing the signed version.
    open_charter_detail(manager)
    add_funding(manager, sound)
    expect(manager.get_by_text("version 2").first).to_be_visible()
    visitor.reload()
    expect(visitor.get_by_text("Aucun financement industriel.")).to_be_visible()
    open_charter_detail(manager, 2)
    run_charter_action(manager, "Envoyer en relecture")
    review_and_sign(reviewer, officer, 2)

    # The public register exports the funding as CSV.
    visitor.goto("/financements/?financeur=Laboratoire+Exemple")
    sound(visitor, fits=True)
    with visitor.expect_download() as download:
        visitor.get_by_role("link", name="CSV").click()
    download.value.save_as(tmp_path / "register.csv")
    with (tmp_path / "register.csv").open(encoding="utf-8") as file:
        [line] = csv.DictReader(file)
    assert (line["nomAttribuant"], line["montant"]) == ("Laboratoire Exemple", "1500.00")
    assert Course.objects.online().get() == course
