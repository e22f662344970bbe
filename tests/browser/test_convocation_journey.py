"""Browser test of a convocation on a phone without JavaScript."""

import pytest
from playwright.sync_api import expect

from tests.association.governance.convocation_helpers import get_convocation_link
from tests.association.governance.factories import create_assembly
from tests.browser.conftest import NARROW
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_proxy_holder_list_works_without_javascript(open_page):
    make_site()
    meeting = create_assembly(colleges=("Hôpitaux",), per_college=10)
    page = open_page(NARROW, javascript=False)
    page.goto(get_convocation_link(meeting, "Hôpitaux 1"))
    page.get_by_text("Je donne pouvoir").click()
    expect(page.get_by_label("Chercher un nom")).to_be_hidden()
    page.get_by_label("Hôpitaux 7").check()
    page.get_by_role("button", name="Donner pouvoir").click()
    expect(page.get_by_text("Vous donnez pouvoir aux Hôpitaux 7")).to_be_visible()
