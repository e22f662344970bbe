"""Print styles expand collapsed content and hide screen-only controls."""

from io import BytesIO

import pytest
from django.urls import reverse
from playwright.sync_api import expect
from pypdf import PdfReader

from cms.backoffice.roles import Role
from cms.site.pages.models import FaqPage, PersonalDataPage
from tests.cms.site.pages.test_listing_pages import build_questions
from tests.factories import OrganisationFactory
from tests.knowledge import drug_factories
from tests.knowledge import factories as knowledge_factories
from tests.public_site import create_image, publish

pytestmark = pytest.mark.browser


def assert_print_only(page, text):
    """Assert that the text is hidden on screen and visible in print."""
    element = page.get_by_text(text).first
    page.emulate_media(media="screen")
    expect(element).to_be_hidden()
    page.emulate_media(media="print")
    expect(element).to_be_visible()


def test_faq_answers_personal_data_details_and_decision_trees_are_printed(page, site):
    page.goto(publish(site.home, FaqPage(title="Questions", slug="faq", subjects=build_questions(3))).url)
    for number in range(3):
        assert_print_only(page, f"Réponse {number}.")
    expect(page.get_by_text("Lien vers cette réponse").first).to_be_hidden()
    expect(page.get_by_role("search")).to_have_count(0)

    page.goto(publish(site.home, PersonalDataPage(title="Données", slug="donnees")).url)
    assert_print_only(page, "Réponses à un formulaire du site (douze mois)")

    trees = [("tree", knowledge_factories.TREE[1] | {"image": create_image("Arbre")})]
    guideline = knowledge_factories.create_published_guideline(site, body=trees)
    page.goto(guideline.page.url)
    assert_print_only(page, "Si A, alors B.")


def test_printed_drug_sheet_names_version_for_other_audience(page, site):
    index = drug_factories.create_drug_index(site, site.home)
    drug = drug_factories.create_drug("Démotinib", ["thorax"])
    file = drug_factories.create_document("Fiche", "demotinib.pdf")
    patient_sheet = drug_factories.create_drug_sheet(index, drug, pdf=file)
    drug_factories.create_drug_sheet(index, drug, variant="professionals")
    page.goto(patient_sheet.url)
    page.emulate_media(media="print")
    expect(page.get_by_role("link", name="Lire la fiche professionnels")).to_be_visible()
    expect(page.get_by_role("link", name="Télécharger la fiche")).to_be_hidden()


def print_sheets(page):
    """Print the page, and return the text of each sheet without its spaces."""
    pages = PdfReader(BytesIO(page.pdf(format="A4"))).pages
    return ["".join(sheet.extract_text().split()) for sheet in pages]


@pytest.mark.django_db(transaction=True)
def test_back_office_prints_whole_with_its_title_and_without_its_buttons(open_page_as_role):
    name = "Centre hospitalier intercommunal des vallées et des coteaux du Midi"
    organisations = [OrganisationFactory(display_name=f"{name} R{rank:02}") for rank in range(40)]
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    page.goto(reverse("organisation:index", query={"question": "[]"}))
    printed = print_sheets(page)
    text = "".join(printed)
    assert len(printed) > 1
    assert "Organisations" in printed[0]
    assert [rank for rank in range(40) if f"R{rank:02}" not in text] == []
    assert "Exporter" not in text

    page.goto(reverse("organisation:edit", args=[organisations[0].pk]))
    page.get_by_label("Nom affiché").fill(f"{name.upper()} {name.upper()} Z99")
    text = "".join(print_sheets(page))
    assert "Z99" in text
    assert "Enregistrer" not in text
    expect(page.locator(".bo-printed-value")).to_have_count(0)
