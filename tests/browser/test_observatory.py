"""Browser tests of the observatory for an assistant, its manager and a sentinel on mobile."""

from datetime import date, timedelta

import pytest
import time_machine
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from observatory.models import Difficulty, ExcludedPeriod, MeetingCount
from observatory.sentinels import services
from observatory.tasks import monitor_activity
from tests.browser.conftest import NARROW
from tests.care import making as care
from tests.observatory import drill, files, making
from tests.public_site import make_territory

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
#: Simulates dropping a file on the page.
DROP = """([name, bytes]) => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
  document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
}"""


@pytest.fixture(autouse=True)
def observatory(site):
    make_territory()
    making.page(site.home)


def file_payload(name, content):
    return {"name": name, "mimeType": "application/octet-stream", "buffer": content}


def test_counts_made_offline_are_accepted_and_raw_export_is_rejected(signed_in, chromium, sound, tmp_path):
    centre = care.centre()
    digestive, breast = making.board("RCP digestive", centre), making.board("RCP sein", centre)
    page = signed_in(care.secretary(centre))
    page.goto("/espace/")
    page.get_by_role("link", name="Mes RCP", exact=True).click()
    page.get_by_role("link", name="Activité de mes RCP").click()
    page.get_by_role("link", name="Transmettre l’activité des RCP").click()
    with page.expect_download() as download:
        page.get_by_role("link", name="Télécharger le compteur").click()
    download.value.save_as(tmp_path / "compteur.html")

    with chromium.new_context(offline=True, locale="fr-FR") as offline:
        counter = offline.new_page()
        counter.goto((tmp_path / "compteur.html").as_uri())
        counter.get_by_label("Glissez-le ici").set_input_files(
            file_payload(*files.raw_export(form=files.as_xlsx))
        )
        expect(counter.get_by_role("status")).to_contain_text("20 dossiers en 2 séances")
        counter.get_by_label("TUBE").select_option(digestive.reference)
        name, content = files.raw_export(36, lambda rows: files.as_csv(rows, encoding="cp1252"))
        counter.evaluate(DROP, [name, list(content)])
        expect(counter.get_by_role("status")).to_contain_text("36 dossiers en 4 séances")
        sound(counter, fits=True)
        with counter.expect_download() as download:
            counter.get_by_role("button", name="Enregistrer le fichier d’activité").click()
        counts = download.value.path().read_bytes()
        offline.set_offline(False)
        with counter.expect_console_message(lambda message: "Content Security Policy" in message.text):
            assert (
                counter.evaluate(
                    "url => fetch(url, { mode: 'no-cors' }).then(() => 'sent', () => 'forbidden')", page.url
                )
                == "forbidden"
            )
    assert drill.find_patient_traces([("counts", counts.decode())]) == []

    page.get_by_label("Fichier d’activité").set_input_files(file_payload(*files.raw_export()))
    page.get_by_role("button", name="Vérifier le fichier").click()
    expect(page.get_by_role("alert")).to_contain_text("Fichier refusé. Son contenu n’a pas été conservé.")
    sound(page, fits=True)
    page.get_by_label("Fichier d’activité").set_input_files(file_payload("comptes.csv", counts))
    page.get_by_role("button", name="Vérifier le fichier").click()
    expect(page.get_by_text("36 dossiers en 4 séances, pour 2 RCP")).to_be_visible()
    sound(page, fits=True)
    page.get_by_role("button", name="Enregistrer ces chiffres").click()
    expect(page.get_by_text("les chiffres sont enregistrés")).to_be_visible()
    sound(page, fits=True)
    board_counts = MeetingCount.objects.filter(board=breast).order_by("on")
    assert list(board_counts.values_list("cases", "first_presentations", "quorums")) == [
        (12, 3, 1),
        (12, 3, 1),
    ]
    assert drill.find_patient_traces(drill.dump_tables()) == []


