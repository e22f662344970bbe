"""Tests of the accountant's journal and of its file."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.journal.fec import FEC_COLUMNS
from association.finance.journal.models import JournalLine
from association.finance.services.invoices import Customer, issue_credit_note, reverse_write_off, write_off
from association.finance.services.payments import cancel_payment, refund_payment
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.association.finance.factories import make_invoice, pay, set_finance_settings

pytestmark = pytest.mark.django_db


def get_amounts(start=date.min, end=date.max):
    lines = JournalLine.objects.filter(entry__booked_on__range=(start, end))
    return list(lines.values_list("account", "amount"))


def test_each_operation_goes_to_its_accounts():
    set_finance_settings(vat="full", vat_number="FR00", training_account="706100")
    invoice, dues = make_invoice(120), make_invoice(50, source="dues")
    issue_credit_note(invoice=invoice, amount=Decimal(12), reason="Geste commercial", send=False)
    refund_payment(payment=pay(dues, amount=60), amount=Decimal(10), received_on=today())
    write_off(invoice=invoice, reason="Liquidation")
    assert get_amounts() == [
        *[("411000", 120), ("706100", -100), ("445710", -20)],
        *[("411000", 50), ("756000", -50)],
        *[("706100", 10), ("445710", 2), ("411000", -12)],
        *[("512000", 60), ("411000", -50), ("411000", -10)],
        *[("411000", 10), ("512000", -10)],
        *[("654000", 90), ("445710", 18), ("411000", -108)],
    ]


def test_cancellations_leave_an_earlier_period_unchanged():
    yesterday = today() - timedelta(days=1)
    invoice = make_invoice(100, on=yesterday)
    payment = pay(invoice, amount=30, received_on=yesterday)
    write_off(invoice=invoice, reason="Liquidation", on=yesterday)
    exported = get_amounts(end=yesterday)
    cancel_payment(payment=payment, reason="Chèque rejeté")
    reverse_write_off(invoice=invoice)
    assert get_amounts(end=yesterday) == exported
    assert get_amounts(start=today()) == [("411000", 30), ("512000", -30), ("411000", 70), ("654000", -70)]


def test_fec_file_has_its_eighteen_columns(staff_client):
    invoice = make_invoice("1250.50", customer=Customer("OPCO\t|Santé"))
    client, url = staff_client(Role.ACCOUNTANT), reverse("finance_journal")
    headings, debit, credit = (
        row.split("\t") for row in client.get(url, {"export": "fec"}).text.splitlines()
    )
    day, number = f"{today():%Y%m%d}", invoice.number
    assert headings == list(FEC_COLUMNS)
    assert debit[7] == "OPCO Santé"
    assert credit == [
        *("VE", "Ventes", f"E{today().year}-0001", day, "706000", "Formations", "", "", number, day),
        *(f"Facture {number} OPCO Santé", "0,00", "1250,50", "", "", day, "", ""),
    ]
    assert "précède son début" in client.get(url, {"export": "fec", "end": "2001-01-01"}).text
