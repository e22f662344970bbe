"""Browser test of two years of dues, statements and closings, starting from a new installation."""

import csv
import re
from collections import Counter
from datetime import UTC, datetime
from decimal import Decimal
from io import BytesIO, StringIO

import pytest
import time_machine
from django.core.management import call_command
from django.urls import reverse
from openpyxl import Workbook
from playwright.sync_api import expect
from pypdf import PdfReader

from association.finance.models import Invoice
from association.membership.models import College
from association.organisations.models import Organisation
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests.association.finance.factories import IBAN

pytestmark = [pytest.mark.release, pytest.mark.browser, pytest.mark.django_db(transaction=True)]

NEW_IBAN = "FR14 2004 1010 0505 0001 3M02 606"
DAX = "CH de Dax"
AUCH = "CH d’Auch"
LAC = "Clinique du Lac"
PINS = "Clinique des Pins"
OCEANE = "Clinique Océane"
SPONSOR = "Laboratoire Exemple"
MEMBERS = f"""Liste des adhérents

Établissement;Ville;Public / privé;Collège;Adhérent depuis;Nb de lits;Représentant;Mail du représentant;\
Mail compta;Cotisation 2026;Payé le;Appelée le
{DAX};Dax;EPS;Hôpitaux;2019;env. 300;Mme Éva DURAND;eva@dax.invalid;compta@dax.invalid;500 €;12/03/2026
{AUCH};Auch;Public;Hôpitaux;01/06/2018;120;Luc PETIT;luc@auch.invalid;;exonéré;
{LAC};Albi;Privé;Cliniques;2021;80;Léa ROUX;lea@lac.invalid;;350,00 €;02/04/2026
{PINS};Pau;privé lucratif;Cliniques;2021;45;Paul BLANC;paul@pins.invalid;;350;;15/01/2026
{OCEANE};Sète;ESPIC;Cliniques;2022;60;Anne NOIR;voir secrétariat;compta@oceane.invalid;350;05/05/2026"""


class Desk:
    """The browser of a member of staff, on the day that the story has reached."""

    def __init__(self, page, assert_accessible):
        self.page = page
        self.assert_accessible = assert_accessible

    def open(self, url_name, *args):
        assert self.page.goto(reverse(url_name, args=args)).ok

    def follow(self, name):
        self.page.get_by_role("link", name=name).first.click()

    def press(self, name):
        # A date picker may cover the button.
        with self.page.expect_navigation():
            self.page.locator("main").get_by_role("button", name=name).last.dispatch_event("click")

    def fill(self, **values):
        self.page.wait_for_load_state()
        for name, value in values.items():
            field = self.page.locator(f"main [name={name}]")
            is_list = field.evaluate("field => field.tagName") == "SELECT"
            field.select_option(label=value) if is_list else field.fill(value)

    def sees(self, *texts):
        for text in texts:
            expect(self.page.locator("main")).to_contain_text(text)

    def check_screen(self):
        self.assert_accessible(self.page, fits=True)

    def download(self, url):
        response = self.page.request.get(url)
        assert response.ok
        return response.body()

    def download_link(self, name):
        return self.download(self.page.get_by_role("link", name=name).first.get_attribute("href"))

    def upload(self, name, content):
        file = {"name": name, "mimeType": "application/octet-stream", "buffer": content}
        self.page.locator("main [type=file]").set_input_files(file)

    def import_statement(self, *lines):
        self.open("bankline:reconciliation")
        self.upload("releve.csv", "\r\n".join(["Date;Libellé;Montant", *lines]).encode("cp1252"))
        self.press("Importer le relevé")

    def download_invoices(self, invoices):
        return {row.number: self.download(reverse("invoice:pdf", args=[row.pk])) for row in invoices}


def find_invoice(customer, year):
    return Invoice.objects.get(customer_name=customer, subject__contains=str(year))


def read_journal(content):
    return list(csv.DictReader(StringIO(content.decode("utf-8-sig")), delimiter="\t"))