def test_missing_centre_is_shown_to_staff_and_public(enter, sound):
    summary = "670 dossiers dans 2 RCP sur 3."
    with time_machine.travel(care.at(2027, 2, 4, 9).timestamp()):
        a, b, _ = making.three_centres()
        making.deliver({making.NOW: {a: 980, b: 690}})
        monitor_activity()
        page = enter(Role.OBSERVATORY_MANAGER)
        for url in ("/admin/reports/activite-des-rcp/", "/observatoire/"):
            page.goto(url)
            expect(page.get_by_text(summary)).to_be_visible()
            sound(page, fits=True)


def test_manager_compares_two_periods_and_excludes_one(enter, sound):
    boards = [making.board(centre=care.centre(display_name=f"3C {letter}")) for letter in "AB"]
    meetings = [
        (board, date(2019, 3, 19) + timedelta(weeks=week), *((20, 8) if week < 52 else (15 + week % 2, 6)))
        for board in boards
        for week in range(56)
    ]
    making.deposit(meetings, date(2019, 3, 18), date(2020, 4, 12), ("cases", "physicians"))
    page = enter(Role.OBSERVATORY_MANAGER)
    page.goto("/admin/reports/activite-des-rcp/")
    page.get_by_role("link", name="premier mois du confinement").click()
    expect(page.get_by_role("link", name="124 contre 160")).to_contain_text("−22,5")
    page.get_by_text("détail par 3C").click()
    sound(page, fits=True)
    page.get_by_role("link", name="3C B").click()
    expect(page.get_by_role("link", name="62 contre 80")).to_be_visible()

    page.goto("/admin/settings/observatory/observatorysettings/")
    page.get_by_role("button", name="Ajouter").click()
    for name, value in {"reason": "Panne", "first_on": "2021-01-04", "last_on": "2021-01-08"}.items():
        page.locator(f"#id_excluded_periods-0-{name}").fill(value)
    page.locator("#id_excluded_periods-0-reason").press("Enter")
    expect(page.locator(".messages .success")).to_be_visible()
    assert ExcludedPeriod.objects.get().last_on == date(2021, 1, 8)


def test_sentinel_answers_on_mobile_and_summary_is_published(open_page, enter, sound):
    anne, *others = (making.sentinel() for _ in range(4))
    cycle = services.open_cycle()
    making.answer(cycle, others[0])
    phone = open_page(NARROW, has_touch=True)
    phone.goto(making.link(others[1]))
    expect(phone.get_by_role("button", name="Rien à signaler")).to_be_in_viewport()
    phone.get_by_role("button", name="Rien à signaler").tap()
    expect(phone.get_by_role("heading", name="Merci")).to_be_visible()
    phone.goto(making.link(anne))
    phone.get_by_text("Chirurgie").tap()
    phone.get_by_role("radio", name="Des soins sont retardés").tap()
    phone.get_by_role("textbox", name="Précisions").fill("Une salle de bloc est fermée.")
    sound(phone, fits=True)
    phone.get_by_role("button", name="Envoyer ma réponse").tap()
    expect(phone.get_by_role("heading", name="Merci")).to_be_visible()
    assert Difficulty.objects.get().severity == 2

    page = enter(Role.OBSERVATORY_MANAGER)
    page.goto(cycle.get_backoffice_url())
    expect(page.get_by_text("Une salle de bloc est fermée.")).to_be_visible()
    page.get_by_role("link", name="Publier la synthèse").click()
    sound(page, fits=True)
    page.get_by_role("button", name="Publier la synthèse").click()
    expect(page.get_by_text("la synthèse est publiée")).to_be_visible()
    phone.goto("/observatoire/")
    phone.get_by_role("link", name="Lire la synthèse").tap()
    expect(phone.get_by_text("Difficultés les plus fréquentes : chirurgie (1 structure).")).to_be_visible()
    sound(phone, fits=True)
