"""Browser tests of the care directories for a secretary, a GP, the health authority and a visitor."""

import pytest
import time_machine
from icalendar import Calendar
from playwright.sync_api import expect

from care.entries.services import batches
from care.entries.services.batches import ValidationLink
from care.models import TumorBoard
from cms.mail.models import Message
from cms.site.pages.models import HomePage
from tests.browser.conftest import NARROW
from tests.care import factories as care_factories
from tests.public_site import make_territory
from tests.section_blocks import build_audiences

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
RODEZ = {"city": "Rodez", "postcode": "12000", "department_id": "12"}


@pytest.fixture(autouse=True)
def directories(site):
    make_territory()
    care_factories.create_pages(site.home)


def clock_at(*wanted):
    return time_machine.travel(care_factories.local_datetime(*wanted).timestamp())


def test_secretary_moves_holiday_session_and_cancels_another(open_page_as_user, assert_accessible):
    with clock_at(2038, 5, 3, 9):  # Ascension Day is on 3 June
        board = care_factories.create_board()
        page = open_page_as_user(care_factories.create_secretary(board.organisation))
        page.goto("/espace/")
        page.get_by_role("link", name="Mes RCP", exact=True).click()
        page.get_by_role("link", name="RCP digestive").click()
        expect(page.get_by_role("listitem").filter(has_text="Jeudi 3 juin")).to_contain_text("Jour férié")
        page.get_by_role("link", name="Déplacer la séance du 3 juin").click()
        page.get_by_label("Nouvelle date").fill("2038-06-02")
        page.get_by_label("Adresses e-mail des participants").fill("eva@chu.invalid")
        page.get_by_role("button", name="Enregistrer").click()
        expect(page.get_by_text("Remplace celle du 3 juin")).to_be_visible()
        page.get_by_text("Août 2038").click()
        page.get_by_role("link", name="Annuler la séance du 12 août").click()
        page.get_by_role("button", name="Enregistrer").click()
        expect(page.get_by_text("La séance est annulée.")).to_be_visible()
        assert_accessible(page, fits=True)
        assert care_factories.get_days_held(board, 2038, 6) == [2, 10, 17, 24]
        assert care_factories.get_days_held(board, 2038, 8) == [5, 19, 26]

        page.get_by_role("link", name="Modifier la fiche").click()
        assert_accessible(page, fits=True)
        expect(page.locator("main .form :is(input, select, textarea):visible")).to_have_count(12)
        page.get_by_label("Lieu").fill("Salle Aubrac")
        page.get_by_role("button", name="Transmettre au réseau").click()
        expect(page.get_by_text("À vérifier par le réseau")).to_be_visible()


def test_a_gp_finds_the_board_in_three_taps_and_adds_it_to_their_calendar(open_page, assert_accessible, site):
    home = HomePage.objects.get()
    link = {
        "label": "Quelle RCP pour ce dossier ?",
        "page": site.home.get_children().get(slug="rcp"),
        "url": "",
    }
    home.body[1] = build_audiences(link, title="Professionnels de santé")
    home.save_revision().publish()
    with clock_at(2027, 6, 2, 9):
        rodez = care_factories.create_facility("Hôpital du Rouergue", **RODEZ)
        care_factories.create_board("RCP du jeudi", rodez, cutoff_hours=48)
        care_factories.create_board(
            "RCP du vendredi", rodez, "vendredi 12 h 30", cutoff_hours=24, phone="05 36 49 00 01"
        )
        care_factories.create_board("RCP de Toulouse", schedule="jeudi 8 h", cutoff_hours=12)
        page = open_page(NARROW, has_touch=True)
        page.goto("/")
        for name in ("Quelle RCP pour ce dossier", "Digestif", "Aveyron"):
            page.get_by_role("link", name=name).first.tap()
        offers = page.locator(".offer")
        expect(offers).to_have_count(2)
        expect(offers.first).to_contain_text("Inscription jusqu’à demain 12 h 30")
        expect(offers.last).to_contain_text("inscriptions closes, prochaine le 10")
        with page.expect_download() as download:
            offers.first.get_by_role("link", name="Ajouter à mon agenda").tap()
        (event,) = Calendar.from_ical(download.value.path().read_bytes()).walk("VEVENT")
        assert event.start == care_factories.local_datetime(2027, 6, 4, 12, 30)
        assert_accessible(page, fits=True)


def test_authority_accepts_300_of_312_changes_through_emailed_link(page, assert_accessible):
    batch, _ = care_factories.create_large_batch()
    batches.send_link(batch=batch, to="ars@exemple.invalid")
    page.goto(ValidationLink(care_factories.reload_entry(batch)).path)
    room_lines = page.locator(".line:has(> .line__label:text-is('Lieu'))")
    for index in range(12):
        room_lines.nth(index).locator("summary").click()
        room_lines.nth(index).locator("input").fill(f"Salle inconnue n° {index}")
    page.locator("#id_signatory").fill("A. Durand, direction de l’offre de soins")
    page.get_by_role("button", name="Relire ma réponse").click()
    expect(page.get_by_text("300 acceptées + 12 refusées = 312 lignes")).to_be_visible()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Confirmer la réponse").click()
    expect(page.get_by_text("La réponse est enregistrée.")).to_be_visible()
    assert TumorBoard.objects.filter(place="Nouveau").count() == 40
    assert Message.objects.get(address="maryse@3c.invalid").text.count("Salle inconnue") == 12


def test_breast_surgery_search_works_by_keyboard_without_javascript(open_page):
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
