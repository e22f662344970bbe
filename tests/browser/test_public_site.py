"""Browser tests of the public site at any width, by keyboard and without JavaScript."""

import pytest
from playwright.sync_api import expect

from association.organisations.models import Department
from cms.site.pages.models import ImageCredit
from tests import factories
from tests.browser.conftest import NARROW, WIDE
from tests.full_site import create_members
from tests.public_site import add_member, create_image
from tests.section_blocks import publish_with_blocks

pytestmark = pytest.mark.browser


@pytest.fixture
def site(site):
    """The site with members on the map, two of which share a location."""
    create_members(site)
    gard = Department.objects.get(code="30")
    add_member("Hôpital voisin", department=gard, city="Nîmes", latitude=43.8, longitude=4.3)
    return site


def test_staff_trigger_no_csp_violation(open_page_as_user, site):
    page = open_page_as_user(factories.UserFactory(is_superuser=True))
    page.goto("/", wait_until="networkidle")
    expect(page.get_by_role("link", name="Administration")).to_be_visible()
    assert page.evaluate("window.refusals") == []


def test_mobile_menu_opens_without_javascript(open_page, site):
    page = open_page(NARROW, javascript=False)
    page.goto("/")
    expect(page.get_by_role("link", name="Actualités", exact=True).first).to_be_hidden()
    page.get_by_text("Menu", exact=True).click()
    page.get_by_role("navigation", name="Navigation principale").get_by_role(
        "link", name="Actualités"
    ).click()
    expect(page).to_have_url("/actualites/")


def test_wide_screen_shows_menu_and_skip_link_moves_focus_to_content(page, site):
    page.goto("/le-reseau/")
    menu = page.get_by_role("navigation", name="Navigation principale")
    expect(menu.get_by_text("Adhérents")).to_be_visible()
    page.keyboard.press("Tab")
    assert page.evaluate("document.activeElement.textContent") == "Aller au contenu"
    page.keyboard.press("Enter")
    expect(page.locator("#contenu")).to_be_focused()


def test_member_search_works_without_javascript(open_page, site):
    page = open_page(javascript=False)
    page.goto("/adherents/")
    expect(page.get_by_text("La carte nécessite JavaScript")).to_be_visible()
    page.get_by_label("Nom, ville ou n° FINESS").fill("hopital")
    page.get_by_label("Département").select_option("Gard")
    page.get_by_role("button", name="Chercher").click()
    expect(page.get_by_role("heading", name="1 adhérent")).to_be_visible()
    page.get_by_role("link", name="Hôpital voisin").click()
    expect(page.get_by_role("heading", name="Hôpital voisin")).to_be_visible()


def test_map_is_navigable_by_keyboard(page, site):
    page.goto("/adherents/", wait_until="networkidle")
    page.locator(".map-skip").focus()
    reached = set()
    for _ in range(12):
        page.keyboard.press("Tab")
        reached.add(page.evaluate("document.activeElement.getAttribute('aria-label')"))
    assert {"Hôpital de la Garonne, Toulouse", "Site nord, Toulouse", "2 lieux\u00a0: Nîmes"} <= reached

    place = page.get_by_role("button", name="Hôpital de la Garonne, Toulouse")
    place.focus()
    page.keyboard.press("Enter")
    link = page.locator(".leaflet-popup").get_by_role("link", name="Hôpital de la Garonne")
    expect(link).to_be_visible()
    expect(link).to_be_focused()
    page.keyboard.press("Escape")
    page.locator(".leaflet-popup").wait_for(state="detached")
    expect(place).to_be_focused()
    page.keyboard.press("Enter")
    page.keyboard.press("Enter")
    page.wait_for_url("**/adherents/hopital-de-la-garonne/")


def test_map_groups_places_at_one_address_and_follows_the_filters(page, site, find_defects):
    page.goto("/adherents/", wait_until="networkidle")
    page.get_by_role("button", name="2 lieux : Nîmes").click()
    popup = page.locator(".leaflet-popup")
    expect(popup.get_by_role("link", name="Ligue du Gard")).to_be_visible()
    expect(popup.get_by_role("link", name="Hôpital voisin")).to_be_visible()
    assert find_defects(page) == []

    page.goto("/adherents/?departement=31", wait_until="networkidle")
    expect(page.locator(".place")).to_have_count(2)
    expect(page.get_by_text("2 lieux sur la carte.")).to_be_visible()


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