def get_balances(*journals):
    """Return debit less credit by account, for those that are not nil."""
    balances = Counter()
    for row in (row for journal in journals for row in read_journal(journal)):
        debit, credit = (Decimal(row[side].replace(",", ".")) for side in ("Debit", "Credit"))
        balances[row["CompteNum"]] += debit - credit
    return {account: balance for account, balance in balances.items() if balance}


def set_up_network(desk):
    desk.open("wagtailsettings:edit", "pages", "networksettings")
    desk.fill(name="Onco Exemple", siren="732 829 320", address="1 place de l’Exemple\n31000 Toulouse")
    desk.press("Enregistrer")


def change_finance_settings(desk, **values):
    desk.open("wagtailsettings:edit", "finance", "financesettings")
    desk.fill(**values)
    desk.press("Enregistrer")
    expect(desk.page.locator(".messages .success")).to_be_visible()


def import_members(desk):
    for name in ("Hôpitaux", "Cliniques"):
        desk.open("college:add")
        desk.fill(name=name, short_name=name)
        desk.press("Enregistrer")
    workbook = Workbook()
    content = BytesIO()
    workbook.active.title = "Adhérents 2025"
    rows = [[int(cell) if cell.isdigit() else cell for cell in row.split(";")] for row in MEMBERS.split("\n")]
    for sheet, count in ((workbook.active, 4), (workbook.create_sheet("Adhérents 2026"), None)):
        for row in rows[:count]:
            sheet.append(row)
    workbook.save(content)
    desk.open("imports:upload", "memberships")
    desk.upload("adherents.xlsx", content.getvalue())
    desk.press("Analyser le fichier")
    desk.press("Adhérents 2026")
    desk.page.get_by_role("link", name="Dire ce que contient chaque colonne").click()
    desk.page.get_by_label("Nb de lits").select_option(label="Créer un champ personnalisé (organisation)")
    desk.assert_accessible(desk.page)
    desk.press("Valider les colonnes")
    desk.assert_accessible(desk.page)
    desk.page.get_by_label("env. 300").select_option(index=1)
    desk.press("Enregistrer les réponses")
    desk.press(
        "Créer 5 adhésions (avec 5 nouvelles organisations, 5 représentants et 5 cotisations pour 2026)"
    )
    desk.sees("5 adhésions créées")


def set_rates(desk):
    hospitals = College.objects.get(name__startswith="Hôpitaux").pk
    clinics = College.objects.get(name__startswith="Cliniques").pk
    desk.open("due:rates", 2027)
    desk.page.locator(f"details:has(#id_brackets_{hospitals}) summary").click()
    rates = {
        f"amount_{hospitals}": "500",
        f"bracket_field_{hospitals}": "Nb de lits",
        f"brackets_{hospitals}": "300 : 800",
        f"amount_{clinics}": "350",
    }
    desk.fill(decision="AG du 12 juin 2026", **rates)
    desk.press("Enregistrer sans appeler")


def call_dues(desk, year, **fields):
    desk.open("due:rates", year)
    desk.fill(**fields)
    desk.press("Continuer vers l’aperçu")
    desk.sees("compta@dax.invalid", "à compléter")
    for checkbox in desk.page.locator("[name=dues]").all():
        checkbox.check()
    desk.press("Envoyer les appels")
    desk.sees("5 cotisations appelées.")


