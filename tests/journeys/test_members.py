"""A year of members and dues, from the empty site. The hospital's assistant never needs an account."""

import io
import re
import zipfile
from datetime import date, datetime, time
from pathlib import Path

import pytest
from django.utils import timezone
from openpyxl import Workbook
from playwright.sync_api import expect
from pypdf import PdfReader

from association.people.models import User
from tests.association.finance.factories import IBAN
from tests.browser.conftest import NARROW, PASSWORD, WIDE
from tests.clock import advance_clock

pytestmark = [pytest.mark.release, pytest.mark.browser, pytest.mark.django_db(transaction=True)]

HOSPITAL = "Centre Hospitalier des Essais"
OTHER_HOSPITAL = "Hôpital Local du Val"
CLINIC = "Clinique de la Résidence du Parc"
NEWCOMER = "Maison de Santé du Pont"
ORDER_NUMBER = "EJ-0042"


@pytest.fixture
def year():
    """The year of the story, which begins in January whatever the date."""
    year = timezone.localdate().year + 1
    go_to(date(year, 1, 12))
    return year


def test_year_of_members_and_dues(year, administrator, make_actor, assert_accessible, tmp_path):
    director = make_actor("Direction", "Vidal")
    assistant = make_actor("Léa", "Roux", NARROW)
    clinic = make_actor("Marc", "Petit")
    newcomer = make_actor("Zoé", "Faure")

    import_members(administrator, write_member_list(tmp_path, director, assistant, clinic))
    ask_order_numbers(administrator, assert_accessible)
    page_url = assistant.mailbox.read_one(f"cotisation {year}").get_link("Donner le n° d’engagement")
    give_order_number(assistant, page_url, ORDER_NUMBER)
    assert_accessible(assistant.page, fits=True)
    call_dues(administrator, assert_accessible)
    assert administrator.form_count <= 8

    call = director.mailbox.read_one("Appel de cotisation")
    copy = assistant.mailbox.read_one("Copie")
    assert copy.files == call.files
    assert ORDER_NUMBER in read_pdf(call)
    clinic_number = re.search(r"\d{4}-\d{4}", clinic.mailbox.read_one("Appel de cotisation").text)[0]
    deposit_on_chorus_pro(administrator, assert_accessible)

    # The hospital has sent the call back, and the clinic has paid without anybody noticing yet.
    go_to(date(year, 4, 6), administrator)
    record_rejection(administrator)
    call_hospital_from_a_phone(administrator)
    import_statement(administrator, tmp_path, f"VIR CLINIQUE DE LA RESIDENCE DU PARC {clinic_number}", 600)
    open_dues(administrator)
    administrator.click("Relancer les retards")
    administrator.sees("attend dans le rapprochement bancaire")
    expect(administrator.page.locator("input[name=invoices]")).to_have_count(1)
    expect(administrator.page.locator("input[name=invoices]:checked")).to_have_count(0)
    assert_accessible(administrator.page)
    accept_transfer(administrator)
    give_order_number(assistant, page_url, "EJ-0043")
    assistant.sees("porte désormais ces références")
    assistant.sees("Reste dû : 900,00 €")

    go_to(date(year, 9, 1), administrator)
    add_member(administrator, newcomer, assert_accessible)
    assert sorted("Bienvenue" in email.text for email in newcomer.mailbox.read()) == [False, True]
    announce_new_director(assistant, copy.get_link("la page de votre organisation"), assert_accessible)
    change_director(administrator, director, assert_accessible)
    end_membership(administrator, CLINIC, date(year, 12, 31), assert_accessible)

    # The next call waits for a new order number, and greets the new director in the same mailbox.
    go_to(date(year + 1, 1, 11), administrator)
    director.mailbox.read()
    open_dues(administrator)
    administrator.click("Appeler les cotisations")
    administrator.submit("Continuer vers l’aperçu", {"Décision qui fixe ces tarifs": "Assemblée de juin"})
    administrator.sees(f"En attente du n° d’engagement de {year + 1} (1)")
    expect(administrator.page.locator("main")).not_to_contain_text(CLINIC)
    administrator.get_field(HOSPITAL).check()
    administrator.submit("Envoyer les appels")
    call = director.mailbox.read_one("Paul Durand")
    assert "EJ-" not in read_pdf(call)
    assert list(User.objects.values_list("email", flat=True)) == [administrator.email]


def go_to(day: date, staff=None) -> None:
    """Let the days pass. Staff then have to sign in again."""
    advance_clock(timezone.make_aware(datetime.combine(day, time(9))))
    if staff:
        staff.open("/admin/")
        staff.submit("Se connecter", {"(Adresse e|E)-mail": staff.email, "Mot de passe": PASSWORD})


