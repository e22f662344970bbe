"""The industry share of a budget, compared with the thresholds set by the board.

The share includes gifts in kind, as defined by the arrêté of 19 July 2013 (DPC, annexe, rubrique III).
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from decimal import ROUND_CEILING, Decimal
from enum import StrEnum
from fractions import Fraction
from math import ceil


class ShareLevel(StrEnum):
    FINE = "fine"
    WARNING = "warning"
    BLOCKED = "blocked"


@dataclass(frozen=True)
class ShareLimit:
    """The percentages above which a share raises a warning or blocks a course. None means no threshold."""

    warning_threshold_percent: Decimal | None = None
    blocking_threshold_percent: Decimal | None = None

    def level(self, share: Decimal) -> ShareLevel:
        if self.blocking_threshold_percent is not None and share > self.blocking_threshold_percent:
            return ShareLevel.BLOCKED
        if self.warning_threshold_percent is not None and share > self.warning_threshold_percent:
            return ShareLevel.WARNING
        return ShareLevel.FINE


@dataclass(frozen=True)
class IndustryShare:
    """The industry-funded part of a budget, both in euros, with the board's limit for it.

    Attributes:
        payer: The name of the funder concerned, or an empty string for all industry funders together.
    """

    part: Decimal
    budget: Decimal
    limit: ShareLimit = ShareLimit()
    payer: str = ""

    @property
    def percentage(self) -> Decimal:
        return get_percentage_rounded_up(self.part, self.budget)

    @property
    def level(self) -> ShareLevel:
        return self.limit.level(self.percentage)

    @property
    def excess(self) -> Decimal:
        """The amount by which industry funding exceeds the blocking threshold, rounded up to the euro."""
        if self.limit.blocking_threshold_percent is None or self.level != ShareLevel.BLOCKED:
            return Decimal(0)
        allowed = self.budget * self.limit.blocking_threshold_percent / 100
        return (self.part - allowed).quantize(Decimal(1), ROUND_CEILING)


@dataclass(frozen=True)
class FunderContribution:
    """A funder's contribution. `amount` is in euros including tax; a gift in kind counts for its value."""

    payer: str
    amount: Decimal
    industry: bool


@dataclass(frozen=True)
class IndustryFunding:
    """The industry funding of a budget, in euros.

    Attributes:
        industry: The total given by industry funders.
        largest: The industry funder that gives the most, or None.
        largest_amount: What that funder gives, or zero.
    """

    budget: Decimal
    industry: Decimal
    largest: str | None
    largest_amount: Decimal

    @property
    def share(self) -> Decimal:
        return get_percentage_rounded_up(self.industry, self.budget)

    @property
    def largest_share(self) -> Decimal:
        return get_percentage_rounded_up(self.largest_amount, self.budget)


def get_percentage_rounded_up(part: Decimal, whole: Decimal) -> Decimal:
    """Return a percentage rounded up to one decimal, so that rounding never brings it within a limit.

    If `whole` is zero, the result is 0 when `part` is zero too, and 100 otherwise.
    """
    if whole <= 0:
        return Decimal(100) if part > 0 else Decimal(0)
    return Decimal(ceil(Fraction(part) / Fraction(whole) * 1000)) / 10


def measure_industry_funding(budget: Decimal, payments: Iterable[FunderContribution]) -> IndustryFunding:
    """Total the industry contributions to a budget and find the largest industry funder."""
    by_payer: dict[str, Decimal] = {}
    for payment in payments:
        if payment.industry:
            by_payer[payment.payer] = by_payer.get(payment.payer, Decimal(0)) + payment.amount
    largest, largest_amount = max(by_payer.items(), key=lambda item: item[1], default=(None, Decimal(0)))
    return IndustryFunding(Decimal(budget), sum(by_payer.values(), Decimal(0)), largest, largest_amount)
