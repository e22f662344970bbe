"""The outcome of a vote on a text, and its calculation explained for a lay reader."""

from dataclasses import dataclass

from django.db.models import TextChoices

from association.governance.votes.rules.majorities import (
    MajorityBase,
    MajorityRule,
    count_base_votes,
    is_majority_reached,
)
from association.governance.votes.rules.tallies import AGAINST, FOR, Tally


class BallotOutcome(TextChoices):
    """The outcome of a ballot. FILLED and LEFT apply to elections only."""

    ADOPTED = "adopted", "Adoptée"
    REJECTED = "rejected", "Rejetée"
    TIED = "tied", "Partage égal des voix"
    FILLED = "filled", "Tous les sièges sont pourvus"
    LEFT = "left", "Des sièges restent à pourvoir"


def decide_outcome(rule: MajorityRule, votes: Tally, *, present: int, casting: bool) -> BallotOutcome:
    """Return whether a text is adopted, rejected or tied.

    Args:
        votes: The weighted votes.
        present: The votes of all electors, or of all members, depending on the base of the rule.
        casting: Whether the chair has a casting vote. A tie exists only under a simple majority of the votes
            for and against: a qualified majority, such as two thirds, is either reached or not.
    """
    for_ = votes.get_votes(FOR)
    against = votes.get_votes(AGAINST)
    if is_majority_reached(rule, for_=for_, against=against, blank=votes.blank + votes.void, present=present):
        return BallotOutcome.ADOPTED
    is_tie = for_ == against and for_ > 0
    if is_tie and casting and rule.is_simple:
        return BallotOutcome.TIED
    return BallotOutcome.REJECTED


@dataclass(frozen=True)
class MajorityThreshold:
    #: The votes in favour that are required.
    needed: int
    #: The votes on which the majority is calculated.
    base_votes: int


def get_majority_threshold(rule: MajorityRule, votes: Tally, *, present: int) -> MajorityThreshold:
    """Return the majority to reach, in weighted votes. The arguments are those of `decide_outcome()`."""
    for_ = votes.get_votes(FOR)
    against = votes.get_votes(AGAINST)
    blank = votes.blank + votes.void
    base_votes = count_base_votes(rule, for_=for_, against=against, blank=blank, present=present)
    return MajorityThreshold(rule.needed(base_votes), base_votes)


def explain_majority(rule: MajorityRule, votes: Tally, *, present: int) -> list[str]:
    """Explain the result in three French lines: votes counted, majority required and votes in favour."""
    for_ = votes.get_votes(FOR)
    against = votes.get_votes(AGAINST)
    blank = votes.blank + votes.void
    threshold = get_majority_threshold(rule, votes, present=present)
    needed = threshold.needed
    base_votes = threshold.base_votes
    sums: dict[str, str] = {
        MajorityBase.CAST: f"{for_} pour + {against} contre = {base_votes}",
        MajorityBase.BALLOTS: f"{for_} pour + {against} contre + {blank} sans choix = {base_votes}",
        MajorityBase.PRESENT: f"{base_votes} voix présentes ou représentées",
        MajorityBase.MEMBERS: f"les {base_votes} voix de tous les membres, présents ou non",
    }
    prefix = "plus de " if rule.share.strict else ""
    share_label = f"{prefix}{rule.share.numerator}/{rule.share.denominator} de {base_votes}"
    verdict = "la majorité est atteinte" if for_ >= needed else f"il en manque {needed - for_}"
    return [
        f"Voix comptées : {sums[rule.base]}",
        f"Majorité : {share_label}, soit au moins {needed} pour",
        f"Voix pour : {for_} ; {verdict}",
    ]
