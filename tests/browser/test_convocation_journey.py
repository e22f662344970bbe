"""Browser tests of a convocation on a phone: reply, proxy and check-in code."""

import pytest
from playwright.sync_api import expect

from association.governance.meetings.services import convocation
from association.governance.meetings.services.arrival_code import get_arrival_code
from association.membership.models import College
from tests.association.governance.convocation_helpers import get_convocation_link
from tests.association.governance.factories import create_assembly, create_member, move_start_to_now
from tests.browser.conftest import NARROW
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_member_replies_gives_proxy_and_checks_in(open_page, assert_accessible):
    make_site()
    meeting = create_assembly(colleges=("Hôpitaux",), per_college=10, convened=False)
    create_member(College.objects.get(name="Hôpitaux"), "Clinique de l’Étoile")
    convocation.convene(meeting=meeting)
    path = get_convocation_link(meeting, "Hôpitaux 1")
    page = open_page(NARROW)
    page.goto(path)
    page.get_by_role("button", name="Je viens", exact=True).click()
    expect(page.get_by_text("Votre réponse est enregistrée")).to_be_visible()

    page.get_by_text("Je donne pouvoir").click()
    page.get_by_label("Chercher un nom").fill("etoile")
    expect(page.get_by_text("Hôpitaux 2")).to_be_hidden()
    page.get_by_label("Clinique de l’Étoile").check()
    assert_accessible(page)
    page.get_by_role("button", name="Donner pouvoir").click()
    expect(page.get_by_text("Vous donnez pouvoir à la Clinique de l’Étoile")).to_be_visible()

    code = get_arrival_code(move_start_to_now(meeting))
    page.reload()
    page.get_by_label("Code affiché sur l’écran").fill(code)
    assert_accessible(page)
    page.get_by_role("button", name="Je suis dans la salle").click()
    expect(page.get_by_text("Votre présence est enregistrée")).to_be_visible()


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
