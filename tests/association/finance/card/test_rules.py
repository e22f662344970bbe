"""Tests of how the refunds of a payment by card are read. Amounts are in cents."""

import pytest

from association.finance.card.rules import Refund, list_refunds

PRICE = 10000


def operation(rank, amount, status="Processed", **fields):
    return {"id": rank, "amount": amount, "status": status} | fields


def read(operations, state="Authorized", amount=PRICE):
    return list_refunds({"state": state, "amount": amount, "refundOperations": operations}, PRICE)


def test_payment_without_operations_is_refunded_in_full_or_not_at_all():
    assert (read(None), read([], "Refunded")) == ([], [Refund(PRICE, "")])


def test_completed_refunds_add_up_in_their_order_and_never_exceed_the_price():
    operations = [
        operation(3, 9000, meta={"createdAt": "2026-12-01T10:00"}),
        operation(2, 500, "Processing"),
        operation(1, 2000),
    ]
    assert read(operations, "Refunded") == [Refund(2000, ""), Refund(PRICE, "2026-12-01T10:00")]


@pytest.mark.parametrize(
    ("paid", "state", "refunded", "tip", "expected"),
    [
        (10000, "Authorized", 2300, 300, 2300),
        (10300, "Authorized", 2300, 300, 2000),
        (10300, "Authorized", 2300, None, 2300),
        (10300, "Authorized", 10000, 300, 9700),
        (10300, "Refunded", 10000, 300, 10000),
        (10300, "Refunded", 2300, 300, 2000),
    ],
)
def test_contribution_is_deducted_from_a_partial_refund_only_if_the_payment_included_it(
    paid, state, refunded, tip, expected
):
    assert read([operation(1, refunded, amountTip=tip)], state, paid) == [Refund(expected, "")]
