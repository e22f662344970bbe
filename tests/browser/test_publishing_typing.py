"""The rich text editor keeps what is typed: no character starts a command or a shortcut."""

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from cms.site.pages.models import NewsPage
from tests.browser.conftest import fill_page_title
from tests.browser.test_publishing_paste import paste
from tests.knowledge import factories as knowledge_factories

pytestmark = pytest.mark.browser

EDITOR = ".public-DraftEditor-content"
LINES = [
    "Morphine 2 mg/h",
    "PNN 1,5 G/L",
    "5 mg/kg/j",
    "85 mg/m²",
    "Hb 8 g/dl",
    "30 mL/min",
    "1 cp /t",
    "/h",
    "RH+/",
    "J1/2",
    "> 38 °C",
    "<LSN & >0",
    "- 20 %",
    "+ 10 %",
    "* hors AMM",
    "** si âgé",
    "1. Bilan",
    "3. Cure",
    "b. Suivi",
    "§ 4.4",
    "# col",
    "## côtes",
    "### T4",
    "---",
    "UGT1A1 *28/*28",
    "DPYD *2A*",
    "p **0,01** ou",
    "dose _max_ de",
    "le __/__",
    "~5 à ~8 `mg`",
]


def choose_from_plus_button(page, name):
    page.locator(".Draftail-Editor--focus .Draftail-BlockToolbar__trigger").click()
    page.get_by_role("option", name=name).click()


def test_typed_lines_are_published_unchanged(site, open_page_as_role, settings):
    settings.WAGTAIL_AUTOSAVE_INTERVAL = 0
    page = open_page_as_role(Role.EDITOR_IN_CHIEF, permissions=["clipboard-read", "clipboard-write"])
    page.goto(f"/admin/pages/add/pages/newspage/{site.news.pk}/")
    fill_page_title(page, "Doses")
    page.locator("textarea#id_summary").fill("Un rappel.")
    page.locator(EDITOR).click()
    page.keyboard.type("\n".join(LINES) + "\n")
    # A paste filters the whole field, and the + button removes what it takes for a command.
    paste(page, "<p>Puis 1 mg/h</p>")
    choose_from_plus_button(page, "Scinder le bloc")
    page.locator(EDITOR).nth(1).click()
    pasted = ["ALAT <LSN à J1", "500 mg, voir https://exemple.invalid/"]
    paste(page, "", "\n".join(pasted))
    page.get_by_role("button", name="Publier", exact=True).click()
    expect(page.locator(".messages")).to_contain_text("publiée")

    page.goto(NewsPage.objects.get(title="Doses").url)
    published = [" ".join(text.split()) for text in page.locator("main p[data-block-key]").all_inner_texts()]
    assert published == [*LINES, "Puis 1 mg/h", *pasted]


def test_field_outside_a_block_keeps_its_last_keys(site, open_page_as_role, settings):
    settings.WAGTAIL_AUTOSAVE_INTERVAL = 0
    guideline = knowledge_factories.create_draft(site)
    page = open_page_as_role(Role.EDITOR_IN_CHIEF)
    page.goto(f"/admin/pages/{guideline.page.pk}/edit/")
    editor = page.locator(f"[data-contentpath=patient_summary] {EDITOR}")
    editor.click()
    editor.press("Control+End")
    page.keyboard.type("\n- 2 mg/h\n")
    choose_from_plus_button(page, "Liste à puce")
    expect(editor).to_be_focused()
    # Had the editor taken the @ of a French keyboard for Ctrl+Alt+0, the list would be a paragraph again.
    editor.dispatch_event("keydown", {"key": "@", "keyCode": 48, "ctrlKey": True, "altKey": True})
    page.keyboard.type("1 G/L")
    page.keyboard.press("Control+s")
    expect(page.locator(".messages")).to_contain_text("mise à jour")
    guideline.page.refresh_from_db()
    summary = guideline.page.get_latest_revision_as_object().patient_summary
    assert ">- 2 mg/h</p>" in summary
    assert summary.endswith(">1 G/L</li></ul>")
