"""Tests of the accountant's journal and of its file."""

from datetime import date, timedelta
from decimal import Decimal
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse

from association.finance.journal.closing import get_open_items
from association.finance.journal.fec import FEC_COLUMNS, format_letters
from association.finance.journal.models import JournalEntry, JournalLine
from association.finance.journal.posting import post_entry, reverse_entry
from association.finance.models import NumberSeries, Payment
from association.finance.services.invoices import Customer, issue_credit_note, reverse_write_off, write_off
from association.finance.services.payments import allocate_payment, cancel_payment, refund_payment
from association.merging.services.merging import merge
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.association.finance.factories import make_invoice, pay, read_fec, set_finance_settings
from tests.factories import OrganisationFactory, UserFactory

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]


def get_amounts(start=date.min, end=date.max):
    lines = JournalLine.objects.filter(entry__booked_on__range=(start, end))
    return list(lines.values_list("account", "amount"))


def test_each_operation_goes_to_its_accounts():
    set_finance_settings(vat="full", vat_number="FR00", training_account="706100")
    invoice = make_invoice(120)
    dues = make_invoice(50, source="dues")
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
    client = staff_client(Role.ACCOUNTANT)
    url = reverse("finance_journal")
    headings, debit, credit = (
        row.split("\t") for row in client.get(url, {"export": "fec"}).text.splitlines()
    )
    day = f"{today():%Y%m%d}"
    number = invoice.number
    assert headings == list(FEC_COLUMNS)
    assert debit[7] == "OPCO Santé"
    assert credit == [
        *("VE", "Ventes", f"E{today().year}-0001", day, "706000", "Formations", "", "", number, day),
        *(f"Facture {number} OPCO Santé", "0,00", "1250,50", "", "", day, "", ""),
    ]
    set_finance_settings(siret="73282932000074")
    download = client.get(url, {"export": "fec", "start": "2025-01-01", "end": "2025-12-31"})
    assert download["Content-Disposition"].endswith('"732829320FEC20251231.txt"')
    assert "précède son début" in client.get(url, {"export": "fec", "end": "2001-01-01"}).text


def test_payment_lands_where_its_invoice_was_posted_despite_a_merge_and_new_settings():
    survivor = OrganisationFactory()
    duplicate = OrganisationFactory(finess=None, siret=None)
    invoices = [make_invoice(organisation=organisation) for organisation in (survivor, duplicate)]
    codes = [f"O{survivor.pk}", f"O{duplicate.pk}"]
    before = read_fec()
    merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=duplicate.pk, user=None)
    set_finance_settings(customer_account="411900", training_account="706900")
    assert read_fec() == before
    pay(*invoices)
    assert [(row["CompteNum"], row["CompAuxNum"]) for row in read_fec()[-2:]] == [
        ("411000", code) for code in codes
    ]


def test_letters_match_an_invoice_with_its_payment_and_a_return_with_the_next():
    invoice = make_invoice()
    cancel_payment(payment=pay(invoice), reason="Chèque impayé")
    pay(invoice)
    pay(make_invoice(), amount=40)
    first, paid, returned, paid_again, *partly = (
        row["EcritureLet"] for row in read_fec() if row["CompAuxNum"]
    )
    assert "" != first == paid != returned == paid_again != ""
    assert partly == ["", ""]
    assert [format_letters(number) for number in (1, 26, 27, 703)] == ["A", "Z", "AA", "AAA"]


def test_imported_history_is_owed_but_not_exported():
    old = make_invoice(imported=True, income_year=2020)
    payment = pay(old, amount=30, imported=True, received_on=date(2021, 1, 5))
    assert (old.number, payment.number) == ("H2020-0001", "H2021-0001")
    assert [item.amount for item in get_open_items(today())] == [70]
    assert read_fec() == []
    pay(make_invoice(), imported=True)
    assert {row["JournalCode"] for row in read_fec()} == {"VE", "BQ"}


def test_entry_is_reversed_once_and_must_balance():
    options = {"journal": "BQ", "on": today(), "reference": "Relevé", "label": "Frais"}
    entry = post_entry(debits={"bank_fee": Decimal(3), "bank": Decimal(-3)}, **options)
    assert reverse_entry(entry=entry) == reverse_entry(entry=entry)
    assert get_amounts() == [("627000", 3), ("512000", -3), ("512000", 3), ("627000", -3)]
    with pytest.raises(ValueError, match="does not balance"):
        post_entry(debits={"bank": Decimal(3)}, **options)


def test_payment_of_dues_stays_hidden_from_training_staff_once_it_settles_nothing():
    call = make_invoice(source="dues")
    other_call = make_invoice(source="dues")
    training = make_invoice()
    user = UserFactory()
    pay(call)
    issue_credit_note(invoice=call, reason="Exonération", send=False)
    visible = pay(training, amount=10)
    moved = pay(training, amount=10)
    allocate_payment(payment=moved, invoices=[other_call])
    assert list(Payment.objects.for_staff(user)) == [visible]


def test_upgrade_posts_past_operations_as_the_services_do():
    set_finance_settings(vat="full", vat_number="FR00")
    old = date(2024, 5, 2)
    invoice = make_invoice("120.10", on=old)
    other = make_invoice(50)
    issue_credit_note(invoice=invoice, amount=Decimal(12), reason="Geste", send=False)
    cancel_payment(payment=pay(invoice, amount=5, received_on=old), reason="Chèque impayé")
    refund_payment(payment=pay(other, amount=60), amount=Decimal(4), received_on=today())
    write_off(invoice=invoice, reason="Liquidation")

    def describe():
        names = (
            "entry__journal",
            "entry__booked_on",
            "entry__label",
            "account",
            "customer_code",
            "item",
            "amount",
        )
        return sorted(JournalLine.objects.values_list(*names))

    posted = describe()
    JournalEntry.objects.all().delete()
    NumberSeries.objects.filter(prefix="E").delete()
    import_module("association.finance.migrations.0004_post_past_operations").post_past_operations(apps, None)
    assert describe() == posted
    reverse_write_off(invoice=invoice)
    assert [item.amount for item in get_open_items(today())] == [Decimal("108.10"), -6]


@pytest.mark.parametrize(("asked_days_ago", "dated_days_ago"), [(5, 3), (1, 1)])
def test_reversal_is_never_dated_before_its_entry(asked_days_ago, dated_days_ago):
    debits = {"bank_fee": Decimal(3), "bank": Decimal(-3)}
    posted_on = today() - timedelta(days=3)
    entry = post_entry(journal="BQ", on=posted_on, reference="Relevé", label="Frais", debits=debits)
    reversal = reverse_entry(entry=entry, on=today() - timedelta(days=asked_days_ago))
    assert reversal.dated_on == today() - timedelta(days=dated_days_ago)
