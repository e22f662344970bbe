"""Tests of amounts: lines add up to the total for any price and tax, and the balance matches the payments."""

from datetime import date
from decimal import Decimal

from hypothesis import given
from hypothesis import strategies as st

from training.billing.rules import (
    InvoiceBalance,
    InvoiceState,
    VatRegime,
    is_valid_payment_amount,
    split_vat,
    sum_amounts,
)

prices = st.decimals(0, 9999, places=2)


@given(st.lists(prices, min_size=1, max_size=40), st.sampled_from(VatRegime))
def test_document_lines_sum_to_total_in_every_column(paid, vat):
    lines = [split_vat(price, vat) for price in paid]
    total = sum_amounts(lines)
    assert total.total == sum(paid) == sum(line.total for line in lines)
    assert total.net + total.vat == total.total
    assert all(line.net >= 0 and line.vat >= 0 for line in lines)
    assert vat == VatRegime.FULL or total.vat == 0


def test_price_includes_tax():
    assert split_vat(Decimal(120), VatRegime.FULL).net == 100


@given(prices, st.data())
def test_payment_cannot_exceed_balance(total, data):
    credited = data.draw(st.decimals(0, total, places=2))
    balance = InvoiceBalance(total, credited)
    for amount in data.draw(st.lists(prices, max_size=6)):
        if is_valid_payment_amount(balance, amount):
            balance = InvoiceBalance(total, credited, balance.paid + amount)
    assert balance.outstanding >= 0
    assert balance.credited + balance.paid + balance.outstanding == total


def test_invoice_status():
    def state(*amounts):
        return InvoiceBalance(*map(Decimal, amounts), date(2027, 3, 1)).state(date(2027, 3, 2))

    assert state(180, 0, 0) == InvoiceState.LATE
    assert state(180, 0, 180) == InvoiceState.PAID
    assert state(180, 180, 0) == InvoiceState.CREDITED
    assert state(180, 180, 180) == InvoiceState.TO_REFUND
    assert InvoiceBalance(Decimal(180), paid=Decimal(80)).state(date(2027, 3, 2)) == InvoiceState.PARTLY
