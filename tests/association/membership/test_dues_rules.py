"""Tests of the rules for pro rata dues and vote suspension."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.membership.dues.rules import (
    ArrearsRule,
    UnpaidDue,
    evaluate_voting_right,
    prorate,
)
from cms.core.french import euros, round_to_cents

TODAY = date(2026, 6, 15)
SUMS = st.integers(0, 2_000_000).map(lambda number: Decimal(number) / 100)
DAYS = st.integers(-400, 400).map(lambda days: TODAY + timedelta(days=days))


@given(SUMS, DAYS)
def test_shares_before_and_after_a_day_add_up_to_the_amount(amount, day):
    before, after = prorate(amount, 2026, None, day)[0], prorate(amount, 2026, day, None)[0]
    assert 0 <= before <= amount
    assert before + after == amount


def test_member_admitted_on_21_december_owes_eleven_days():
    amount, reason = prorate(Decimal(600), 2026, date(2026, 12, 21), None)
    assert amount == Decimal("18.08")
    assert "sur 365" in reason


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
