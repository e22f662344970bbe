"""Browser tests of site search: by keyboard, without JavaScript and at any width."""

import pytest
from playwright.sync_api import expect

from cms.site.pages.audiences import Audience
from cms.site.pages.models import NewsPage, Theme
from cms.site.search import index_rebuild
from tests.browser.conftest import NARROW
from tests.public_site import add_member, add_page, make_site

pytestmark = pytest.mark.browser


@pytest.fixture
def site(live_server, transactional_db):
    site = make_site()
    theme = Theme.objects.first()
    for number in range(15):
        item = NewsPage(title=f"Dépistage, nouvelle campagne {number}", slug=f"nouvelle-{number}")
        item.summary = "Un texte très long sur le dépistage organisé. " * 6
        item.audience = Audience.PATIENTS if number % 2 else Audience.PROFESSIONALS
        item.themes.set([theme])
        add_page(site.news, item)
    add_member("Centre de dépistage des Essais")
    index_rebuild.rebuild()
    return site


def test_filters_work_by_keyboard(page, site):
    page.goto("/recherche/?q=depistage")
    expect(page.get_by_role("heading", name="16 résultats")).to_be_visible()
    page.get_by_label("Ce que vous cherchez").focus()
    for _ in range(12):
        page.keyboard.press("Tab")
        if page.evaluate("document.activeElement.value") == "adherents":
            break
    page.keyboard.press("Space")
    for _ in range(12):
        page.keyboard.press("Tab")
        if page.evaluate("document.activeElement.textContent") == "Filtrer":
            break
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="1 résultat")).to_be_visible()
    expect(page.get_by_role("checkbox", name="Adhérents (1)")).to_be_checked()
    page.get_by_role("link", name="Enlever les filtres").press("Enter")
    expect(page.get_by_role("heading", name="16 résultats")).to_be_visible()


def test_filters_work_on_mobile_without_javascript(open_page, site):
    page = open_page(NARROW, javascript=False)
    page.goto("/le-reseau/missions/")
    page.get_by_role("button", name="Lancer la recherche").click()
    page.get_by_label("Ce que vous cherchez").fill("dépistage")
    page.get_by_role("button", name="Chercher").click()
    page.get_by_text("Filtrer les résultats").click()
    page.get_by_role("radio", name="Patients et proches").check()
    page.get_by_role("button", name="Filtrer").click()
    expect(page.get_by_role("heading", name="8 résultats")).to_be_visible()
    page.get_by_role("link", name="Centre de dépistage des Essais").click()
    expect(page.get_by_role("heading", name="Centre de dépistage des Essais")).to_be_visible()


def test_enter_opens_the_chosen_suggestion_or_else_submits_the_search(page, site, find_defects):
    page.goto("/le-reseau/missions/")
    field = page.get_by_role("combobox", name="Rechercher sur le site")
    field.press_sequentially("centre de dep")
    option = page.get_by_role("option", name="Centre de dépistage des Essais")
    expect(option).to_be_visible()
    expect(field).to_have_attribute("aria-expanded", "true")
    field.press("ArrowDown")
    expect(option).to_have_attribute("aria-selected", "true")
    assert field.get_attribute("aria-activedescendant") == option.get_attribute("id")
    assert find_defects(page) == []
    field.press("Escape")
    expect(option).to_be_hidden()
    expect(field).to_have_value("centre de dep")
    field.press_sequentially("i")
    expect(option).to_be_visible()
    field.press("ArrowDown")
    field.press("Enter")
    page.wait_for_url("**/adherents/centre-de-depistage-des-essais/")

    field.fill("xylophone")
    field.press("Enter")
    expect(page.get_by_role("heading", name="Aucun résultat pour « xylophone »")).to_be_visible()
    expect(page.get_by_role("link", name="05 36 49 00 00").first).to_be_visible()


def test_suggestions_appear_directly_under_field(page, site):
    for path in ("/", "/cette-page-n-existe-pas/", "/recherche/", "/le-reseau/missions/"):
        page.goto(path)
        field = page.get_by_role("main").get_by_role("combobox").or_(page.get_by_role("combobox")).first
        field.press_sequentially("centre de dep")
        suggestions = page.get_by_role("listbox")
        expect(suggestions, path).to_be_visible()
        box = suggestions.bounding_box()
        field_box = field.bounding_box()
        assert 0 <= box["y"] - (field_box["y"] + field_box["height"]) < 20, path
        assert abs(box["x"] - field_box["x"]) < 20, path
