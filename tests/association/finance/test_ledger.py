"""Tests of the rules and services of the ledger."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.db import transaction
from hypothesis import example, given
from hypothesis import strategies as st

from association.finance.bank.services import match_lines, reconcile
from association.finance.models import FinanceSettings, Invoice, Payment
from association.finance.personal_data import find_expired_invoices
from association.finance.rules import InvoiceState, Series, Source, VatRegime, compute_vat
from association.finance.services.deletion import delete_invoices
from association.finance.services.invoices import Customer, issue_credit_note, reverse_write_off, write_off
from association.finance.services.numbering import take_number
from association.finance.services.payments import allocate_payment, cancel_payment, refund_payment
from association.finance.services.reminders import send_reminders
from association.finance.services.sending import resend_invoice
from association.merging.services.merging import merge
from association.merging.services.undoing import get_undo_blockers
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests.association.finance.factories import (
    IBAN,
    make_bank_line,
    make_invoice,
    pay,
    reload_invoice,
    set_finance_settings,
)
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db
DAY = date(2024, 3, 1)


def get_credit(payment):
    return Payment.objects.with_credit().get(pk=payment.pk).credit


@given(st.lists(st.decimals(0, 5000, places=2), min_size=1, max_size=15))
@example([Decimal(100)] * 12)
def test_vat_is_the_rate_of_the_sum_of_the_net_lines(prices):
    amounts = compute_vat(prices, VatRegime.FULL)
    assert (sum(amounts.line_nets), amounts.total) == (amounts.net, sum(prices))
    assert min(amounts.line_nets) >= 0
    assert abs(amounts.vat - amounts.net / 5) <= Decimal("0.005")
    assert abs(amounts.total - amounts.net - amounts.vat) <= (Decimal("0.01") if amounts.total % 1 else 0)


def test_numbers_follow_each_other_by_series_and_year_despite_a_rollback():
    assert make_invoice(on=DAY).number == "F2024-0001"
    with transaction.atomic():
        take_number(Series.INVOICE, DAY)
        transaction.set_rollback(True)
    assert make_invoice(on=DAY, imported=True).number == "H2024-0001"
    assert make_invoice(on=DAY, source=Source.DUES).number == "F2024-0002"
    assert make_invoice(on=date(2025, 1, 1)).number == "F2025-0001"


def test_only_training_bears_vat():
    set_finance_settings(vat=VatRegime.FULL)
    assert [make_invoice(120, source=source).vat for source in (Source.TRAINING, Source.DUES)] == [20, 0]


def test_state_on_a_past_day_ignores_later_payments():
    invoice = make_invoice(on=DAY, due_on=date(2024, 3, 10))
    pay(invoice, amount="33.10", received_on=date(2024, 3, 10))
    pay(invoice, amount="66.90", received_on=date(2024, 3, 12))
    states = [Invoice.objects.with_balance(date(2024, 3, day)).get().state for day in (9, 10, 11, 12)]
    assert states == [InvoiceState.TO_PAY, InvoiceState.PARTLY, InvoiceState.LATE, InvoiceState.PAID]


def test_payment_settles_the_earliest_invoice_first_and_can_be_moved():
    recent = make_invoice()
    old = make_invoice(on=DAY)
    payment = pay(recent, old, amount=130)
    assert (reload_invoice(old).outstanding, reload_invoice(recent).outstanding) == (0, 70)
    allocate_payment(payment=payment, invoices=[recent])
    assert (reload_invoice(old).outstanding, reload_invoice(recent).outstanding, get_credit(payment)) == (
        100,
        0,
        30,
    )


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"amount": 0}, "supérieur à 0"),
        ({"amount": "1.005"}, "deux décimales"),
        ({"received_on": date.max}, "futur"),
        ({"owed": Decimal(150)}, "déjà enregistrée"),
    ],
)
def test_invalid_payment_is_refused(options, message):
    with pytest.raises(BusinessRuleError, match=message):
        pay(make_invoice(), **options)


def test_payment_cannot_settle_two_customers():
    with pytest.raises(BusinessRuleError, match="même client"):
        pay(make_invoice(), make_invoice(organisation=OrganisationFactory()))
    assert not Payment.objects.exists()


def test_partial_credit_note_on_a_paid_invoice_can_be_refunded():
    invoice = make_invoice(100, 100, 100)
    payment = pay(invoice)
    issue_credit_note(invoice=invoice, amount=Decimal(140), reason="Absence", send=False)
    assert [line.remainder for line in invoice.lines.uncredited()] == [60, 100]
    assert (reload_invoice(invoice).state, get_credit(payment)) == (InvoiceState.PAID, 140)
    with pytest.raises(BusinessRuleError, match="dépasser 140"):
        refund_payment(payment=payment, amount=Decimal(141), received_on=today())
    refund = refund_payment(payment=payment, amount=Decimal(140), received_on=today())
    cancel_payment(payment=refund, reason="Erreur")
    cancel_payment(payment=payment, reason="Rejet")
    assert reload_invoice(invoice).outstanding == 160
    issue_credit_note(invoice=invoice, reason="Annulation", send=False)
    assert reload_invoice(invoice).state == InvoiceState.CREDITED


def test_write_off_takes_the_balance_until_it_is_reversed():
    invoice = make_invoice()
    pay(invoice, amount=30)
    assert write_off(invoice=invoice, reason="Liquidation").amount == 70
    assert reload_invoice(invoice).state == InvoiceState.WRITTEN_OFF
    with pytest.raises(BusinessRuleError, match="passage en perte"):
        issue_credit_note(invoice=invoice, reason="Geste")
    reverse_write_off(invoice=invoice)
    assert reload_invoice(invoice).outstanding == 70


def test_reminder_goes_to_the_current_address_and_not_twice():
    clinic = OrganisationFactory(email="")
    invoice = make_invoice(organisation=clinic, on=DAY)
    with pytest.raises(BusinessRuleError, match="comment payer"):
        send_reminders(invoices=[invoice])
    set_finance_settings()
    with pytest.raises(BusinessRuleError, match="Aucune adresse"):
        send_reminders(invoices=[invoice])
    clinic.email = "accueil@clinique.invalid"
    clinic.save()
    send_reminders(invoices=[invoice])
    message = Message.objects.get()
    assert (message.address, message.attachments.count()) == (clinic.email, 1)
    assert IBAN in message.text
    with pytest.raises(BusinessRuleError, match="entre deux relances"):
        send_reminders(invoices=[invoice])


def test_corrected_address_receives_the_invoice_and_its_credit_note():
    invoice = make_invoice(customer=Customer("ANFH", email="faux@anfh.invalid"))
    resend_invoice(invoice=invoice, email="compta@anfh.invalid")
    issue_credit_note(invoice=invoice, reason="Doublon")
    assert [message.address for message in Message.objects.all()] == ["compta@anfh.invalid"] * 2


def test_settings_check_and_format_the_iban():
    settings = FinanceSettings(iban=IBAN.replace(" ", "").lower(), bic="agrifrpp")
    settings.full_clean()
    assert f"IBAN {IBAN}, BIC AGRIFRPP" in settings.payment_instructions
    with pytest.raises(ValidationError, match="IBAN"):
        FinanceSettings(iban=IBAN[:-1] + "0").full_clean()


def test_purge_keeps_old_invoices_with_a_recent_entry():
    expired, paid_late, shared = (make_invoice(on=DAY) for _ in range(3))
    pay(expired, received_on=DAY)
    issue_credit_note(invoice=expired, reason="Geste", amount=Decimal(5), on=DAY, send=False)
    pay(paid_late)
    recent = make_invoice()
    pay(shared, recent, received_on=DAY)
    assert delete_invoices(find_expired_invoices(DAY + timedelta(days=1))) == 1
    assert set(Invoice.objects.all()) == {paid_late, shared, recent}
    assert Payment.objects.count() == 2


def test_merge_cannot_be_undone_once_a_moved_invoice_is_paid():
    survivor = OrganisationFactory()
    duplicate = OrganisationFactory(finess=None, siret=None)
    invoice = make_invoice(organisation=duplicate)
    done = merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=duplicate.pk, user=None)
    assert get_undo_blockers(done) == []
    pay(invoice)
    assert "relie les comptes" in get_undo_blockers(done)[0]


def test_bank_line_whose_payment_was_cancelled_is_no_longer_a_sure_match():
    line = make_bank_line(make_invoice().number, "100,00")
    reconcile(line=line, candidates=match_lines([line])[0].suggestions[0])
    cancel_payment(payment=line.payments.get(), reason="Rejet de la banque")
    assert not match_lines([line])[0].is_sure
