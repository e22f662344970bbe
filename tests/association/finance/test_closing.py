"""Tests of the end of a year: debtors at a date, deferred dues, the lock, exports and questioned dates."""

from datetime import date
from decimal import Decimal

import pytest
from django.db.models import Sum
from django.urls import reverse

from association.finance.backoffice.actions import PaymentForm
from association.finance.backoffice.closing import ClosingView
from association.finance.journal import closing
from association.finance.journal.models import FinancialYear, JournalEntry, JournalLine
from association.finance.models import Invoice, Payment
from association.finance.services.chorus_pro import record_deposit, record_rejection
from association.finance.services.income import move_income
from association.finance.services.invoices import issue_credit_note, write_off
from association.finance.services.payments import cancel_payment
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from tests.association.finance.factories import make_invoice, pay, read_fec
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db
YEAR = 2024
JUNE = date(YEAR, 6, 15)
LAST_DAY = date(YEAR, 12, 31)
NEW_YEAR = date(YEAR + 1, 1, 1)


def get_balance(account, on):
    return sum(line.amount for line in JournalLine.objects.filter(account=account, entry__booked_on__lte=on))


def test_debtors_are_as_they_stood_on_the_day():
    paid_since = make_invoice(10, on=JUNE, due_on=LAST_DAY)
    credited_since = make_invoice(20, on=JUNE, due_on=date(YEAR, 12, 1))
    lost_since = make_invoice(30, on=JUNE, due_on=date(YEAR, 11, 30))
    returned_since = pay(make_invoice(40, on=JUNE), amount=45, received_on=JUNE)
    make_invoice(50, on=date(YEAR - 1, 1, 1), imported=True)
    make_invoice(60, on=NEW_YEAR)
    pay(paid_since)
    issue_credit_note(invoice=credited_since, reason="Geste", send=False)
    write_off(invoice=lost_since, reason="Liquidation")
    cancel_payment(payment=returned_since, reason="Chèque impayé", on=NEW_YEAR)
    assert [(item.amount, item.age) for item in closing.get_open_items(LAST_DAY)] == [
        (10, "Non échu"),
        (20, "1 à 30 jours"),
        (30, "31 à 90 jours"),
        (50, "Plus d’un an"),
        (-5, "Trop-perçu ou avance"),
    ]
    assert get_balance("411000", LAST_DAY) == 105


def test_age_of_a_public_debt_runs_from_its_deposit_and_is_kept_by_the_closing():
    hospital = OrganisationFactory(sector="public")
    deposited, waiting = (make_invoice(organisation=hospital, on=JUNE, due_on=JUNE) for _ in range(2))
    record_deposit(invoices=[deposited], deposited_on=date(YEAR, 12, 20))

    def get_ages(on):
        return [(item.due_on, item.age) for item in closing.get_open_items(on)]

    at_year_end = [(date(YEAR, 12, 20), "1 à 30 jours"), (None, "À déposer sur Chorus Pro")]
    assert get_ages(LAST_DAY) == at_year_end
    closing.close_year(year=YEAR)
    record_rejection(invoice=deposited, reason="Service inconnu")
    record_deposit(invoices=[waiting], deposited_on=NEW_YEAR)
    assert get_ages(LAST_DAY) == at_year_end
    assert get_ages(NEW_YEAR) == [(None, "À déposer sur Chorus Pro"), (NEW_YEAR, "Non échu")]


def test_balance_is_the_opening_balance_plus_the_imported_history_and_the_journal():
    pay(make_invoice(50, on=JUNE, imported=True), amount=20, received_on=JUNE)
    make_invoice(150, on=date(YEAR - 1, 12, 31))
    make_invoice(7, on=date(YEAR, 1, 1))
    make_invoice(1000, on=NEW_YEAR)
    view = ClosingView(year=YEAR)
    amounts = [amount for _, amount in view.build_movements_section().rows]
    assert amounts == [euros(Decimal(amount)) for amount in (150, 50, 7, -20, 187)]
    assert [view.get_sums()["imported"], view.balance] == [amounts[1], amounts[-1]]


def test_export_of_january_proposes_to_finish_last_year():
    make_invoice(on=LAST_DAY)
    february = date(YEAR + 1, 2, 1)
    assert [closing.get_export_day(day) for day in (NEW_YEAR, february)] == [LAST_DAY, february]
    closing.export_new_entries(until=LAST_DAY)
    assert closing.get_export_day(NEW_YEAR) == NEW_YEAR


def test_dues_called_in_advance_become_income_in_their_year():
    call = make_invoice(500, source="dues", subject="Cotisation 2025", on=LAST_DAY, income_year=YEAR + 1)
    issue_credit_note(invoice=call, amount=Decimal(100), reason="Geste", on=LAST_DAY, send=False)
    assert [get_balance(account, LAST_DAY) for account in ("487000", "756000")] == [-400, 0]
    assert [get_balance(account, NEW_YEAR) for account in ("487000", "756000")] == [0, -400]
    issue_credit_note(invoice=call, reason="Départ", send=False)
    assert [get_balance(account, today()) for account in ("487000", "756000")] == [0, 0]
    assert all("Cotisation 2025" in entry.label for entry in JournalEntry.objects.all())


def test_closing_names_income_of_a_later_year_that_was_not_deferred():
    for total, income_year in ((1, YEAR), (20, YEAR + 1)):
        make_invoice(total, source="dues", on=LAST_DAY, income_year=income_year, imported=True)
    make_invoice(300, on=LAST_DAY, income_year=YEAR + 1)
    sums = ClosingView(year=YEAR).get_sums()
    assert (sums["undeferred"], sums["deferred"]) == (euros(20), euros(300))


