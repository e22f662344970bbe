"""Browser tests of the service directories for a patient, a nurse, a psychologist and staff."""

import re
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from care.models import CareService
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests.browser.conftest import NARROW
from tests.care import factories as care_factories
from tests.care.factories import MENDE
from tests.cms.documents.pdf_parser import parse_pdf
from tests.public_site import make_territory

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


def link_in(kind):
    return re.search(r"/annuaires/mes-fiches/[^/]+/", Message.objects.get(kind=kind).text)[0]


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


def test_nurse_prints_poster_and_clinic_embeds_list(page, hospital, chromium, assert_accessible):
    page.goto("/aide/")
    page.get_by_role("link", name="Dépliants et affiches").click()
    page.get_by_label("Votre établissement").select_option(label="Hôpital du Gévaudan, Mende")
    page.get_by_role("button", name="Voir", exact=True).click()
    poster = page.request.get(
        page.get_by_role("link", name="Affiche de l’établissement").get_attribute("href")
    )
    assert "Écoute gratuite" in parse_pdf(poster.body()).words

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


def test_private_psychologist_joins_confirms_and_withdraws(
    open_page, open_page_as_role, hospital, assert_accessible
):
    page = open_page(NARROW)
    page.goto("/aide/")
    page.get_by_role("link", name="Figurer dans l’annuaire").click()
    field_values = {
        "Votre nom et votre profession": "Claire Fabre, psychologue",
        "Votre adresse e-mail": "claire@ville.invalid",
        "Téléphone public": "04 65 71 00 42", "Commune": "mend",
    }  # fmt: skip
    for label, text in field_values.items():
        page.get_by_label(label, exact=True).fill(text)
    expect(page.get_by_role("option", name="Mende")).to_be_visible()
    assert_accessible(page, fits=True)
    for key in ("ArrowDown", "Enter"):
        page.keyboard.press(key)
    expect(page.get_by_label("Code postal")).to_have_value("48000")
    page.get_by_label("Prise en charge psychologique").check()
    page.get_by_label("Prix").select_option(label="Payant")
    page.get_by_label("J’accepte").check()
    page.get_by_role("button", name="Envoyer ma demande").click()
    expect(page.get_by_role("heading", name="Consultez votre messagerie")).to_be_visible()
    page.goto(link_in("care.join"))
    page.get_by_role("button", name="Confirmer ma demande").click()
    expect(page.get_by_text("À vérifier par le réseau")).to_be_visible()

    staff = open_page_as_role(Role.DIRECTORY_MANAGER)
    staff.goto("/admin/")
    staff.get_by_role("link", name="Claire Fabre, psychologue").click()
    staff.get_by_role("button", name="Enregistrer la vérification").click()
    expect(staff.get_by_text("En attente du prochain lot").first).to_be_visible()
    care_factories.validate_changes()

    page.goto(link_in("care.published"))
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Tout est exact").click()
    expect(page.get_by_text("Merci, votre confirmation est enregistrée")).to_be_visible()
    page.get_by_role("link", name="Me retirer de l’annuaire").click()
    page.get_by_role("button", name="Oui, me retirer").click()
    expect(page.get_by_text("Votre fiche est retirée")).to_be_visible()
    assert CareService.objects.get(organisation=None).withdrawn_on
    page.goto("/aide/?pour=parler")
    expect(page.get_by_text("Fabre")).to_have_count(0)


def test_staff_report_missing_fertility_centres_to_authority(open_page_as_role, hospital, assert_accessible):
    towns = {"Toulouse": "31000", "Montpellier": "34000", "Perpignan": "66000", "Carcassonne": "11000",
             "Tarbes": "65000", "Rodez": "12000", "Foix": "09000", "Auch": "32000"}  # fmt: skip
    for city, postcode in towns.items():
        care_factories.create_service(f"Centre, {city}", hospital, "fertilite", city=city, postcode=postcode)
    page = open_page_as_role(Role.DIRECTORY_MANAGER)
    page.goto("/admin/reports/region/")
    assert_accessible(page, fits=True)
    row = page.locator(".bo-fact").filter(has_text="Centres de préservation de la fertilité").first
    expect(row).to_contain_text(re.compile(r"à moins de 60\skm\s: Lot \([^)]+\) et Lozère \([^)]+\)\."))
    row.get_by_role("link", name="Ajouter aux besoins").click()
    page.get_by_role("button", name="Enregistrer").click()
    expect(page.get_by_text("Ajout enregistré")).to_be_visible()
    page.goto(reverse("regionalneed:send"))
    page.get_by_label("Adresse e-mail").fill("ars@exemple.invalid")
    page.get_by_role("button", name="Envoyer à l’autorité").click()
    expect(page.get_by_text("L’e-mail à l’autorité de tutelle est en cours d’envoi")).to_be_visible()
    attachment = Message.objects.get(kind="care.needs").attachments.first()
    assert "Lozère" in parse_pdf(bytes(attachment.content)).words