def read_pdf(email) -> str:
    (content,) = email.files.values()
    return PdfReader(io.BytesIO(content)).pages[0].extract_text()


def write_workbook(path: Path, rows: list[list[object]]) -> Path:
    workbook = Workbook()
    for row in rows:
        workbook.active.append(row)
    workbook.save(path)
    return path


def write_member_list(folder: Path, director, assistant, clinic) -> Path:
    """Write the spreadsheet that the administrator has kept until now."""
    columns = {
        "Établissement": [HOSPITAL, OTHER_HOSPITAL, CLINIC],
        "Collège": ["Établissements publics", "Établissements publics", "Cliniques"],
        "Date d’adhésion": [date(2020, 3, 2)] * 3,
        "SIRET": ["26810001300013", "26310012500016", "73282932000074"],
        "Adresse": ["1 rue des Essais", "2 rue du Val", "3 allée du Parc"],
        "CP": ["09200", "09000", "31000"],
        "Ville": ["ST GIRONS", "L HERM", "Toulouse"],
        "Standard": ["05 36 49 00 10", "", ""],
        "Directeur": ["Anne VIDAL", "poste vacant", "Marc PETIT"],
        "Mail direction": [director.email, "direction@val.invalid", clinic.email],
        "Assistante": ["Léa Roux", "", ""],
        "Mail assistante": [assistant.email, "", ""],
    }
    rows = [list(columns), *map(list, zip(*columns.values(), strict=True))]
    return write_workbook(folder / "Adhérents.xlsx", rows)


def open_menu(administrator, label: str) -> None:
    administrator.click("Adhérents", "#wagtail-sidebar")
    administrator.click(label, "#wagtail-sidebar")


def open_dues(administrator) -> None:
    open_menu(administrator, "Cotisations")


def open_finance_tab(administrator, label: str) -> None:
    open_menu(administrator, "Factures et paiements")
    administrator.click(label)


def open_member(administrator, name: str) -> None:
    open_menu(administrator, "Organisations")
    administrator.click(name)


def start_action(administrator, label: str) -> None:
    administrator.click("Autres actions")
    administrator.click(label, "body")


def give_colleges_a_vote(administrator) -> None:
    for field in administrator.page.get_by_label("Ce nouveau collège vote-t-il").all():
        field.select_option(label="Créer ce collège, avec voix délibérative")
    administrator.submit("Enregistrer les réponses")


def import_members(administrator, path: Path) -> None:
    administrator.open("/admin/")
    administrator.click("Importer vos adhérents")
    administrator.submit("Analyser le fichier", {"Fichier": path})
    give_colleges_a_vote(administrator)
    administrator.submit("Créer 3")
    open_member(administrator, HOSPITAL)
    administrator.sees("Saint-Girons")
    administrator.sees("Léa Roux")


def ask_order_numbers(administrator, assert_accessible) -> None:
    open_dues(administrator)
    administrator.click("Appeler les cotisations")
    administrator.click("Demander les n° d’engagement")
    assert_accessible(administrator.page)
    administrator.submit("Envoyer la demande")
    administrator.sees("2 adhérents interrogés")


def give_order_number(assistant, page_url: str, number: str) -> None:
    assistant.open(page_url)
    references = {"N° d’engagement ou de commande": number, "Code service": "DAF"}
    assistant.submit("Enregistrer les références", references)


def call_dues(administrator, assert_accessible) -> None:
    assert_accessible(administrator.page)
    rates = {
        "Montant pour .*publics": 900,
        "Montant pour .*Cliniques": 600,
        "Décision qui fixe ces tarifs": "Assemblée de juin",
        "Nom du réseau": "Onco-Essais",
        "Adresse postale": "4 place du Réseau, 31000 Toulouse",
        "SIRET du réseau": "35600000000048",
        "IBAN du réseau": IBAN,
    }
    administrator.submit("Continuer vers l’aperçu", rates)
    administrator.sees(ORDER_NUMBER)
    silent_hospital = administrator.get_field(OTHER_HOSPITAL)
    expect(silent_hospital).not_to_be_checked()
    silent_hospital.check()
    assert_accessible(administrator.page)
    administrator.submit("Envoyer les appels")
    administrator.sees("3 cotisations appelées")


def deposit_on_chorus_pro(administrator, assert_accessible) -> None:
    """Deposit the call of the hospital. That of the other one still awaits its order number."""
    open_finance_tab(administrator, "Chorus Pro")
    assert_accessible(administrator.page)
    administrator.sees("N° d’engagement demandé, sans réponse")
    with administrator.page.expect_download() as download:
        administrator.page.get_by_role("button", name="Télécharger le lot").click()
    with zipfile.ZipFile(download.value.path()) as batch:
        assert len(batch.namelist()) == 1
    administrator.submit("Enregistrer le dépôt")