def test_late_entry_goes_to_the_open_year_until_the_year_is_reopened():
    invoice = make_invoice(on=JUNE)
    closing.close_year(year=YEAR)
    pay(invoice, amount=10, received_on=JUNE)
    closing.reopen_year(year=YEAR, reason="Clôturé trop tôt")
    pay(invoice, amount=10, received_on=JUNE)
    assert list(JournalEntry.objects.values_list("number", "booked_on", "dated_on")) == [
        ("E2024-0001", JUNE, JUNE),
        ("E2025-0001", NEW_YEAR, JUNE),
        ("E2024-0002", JUNE, JUNE),
    ]


def test_only_an_ended_year_closes_and_only_the_last_closed_reopens():
    closing.close_year(year=YEAR - 1)
    closing.close_year(year=YEAR)
    with pytest.raises(BusinessRuleError, match="pas terminé"):
        closing.close_year(year=today().year)
    with pytest.raises(BusinessRuleError, match="déjà clôturé"):
        closing.close_year(year=YEAR)
    with pytest.raises(BusinessRuleError, match="Seul le dernier"):
        closing.reopen_year(year=YEAR - 1, reason="Erreur")


def test_export_takes_what_is_new_with_one_file_a_year():
    invoice = make_invoice(on=JUNE)
    make_invoice(on=NEW_YEAR)
    [first] = closing.export_new_entries(until=LAST_DAY)
    content = read_fec(first.entries.all())
    pay(invoice, received_on=JUNE)
    later = closing.export_new_entries(until=today())
    assert [export.entries.get().number for export in later] == ["E2024-0002", "E2025-0001"]
    assert read_fec(first.entries.all()) == content
    with pytest.raises(BusinessRuleError, match="déjà été exportées"):
        closing.export_new_entries(until=today())


def test_screens_open_on_last_year_in_january_until_it_is_closed():
    assert closing.get_working_year(NEW_YEAR) == YEAR + 1
    make_invoice(on=JUNE)
    assert closing.get_working_year(date(YEAR + 1, 1, 31)) == YEAR
    assert closing.get_working_year(date(YEAR + 1, 2, 1)) == YEAR + 1
    closing.close_year(year=YEAR)
    assert closing.get_working_year(NEW_YEAR) == YEAR + 1


def test_confirmation_holds_for_one_date_only():
    data = {"amount": "10", "means": "cheque", "confirm_20160102": "on"}
    assert PaymentForm(data | {"received_on": "2016-01-02"}).is_valid()
    assert "confirmez-la" in PaymentForm(data | {"received_on": "2016-01-03"}).errors["received_on"][0]


def test_accountant_closes_a_year_then_enters_a_forgotten_cheque(staff_client):
    client = staff_client(Role.ACCOUNTANT)
    year = today().year - 1
    day = date(year, 12, 31)
    invoice = make_invoice(on=day)
    make_invoice(70, source="dues", subject=f"Cotisation {year + 1}", on=day, income_year=year + 1)
    page = client.get(reverse("finance_closing"))
    assert [bool(amount) for amount in page.context["sums"].values()] == [True, False, False]
    assert "170,00" in page.text
    assert invoice.number in client.get(reverse("finance_closing"), {"export": "csv"}).getvalue().decode()
    client.post(reverse("finance_close_year"))
    assert FinancialYear.get_last_closed() == year
    url = reverse("invoice:payer", args=[invoice.pk])
    data = {"amount": 100, "means": "cheque", "received_on": day}
    assert "est clôturé" in client.post(url, data).text
    client.post(url, data | {f"confirm_{year}1231": "on"})
    assert f"du 01/01/{year + 1}" in client.get(Payment.objects.get().get_backoffice_url()).text
    client.post(reverse("finance_journal_new"), {"until": today()})
    batch = JournalEntry.objects.last().export_id
    assert "Paiement R" in client.get(reverse("finance_journal"), {"export": "fec", "batch": batch}).text


def get_income_by_year():
    lines = JournalLine.objects.filter(role__in=("training", "other", "dues"))
    sums = lines.values_list("entry__booked_on__year").annotate(sum=Sum("amount")).order_by()
    return {year - today().year: -amount for year, amount in sums if amount}


@pytest.mark.parametrize("years", [(0, 1), (1, 0), (1, 2), (0, 2, 1), (0, 1, 0), (1, -1)])
def test_income_follows_its_year_with_earlier_and_later_credit_notes(years):
    first, *later = (today().year + count for count in years)
    invoice = make_invoice(100, income_year=first)
    issue_credit_note(invoice=invoice, amount=Decimal(10), reason="Geste", send=False)
    for year in later:
        move_income(invoices=[invoice], year=year)
    issue_credit_note(invoice=invoice, amount=Decimal(20), reason="Geste", send=False)
    assert get_income_by_year() == {max(years[-1], 0): 70}
    sums = ClosingView(year=today().year).get_sums()
    assert (sums["deferred"], sums["undeferred"]) == (euros(Decimal(70)) if years[-1] > 0 else "", "")


def test_income_of_a_closed_year_stays_there():
    invoice = make_invoice(100, on=date(YEAR, 11, 3), income_year=YEAR)
    closing.close_year(year=YEAR)
    move_income(invoices=[invoice], year=YEAR + 1)
    assert (JournalEntry.objects.count(), Invoice.objects.get().income_year) == (1, YEAR)
