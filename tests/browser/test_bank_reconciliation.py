"""Browser test of the reconciliation of a statement of sixty transfers."""

import pytest
from playwright.sync_api import expect

from association.finance.models import Invoice
from association.finance.services.invoices import Customer
from cms.backoffice.roles import Role
from tests.association.finance.factories import make_invoice, make_statement

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_sixty_transfers_are_recorded_with_one_upload_and_one_confirmation(
    site, open_page_as_role, assert_accessible
):
    invoices = [make_invoice(500, customer=Customer(f"Clinique {rank}")) for rank in range(60)]
    make_invoice(500, customer=Customer("Centre hospitalier de Dax"))
    make_invoice(180, customer=Customer("Léa Durand"))
    statement = make_statement(
        *((f"VIR SEPA TRESORERIE {invoice.number}", 500) for invoice in invoices),
        *[("VIR CH DAX ACOMPTE", 200), ("VIR ARS SUBVENTION", 40000), ("REMISE CHEQUE", 190), ("FRAIS", -9)],
    )
    page = open_page_as_role(Role.ACCOUNTANT)
    page.goto("/admin/bankline/rapprochement/")

    def upload(content):
        file = {"name": "releve.csv", "mimeType": "text/csv", "buffer": content}
        page.get_by_label("Relevé bancaire").set_input_files(file)
        page.get_by_role("button", name="Importer le relevé").click()

    upload(b"%PDF-1.7")
    expect(page.get_by_text("Rien n’a été importé")).to_be_visible()
    upload(statement.replace("Date;Libellé;Montant".encode("cp1252"), b"Quand;Quoi;Combien"))
    expect(page.get_by_role("heading", name="64 opérations lues")).to_be_visible()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Importer le relevé").click()
    expect(page.get_by_role("heading", name="60 correspondances sûres")).to_be_visible()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Valider les correspondances cochées").click()
    expect(page.get_by_text("60 opérations traitées")).to_be_visible()

    page.get_by_role("group", name="CH DAX").get_by_label("paiement partiel").check()
    page.get_by_role("group", name="SUBVENTION").get_by_label("Ignorer").check()
    page.get_by_label("Comptabiliser en frais bancaires").check()
    page.get_by_role("button", name="Enregistrer ces choix").last.click()
    expect(page.get_by_text("3 opérations traitées")).to_be_visible()
    page.get_by_role("link", name="Choisir les factures").click()
    page.get_by_label("Léa Durand").check()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Rapprocher", exact=True).click()
    expect(page.get_by_text("Aucune opération à rapprocher")).to_be_visible()
    upload(statement)
    expect(page.get_by_text("0 encaissement importé, 64 déjà connus")).to_be_visible()
    assert [invoice.outstanding for invoice in Invoice.objects.unpaid()] == [300]

    page.get_by_role("link", name="Export comptable").click()
    expect(page.get_by_role("row", name="512000")).to_contain_text("30 390,00")
    assert_accessible(page, fits=True)
