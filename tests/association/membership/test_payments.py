"""Tests that payments are recorded once, never edited, and never exceed the outstanding balance."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st
from hypothesis.extra.django import TestCase

from association.membership.dues.services.payments import cancel_payment, record_payment
from association.membership.models import Payment
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests.association.membership.dues import called, read
from tests.examples import few_examples

DAY = date(2026, 2, 1)


def pay(due, amount, **fields):
    return record_payment(due=due, amount=Decimal(amount), received_on=DAY, **fields)


@pytest.mark.django_db
def test_overpayment_is_refused_with_balance():
    due = called()
    pay(due, "50.00")
    with pytest.raises(BusinessRuleError, match="Il reste 70,00 € à payer"):
        pay(due, "70.01")
    pay(due, "70.00")
    with pytest.raises(BusinessRuleError, match="déjà réglée"):
        pay(due, "0.01")


@pytest.mark.django_db
@pytest.mark.parametrize("amount", ["0.00", "-1.00", "1.001"])
def test_only_positive_amounts_in_whole_cents_are_recorded(amount):
    with pytest.raises(BusinessRuleError, match="deux décimales au plus"):
        pay(called(), amount)


@pytest.mark.django_db
def test_future_payment_date_is_refused():
    with pytest.raises(BusinessRuleError, match="futur"):
        tomorrow = timezone.localdate() + timedelta(days=1)
        record_payment(due=called(), amount=Decimal("1.00"), received_on=tomorrow)


@pytest.mark.django_db
def test_payment_is_cancelled_by_reversal_with_reason():
    due = called()
    payment = pay(due, "120.00")
    reversal = cancel_payment(payment=payment, reason="Saisi sur le mauvais adhérent")
    assert (reversal.amount, reversal.cancels, reversal.received_on) == (Decimal("-120.00"), payment, DAY)
    assert read(due).outstanding == Decimal("120.00")
    payment.refresh_from_db()
    assert payment.amount == Decimal("120.00")
    for target, message in ((payment, "déjà annulé"), (reversal, "est une annulation")):
        with pytest.raises(BusinessRuleError, match=message):
            cancel_payment(payment=target, reason="Encore")
    actions = list(AuditEntry.objects.for_instance(due).values_list("action", flat=True))
    assert actions.count("membership.record_payment") == actions.count("membership.cancel_payment") == 1


class AnySequence(TestCase):
    @given(st.lists(st.tuples(st.booleans(), st.integers(1, 9000)), max_size=8))
    @few_examples
    def test_stored_payments_plus_outstanding_equal_amount(self, operations):
        due = called()
        for is_payment, number in operations:
            active_payments = Payment.objects.filter(due=due, cancels=None, cancelled_by=None)
            try:
                if is_payment:
                    pay(due, Decimal(number) / 100)
                elif active_payments:
                    cancel_payment(payment=active_payments[number % len(active_payments)], reason="Erreur")
            except BusinessRuleError:
                pass
            total_paid = sum((payment.amount for payment in Payment.objects.filter(due=due)), Decimal(0))
            current_due = read(due)
            assert current_due.paid == total_paid
            assert total_paid + current_due.outstanding == Decimal("120.00")
