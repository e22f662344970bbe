"""Browser test of the editor that quotes figures in a chapter of the annual report."""

import re

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from observatory.indicators.services import install_default_indicators
from tests import factories
from tests.observatory import factories as observatory_factories

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_figure_is_quoted_by_its_button_and_survives_editing(site, open_page_as_role, assert_accessible):
    install_default_indicators()
    year = factories.today().year - 1
    observatory_factories.create_indicator_value("rcp.dossiers", year - 1, 50_000)
    observatory_factories.create_indicator_value("rcp.dossiers", year, 48_000)
    staff = open_page_as_role(Role.NETWORK_ADMINISTRATOR)
    staff.goto(observatory_factories.create_report(year).get_backoffice_url())
    staff.get_by_role("link", name="organisation des soins").click()
    editor = staff.locator("[contenteditable=true]")
    editor.press_sequentially("Une hausse de ")
    staff.get_by_role("button", name="−4,0 %").click()
    expect(staff.locator("#id_text")).to_have_value(re.compile("rcp.dossiers.evolution"))
    staff.get_by_role("button", name="Enregistrer et vérifier").click()
    expect(staff.get_by_text("« hausse » est écrit à côté de −4,0 %.")).to_be_visible()
    assert_accessible(staff, fits=True)
    expect(editor.locator(".quoted-figure")).to_have_text("−4,0 %")
    editor.get_by_text("Une hausse").click()
    staff.keyboard.press("Home")
    for _ in "Une hausse":
        staff.keyboard.press("Delete")
    staff.keyboard.type("Une baisse")
    expect(staff.locator("#id_text")).to_have_value(re.compile("baisse.*rcp.dossiers.evolution"))
