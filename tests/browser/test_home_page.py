"""Browser test of composing the home page."""

import re

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests.browser.conftest import sign_in

pytestmark = pytest.mark.browser


def test_banner_is_added_moved_previewed_and_published(site, open_page, staff, settings):
    settings.WAGTAIL_AUTOSAVE_INTERVAL = 0
    editor = sign_in(open_page(), staff(Role.EDITOR_IN_CHIEF), "/admin/$")
    editor.goto(f"/admin/pages/{site.home.pk}/edit/")
    editor.get_by_role("button", name=re.compile("Insérer un bloc|Ajouter un bloc")).nth(1).click()
    editor.get_by_role("option", name="Bannière").click()
    banner = editor.locator("[data-streamfield-child]").filter(has_text="Mars bleu").first
    banner.get_by_role("textbox", name="titre").fill("Le mois du dépistage")
    editor.locator('[data-side-panel-toggle="preview"]').click()
    headings = editor.frame_locator("#w-preview-iframe").locator("main :is(h1, h2)")
    expect(headings).to_have_text(["Relier ceux qui soignent", "Le mois du dépistage"], timeout=30_000)
    banner.locator('[data-streamfield-action="MOVE_UP"]').first.click()
    expect(headings).to_have_text(["Le mois du dépistage", "Relier ceux qui soignent"], timeout=30_000)
    editor.get_by_role("button", name="Publier", exact=True).click()
    expect(editor.locator(".messages")).to_contain_text("publiée")
    editor.goto("/")
    expect(editor.locator("main :is(h1, h2)").first).to_have_text("Le mois du dépistage")
