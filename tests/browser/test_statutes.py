"""Browser test of a body's rules: viewing, editing with a preview of the effect, and adoption."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.governance.models import RuleSet
from cms.backoffice.roles import Role
from tests.association.governance.making import assembly
from tests.association.governance.test_replay import held

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def secretary(enter):
    return enter(Role.GOVERNANCE_SECRETARY)


def test_draft_rules_preview_their_effect_on_past_decisions(secretary, sound):
    page = secretary
    meeting = held(assembly(title="Assemblée de printemps"), "Hôpitaux 1", "Libéraux 1")
    page.goto(meeting.rule_set.get_backoffice_url())
    page.get_by_role("link", name="Préparer la version suivante").click()
    page.get_by_role("button", name="Préparer la version suivante").click()
    effect = page.get_by_role("complementary", name="Effet de cette version")
    expect(effect).to_contain_text("le quorum aurait été le même")
    page.locator("#id_ordinary-quorum_denominator").fill("3")
    expect(effect).to_contain_text("Quorum atteint avec un quart, non atteint avec un tiers")
    expect(page.locator("#lu-ordinary")).to_contain_text(
        "Il faut un tiers des membres ayant voix délibérative"
    )
    assert RuleSet.objects.get(version=2).decision_rules.get(regime="ordinary").quorum_denominator == 4
    sound(page)
    page.get_by_role("button", name="Modifier les règles").click()
    expect(page.get_by_text("les règles sont enregistrées")).to_be_visible()
    sound(page)
    page.get_by_role("link", name="Adopter").click()
    sound(page)
    page.goto(reverse("ruleset:agenda", args=[meeting.body_id]))
    sound(page)
    page.get_by_role("button", name="Descendre le point 1", exact=True).click()
    expect(page.locator("#id_points-1-title")).to_have_value(
        "Approbation du procès-verbal de la séance précédente"
    )
