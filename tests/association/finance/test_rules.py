"""The split of prices into net amounts and VAT, and of a payment between invoices."""

from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.finance.rules import VAT_RATES, add_vat, compute_vat, spread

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