def reconcile_first_statement(desk):
    desk.import_statement(
        f"02/03/2027;VIR TRESORERIE HOSPITALIERE {find_invoice(DAX, 2027).number};800,00",
        "03/03/2027;VIR SEPA CLINIQUE DU LAC;350,00",
        "10/03/2027;REMISE CHEQUES 0012;700,00",
        "30/03/2027;FRAIS TENUE DE COMPTE;-12,00",
    )
    desk.sees("1 correspondance sûre", "1 proposition d’après le nom et le montant")
    proposal = desk.page.get_by_role("group", name="CLINIQUE DU LAC").get_by_label(LAC)
    expect(proposal).not_to_be_checked()
    proposal.check()
    desk.page.get_by_label("Comptabiliser en frais bancaires").check()
    desk.check_screen()
    desk.press("Enregistrer ces choix")
    desk.sees("3 opérations traitées")
    desk.follow("Choisir les factures")
    for invoice in (find_invoice(PINS, 2026), find_invoice(OCEANE, 2027)):
        desk.page.get_by_label(invoice.number).check()
    desk.press("Rapprocher")
    desk.sees("Aucune opération à rapprocher")


def reconcile_returned_cheque(desk):
    desk.import_statement("30/03/2027;FRAIS TENUE DE COMPTE;-12,00", "06/04/2027;CHEQUE IMPAYE 4471;-350,00")
    desk.sees("1 déjà connu", "1 impayé ou retour à traiter")
    desk.page.get_by_label(find_invoice(OCEANE, 2027).number).check()
    desk.press("Enregistrer ces choix")
    desk.sees("Aucune opération à rapprocher")


def invoice_sponsor(desk):
    desk.open("invoice:index")
    desk.follow("Créer une facture")
    desk.page.get_by_text("Ce client n’a pas de fiche").click()
    desk.fill(customer_name=SPONSOR, customer_address="2 rue Neuve\n75011 Paris")
    desk.fill(subject="Journée régionale 2027", label_1="Stand", total_1="1200")
    desk.check_screen()
    desk.press("Voir l’aperçu")
    desk.check_screen()
    desk.press("Établir la facture")
    desk.sees("la facture est établie")


def export_and_close(desk, year, debtors):
    """Return the file of the new entries, then the journal of the closed year."""
    desk.open("finance_journal")
    desk.follow("Exporter depuis le dernier export")
    desk.fill(until=f"31/12/{year}")
    desk.press("Créer l’export")
    exported = desk.download_link("Télécharger l’export")
    desk.open("finance_closing")
    desk.sees(f"Exercice {year}")
    expect(desk.page.get_by_role("row", name="Solde du compte clients")).to_contain_text(debtors)
    desk.follow("Clôturer l’exercice")
    desk.press("Clôturer l’exercice")
    desk.sees("Cet exercice est clôturé")
    return exported, desk.download_link("Télécharger le journal")


def read_debtors(desk):
    rows = desk.page.locator("section", has_text="Détail par client").locator("tbody tr").all_inner_texts()
    cells = [row.split("\t") for row in rows]
    return sorted((item.split(", ")[0], age, int(re.sub(r"\s|,00|€", "", due))) for item, age, due in cells)


def record_late_payments(desk):
    desk.import_statement(
        f"30/12/2027;VIR LABO {find_invoice(SPONSOR, 2027).number};1200,00",
        f"07/02/2028;VIR TRESORERIE {find_invoice(AUCH, 2027).number};500,00",
        f"08/02/2028;VIR TRESORERIE {find_invoice(DAX, 2028).number};800,00",
    )
    desk.sees("3 correspondances sûres", "(Cotisation 2027), reste 500,00", "(Cotisation 2028), reste 800,00")
    expect(desk.page.get_by_text("Exercice clôturé : sera comptabilisé le 01/01/2028")).to_have_count(1)
    desk.press("Valider les correspondances cochées")
    desk.page.goto(find_invoice(PINS, 2027).get_backoffice_url())
    desk.follow("Enregistrer un paiement")
    desk.fill(received_on="28/12/2027")
    desk.press("Enregistrer")
    desk.page.get_by_label("Je confirme la date du 28/12/2027").check()
    desk.press("Enregistrer")
    desk.sees("le paiement est enregistré")


@pytest.fixture
def on(open_page_as_user, assert_accessible):
    """Return on(day, user), which moves the clock to a day and signs the user in again."""
    with time_machine.travel(datetime(2027, 1, 11, 9, tzinfo=UTC)) as clock:

        def move(day, user):
            clock.move_to(datetime.fromisoformat(f"{day}T09:00Z"))
            return Desk(open_page_as_user(user), assert_accessible)

        yield move


