"""Browser test of a paid congress of 350, from its publication to the payout of a local HelloAsso."""

from collections import Counter
from datetime import timedelta
from itertools import islice, product
from unittest.mock import patch
from urllib.parse import quote

import pytest
from django.db import transaction
from django.urls import reverse
from openpyxl import load_workbook
from playwright.sync_api import expect

from association.finance.card.services import start_checkout
from association.finance.models import Invoice, InvoiceLine, Payment
from association.finance.services.sending import store_and_send_invoice
from association.finance.tasks import read_open_checkouts
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.mail.models import Message
from tests.association.correspondence.helpers import queue_pending_messages
from tests.association.finance.factories import make_statement
from tests.association.finance.test_card import get_balance
from tests.browser.conftest import NARROW
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.public_site import publish
from tests.search_index import indexing_disabled
from tests.training.billing.helpers import configure_invoicing
from tests.training.registration.helpers import run_notifications_inline
from tests.training.registration.test_orders import FEE, create_confirmed_order
from training.billing.services.card import get_card_offer
from training.billing.services.fees import fees_to_invoice
from training.catalogue.models import CataloguePage, CourseSession
from training.registration.models import Option
from training.registration.services import notifications
from training.registration.services.changes import notify_all_session_changes

pytestmark = [pytest.mark.release, pytest.mark.browser, pytest.mark.django_db(transaction=True)]
NURSE = "anne.martin@cabinet.invalid"
OFFICE = "formation@parc.invalid"
TEAM = ["Aubry", "Blanc", "Costes", "Delmas", "Escande", "Fabre", "Gayraud", "Hugon"]
#: With the nurse and the office's team, these orders fill the 350 seats.
ORDER_COUNT = 31
ORDER_SIZE = 11
SYLLABLES = ("bar", "cous", "del", "fon", "gui", "mat", "vez")
GUID = "0a1b2c3d-4e5f-6a7b-8c9d-0e1f2a3b4c5d"
TEAMS_LINK = (
    f"https://teams.microsoft.com/l/meetup-join/19%3ameeting_{'NmQ0' * 12}%40thread.v2/0?context="
    + quote(f'{{"Tid":"{GUID}","Oid":"{GUID}"}}')
)


def fill(page, values):
    for label, value in values.items():
        page.get_by_label(label).first.fill(value)


def publish_congress(page):
    """Publish a day at 80 €, with two workshops and a lunch at 25 €, and return its session."""
    page.goto(reverse("course:publish"))
    page.get_by_text("Prix, objectifs").click()
    day = {"Date": str(today() + timedelta(days=60)), "Début": "09:00", "Fin": "17:00"}
    venue = {"Lieu (salle": "Centre de congrès", "Commune": "Albi", "Lien de la visioconférence": TEAMS_LINK}
    fill(page, {"Titre": "Congrès annuel", "Résumé": "Une journée.", "Places": "350"} | day | venue)
    page.locator("#id_price").fill("80")
    page.get_by_label("Je déclare qu’aucune entreprise").check()
    page.get_by_role("button", name="Publier").click()

    page.get_by_role("link", name="Conditions d’inscription").last.click()
    page.get_by_role("spinbutton", name="Annulation en ligne").fill("15")
    hours = {"start": "14:00", "end": "15:30"}
    questions = {
        ("Atelier de 14 h", "one"): [
            {"label": "Douleur", "room": "Amphithéâtre", "speakers": "Dr Léa Roux"} | hours,
            {"label": "Nutrition", "room": "Salle Pastel", "speakers": "Noé Vidal", "capacity": "20"} | hours,
        ],
        ("Repas", "many"): [{"label": "Déjeuner", "price": "25"}],
    }
    for rank, ((label, kind), options) in enumerate(questions.items()):
        question = f"#id_questions-{rank}"
        page.locator("#id_questions-ADD").click()
        page.locator(f"{question}-label").fill(label)
        page.locator(f"{question}-kind").select_option(kind)
        page.locator(f"{question}-required").set_checked(kind == "one")
        for index, option in enumerate(options):
            page.locator(f"{question}-options-ADD").click()
            for name, value in option.items():
                page.locator(f"{question}-options-{index}-{name}").fill(value)
    page.get_by_role("button", name="Enregistrer").click()
    page.wait_for_url("**/inspect/**")
    return CourseSession.objects.get()


@indexing_disabled()
@patch.object(notifications, "send_registration_email", lambda *args, **kwargs: None)
@transaction.atomic
def sell_the_other_seats(session, helloasso):
    """Have hospitals order seats in the large workshop, and pay without coming back to the site.

    Their confirmations are not rendered, which would double the time.
    """
    choices = {"options": [Option.objects.get(label="Douleur")]}
    unused_names = ("".join(parts).title() for parts in product(SYLLABLES, repeat=3))
    for rank in range(ORDER_COUNT):
        names = islice(unused_names, ORDER_SIZE)
        order = create_confirmed_order(
            session, *names, email=f"achats{rank}@chu.invalid", choices=choices, fee=FEE
        )
        fee = order.registrations.earliest("pk").fee
        offer = get_card_offer(fee)
        start_checkout(target=fee, amount=offer.amount_due, label="Places", page_url=offer.link.url)
        helloasso.pay()
    read_open_checkouts()


