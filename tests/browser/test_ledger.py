"""Browser test of the accountant's day: reminders, one transfer for two invoices, a credit note, a refund."""

from datetime import date

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests.association.finance.factories import make_invoice, set_finance_settings

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_accountant_reminds_collects_credits_and_refunds(open_page_as_role, clinic, anne, assert_accessible):
    set_finance_settings()
    due = make_invoice(500, organisation=clinic, source="dues", subject="Cotisation", on=date(2024, 3, 1))
    invoice = make_invoice(390, 390, organisation=clinic)
    page = open_page_as_role(Role.ACCOUNTANT)
    main = page.locator("main")

    def submit(label, values=()):
        page.get_by_role("link", name=label).first.click()
        for field, value in values:
            page.get_by_label(field).check() if value is True else page.get_by_label(field).fill(value)
        assert_accessible(page)
        page.get_by_role("button", name=label.split()[0]).last.click()

    page.goto("/admin/invoice/")
    assert_accessible(page)
    submit("Relancer les impayés")
    expect(main).to_contain_text("1 facture relancée")
    assert Message.objects.get(kind="finance.reminder").address == "anne@clinique.invalid"

    page.goto(invoice.get_backoffice_url())
    submit("Enregistrer un paiement", [("Montant reçu", "1280"), (due.number, True)])
    expect(main).to_contain_text("Payée")
    submit("Créer un avoir", [("Motif", "Un jour d’absence"), ("Place 1", "0"), ("Place 2", "195,50")])
    expect(main).to_contain_text("l’avoir est établi")
    assert_accessible(page)
    page.get_by_role("link", name="Voir le trop-perçu").click()
    submit("Affecter à des factures")
    assert_accessible(page)
    submit("Enregistrer un remboursement")
    expect(main).to_contain_text("le remboursement est enregistré")

    page.goto(due.get_backoffice_url())
    page.get_by_role("link", name="Voir le compte du client").click()
    expect(main).to_contain_text("soldé")
    assert_accessible(page)
