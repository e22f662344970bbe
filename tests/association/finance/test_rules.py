"""The split of prices into net amounts and VAT, and of a payment between invoices."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.finance.rules import VAT_RATES, add_vat, compute_vat, describe_date_doubt, spread

STANDARD_REGIME = next(regime for regime, rate in VAT_RATES.items() if rate == Decimal("0.2"))


def test_vat_rounding_is_carried_from_line_to_line():
    breakdown = compute_vat([Decimal(100)] * 12, STANDARD_REGIME)
    assert (breakdown.net, breakdown.vat, breakdown.total) == (1000, 200, 1200)
    assert breakdown.line_nets[:3] == [Decimal("83.33"), Decimal("83.34"), Decimal("83.33")]


@given(st.lists(st.decimals("0.01", 9999, places=2), min_size=1), st.sampled_from(list(VAT_RATES)))
def test_net_amounts_are_invoiced_as_typed(nets, regime):
    breakdown = compute_vat(add_vat(nets, regime), regime)
    assert (breakdown.line_nets, breakdown.total) == (nets, breakdown.net + breakdown.vat)


@pytest.mark.parametrize(("amount", "shares"), [(60, [60, 0]), (120, [100, 20]), (200, [100, 50])])
def test_amount_fills_each_limit_in_turn_and_the_excess_is_left_out(amount, shares):
    assert spread(Decimal(amount), [Decimal(100), Decimal(50)]) == shares


@given(st.lists(st.decimals(0, 5000, places=2), min_size=1, max_size=15))
def test_vat_is_the_rate_of_the_sum_of_the_net_lines(prices):
    amounts = compute_vat(prices, STANDARD_REGIME)
    assert (sum(amounts.line_nets), amounts.total) == (amounts.net, sum(prices))
    assert min(amounts.line_nets) >= 0
    assert abs(amounts.vat - amounts.net / 5) <= Decimal("0.005")
    assert abs(amounts.total - amounts.net - amounts.vat) <= (Decimal("0.01") if amounts.total % 1 else 0)


@pytest.mark.parametrize(
    ("paid_days_ago", "issued_days_ago", "closed_year", "doubt"),
    [
        (70, 10, 2025, ""),
        (71, 10, 0, "plus de deux mois"),
        (330, 330, 0, ""),
        (331, 330, 0, "près d’un an"),
        (10, 10, 2026, "1er janvier 2027"),
    ],
)
def test_implausible_date_of_a_payment_is_questioned(paid_days_ago, issued_days_ago, closed_year, doubt):
    today = date(2027, 1, 4)
    day, issued_on = (today - timedelta(days) for days in (paid_days_ago, issued_days_ago))
    found = describe_date_doubt(day, issued_on=issued_on, closed_year=closed_year, today=today)
    assert doubt in found if doubt else not found
