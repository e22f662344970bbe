"""The industry share of a budget, and the limits of the board."""

from decimal import Decimal

from hypothesis import given
from hypothesis import strategies as st

from training.charter.rules.independence import (
    FunderContribution,
    IndustryShare,
    ShareLevel,
    ShareLimit,
    get_percentage_rounded_up,
    measure_industry_funding,
)

amounts = st.decimals(0, 100_000, places=2)


@given(amounts, amounts)
def test_percentage_is_rounded_up(part, whole):
    """Rounding must not hide a share that exceeds a limit by one cent."""
    share = get_percentage_rounded_up(part, whole)
    if whole:
        assert share * whole >= part * 100 > (share - Decimal("0.1")) * whole or part == 0
    assert (share == 0) == (part == 0)


@given(st.lists(st.builds(FunderContribution, st.sampled_from("ABC"), amounts, st.booleans())))
def test_largest_company_share_is_part_of_total_company_share(payments):
    meter = measure_industry_funding(Decimal(200_000), payments)
    assert meter.industry == sum((payment.amount for payment in payments if payment.industry), Decimal(0))
    assert meter.largest_amount <= meter.industry


def test_share_equal_to_limit_is_allowed():
    limit = ShareLimit(Decimal(20), Decimal(30))
    assert [limit.level(Decimal(share)) for share in ("20", "20.1", "30", "30.1")] == [
        ShareLevel.FINE, ShareLevel.WARNING, ShareLevel.WARNING, ShareLevel.BLOCKED,
    ]  # fmt: skip
    assert ShareLimit().level(Decimal(100)) == ShareLevel.FINE


def test_any_money_is_the_whole_of_an_empty_budget():
    assert [get_percentage_rounded_up(Decimal(part), Decimal(0)) for part in (0, 1)] == [0, 100]


def test_largest_company_is_that_whose_lines_add_up_to_most():
    lines = [("A", 30, True), ("B", 20, True), ("B", 20, True), ("C", 90, False)]
    funding = measure_industry_funding(Decimal(200), [FunderContribution(*line) for line in lines])
    assert (funding.largest, funding.largest_share, funding.share) == ("B", 20, 35)


def test_nothing_is_in_excess_without_a_limit():
    assert IndustryShare(Decimal(9), Decimal(10)).excess == 0
