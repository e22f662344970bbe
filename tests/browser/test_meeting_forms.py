"""Browser tests of the forms that prepare a meeting, with their scripts and without them."""

import pytest
from playwright.sync_api import expect

from association.governance.models import RuleSet
from cms.backoffice.roles import Role
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.convocation_helpers import get_convocation_link
from tests.association.governance.factories import create_assembly
from tests.browser.conftest import NARROW
from tests.public_site import make_site

SECRETARY = Role.GOVERNANCE_SECRETARY
pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_agenda_is_reordered_without_javascript(open_page_as_role):
    meeting = create_assembly(per_college=1, convened=False)
    page = open_page_as_role(SECRETARY, javascript=False)
    page.goto(meeting_action_url(meeting, "ordre-du-jour"))
    titles = page.locator(".agenda-editor-title")
    second = titles.nth(1).text_content()
    page.get_by_role("button", name=f"Monter {second}").click()
    expect(titles.first).to_have_text(second)
    page.get_by_label(f"Joindre des documents à {second}").set_input_files(
        {"name": "rapport.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.7\n%%EOF"}
    )
    page.get_by_role("button", name="Joindre", exact=True).first.click()
    expect(page.get_by_role("link", name="Rapport", exact=True)).to_be_visible()


def test_chosen_document_is_joined_to_its_item_at_once(open_page_as_role):
    meeting = create_assembly(per_college=1, convened=False)
    page = open_page_as_role(SECRETARY)
    page.goto(meeting_action_url(meeting, "ordre-du-jour"))
    page.get_by_label("Joindre des documents à Rapport moral").set_input_files(
        {"name": "bilan.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.7\n%%EOF"}
    )
    expect(page.get_by_role("link", name="Bilan", exact=True)).to_be_visible()


def test_proxy_holder_list_works_without_javascript(open_page):
    make_site()
    meeting = create_assembly(colleges=("Hôpitaux",), per_college=10)
    page = open_page(NARROW, javascript=False)
    page.goto(get_convocation_link(meeting, "Hôpitaux 1"))
    page.get_by_text("Je donne pouvoir").click()
    expect(page.get_by_label("Chercher un nom")).to_be_hidden()
    page.get_by_label("Hôpitaux 7").check()
    page.get_by_role("button", name="Donner pouvoir").click()
    expect(page.get_by_text("Vous donnez pouvoir aux Hôpitaux 7")).to_be_visible()


def test_draft_rules_preview_their_changes(open_page_as_role, assert_accessible):
    page = open_page_as_role(SECRETARY)
    meeting = create_assembly(convened=False)
    page.goto(meeting.rule_set.get_backoffice_url())
    page.get_by_role("link", name="Préparer la version suivante").click()
    page.get_by_role("button", name="Préparer une version").click()
    effect = page.get_by_role("complementary", name="Modifications")
    page.locator("#id_ordinary-quorum").select_option("un tiers")
    expect(page.locator("#id_notice_article")).to_be_hidden()
    page.get_by_label("Afficher toutes les règles").check()
    expect(page.locator("#id_notice_article")).to_be_visible()
    expect(effect).to_contain_text("Il faut un tiers")
    expect(page.locator("#lu-ordinary")).to_contain_text(
        "Il faut un tiers des membres ayant voix délibérative"
    )
    assert RuleSet.objects.get(version=2).decision_rules.get(regime="ordinary").quorum_denominator == 4
    assert_accessible(page)
