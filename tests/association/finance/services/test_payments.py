"""Tests of the services that record, allocate, refund and cancel payments."""

from datetime import date
from decimal import Decimal

import pytest

from association.finance.journal.models import JournalEntry
from association.finance.models import Invoice, Payment
from association.finance.rules import Source
from association.finance.services import payments
from association.finance.services.invoices import Customer
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import make_invoice
from tests.association.finance.rows import (
    ago,
    create_checkout,
    create_credit_note,
    create_invoice,
    create_payment,
    get_balances,
    get_shares,
)
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
FUND = Customer("OPCO Santé", email="factures@opco.invalid")


@shared_fixture
def old():
    return make_invoice(100, customer=FUND, on=ago(50))


@shared_fixture
def recent(old):
    return make_invoice(100, customer=FUND, on=ago(40))


@shared_fixture
def overpayment(old):
    """A payment of 130 € for an invoice of 100 €."""
    return record([old], 130, received_on=ago(10))


def record(invoices, amount, **options):
    options = {"received_on": today()} | options
    return payments.record_payment(invoices=invoices, amount=Decimal(amount), **options)


def refund(payment, amount, **options):
    options = {"received_on": today()} | options
    return payments.refund_payment(payment=payment, amount=Decimal(amount), **options)


def test_payment_settles_the_earliest_invoice_first_and_tells_nobody(old, recent):
    with record_effects() as effects:
        payment = record([recent, old], 130, owed=Decimal(100))
    assert Payment.objects.get().number == f"R{today().year}-0001"
    assert get_shares(payment) == {old: 100, recent: 30}
    assert (get_balances("item"), get_balances()["bank"]) == ({recent.number: 70}, 130)
    assert effects.actions == ["finance.record", "finance.allocate", "finance.allocate"]
    assert effects.emails == []


def test_receipt_is_numbered_by_its_day_of_entry_and_an_imported_payment_by_its_own(old, recent):
    day = date(2023, 5, 2)
    assert record([old, recent], 10, received_on=day, on=date(2024, 1, 3)).number == "R2024-0001"
    assert record([old], 10, received_on=day, imported=True).number == "H2023-0001"


@pytest.mark.parametrize(
    ("call_is_imported", "imported", "journal"),
    [(True, True, "HI"), (True, False, "BQ"), (False, True, "BQ")],
)
def test_only_the_imported_payment_of_an_imported_call_stays_out_of_the_books(
    old, call_is_imported, imported, journal
):
    call = make_invoice(imported=True)
    payment = record([call if call_is_imported else old], 100, imported=imported)
    assert JournalEntry.objects.get(reference=payment.number).journal == journal


@pytest.mark.parametrize(
    ("amount", "options", "message"),
    [
        (0, {}, "supérieur à 0"),
        (10, {"received_on": date.max}, "futur"),
        (10, {"owed": Decimal(150)}, "déjà enregistrée"),
    ],
)
def test_invalid_payment_is_refused(old, amount, options, message):
    with pytest.raises(BusinessRuleError, match=message):
        record([old], amount, **options)


def test_payment_settles_neither_two_customers_nor_a_credit_note(old):
    with pytest.raises(BusinessRuleError, match="même client"):
        record([old, create_invoice(customer_name="ANFH")], 10)
    with pytest.raises(BusinessRuleError, match="un avoir"):
        record([create_credit_note(old)], 10)
    assert not Payment.objects.exists()


def test_payment_belongs_to_the_first_of_its_invoices_that_is_not_for_training(old):
    call = make_invoice(source=Source.DUES, due_on=ago(-1))
    free = make_invoice(source=Source.OTHER, due_on=ago(-2))
    record([old, call, free], 300)
    assert Payment.objects.get().source == Source.DUES


def test_payment_of_dues_that_also_settles_training_stays_one_of_dues(old):
    call = make_invoice(source=Source.DUES, due_on=ago(-1))
    record([call, old], 200)
    assert Payment.objects.get().source == Source.DUES


def test_prepayment_is_all_credit():
    customer = Invoice(customer_name="Léa", source=Source.OTHER)
    with record_effects() as effects:
        payments.record_prepayment(
            customer=customer, amount=Decimal(40), received_on=today(), means="cheque", reference="1"
        )
    payment = Payment.objects.unallocated().get()
    assert (payment.customer_name, payment.source, payment.credit) == ("Léa", Source.OTHER, 40)
    assert get_balances() == {"bank": 40, "customer": -40}
    assert (effects.actions, effects.emails) == (["finance.record"], [])


def test_payment_moves_to_another_invoice_and_leaves_other_payments_alone(old, recent, overpayment):
    elsewhere = create_payment(create_invoice())
    with record_effects() as effects:
        payments.allocate_payment(payment=overpayment, invoices=[recent])
    assert (get_shares(overpayment), len(get_shares(elsewhere))) == ({recent: 100}, 1)
    assert get_balances("item") == {old.number: 100, overpayment.number: -30}
    assert (effects.actions, effects.emails) == (["finance.deallocate", "finance.allocate"], [])


def test_listed_invoice_keeps_its_share_even_under_another_name_and_credit_settles_the_next(
    old, recent, overpayment
):
    Invoice.objects.filter(pk=old.pk).update(customer_name="OPCO Santé Sud")
    with record_effects() as effects:
        payments.allocate_payment(payment=overpayment, invoices=[old, recent])
    assert (get_shares(overpayment), effects.actions) == ({old: 100, recent: 30}, ["finance.allocate"])


def test_dropped_invoice_is_not_settled_again_by_the_credit_that_it_frees(old):
    payment = record([old], 30)
    payments.allocate_payment(payment=payment, invoices=[])
    assert get_shares(payment) == {}