def test_closed_year_stays_the_same_through_the_next_one(on, create_staff_user):
    call_command("init_site", stdout=StringIO())
    secretary = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    accountant = create_staff_user(Role.ACCOUNTANT)
    set_up_network(on("2027-01-12", create_staff_user(Role.NETWORK_ADMINISTRATOR)))
    desk = on("2027-01-13", secretary)
    change_finance_settings(desk, iban=IBAN, siret="732 829 320 00074")
    import_members(desk)
    set_rates(desk)
    call_dues(desk, 2027)
    assert Message.objects.filter(kind="finance.invoice", address="compta@dax.invalid").count() == 1

    reconcile_first_statement(on("2027-04-01", accountant))
    desk = on("2027-05-03", accountant)
    reconcile_returned_cheque(desk)
    invoice_sponsor(desk)

    desk = on("2027-12-10", secretary)
    call_dues(desk, 2028, decision="AG du 11 juin 2027")

    desk = on("2028-01-17", accountant)
    exported, journal = export_and_close(desk, 2027, debtors="4 750,00")
    assert exported == journal
    desk.check_screen()
    debtors = read_debtors(desk)
    old = "91 jours à 1 an"
    # The time to pay of the public hospitals has not begun: nobody has deposited their calls.
    to_deposit = "À déposer sur Chorus Pro"
    hospitals = [(AUCH, to_deposit, 500), (AUCH, to_deposit, 500), (DAX, to_deposit, 800)]
    assert [row for row in debtors if row[1] != "Non échu"] == sorted(
        [*hospitals, (PINS, old, 350), (OCEANE, old, 350), (SPONSOR, old, 1200)]
    )
    desk.sees("2 350,00 € sont en produits constatés d’avance", "solde de départ de 350,00 €")
    # 512 is the sum of the statements. 411 lacks the 350 € owed for 2026, which the accountant already had.
    assert get_balances(journal) == {
        "411000": 4750 - 350,
        "487000": -2350,
        "512000": 800 + 350 + 700 - 12 - 350,
        "627000": 12,
        "708000": -1200,
        "756000": -2350,
    }
    invoices = list(Invoice.objects.filter(issued_on__year=2027))
    files = desk.download_invoices(invoices)
    assert len(files) == 11
    assert IBAN in PdfReader(BytesIO(files[find_invoice(AUCH, 2027).number])).pages[0].extract_text()

    desk = on("2028-02-09", secretary)
    desk.open("organisation:edit", Organisation.objects.get(city="Auch").pk)
    desk.fill(name="Hôpital de Gascogne", display_name="Hôpital de Gascogne")
    desk.press("Enregistrer")
    assert str(find_invoice(AUCH, 2027).organisation) == "Hôpital de Gascogne"
    desk = on("2028-02-10", accountant)
    change_finance_settings(desk, iban=NEW_IBAN, bank_account="512100", customer_account="411100")
    record_late_payments(desk)

    desk = on("2029-01-15", accountant)
    exported, second_journal = export_and_close(desk, 2028, debtors="1 900,00")
    assert exported == second_journal
    assert get_balances(second_journal) == {"411000": -2850, "487000": 2350, "512100": 2850, "756000": -2350}
    assert get_balances(journal, second_journal)["411000"] + 350 == sum(row[2] for row in read_debtors(desk))
    late = {(row["PieceDate"], row["EcritureDate"]) for row in read_journal(second_journal)}
    assert {("20271228", "20280101"), ("20271230", "20280101")} < late

    desk.follow("2027")
    desk.sees("Balance âgée au 31/12/2027")
    assert read_debtors(desk) == debtors
    assert desk.download_link("Télécharger le journal") == journal
    assert desk.download_invoices(invoices) == files
