"""Browser test of a body's rules: viewing, editing with a preview of the effect, and adoption."""

import pytest
from playwright.sync_api import expect

from association.governance.models import RuleSet
from cms.backoffice.roles import Role
from tests.association.governance.factories import create_assembly

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def secretary(open_page_as_role):
    return open_page_as_role(Role.GOVERNANCE_SECRETARY)


def test_draft_rules_preview_their_changes(secretary, assert_accessible):
    page = secretary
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
    page.get_by_role("button", name="Enregistrer les règles").click()
    expect(page.get_by_text("les règles sont enregistrées")).to_be_visible()
    assert_accessible(page)
    page.get_by_role("link", name="Fixer la date d’effet").click()
    assert_accessible(page)
