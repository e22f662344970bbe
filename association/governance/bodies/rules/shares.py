"""Exact fractions for quorums and majorities: a quarter of 45 is reached at 12, not at 11."""

from dataclasses import dataclass
from fractions import Fraction


@dataclass(frozen=True)
class RequiredFraction:
    """A required fraction of a total, with 0 ≤ numerator ≤ denominator and denominator ≥ 1.

    Attributes:
        strict: Whether the fraction must be exceeded. « La moitié plus un » means more than half: 79 out of
            156, and also 79 out of 157.
    """

    numerator: int
    denominator: int
    strict: bool = False

    def __post_init__(self) -> None:
        if not 0 <= self.numerator <= self.denominator or self.denominator < 1:
            raise ValueError(f"not a part of a whole: {self.numerator}/{self.denominator}")
        # `strict` is ignored for 100%, which cannot be exceeded, and for 0, which means no requirement.
        object.__setattr__(self, "strict", self.strict and 0 < self.numerator < self.denominator)

    def __bool__(self) -> bool:
        """Return whether the share is greater than zero."""
        return self.numerator > 0

    def get_minimum(self, whole: int) -> int:
        """Return the smallest integer that reaches this share of a total."""
        if self.strict:
            return whole * self.numerator // self.denominator + 1
        return -(-whole * self.numerator // self.denominator)

    def reached(self, part: int, whole: int) -> bool:
        """Return whether `part` reaches this share of `whole`."""
        return part >= self.get_minimum(whole)

    @property
    def fraction_label(self) -> str:
        """Return the fraction in French, ignoring `strict`: « un quart », « la moitié » (2/4), « 3/7 »."""
        return FRACTION_NAMES.get(
            Fraction(self.numerator, self.denominator), f"{self.numerator}/{self.denominator}"
        )

    def __str__(self) -> str:
        """Return the share in French, to be followed by « de »: « un quart », « la moitié plus un »."""
        return f"{self.fraction_label} plus un" if self.strict else self.fraction_label


FRACTION_NAMES = {
    Fraction(1, 2): "la moitié",
    Fraction(1, 3): "un tiers",
    Fraction(2, 3): "deux tiers",
    Fraction(1, 4): "un quart",
    Fraction(3, 4): "trois quarts",
    Fraction(1, 5): "un cinquième",
    Fraction(1, 10): "un dixième",
    Fraction(1): "la totalité",
}