def fill_person(form, name, email=None):
    form.get_by_label("Prénom", exact=True).fill("Anne")
    form.get_by_label("Nom", exact=True).fill(name)
    form.get_by_label("Adresse e-mail").first.fill(email or f"{name.lower()}@parc.invalid")
    form.get_by_label("Profession", exact=True).select_option(label="Infirmier")


def pay_by_card(page, euros):
    page.get_by_role("button", name="par carte").click()
    expect(page.get_by_text(f"{euros}00 centimes")).to_be_visible()
    page.get_by_role("button", name="Payer").click()
    expect(page.get_by_text("Paiement reçu")).to_be_visible()


def nurse_pays_her_seat(page, session, assert_accessible):
    page.goto(f"/formations/{session.course.slug}/")
    expect(page.get_by_text("Salle Pastel").first).to_be_visible()
    fill_person(page, "Martin", NURSE)
    page.get_by_label("Lieu d’exercice").fill("Cabinet des Lices")
    page.get_by_label("Nutrition").check()
    page.get_by_label("Déjeuner").check()
    expect(page.get_by_label("Payer tout de suite")).to_be_hidden()
    page.get_by_label("Moi-même").check()
    page.get_by_label("Payer tout de suite").check()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="M’inscrire").click()
    expect(page.get_by_text("Consultez votre messagerie")).to_be_visible()
    page.goto(extract_link(get_emails_to(NURSE)[0], "/inscription/"))
    page.get_by_role("button", name="Confirmer mon inscription").click()
    expect(page.get_by_text("Votre réservation est gardée jusqu’à")).to_be_visible()
    expect(page.get_by_role("link", name="Rejoindre la visio")).to_have_attribute("href", TEAMS_LINK)
    assert len(TEAMS_LINK) >= 243 and TEAMS_LINK in get_emails_to(NURSE)[-1].text
    assert_accessible(page, fits=True)

    page.get_by_role("button", name="par carte").click()
    page.get_by_role("link", name="Retour").click()
    expect(page.get_by_role("heading", name="Paiement de votre inscription")).to_be_visible()
    pay_by_card(page, 105)
    store_and_send_invoice.call(Invoice.objects.latest("pk").pk)
    assert "il ne reste rien à régler" in get_emails_to(NURSE)[-1].text
    page.goto(extract_link(get_emails_to(NURSE)[-1], "/paiement/"))
    expect(page.get_by_role("link", name="Reçu n°")).to_be_visible()
    assert_accessible(page, fits=True)


def office_orders_for_eight(page, session, assert_accessible):
    page.goto(reverse("session_sign_up", args=[session.pk]))
    page.get_by_label("Lieu d’exercice").fill("Clinique du Parc")
    page.get_by_label("Lieu d’exercice").blur()
    for rank, name in enumerate(TEAM):
        if rank:
            page.get_by_role("button", name="Ajouter une personne").click()
        form = page.locator(".order-line").nth(rank) if rank else page.locator("form.sign-up")
        fill_person(form, name)
        form.get_by_label("Nutrition").check()
    fill(page, {"Vos prénom et nom": "Claude Petit", "Votre adresse e-mail": OFFICE})
    page.get_by_label("L’établissement, ou la personne qui commande").check()
    page.get_by_label("Référence de commande").fill("BC-81")
    page.get_by_label("Indiquer le SIRET").check()
    page.get_by_label("Nom et adresse de facturation").fill("Clinique du Parc\n81000 Albi")
    page.get_by_label("Payer tout de suite").check()
    assert_accessible(page, fits=True)
    page.get_by_label("Référence de commande").press("Enter")
    expect(page.get_by_text("Dernière étape")).to_be_visible()
    page.goto(extract_link(get_emails_to(OFFICE)[0], "/inscription/commande/"))
    expect(page.get_by_text("Total pour 8 personnes")).to_contain_text("640")
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Confirmer la commande").click()
    expect(page.get_by_text("Votre commande est enregistrée")).to_be_visible()
    pay_by_card(page, 640)
    invoice = Invoice.objects.latest("pk")
    assert (invoice.lines.count(), invoice.order_number, invoice.email) == (8, "BC-81", OFFICE)


def office_replaces_one_and_cancels_another(page, assert_accessible):
    payment_page = page.url
    page.goto(extract_link(get_emails_to(OFFICE)[0], "/inscription/commande/"))
    page.get_by_role("link", name="Anne Aubry").click()
    fill_person(page.locator("main"), "Izard")
    page.get_by_role("button", name="Remplacer").click()
    expect(page.get_by_text("Anne Izard remplace Anne Aubry")).to_be_visible()
    page.get_by_role("link", name="Anne Blanc").click()
    page.get_by_text("Personne ne vient à sa place").click()
    expect(page.get_by_text("peut être annulée sans frais")).to_be_visible()
    page.get_by_role("button", name="Annuler cette inscription").click()
    expect(page.get_by_text("Total des places attribuées")).to_contain_text("560")
    expect(page.get_by_role("link", name="Avoir")).to_be_visible()
    assert_accessible(page, fits=True)
    page.goto(payment_page)
    expect(page.get_by_text("vous la remboursera")).to_be_visible()
    assert_accessible(page, fits=True)


