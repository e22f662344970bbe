"""Majority rules: which votes are counted, and when a decision is adopted."""

from dataclasses import dataclass

from django.db.models import TextChoices

from association.governance.bodies.rules.shares import RequiredFraction
from cms.core.french import elide


class MajorityBase(TextChoices):
    """The set of votes on which a majority is calculated."""

    CAST = "cast", "les voix pour et contre"
    BALLOTS = "ballots", "tous les votes, blancs et abstentions compris"
    PRESENT = "present", "les voix présentes et représentées"
    MEMBERS = "members", "les voix de tous les membres, présents ou non"


@dataclass(frozen=True)
class MajorityRule:
    """The majority that a decision requires: a share (such as two thirds) of the votes in `base`."""

    share: RequiredFraction
    base: str

    def __str__(self) -> str:
        """Describe the rule in French, such as « plus de la moitié des voix pour et contre »."""
        base_label = {
            MajorityBase.CAST: "des voix pour et contre",
            MajorityBase.BALLOTS: "de tous les votes, blancs et abstentions compris",
            MajorityBase.PRESENT: "des voix présentes et représentées",
            MajorityBase.MEMBERS: "des voix de tous les membres, présents ou non",
        }[MajorityBase(self.base)]
        return f"{self.fraction_label} {base_label}"

    @property
    def fraction_label(self) -> str:
        """The share in French, to be followed by « de »: « deux tiers », « plus de la moitié »."""
        part = self.share.fraction_label
        if not self.share.strict:
            return part
        return f"plus {elide('de', part)}"

    @property
    def is_simple(self) -> bool:
        """Whether a decision only needs more votes for than against."""
        is_half = self.share.numerator * 2 == self.share.denominator
        return is_half and self.share.strict and self.base == MajorityBase.CAST

    def needed(self, base_votes: int) -> int:
        """Return the number of votes in favour required out of the counted votes. It is at least 1."""
        return max(self.share.get_minimum(base_votes), 1)


def count_base_votes(rule: MajorityRule, *, for_: int, against: int, blank: int = 0, present: int = 0) -> int:
    """Return the number of votes on which the majority is calculated.

    Args:
        blank: Blank votes, abstentions and void ballots.
        present: The votes of the members present or represented (base PRESENT), or of all members (base
            MEMBERS). The other bases ignore it.
    """
    return {
        MajorityBase.CAST: for_ + against,
        MajorityBase.BALLOTS: for_ + against + blank,
        MajorityBase.PRESENT: present,
        MajorityBase.MEMBERS: present,
    }[MajorityBase(rule.base)]


def is_majority_reached(
    rule: MajorityRule, *, for_: int, against: int, blank: int = 0, present: int = 0
) -> bool:
    """Return whether a decision is adopted. The arguments are weighted votes, as for count_base_votes()."""
    base_votes = count_base_votes(rule, for_=for_, against=against, blank=blank, present=present)
    return for_ >= rule.needed(base_votes)
