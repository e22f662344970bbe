"""A hybrid congress with two sponsors, from the empty site. Only its manager has a staff account."""

import zipfile
from datetime import date, timedelta
from pathlib import Path

import pytest
from django.utils import timezone
from PIL import Image
from playwright.sync_api import expect
from pypdf import PdfWriter

from association.finance.journal.models import JournalLine
from association.finance.models import Invoice, InvoiceLine, Payment
from association.people.models import User
from tests.association.finance.factories import IBAN
from tests.association.finance.test_card import get_balance
from tests.browser.conftest import NARROW
from tests.journeys.test_members import go_to
from training.registration.models import Registration

pytestmark = [pytest.mark.release, pytest.mark.browser, pytest.mark.django_db(transaction=True)]

TITLE = "Congrès régional des soins de support"
HOSPITAL = "Clinique du Parc"
VIDEO_LINK = "https://visio.exemple.invalid/congres"
SPONSORS = {"Laboratoire Alpha": 3000, "Laboratoire Bêta": 1500}
ACTIONS = "[aria-label='Actions possibles']"


def test_sponsored_congress_from_the_empty_site(
    administrator, make_actor, helloasso, live_server, assert_accessible, tmp_path
):
    manager = administrator
    speaker = make_actor("Hélène", "Castan", NARROW)
    president = make_actor("Paul", "Vidal", NARROW)
    nurse = make_actor("Anne", "Martin", NARROW)
    remote_doctor = make_actor("Noé", "Faure")
    office = make_actor("Claude", "Petit")
    accountant = make_actor("Odile", "Bru")
    day = timezone.localdate() + timedelta(days=60)

    describe_congress(manager, day, speaker, tmp_path)
    declare_sponsors(manager, president)
    event_url = manager.page.url
    declare_link_with_sponsor(speaker)
    send_for_signature(manager, event_url)
    president.open(president.mailbox.read_one("à signer").get_link("Lire et signer le dossier"))
    president.sees("Conférence d’ouverture")
    president.sees("Lien déclaré : Laboratoire Alpha")
    assert_accessible(president.page, fits=True)
    president.submit("Signer et publier")
    assert manager.form_count + speaker.form_count + president.form_count <= 10

    page_url = find_congress(nurse)
    assert_accessible(nurse.page, fits=True)
    sign_up(nurse, "Sur place", "Nutrition", "Moi-même", "Payer tout de suite")
    pay_by_card(nurse, 80)
    add_lunch(nurse)
    pay_by_card(nurse, 25)
    remote_doctor.open(page_url)
    sign_up(remote_doctor, "À distance", "Moi-même")
    confirmation = remote_doctor.mailbox.read_one("Votre place est réservée")
    assert VIDEO_LINK in confirmation.text
    assert "code-d-entree.png" not in confirmation.files
    office.open(page_url)
    order_seats(office, nurse)
    nurse.open(nurse.mailbox.search("Une place a été commandée pour vous").get_link("Répondre"))
    nurse.submit("Garder mon inscription à part")

    # Every seat is invoiced before it is corrected, so that each correction has documents to replace.
    invoice_seats(manager, event_url)
    add_colleague(manager, event_url)
    change_workshop_and_add_lunch(manager, event_url)
    grant_discount(manager, event_url)
    helloasso.refund(20, notify=live_server.url)
    bill_employer(manager, event_url, accountant)
    withdraw_workshop_and_raise_lunch(manager, event_url)
    assert_accessible(manager.page)
    nurse.mailbox.search("« Nutrition » n’est plus proposé")

    go_to(day, manager)
    manager.open(event_url)
    manager.click("Accueil des participants", ACTIONS)
    add_walk_in(manager)
    replace_at_door(manager)

    go_to(day + timedelta(days=1), manager)
    close_attendance(manager, event_url)
    share_slides(manager, tmp_path)
    (certificate,) = nurse.mailbox.search("Votre attestation de participation").files.values()
    assert certificate.startswith(b"%PDF")
    assert download_certificates(office) == {"Léa Aubry", "Yann Izard", "Zoé Costes"}
    office.click("payer 265,00")
    pay_by_card(office, 265)
    accountant.open(accountant.mailbox.search("Payer par carte").get_link("Payer par carte"))
    pay_by_card(accountant, 30)
    check_books(by_card=85 + 265 + 30, at_door=50)
    assert list(User.objects.values_list("email", flat=True)) == [manager.email]

    go_to(day + timedelta(days=400))
    nurse.open(page_url)
    nurse.sees("Cet événement a eu lieu")
    nurse.sees("Diaporama d’ouverture")
    nurse.sign_in_by_code("/espace/formation/")
    expect(nurse.page.locator("main").get_by_role("link", name="Attestation")).to_have_count(1)


