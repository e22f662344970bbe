"""Tests of the rules for due status, allowed payments and vote suspension."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.membership.dues.rules import (
    ArrearsRule,
    DueAccount,
    DueState,
    UnpaidDue,
    evaluate_voting_right,
    get_payment_error_code,
)
from cms.core.french import euros, round_to_cents

TODAY = date(2026, 6, 15)
SUMS = st.integers(0, 2_000_000).map(lambda number: Decimal(number) / 100)
DAYS = st.integers(-400, 400).map(lambda days: TODAY + timedelta(days=days))


@given(SUMS, st.lists(st.tuples(st.booleans(), SUMS, st.integers(0, 5)), max_size=12))
def test_paid_plus_outstanding_equals_amount(amount, operations):
    """The invariant holds for any sequence of accepted, rejected and cancelled payments."""
    paid, active_payments = Decimal(0), []
    for is_payment, payment_amount, index in operations:
        if is_payment:
            if not get_payment_error_code(DueAccount(amount, paid), payment_amount):
                active_payments.append(payment_amount)
                paid += payment_amount
        elif active_payments:
            paid -= active_payments.pop(index % len(active_payments))
        account = DueAccount(amount, paid)
        assert paid == sum(active_payments)
        assert account.outstanding + paid == amount
        assert Decimal(0) <= account.outstanding <= amount
        assert (account.state(TODAY) in (DueState.PAID, DueState.NOTHING)) == (account.outstanding == 0)


RULE = ArrearsRule(suspends=True, grace_days=30, article="article 8 des statuts")
OWED = UnpaidDue(2025, Decimal("150.00"), date(2026, 5, 1))


@pytest.mark.parametrize(
    ("overdue", "on", "may", "message"),
    [
        ([], TODAY, True, "À jour"),
        ([OWED], date(2026, 5, 31), True, "sera suspendu après le 31/05/2026"),
        (
            [OWED],
            date(2026, 6, 1),
            False,
            "Vote suspendu depuis le 01/06/2026",
        ),
    ],
)
def test_vote_is_suspended_after_grace_period(overdue, on, may, message):
    voting_right = evaluate_voting_right(overdue, RULE, on)
    assert voting_right.may_vote == may
    assert message in voting_right.explanation


@given(st.lists(st.builds(UnpaidDue, st.integers(2018, 2030), SUMS, DAYS), max_size=5), st.integers(0, 200))
def test_full_payment_restores_vote(overdue, grace):
    rule = ArrearsRule(True, grace, "article 8")
    paid = [UnpaidDue(debt.year, Decimal(0), debt.due_on) for debt in overdue]
    assert evaluate_voting_right(paid, rule, TODAY).may_vote


@given(st.lists(st.builds(UnpaidDue, st.integers(2018, 2030), SUMS, DAYS), max_size=5), st.integers(0, 200))
def test_longer_grace_period_never_suspends_vote(overdue, grace):
    if evaluate_voting_right(overdue, ArrearsRule(True, grace), TODAY).may_vote:
        assert evaluate_voting_right(overdue, ArrearsRule(True, grace + 1), TODAY).may_vote


def test_amounts_use_french_formatting():
    assert euros(Decimal("1250")) == "1\u202f250,00 €"
    assert round_to_cents(0.30000000000000004) == Decimal("0.30")
