"""A secretary creates the board of a new site and assigns a seat, which the public site shows."""

import re

import pytest
from playwright.sync_api import expect

from association.governance.models import GovernancePage
from cms.backoffice.roles import Role
from tests.association.governance.factories import create_college, create_member
from tests.public_site import add_page, make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_new_body_and_seat_appear_on_public_site(open_page_as_role, assert_accessible):
    site = make_site()
    add_page(site.home, GovernancePage(title="Instances", slug="instances", show_in_menus=True))
    create_member(create_college("Hôpitaux", board_seats=3), "Clinique des Essais")

    page = open_page_as_role(Role.GOVERNANCE_SECRETARY)
    page.goto("/admin/body/")
    page.get_by_role("link", name="Créer les instances proposées").click()
    since = page.get_by_label("Date de vos statuts")
    since.click()
    calendar = page.locator(".xdsoft_datetimepicker:visible")
    expect(calendar).to_have_count(1)
    since.fill("14 janvier 2024")
    expect(calendar, "typing uncovers the button").to_have_count(0)
    since.click()
    expect(calendar, "a click brings the calendar back").to_have_count(1)
    since.blur()
    expect(since, "the date picker keeps the typed text").to_have_value("14 janvier 2024")
    expect(page.get_by_label("Hôpitaux")).to_have_value("3")
    page.get_by_role("button", name="Créer les instances proposées").click()
    page.goto("/admin/body/")
    page.get_by_role("link", name="Conseil d’administration", exact=True).click()

    main = page.locator("main")
    expect(main).to_contain_text("0 siège pourvu sur 3")
    page.get_by_role("link", name="Nommer un titulaire, Siège 2").click()
    page.get_by_role("combobox", name="Organisation").select_option("Clinique des Essais")
    page.get_by_role("button", name="Enregistrer").click()
    expect(page).to_have_url(re.compile(r"#siege-\d+$"))
    expect(page.locator(".bo-seat:target")).to_contain_text("Alix de Clinique des Essais")
    expect(main).to_contain_text("1 siège pourvu sur 3")
    assert_accessible(page)

    assert "Alix de Clinique des Essais" in page.request.get("/instances/conseil-d-administration/").text()
