"""Print styles expand collapsed content and hide screen-only controls."""

import pytest
from playwright.sync_api import expect

from cms.site.pages.models import FaqPage, PersonalDataPage
from tests.cms.site.pages.test_listing_pages import questions
from tests.knowledge import making, sheets
from tests.public_site import picture, publish

pytestmark = pytest.mark.browser


def assert_print_only(page, text):
    """Assert that the text is hidden on screen and visible in print."""
    element = page.get_by_text(text).first
    page.emulate_media(media="screen")
    expect(element).to_be_hidden()
    page.emulate_media(media="print")
    expect(element).to_be_visible()


def test_faq_answers_personal_data_details_and_decision_trees_are_printed(page, site):
    page.goto(publish(site.home, FaqPage(title="Questions", slug="faq", subjects=questions(3))).url)
    for number in range(3):
        assert_print_only(page, f"Réponse {number}.")
    expect(page.get_by_text("Lien vers cette réponse").first).to_be_hidden()
    expect(page.get_by_role("search")).to_have_count(0)

    page.goto(publish(site.home, PersonalDataPage(title="Données", slug="donnees")).url)
    assert_print_only(page, "Réponses à un formulaire du site (douze mois)")

    trees = [("tree", making.TREE[1] | {"image": picture("Arbre")})]
    guideline = making.published(site, body=trees)
    page.goto(guideline.page.url)
    assert_print_only(page, "Si A, alors B.")


def test_printed_drug_sheet_names_version_for_other_audience(page, site):
    index = sheets.drug_index(site, site.home)
    drug = sheets.drug("Démotinib", ["thorax"])
    file = sheets.document("Fiche", "demotinib.pdf")
    patient_sheet = sheets.sheet(index, drug, pdf=file)
    sheets.sheet(index, drug, variant="professionals")
    page.goto(patient_sheet.url)
    page.emulate_media(media="print")
    expect(page.get_by_role("link", name="Lire la fiche professionnels")).to_be_visible()
    expect(page.get_by_role("link", name="Télécharger la fiche")).to_be_hidden()
