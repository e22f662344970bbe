"""Tests of the state of a line of a statement."""

import pytest

from association.finance.models import BankLine
from cms.core.dated import today
from tests.association.finance.rows import create_line, create_payment

pytestmark = pytest.mark.django_db


def test_remainder_is_what_payments_fees_payouts_and_returns_leave():
    returned = create_payment(cancelled_on=today())
    taken_back = create_line(100)
    expected = {
        create_line(100, payments=[create_payment(amount=99)]): 1,
        create_line(97, payments=[create_payment()], fee=3): 0,
        create_line(100, payments=[create_payment(cancelled_on=today())]): 100,
        create_line(100, payments=[returned]): 0,
        create_line(-115, payments=[returned], fee=15): 0,
        create_line(100, payout=70): 30,
        taken_back: 0,
        create_line(-115, returned_line=taken_back, fee=15): 0,
        create_line(-40): -40,
    }
    assert {line: line.remainder for line in BankLine.objects.with_state()} == expected


def test_line_is_pending_until_it_is_ignored_or_accounted_for_in_full():
    lines = [create_line(100), create_line(100, is_ignored=True), create_line(100, payout=100)]
    assert [line.state for line in lines] == ["pending", "ignored", "reconciled"]
    assert list(BankLine.objects.pending()) == lines[:1]


def test_returns_are_the_debits_that_are_not_fees():
    credit = create_line(100, kind="return")
    debit = create_line(-100)
    create_line(-100, kind="fee")
    assert (list(BankLine.objects.credits()), list(BankLine.objects.returns())) == ([credit], [debit])
