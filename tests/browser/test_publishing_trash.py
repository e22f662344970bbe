"""Deleting a page warns about links to it, and the page can be restored from the trash."""

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests.browser.conftest import sign_in

pytestmark = pytest.mark.browser


def test_deleted_page_is_restored_from_trash(site, open_page, staff):
    page = sign_in(open_page(), staff(Role.NETWORK_ADMINISTRATOR, email="aline@reseau.invalid"), "/admin/$")
    page.goto(f"/admin/pages/{site.missions.pk}/delete/")
    expect(page.locator(".bo-uses")).to_contain_text("Il restera dans la corbeille 30 jours")
    page.get_by_role("button", name="Oui, le supprimer").click()
    page.get_by_role("link", name="Ouvrir la corbeille").click()
    page.get_by_role("link", name="Missions", exact=True).first.click()
    page.get_by_role("link", name="Restaurer").click()
    page.get_by_role("button", name="Restaurer").click()
    expect(page.locator(".messages")).to_contain_text("restauration effectuée")
    page.goto(site.missions.url)
    expect(page.get_by_role("heading", name="Missions", level=1)).to_be_visible()
