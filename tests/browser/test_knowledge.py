"""Browser tests of drug sheets on mobile and by keyboard."""

import pytest
from playwright.sync_api import expect

from knowledge.guidelines.blocks import OUTLINE_EXAMPLE
from tests.browser.conftest import NARROW
from tests.knowledge import factories as knowledge_factories
from tests.knowledge.drug_factories import (
    create_document,
    create_drug,
    create_drug_index,
    create_drug_sheet,
    create_many_drugs,
)

pytestmark = pytest.mark.browser


@pytest.fixture
def drug_sheets(site):
    """Create several drug sheets, one of which is overdue."""
    index = create_drug_index(site)
    demo_drug = create_drug(
        "Démotinib", ["thorax", "urologie"], brand_names="Démocta", cis_codes="60001234 60001235"
    )
    create_drug_sheet(
        index,
        demo_drug,
        pdf=create_document("Fiche", "demotinib-patients.pdf"),
        review_due="2020-01-01",
        version="2",
        validated_on="2019-01-01",
        validator="Groupe d’essai",
    )
    create_drug_sheet(index, demo_drug, "professionals")
    create_drug_sheet(index, create_drug("Vidolimus"), sections=[], slug="vide")
    create_many_drugs(index, 16)


def test_facets_work_by_keyboard(open_page, drug_sheets):
    page = open_page(NARROW, javascript=False)
    page.goto("/medicaments/")
    page.get_by_text("Filtrer par public").focus()
    page.keyboard.press("Enter")
    page.keyboard.press("Tab")
    assert page.evaluate("document.activeElement.id") == "public"
    page.keyboard.press("Tab")
    page.keyboard.type("Urologie")
    page.get_by_label("Nom du médicament").focus()
    page.keyboard.press("Enter")
    page.wait_for_url("**localisation=urologie**")
    expect(page.get_by_role("heading", name="1 médicament")).to_be_visible()
    page.goto("/medicaments/?lettre=V")
    expect(page.locator(".alphabet [aria-current=true]")).to_have_text("V")


def test_reader_steps_through_a_tree_without_javascript(open_page, site):
    guideline = knowledge_factories.create_published_guideline(
        site, body=[("tree", {"title": "Arbre", "outline": OUTLINE_EXAMPLE})]
    )
    page = open_page(NARROW, javascript=False)
    page.goto(guideline.page.url)
    steps = page.locator(".decision-tree__steps")
    answers = steps.locator("summary:visible")
    answers.get_by_text("Oui").click()
    expect(steps.get_by_text("Chirurgie.")).to_be_hidden()
    answers.get_by_text("Non").click()
    expect(steps.locator(".tree-conclusion:visible")).to_have_text(
        ["Discussion en RCP.", "Consultation à trois mois."]
    )
    answers.first.click()
    expect(steps.locator(".tree-conclusion:visible")).to_have_count(0)
    page.get_by_text("Voir l’arbre entier").click()
    expect(page.locator(".tree-conclusion:visible")).to_have_count(4)