def accountant_refunds(page):
    page.goto(reverse("wagtailadmin_home"))
    expect(page.get_by_text("Trop-perçus à affecter ou à rembourser")).to_be_visible()
    page.get_by_role("link", name="Clinique du Parc, 80,00").click()
    page.get_by_role("link", name="Enregistrer un remboursement").click()
    page.get_by_role("button", name="Enregistrer un remboursement").click()
    expect(page.get_by_text("le remboursement est enregistré")).to_be_visible()


def get_recipients_since(message):
    return Counter(Message.objects.filter(pk__gt=message.pk).values_list("address", flat=True))


def manager_moves_the_date(page, session, participants):
    last_message = Message.objects.latest("pk")
    page.goto(reverse("coursesession:edit", args=[session.pk]))
    for rank in range(session.slots.count()):
        page.locator(f"#id_slots-{rank}-day").fill(str(today() + timedelta(days=67)))
    page.get_by_role("button", name="Enregistrer").click()
    page.get_by_role("link", name="Prévenir maintenant").click()
    page.get_by_role("button", name="Prévenir maintenant").click(timeout=180_000)
    page.wait_for_url("**/inspect/**")
    notify_all_session_changes(session.starts_at)
    payers = [OFFICE, *(f"achats{rank}@chu.invalid" for rank in range(ORDER_COUNT))]
    assert get_recipients_since(last_message) == Counter([*participants, *payers])


def manager_writes_to_a_workshop(page, assert_accessible):
    last_message = Message.objects.latest("pk")
    page.get_by_role("link", name="Écrire aux inscrits").click()
    expect(page.get_by_text("349 destinataires")).to_be_visible()
    page.get_by_label("Nutrition").check()
    expect(page.get_by_text("8 destinataires")).to_be_visible()
    fill(page, {"Objet": "Votre atelier"})
    page.get_by_role("textbox", name="Message").fill("Apportez un menu de votre service.")
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Envoyer").click()
    expect(page.get_by_text("Votre message est enregistré")).to_be_visible()
    queue_pending_messages()
    team = [f"{name.lower()}@parc.invalid" for name in ("Izard", *TEAM[2:])]
    assert get_recipients_since(last_message) == Counter([NURSE, *team])


def export_addresses(page, session):
    page.goto(session.get_backoffice_url())
    with page.expect_download() as download:
        page.get_by_role("link", name="Exporter les inscrits").click()
    with download.value.path().open("rb") as file:
        headings, *rows = load_workbook(file).active.values
    people = [dict(zip(headings, row, strict=True)) for row in rows]
    return [person["Adresse e-mail"] for person in people if person["Statut"] == "Confirmée"]


def accountant_reconciles_the_payout(page, amount):
    page.goto(reverse("bankline:reconciliation"))
    statement = make_statement(("VIR SEPA STRIPE HELLOASSO-X1", amount))
    file = {"name": "releve.csv", "mimeType": "text/csv", "buffer": statement}
    page.get_by_label("Relevé bancaire").set_input_files(file)
    page.get_by_role("button", name="Importer le relevé").click()
    page.get_by_label("Versement de HelloAsso").check()
    page.locator("button[name=confirm]").first.click()
    expect(page.get_by_text("Aucune opération à rapprocher")).to_be_visible()


def test_congress_of_350(
    site, helloasso, open_page, open_page_as_role, assert_accessible, monkeypatch, settings, live_server
):
    settings.SITE_URL = live_server.url
    run_notifications_inline(monkeypatch)
    configure_invoicing()
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    manager = open_page_as_role(Role.TRAINING_MANAGER)
    accountant = open_page_as_role(Role.ACCOUNTANT)
    office = open_page(NARROW)

    session = publish_congress(manager)
    sell_the_other_seats(session, helloasso)
    nurse_pays_her_seat(open_page(NARROW), session, assert_accessible)
    office_orders_for_eight(office, session, assert_accessible)
    assert CourseSession.objects.get().places_left == 0
    office_replaces_one_and_cancels_another(office, assert_accessible)
    accountant_refunds(accountant)
    participants = export_addresses(manager, session)
    manager_moves_the_date(manager, session, participants)
    manager_writes_to_a_workshop(manager, assert_accessible)
    takings = 349 * 80 + 25
    accountant_reconciles_the_payout(accountant, takings)

    seats = session.registrations.holding()
    assert len(set(participants)) == len({seat.seat for seat in seats}) == seats.count() == 349
    charged = InvoiceLine.objects.uncredited().filter(seat__isnull=False)
    assert Counter(charged.values_list("seat__registration", flat=True)) == Counter(seat.pk for seat in seats)
    assert Payment.objects.received().count() == len(helloasso.payments) == ORDER_COUNT + 2
    assert not (fees_to_invoice() or Invoice.objects.unpaid() or Payment.objects.unallocated())
    assert (get_balance("card"), get_balance("bank")) == (0, takings)
