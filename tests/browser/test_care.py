"""Browser tests of the directories of care: on a telephone, by keyboard, and inside another site."""

import re
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import NARROW
from tests.care import factories as care_factories
from tests.care.factories import MENDE
from tests.public_site import make_territory

RODEZ = {"city": "Rodez", "postcode": "12000", "department_id": "12"}
pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def hospital(site):
    make_territory()
    care_factories.create_pages(site.home)
    facility = care_factories.create_facility("Hôpital du Gévaudan", **MENDE)
    care_factories.create_service("Écoute gratuite", facility, phone="04 65 71 00 01")
    return facility


@contextmanager
def serve_external_site(html):
    """Serve the HTML from another origin, and yield its URL."""

    class Page(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Content-Type", "text/html; charset=utf-8")
            self.end_headers()
            self.wfile.write(html.encode())

    with ThreadingHTTPServer(("127.0.0.1", 0), Page) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def test_mobile_visitor_finds_and_calls_free_psychological_help(open_page, hospital):
    care_factories.create_private_practice()
    care_factories.create_service("À Toulouse")
    page = open_page(NARROW)
    page.goto("/aide/")
    expect(page.locator(".help-groups summary").last).to_be_in_viewport()
    page.get_by_text("Moral, proches, rencontres").click()
    page.get_by_role("link", name="Parler à quelqu’un").click()
    expect(page.locator(".offer h3").first).to_be_in_viewport()
    page.get_by_label("Votre commune").fill("Chan")
    page.get_by_role("option", name="Chanac").click()
    expect(page.get_by_label("Votre commune")).to_have_value("Chanac (48230)")
    page.keyboard.press("Enter")
    first = page.locator(".offer").first
    expect(first).to_contain_text(re.compile(r"Écoute gratuite.*à\s1\d\skm.*Gratuit", re.DOTALL))
    call = first.get_by_role("link", name=re.compile(r"04\s65\s71\s00\s01"))
    expect(call).to_have_attribute("href", "tel:+33465710001")
    expect(call).to_be_in_viewport()


def test_emergency_numbers_are_on_the_first_screen_of_a_phone(open_page, hospital):
    page = open_page(NARROW)
    for path in ("/aide/", "/aide/?pour=parler#resultats", "/aide/?pour=tabac#resultats"):
        page.goto(path)
        for number in ("15", "3114"):
            link = page.locator(f'a[href="tel:{number}"]')
            expect(link, path).to_be_in_viewport(ratio=1)
            assert link.bounding_box()["height"] >= 44


def test_dietetics_search_works_by_keyboard_without_javascript(open_page, hospital):
    care_factories.create_service(
        "Diététicienne", hospital, care="dietetique-nutrition", phone="04 65 71 00 02"
    )
    page = open_page(javascript=False)
    page.goto("/aide/")
    page.get_by_text("Douleur, fatigue, corps").press("Enter")
    page.get_by_role("link", name="Mieux manger").press("Enter")
    page.get_by_label("Votre commune").focus()
    for key in ("Tab", "Tab", "Enter", "Tab"):
        page.keyboard.press(key)
    page.keyboard.type("Loz")
    page.get_by_role("button", name="Chercher", exact=True).last.press("Enter")
    expect(page.get_by_role("heading", name=re.compile("1 adresse.*Lozère"))).to_be_focused()
    for _ in range(2):
        page.keyboard.press("Tab")
    expect(page.locator(":focus")).to_have_attribute("href", "tel:+33465710002")


def test_clinic_embeds_its_list_in_its_own_site(page, hospital, chromium, assert_accessible):
    page.goto("/aide/")
    page.get_by_role("link", name="Dépliants et affiches").click()
    page.get_by_label("Votre établissement").select_option(label="Hôpital du Gévaudan, Mende")
    page.get_by_role("button", name="Voir", exact=True).click()

    embed_code = page.get_by_label("Code à intégrer").input_value()
    with serve_external_site(embed_code) as url, chromium.new_context() as context:
        clinic_page = context.new_page()
        clinic_page.goto(url)
        expect(
            clinic_page.frame_locator("iframe").get_by_role("link", name="Écoute gratuite")
        ).to_be_visible()
        assert context.cookies() == []
    page.get_by_role("link", name="Voir cette liste").click()
    assert_accessible(page, fits=True)


def test_breast_surgery_search_works_by_keyboard_without_javascript(open_page, site):
    make_territory()
    care_factories.create_pages(site.home)
    care_factories.create_facility("Clinique de Toulouse", "ME030")
    care_factories.create_facility("Clinique des Bronches", "ME026", **RODEZ)
    care_factories.create_facility("Hôpital du Rouergue", "ME030", phone="05 36 49 00 12", **RODEZ)
    page = open_page(javascript=False)
    page.goto("/etablissements/")
    for _ in range(40):
        page.keyboard.press("Tab")
        if page.locator("#traitement:focus").count():
            break
    for keys in ("Chirurgie", "Sein", ""):
        page.keyboard.type(keys)
        page.keyboard.press("Tab")
    page.keyboard.type("Rodez")
    page.keyboard.press("Enter")
    expect(
        page.get_by_role("heading", name="2 établissements depuis Rodez (Chirurgie, Sein)")
    ).to_be_focused()
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="Hôpital du Rouergue", exact=True)).to_be_focused()
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="05 36 49 00 12")).to_be_focused()