def fill_rows(actor, prefix: str, *rows: dict[str, object]) -> None:
    """Fill in the rows of a table, whose labels repeat, by the names of their fields."""
    for index, row in enumerate(rows):
        for name, value in row.items():
            actor.page.locator(f"[name='{prefix}-{index}-{name}']").fill(str(value))


def draw_picture(path: Path) -> Path:
    Image.new("RGB", (1200, 630), "teal").save(path)
    return path


def describe_congress(manager, day: date, speaker, folder: Path) -> None:
    manager.click("Publier une première formation")
    manager.click("Prix et billets")
    manager.click("Ajouter les quatre billets habituels")
    fill_rows(manager, "ticket_types", {"price": 80, "capacity": 100}, {"price": 30}, {"price": 20})
    manager.click("Intervenants")
    manager.click("Ajouter un intervenant")
    name = {"first_name": speaker.first_name, "last_name": speaker.last_name}
    fill_rows(manager, "new_speakers", name | {"email": speaker.email, "qualifications": "Oncologue"})
    manager.get_field("Portrait").set_input_files(draw_picture(folder / "portrait.png"))
    manager.click("Programme heure par heure")
    manager.click("Ajouter une ligne au programme")
    fill_rows(manager, "programme_items", {"start": "09:00", "title": "Conférence d’ouverture"})
    manager.click("Ateliers, repas et questions")
    manager.click("Ajouter des ateliers en parallèle")
    hours = {"start": "14:00", "end": "15:30"}
    workshops = [{"label": label} | hours for label in ("Douleur", "Nutrition")]
    fill_rows(manager, "terms-questions-0-options", *workshops)
    manager.click("Ajouter un repas")
    fill_rows(manager, "terms-questions-1-options", {"price": 25})
    manager.click("Une entreprise y contribue")
    congress = {
        "Titre": TITLE,
        "Résumé": "Une journée pour les équipes de la région.",
        "Date": day,
        "Début": "09:00",
        "Fin": "17:00",
        "Lieu": "Centre de congrès",
        "Commune": "Albi",
        "Lien de la visioconférence": VIDEO_LINK,
        "Image": draw_picture(folder / "affiche.png"),
        "E-mail de contact": "formations@essais.invalid",
    }
    manager.submit("Publier", congress)


def declare_sponsors(manager, president) -> None:
    manager.click("Ajouter un financeur")
    for index, (name, euros) in enumerate(SPONSORS.items()):
        sponsor = {
            "name": name,
            "amount": euros,
            "purpose": "Stand de 6 m²",
            "agreement": f"CV-{index + 1}",
            "accepted_by": "Camille Roy",
            "accepted_as": "Direction médicale",
        }
        for field, value in sponsor.items():
            manager.page.locator(f"[name=new{index}_{field}]").fill(str(value))
    for commitment in manager.page.locator("input[name=commitments]").all():
        commitment.check()
    funding = {
        "Décision qui adopte la charte": "Délibération n° 12 du bureau",
        "Adoptée le": timezone.localdate() - timedelta(days=30),
        "Budget, en euros": 30000,
        "Nom du réseau": "Onco-Essais",
        "Adresse postale": "1 place du Réseau\n81000 Albi",
        "SIRET du réseau": "73282932000074",
        "IBAN du réseau": IBAN,
        "Nom du signataire": "Paul Vidal",
        "Qualité du signataire": "Président",
        "Adresse e-mail du signataire": president.email,
    }
    manager.submit("Enregistrer", funding)


