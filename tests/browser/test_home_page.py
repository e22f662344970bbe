"""Browser test of composing the home page."""

import re

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from cms.site.pages.models import ImageCredit
from tests.browser.conftest import NARROW, WIDE
from tests.public_site import create_image
from tests.section_blocks import publish_with_blocks

pytestmark = pytest.mark.browser


def test_banner_is_added_moved_previewed_and_published(site, open_page_as_role, settings):
    settings.WAGTAIL_AUTOSAVE_INTERVAL = 0
    editor = open_page_as_role(Role.EDITOR_IN_CHIEF)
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


def test_hero_photo_is_not_cropped_twice_and_has_its_credit_below(site, page):
    image = create_image()
    ImageCredit.objects.create(image=image, author="Claire Exemple")
    publish_with_blocks(site.home, ("hero", {"image": image, "layout": "side"}))
    page.goto("/")
    for viewport in (WIDE, NARROW):
        page.set_viewport_size(viewport)
        photo = page.locator(".hero__photo").bounding_box()
        credit = page.get_by_text("Crédit").bounding_box()
        assert photo["width"] / photo["height"] == pytest.approx(4 / 3, abs=0.01)
        assert (credit["x"], credit["y"]) == pytest.approx((photo["x"], photo["y"] + photo["height"]), abs=1)
