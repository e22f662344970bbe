"""Tests of the services that issue invoices and credit notes, and write balances off."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from association.finance.models import Invoice, InvoiceLine
from association.finance.rules import Source, VatRegime
from association.finance.services import invoices
from association.finance.services.invoices import Customer
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.site.pages.models import NetworkSettings
from tests.association.finance.factories import make_invoice, pay, reload_invoice, set_finance_settings
from tests.association.finance.rows import (
    ago,
    create_credit_note,
    create_invoice,
    create_payment,
    get_balances,
    get_shares,
)
from tests.effects import record_effects
from tests.factories import OrganisationFactory, UserFactory
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]
FUND = Customer("OPCO Santé", email="factures@opco.invalid")


@shared_fixture
def invoice():
    return make_invoice(100, 50, customer=FUND, on=ago(10))


def issue(**options):
    lines = [InvoiceLine(label="Place", total=Decimal(120))]
    defaults = {"customer": FUND, "source": Source.TRAINING, "subject": "Annonce", "lines": lines}
    return invoices.issue_invoice(**defaults | options)


def credit(invoice, amount=None, **options):
    amount = None if amount is None else Decimal(amount)
    defaults = {"reason": "Absence", "send": False}
    return invoices.issue_credit_note(invoice=invoice, amount=amount, **defaults | options)


def test_invoice_is_numbered_posted_logged_and_sent():
    set_finance_settings(vat=VatRegime.FULL)
    with record_effects() as effects:
        issue()
    invoice = Invoice.objects.get()
    assert (invoice.number, invoice.due_on) == (f"F{today().year}-0001", today() + timedelta(days=30))
    assert (invoice.net, invoice.vat, invoice.lines.get().net) == (100, 20, 100)
    assert get_balances() == {"customer": 120, "training": -100, "vat": -20}
    assert (effects.actions, effects.emails) == (["finance.issue"], [("finance.invoice", FUND.email)])


def test_dues_have_their_own_terms_and_no_vat_and_a_given_regime_is_kept():
    call = issue(source=Source.DUES, send=False)
    assert (call.vat_regime, call.due_on) == (VatRegime.OUT_OF_SCOPE, today() + timedelta(days=60))
    assert issue(vat_regime=VatRegime.FULL, send=False).vat == 20


def test_invoice_may_be_due_on_its_day_but_not_before():
    with pytest.raises(BusinessRuleError, match="ne peut pas précéder"):
        issue(on=ago(3), due_on=ago(4))
    assert issue(on=ago(3), due_on=ago(3), send=False).issued_on == ago(3)


def test_imported_invoice_is_not_sent_and_it_alone_is_numbered_in_the_year_of_its_income():
    with record_effects() as effects:
        assert issue(imported=True, income_year=2020).number == "H2020-0001"
    assert effects.emails == []
    assert issue(imported=True, on=date(2024, 5, 2)).number == "H2024-0001"
    assert issue(income_year=2020, on=date(2024, 5, 2), send=False).number == "F2024-0001"


@pytest.mark.parametrize(
    ("send", "in_background", "by_staff", "file_count"),
    [(False, False, False, 0), (False, True, True, 1), (True, True, True, 0)],
)
def test_file_is_stored_at_once_only_if_staff_issue_it_and_the_worker_will_not(
    send, in_background, by_staff, file_count
):
    invoice = issue(send=send, in_background=in_background, user=UserFactory() if by_staff else None)
    assert invoice.issued_documents.count() == file_count


def test_replacement_names_the_invoices_of_its_customer_and_takes_no_earlier_replacement_over():
    untouched = create_invoice()
    own = create_invoice()
    foreign = create_invoice(customer_name="ANFH")
    taken = create_invoice(customer_name="ANFH", replaced_by=untouched)
    new = issue(replaces=[own, foreign, taken], send=False, user=UserFactory())
    assert set(new.replaced_invoices.all()) == {own, foreign}
    assert f"la facture {own.number}" in new.notes
    assert foreign.number not in new.notes
    assert not new.issued_documents.exists()


def test_only_dues_take_the_order_number_of_an_organisation():
    hospital = OrganisationFactory.build(siret=None, order_number="EJ-1", order_year=2026)
    customers = [Customer.from_organisation(hospital, year) for year in (2026, 2027, None)]
    assert [(row.siret, row.order_number) for row in customers] == [("", "EJ-1"), ("", ""), ("", "")]
    hospital.siret = "73282932000074"
    assert Customer.from_organisation(hospital).siret == hospital.siret


def test_invoicing_needs_a_way_to_pay_and_the_identity_of_the_network():
    with pytest.raises(BusinessRuleError, match="comment payer"):
        invoices.check_can_invoice()
    set_finance_settings()
    invoices.check_can_invoice()
    NetworkSettings.objects.update(address=" ")
    with pytest.raises(BusinessRuleError, match="manque l’adresse du"):
        invoices.check_can_invoice()


def test_credit_note_cancels_all_that_is_left_by_default(invoice):
    with record_effects() as effects:
        note = credit(invoice, send=True)
    note.refresh_from_db()
    assert (note.number, note.issued_on, note.total) == (f"A{today().year}-0001", today(), 150)
    assert get_balances() == {}
    assert effects.actions == ["finance.issue", "finance.credit"]
    assert effects.emails == [("finance.invoice", FUND.email)]
    with pytest.raises(BusinessRuleError, match="rien à annuler"):
        credit(invoice)


def test_credit_note_takes_the_lines_in_order_and_never_precedes_its_invoice(invoice):
    note = credit(invoice, 60, on=ago(11), creditable=Decimal(150))
    assert ([line.total for line in note.lines.all()], note.issued_on) == ([60], ago(10))
    assert [line.remainder for line in invoice.lines.uncredited()] == [40, 50]


def test_credit_note_may_name_its_lines_within_what_is_left_of_each(invoice):
    line = invoice.lines.last()
    with pytest.raises(BusinessRuleError, match="dépasser 50"):
        credit(invoice, line_amounts={line.pk: Decimal(51)})
    with pytest.raises(BusinessRuleError, match="supérieur à 0"):
        credit(invoice, line_amounts={})
    note = credit(invoice, line_amounts={line.pk: Decimal(50)}, on=ago(2))
    assert (note.lines.get().credited_line, note.issued_on) == (line, ago(2))


def test_credit_note_is_refused_above_the_balance_after_a_change_or_on_a_credit_note(invoice):
    with pytest.raises(BusinessRuleError, match="dépasser 150"):
        credit(invoice, 151)
    with pytest.raises(BusinessRuleError, match="vient de changer"):
        credit(invoice, 10, creditable=Decimal(160))
    with pytest.raises(BusinessRuleError, match="rien à annuler"):
        credit(create_credit_note(invoice))


def test_excess_of_a_credit_note_returns_to_the_latest_payments_that_stand(invoice):
    first = pay(invoice, amount=100)
    last = pay(invoice, amount=30)
    cancelled = create_payment(invoice, amount=5, cancelled_on=today())
    credit(invoice, 60)
    assert [get_shares(row) for row in (first, last, cancelled)] == [{invoice: 90}, {}, {invoice: 5}]
    assert get_balances("item") == {first.number: -10, last.number: -30}


def test_released_share_of_a_payment_is_owed_again(invoice):
    payment = pay(invoice, amount=150)
    invoices.release_allocation(payment.allocations.get(), Decimal(40), today())
    assert get_shares(payment) == {invoice: 110}
    assert get_balances("item") == {invoice.number: 40, payment.number: -40}


def test_credit_note_cannot_take_what_is_written_off(invoice):
    invoice.write_offs.create(amount=100, written_off_on=today(), reason="Liquidation")
    with pytest.raises(BusinessRuleError, match="passage en perte"):
        credit(invoice, 51)
    assert credit(invoice, 50).total == 50


def test_write_off_takes_the_balance_once_and_tells_nobody(invoice):
    create_payment(invoice, amount=30)
    with record_effects() as effects:
        invoices.write_off(invoice=invoice, reason="Liquidation", on=ago(2))
    assert list(invoice.write_offs.values_list("amount", "written_off_on")) == [(120, ago(2))]
    assert get_balances()["write_off"] == 120
    assert (effects.actions, effects.emails) == (["finance.write_off"], [])
    with pytest.raises(BusinessRuleError, match="rien à payer"):
        invoices.write_off(invoice=invoice, reason="Liquidation")


def test_reversed_write_off_is_owed_again_and_an_earlier_reversal_keeps_its_day(invoice):
    invoice.write_offs.create(amount=5, written_off_on=ago(5), reason="Erreur", reversed_on=ago(4))
    with pytest.raises(BusinessRuleError, match="aucun montant"):
        invoices.reverse_write_off(invoice=invoice)
    invoices.write_off(invoice=invoice, reason="Liquidation")
    with record_effects() as effects:
        invoices.reverse_write_off(invoice=invoice)
    assert [loss.reversed_on for loss in invoice.write_offs.all()] == [ago(4), today()]
    assert reload_invoice(invoice).outstanding == get_balances()["customer"] == 150
    assert (effects.actions, effects.emails) == (["finance.reverse_write_off"], [])


@pytest.mark.parametrize(
    ("amount", "message"), [("0", "supérieur"), ("1.005", "décimales"), ("10.01", "10,00")]
)
def test_amount_is_in_whole_cents_above_zero_and_within_its_maximum(amount, message):
    invoices.check_amount(Decimal(10), Decimal(10))
    with pytest.raises(BusinessRuleError, match=message):
        invoices.check_amount(Decimal(amount), Decimal(10))