def record_rejection(administrator) -> None:
    open_finance_tab(administrator, "Chorus Pro")
    administrator.page.get_by_label(HOSPITAL).check()
    administrator.click("Enregistrer un rejet")
    administrator.submit("Enregistrer un rejet", {"Motif": "Engagement inconnu"})


def call_hospital_from_a_phone(administrator) -> None:
    """Learn within one screen whom to call, what is owed and what happened last, then write a note."""
    page = administrator.page
    page.set_viewport_size(NARROW)
    page.get_by_role("button", name="barre latérale").click()
    search_box = page.get_by_role("textbox", name="Rechercher", exact=True)
    search_box.fill("hospitalier essais")
    with page.expect_navigation():
        search_box.press("Enter")
    administrator.click(HOSPITAL)

    lines = page.locator(".bo-key-line")
    latest_entry = page.locator("#fil li").first
    in_sight = [
        lines.filter(has_text="Qui appeler").get_by_role("link", name="Anne Vidal"),
        lines.filter(has_text="Qui appeler").locator("a[href^='tel:']"),
        lines.filter(has_text="Reste dû").filter(has_text="900,00"),
        administrator.get_field("Note"),
        latest_entry.locator(".bo-sentence-text"),
    ]
    for part in in_sight:
        expect(part).to_be_in_viewport(ratio=1)
    administrator.submit("Enregistrer", {"Note": "Mme Vidal envoie un nouveau numéro."})
    expect(latest_entry).to_contain_text("Mme Vidal envoie un nouveau numéro.")
    page.set_viewport_size(WIDE)
    administrator.open("/admin/")


def import_statement(administrator, folder: Path, label: str, amount: int) -> None:
    rows = [
        ["Relevé de compte"],
        ["Date", "Libellé", "Débit", "Crédit"],
        [timezone.localdate(), label, None, amount],
    ]
    open_finance_tab(administrator, "Rapprochement bancaire")
    administrator.submit("Importer le relevé", {"Relevé": write_workbook(folder / "Relevé.xlsx", rows)})


def accept_transfer(administrator) -> None:
    open_finance_tab(administrator, "Rapprochement bancaire")
    administrator.submit("Valider les correspondances cochées")
    administrator.sees("Aucune opération à rapprocher")


def add_member(administrator, newcomer, assert_accessible) -> None:
    open_menu(administrator, "Organisations")
    administrator.click("Ajouter un adhérent")
    administrator.page.locator("#id_college").select_option(label="Cliniques")
    administrator.page.locator("#id_last_name").fill(newcomer.last_name)
    assert_accessible(administrator.page)
    member = {
        "Nom de l’organisation": NEWCOMER,
        "Prénom": newcomer.first_name,
        "Adresse e-mail": newcomer.email,
    }
    administrator.submit("Ajouter l’adhérent", member)
    administrator.sees("600,00 €")
    administrator.submit("Confirmer")


def announce_new_director(assistant, request_url: str, assert_accessible) -> None:
    assistant.open(request_url)
    assistant.submit("Recevoir mon lien", {"Adresse e-mail": assistant.email})
    assistant.open(assistant.mailbox.read_one("Voici la page").get_link("Ouvrir la page"))
    assistant.click("Signaler un changement")
    assert_accessible(assistant.page, fits=True)
    assistant.submit(
        "Transmettre les corrections", {"Changements de représentants,": "Paul Durand dirige l’hôpital."}
    )
    assistant.sees("vos corrections sont transmises")


def change_director(administrator, director, assert_accessible) -> None:
    open_menu(administrator, "Mises à jour des fiches")
    administrator.click(HOSPITAL)
    administrator.sees("Paul Durand dirige l’hôpital.")
    administrator.click("Accepter")
    administrator.submit("Marquer comme traité")
    open_member(administrator, HOSPITAL)
    start_action(administrator, "Changer de direction")
    assert_accessible(administrator.page)
    administrator.submit(
        "Voir les conséquences", {"Prénom": "Paul", "Nom": "Durand", "Adresse e-mail": director.email}
    )
    administrator.sees("devient représentant titulaire")
    administrator.submit("Confirmer le changement")
    administrator.sees("Paul Durand")


def end_membership(administrator, name: str, last_day: date, assert_accessible) -> None:
    open_member(administrator, name)
    start_action(administrator, "Fin d’adhésion")
    administrator.get_field("Démission").check()
    assert_accessible(administrator.page)
    administrator.submit("Voir les conséquences", {"Membre jusqu’au": f"{last_day:%d/%m/%Y}"})
    administrator.submit("Confirmer le changement")
    administrator.sees("Le changement est prévu")
