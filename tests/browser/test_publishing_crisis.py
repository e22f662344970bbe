"""Browser test of a crisis announcement, published from one screen and shown first on mobile."""

import re

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from newsletter.sending.models import Campaign
from tests import factories
from tests.browser.conftest import NARROW

pytestmark = pytest.mark.browser


def test_crisis_announcement_shows_banner_and_starts_email_campaign(
    site, open_page_as_role, open_page, find_defects
):
    factories.create_person(email="anne@exemple.invalid")
    visitor = open_page(NARROW)
    visitor.goto("/")
    expect(visitor.get_by_label("Information urgente")).to_have_count(0)

    officer = open_page_as_role(Role.COMMUNICATION_OFFICER)
    officer.goto("/admin/")
    officer.get_by_role("link", name="Annoncer une crise").click()
    officer.get_by_label("Titre").fill("Panne informatique")
    officer.get_by_label("Message").fill("Les soins continuent.")
    officer.locator("[contenteditable=true]").click()
    officer.keyboard.type("Apportez vos ordonnances.")
    expect(officer.locator("[name=text]")).to_have_value(re.compile("ordonnances"))
    officer.get_by_label("Envoyer aussi un e-mail").check()
    officer.get_by_role("button", name="Prévisualiser").click()
    for title in ("Sur le site", "E-mail"):
        frame = officer.frame_locator(f"iframe[title='{title}']")
        expect(frame.get_by_text("Apportez vos ordonnances.")).to_be_visible()
    officer.get_by_role("button", name="Publier et envoyer maintenant").click()
    expect(officer.locator("main")).to_contain_text("0 e-mail envoyé sur")
    assert Campaign.objects.get().state == "sending"

    visitor.goto("/")  # It was cached without the banner.
    banner = visitor.get_by_label("Information urgente")
    expect(banner).to_contain_text("Les soins continuent.")
    banner.get_by_role("link").click()
    expect(visitor.get_by_text("Apportez vos ordonnances.")).to_be_in_viewport()
    assert find_defects(visitor) == []