def test_allocation_is_refused_to_another_customer_a_refund_and_a_cancelled_payment(old):
    payment = create_payment()
    for refused, invoice, message in (
        (payment, create_invoice(customer_name="ANFH"), "même client"),
        (create_payment(amount=1, refunded_payment=payment), old, "remboursement"),
        (create_payment(cancelled_on=today()), old, "déjà annulé"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            payments.allocate_payment(payment=refused, invoices=[invoice])


def test_credit_is_carried_over_to_an_invoice_under_a_corrected_name(old, overpayment):
    corrected = make_invoice(20, customer=Customer("OPCO Santé Sud"))
    with record_effects() as effects:
        payments.carry_payment_over(payment=overpayment, invoice=corrected)
    assert get_shares(overpayment) == {old: 100, corrected: 20}
    assert get_balances("item") == {overpayment.number: -10}
    assert (effects.actions, effects.emails) == (["finance.allocate"], [])


def test_credit_adds_to_the_share_that_a_payment_already_has(old, overpayment):
    overpayment.allocations.update(amount=60)
    payments.carry_payment_over(payment=overpayment, invoice=old)
    assert get_shares(overpayment) == {old: 100}


def test_refund_gives_the_credit_back_once(overpayment):
    with record_effects() as effects:
        refund(overpayment, 30, received_on=ago(10), credit=Decimal(30))
    given = overpayment.refunds.get()
    assert (given.number, given.amount, given.received_on) == (f"RB{today().year}-0001", 30, ago(10))
    assert (get_balances("item"), get_balances()["bank"]) == ({}, 100)
    assert (effects.actions, effects.emails) == (["finance.record"], [])
    with pytest.raises(BusinessRuleError, match="pas de trop-perçu"):
        refund(overpayment, 1)


def test_refund_is_refused_above_the_credit_before_the_payment_or_after_a_change(overpayment):
    for amount, options, message in (
        (31, {}, "dépasser 30"),
        (5, {"received_on": ago(11)}, "précéder le paiement"),
        (5, {"credit": Decimal(35)}, "vient de changer"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            refund(overpayment, amount, **options)


@pytest.mark.parametrize(
    ("amount", "days_ago", "recorded", "dated_days_ago", "settled"),
    [(20, 5, 20, 5, [100]), (50, 20, 50, 10, [80]), (200, -3, 130, 0, [])],
)
def test_forced_refund_takes_the_credit_then_the_invoice_between_the_payment_and_today(
    overpayment, amount, days_ago, recorded, dated_days_ago, settled
):
    with record_effects() as effects:
        result = payments.record_forced_refund(payment=overpayment, amount=Decimal(amount), on=ago(days_ago))
    given = overpayment.refunds.get()
    assert (result, given.amount, given.received_on) == (recorded, recorded, ago(dated_days_ago))
    assert list(get_shares(overpayment).values()) == settled
    assert ("finance.deallocate" in effects.actions) == (amount > 30)


def test_cancelled_payment_makes_its_invoice_owed_again(old, recent, overpayment):
    with record_effects() as effects:
        payments.cancel_payment(payment=overpayment, reason=" Rejet ", on=ago(20))
    overpayment.refresh_from_db()
    assert (overpayment.cancelled_on, overpayment.cancellation_reason) == (ago(10), "Rejet")
    assert get_balances("item") == {old.number: 100, recent.number: 100}
    assert (effects.actions, effects.emails) == (["finance.cancel"] * 2, [])
    with pytest.raises(BusinessRuleError, match="déjà annulé"):
        payments.cancel_payment(payment=overpayment, reason="Rejet")


def test_cancellation_is_of_today_by_default_and_never_later(overpayment):
    with pytest.raises(BusinessRuleError, match="futur"):
        payments.cancel_payment(payment=overpayment, reason="Rejet", on=ago(-1))
    assert payments.cancel_payment(payment=overpayment, reason="Rejet").cancelled_on == today()


@shared_fixture
def owed_refund(overpayment):
    """A refund of 30 € out of a payment that the bank has since taken back."""
    given = refund(overpayment, 30)
    payments.cancel_payment(payment=overpayment, reason="Rejet")
    return given


@pytest.mark.parametrize(
    ("amount", "imported", "is_recovered"), [(130, False, True), (129, False, False), (130, True, False)]
)
def test_refund_of_a_returned_payment_moves_to_a_new_one_that_covers_it(
    old, overpayment, owed_refund, amount, imported, is_recovered
):
    create_payment(amount=5, refunded_payment=create_payment())
    create_payment(amount=5, refunded_payment=overpayment, cancelled_on=today())
    new = record([old], amount, imported=imported)
    assert list(new.refunds.all()) == ([owed_refund] if is_recovered else [])


def test_restored_payment_takes_the_checkout_and_the_refunds_and_settles_the_replacement(
    old, recent, overpayment, owed_refund
):
    replacement = make_invoice(150, customer=FUND)
    Invoice.objects.filter(pk=old.pk).update(replaced_by=replacement)
    create_payment(amount=5, refunded_payment=overpayment, cancelled_on=today())
    other = create_payment(checkout=create_checkout())
    overpayment.checkout = create_checkout()
    overpayment.save(update_fields=["checkout"])
    with record_effects() as effects:
        restored = payments.restore_payment(payment=overpayment)
    assert set(Payment.objects.exclude(checkout=None)) == {restored, other}
    assert (restored.amount, restored.received_on) == (130, today())
    assert (get_shares(restored), restored.refunds.get()) == ({replacement: 100}, owed_refund)
    assert (effects.actions, effects.emails) == (["finance.record", *["finance.allocate"] * 2], [])