def declare_link_with_sponsor(speaker) -> None:
    speaker.open(speaker.mailbox.read_one("liens d’intérêts").get_link("Remplir ma déclaration"))
    speaker.get_field("Nature du lien").select_option(index=1)
    speaker.get_field("Montant annuel").select_option(index=1)
    since = timezone.localdate() - timedelta(days=100)
    speaker.submit("Déclarer sur l’honneur", {"Entreprise": "Laboratoire Alpha", "Depuis le": since})


def send_for_signature(manager, event_url: str) -> None:
    manager.open(event_url)
    manager.click("Examiner les liens d’intérêts", ACTIONS)
    manager.get_field("Liens").select_option(index=1)
    manager.submit("Envoyer à la signature")
    manager.sees("attend la signature de Paul Vidal")


def find_congress(visitor) -> str:
    """Go from the home page to the congress, on a phone, and return the URL of its page."""
    visitor.open("/")
    visitor.click("Menu", "header")
    visitor.click("Formations", "header")
    visitor.click(TITLE)
    expect(visitor.page.get_by_text("De 20 à 80 €")).to_be_in_viewport()
    expect(visitor.page.get_by_role("link", name="S’inscrire")).to_be_in_viewport()
    for text in ("Conférence d’ouverture", "Hélène Castan", "3 000,00 €", "1 500,00 €"):
        visitor.sees(text)
    return visitor.page.url


def fill_person(form, first_name: str, last_name: str, email: str) -> None:
    form.get_by_label("Prénom", exact=True).fill(first_name)
    form.get_by_label("Nom", exact=True).fill(last_name)
    form.get_by_label("Adresse e-mail").first.fill(email)
    form.get_by_label("Profession", exact=True).select_option(label="Infirmier")


def sign_up(participant, *choices: str) -> None:
    """Sign up from the congress's page, and confirm by the link of the e-mail."""
    participant.click("S’inscrire")
    form = participant.page.locator("main")
    fill_person(form, participant.first_name, participant.last_name, participant.email)
    for choice in choices:
        participant.click(choice)
    participant.submit("M’inscrire", {"Lieu d’exercice": HOSPITAL})
    participant.open(participant.mailbox.read_one("onfirme").get_link("onfirme"))
    participant.submit("Confirmer mon inscription")


def pay_by_card(payer, euros: int) -> None:
    payer.submit("par carte")
    payer.sees(f"{euros}00 centimes")
    payer.submit("Payer", within="body")
    payer.sees("Paiement reçu")


def add_lunch(participant) -> None:
    participant.click("Revenir à mon inscription")
    participant.click("Modifier mes choix")
    participant.click("Déjeuner")
    participant.submit("Enregistrer mes choix")
    participant.click("payer 25,00")


def order_seats(office, nurse) -> None:
    """Order for two colleagues, and for the nurse who has already signed up alone."""
    office.click("S’inscrire")
    office.click("Passez une seule commande")
    team = [("Léa", "Aubry", "lea@parc.invalid"), ("Marc", "Blanc", "marc@parc.invalid")]
    for rank, person in enumerate([*team, (nurse.first_name, nurse.last_name, nurse.email)]):
        if rank:
            office.click("Ajouter une personne")
        line = office.page.locator(".order-line").nth(rank)
        fill_person(line, *person)
        line.get_by_label("Sur place").check()
        line.get_by_label("Douleur").check()
    office.click("L’établissement, ou la personne qui commande")
    office.click("Indiquer le SIRET")
    order = {
        "Vos prénom et nom": "Claude Petit",
        "Votre adresse e-mail": office.email,
        "Établissement": HOSPITAL,
        "Référence de commande": "BC-81",
        "Nom et adresse de facturation": f"{HOSPITAL}\n81000 Albi",
    }
    office.submit("Continuer", order)
    office.open(office.mailbox.read_one("Confirmez votre commande").get_link("Voir ma commande"))
    office.submit("Confirmer la commande")


def open_correction(manager, event_url: str, name: str) -> None:
    manager.open(event_url)
    manager.click("Participants", "[role=tablist]")
    manager.page.get_by_role("row", name=name).get_by_role("link", name="Corriger").click()
    manager.page.wait_for_load_state()


def invoice_seats(manager, event_url: str) -> None:
    manager.open(event_url)
    manager.click("Devis et factures")
    manager.page.get_by_role("checkbox", name=HOSPITAL).check()
    manager.submit("Établir et envoyer")


def add_colleague(manager, event_url: str) -> None:
    manager.open(event_url)
    manager.click("Commandes", "[role=tablist]")
    manager.click("Ajouter un collègue")
    manager.get_field("Profession").select_option(label="Infirmier")
    manager.click("Sur place")
    manager.click("Douleur")
    manager.submit("Ajouter à la commande", {"Prénom": "Zoé", "Nom": "Costes"})


def change_workshop_and_add_lunch(manager, event_url: str) -> None:
    open_correction(manager, event_url, "Léa Aubry")
    manager.click("Nutrition")
    manager.click("Déjeuner")
    manager.submit("Enregistrer")
    manager.sees("Il reste 265,00 € à payer")


def grant_discount(manager, event_url: str) -> None:
    open_correction(manager, event_url, "Anne Martin")
    manager.submit("Enregistrer", {"Nouveau prix": 85})
    manager.sees("Le réseau doit rembourser 20,00 €")


def bill_employer(manager, event_url: str, accountant) -> None:
    open_correction(manager, event_url, "Noé Faure")
    manager.click("Son employeur")
    employer = {
        "Nom et adresse de facturation": "Hôpital du Val\n09000 Foix",
        "Adresse e-mail pour le devis": accountant.email,
    }
    manager.submit("Enregistrer", employer)


def withdraw_workshop_and_raise_lunch(manager, event_url: str) -> None:
    manager.open(event_url)
    manager.click("Autres actions")
    manager.click("Modifier")
    manager.page.get_by_label("Retirer ce choix").nth(1).check()
    fill_rows(manager, "terms-questions-1-options", {"price": 30})
    manager.submit("Enregistrer")


def add_walk_in(manager) -> None:
    manager.click("Ajouter un participant")
    for choice in ("Étudiant", "Déjeuner", "La personne elle-même", "Chèque"):
        manager.click(choice)
    manager.submit("Inscrire cette personne", {"Prénom": "Inès", "Nom": "Gayraud"})
    manager.sees("Paiement reçu : 50,00 €")


def replace_at_door(manager) -> None:
    manager.click("Marc Blanc")
    manager.click("Remplacer")
    manager.submit("Remplacer", {"Prénom": "Yann", "Nom": "Izard"})


def close_attendance(manager, event_url: str) -> None:
    manager.open(event_url)
    manager.click("présences", ACTIONS)
    manager.page.get_by_label("Tous présents", exact=True).check()
    manager.submit("Enregistrer et clôturer")
    manager.sees("6 certificats délivrés")


def share_slides(manager, folder: Path) -> None:
    slides = PdfWriter()
    slides.add_blank_page(800, 450)
    path = folder / "Diaporama d’ouverture.pdf"
    slides.write(path)
    manager.click("Supports et replay", ACTIONS)
    manager.click("Tout le monde")
    manager.submit("Enregistrer", {"Ajouter des supports": path})


def download_certificates(office) -> set[str]:
    """Download the proof of the order, and return the names of the people whose certificates it holds."""
    office.open(office.mailbox.search("Vos justificatifs").get_link("Voir mes justificatifs"))
    with office.page.expect_download() as download:
        office.click("Télécharger les justificatifs")
    with zipfile.ZipFile(download.value.path()) as archive:
        paths = [Path(name) for name in archive.namelist()]
    return {path.stem for path in paths if path.parent.name == "Certificats"}


def check_books(*, by_card: int, at_door: int) -> None:
    """Check that each seat is charged once, that nobody owes or is owed anything, and the takings."""
    charged = InvoiceLine.objects.uncredited().filter(seat__isnull=False)
    seats = Registration.objects.holding()
    assert sorted(line.seat.registration_id for line in charged) == sorted(seat.pk for seat in seats)
    assert sum(line.total for line in charged) == by_card + at_door
    assert not Invoice.objects.unpaid()
    assert not Payment.objects.unallocated()
    assert get_balance("card") == by_card
    assert get_balance("bank") == at_door
    assert sum(JournalLine.objects.values_list("amount", flat=True)) == 0
