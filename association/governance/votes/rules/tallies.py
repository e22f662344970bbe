"""Tallies of ballots (one per member) and of weighted votes. The two units are never mixed."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field

from cms.core.french import format_count as number_of

#: The options of a vote on a text. In an election, the options are the keys of the candidates.
FOR = "for"
AGAINST = "against"


@dataclass(frozen=True)
class BallotBox:
    """A ballot box: a group of electors of equal weight whose ballots are counted together.

    Attributes:
        vote_weight: The number of votes that each elector has.
        elector_count: The number of electors.
    """

    name: str
    vote_weight: int
    elector_count: int


@dataclass(frozen=True)
class Tally:
    """The figures of a count.

    Attributes:
        ballots: All ballots, including blank and void ones.
        votes: For each option, the number of ballots that name it.
    """

    ballots: int = 0
    blank: int = 0
    void: int = 0
    votes: Mapping[str, int] = field(default_factory=dict)

    @property
    def valid(self) -> int:
        """The number of ballots that are neither blank nor void."""
        return self.ballots - self.blank - self.void

    def get_votes(self, option: str) -> int:
        """Return the number of votes for an option."""
        return self.votes.get(option, 0)

    def __add__(self, other: Tally) -> Tally:
        votes = Counter(self.votes)
        votes.update(other.votes)
        return Tally(
            self.ballots + other.ballots, self.blank + other.blank, self.void + other.void, dict(votes)
        )

    def apply_weight(self, weight: int) -> Tally:
        """Convert this tally from ballots to weighted votes, each ballot being worth `vote_weight` votes."""
        votes = {option: number * weight for option, number in self.votes.items()}
        return Tally(self.ballots * weight, self.blank * weight, self.void * weight, votes)


def tally_choices(choices: Iterable[Collection[str]]) -> Tally:
    """Count individual ballots, each given as the options that it names (none for a blank ballot)."""
    choices = [frozenset(choice) for choice in choices]
    votes = Counter(option for choice in choices for option in choice)
    blank = sum(1 for choice in choices if not choice)
    return Tally(ballots=len(choices), blank=blank, votes=dict(votes))


@dataclass(frozen=True)
class TallyTotals:
    """The total of all the ballot boxes, in ballots (`unweighted`) and in votes (`weighted`)."""

    unweighted: Tally
    weighted: Tally


def sum_tallies(boxes: Iterable[BallotBox], tallies: Iterable[Tally]) -> TallyTotals:
    """Add up the tallies of all ballot boxes.

    Args:
        tallies: One per ballot box, in the order of `boxes`.
    """
    ballots = Tally()
    votes = Tally()
    for box, box_tally in zip(boxes, tallies, strict=True):
        ballots += box_tally
        votes += box_tally.apply_weight(box.vote_weight)
    return TallyTotals(unweighted=ballots, weighted=votes)


def get_tally_error(count: Tally, *, remaining_electors: int, max_choices: int) -> str | None:
    """Return a French error message if the figures of a manual count are impossible, otherwise None.

    Args:
        remaining_electors: The electors of this ballot box who have not voted yet.
        max_choices: The number of options that one ballot may name.
    """
    if count.ballots > remaining_electors:
        return (
            f"{number_of(count.ballots, 'vote')} pour {number_of(remaining_electors, 'votant')} : recomptez."
        )
    if count.valid < 0:
        return "Il y a plus de bulletins blancs et nuls que de bulletins."
    if any(number > count.valid for number in count.votes.values()):
        return "Un candidat a plus de voix qu’il n’y a de bulletins valables."
    total_votes = sum(count.votes.values())
    if not count.valid <= total_votes <= count.valid * max_choices:
        names = "un nom" if max_choices == 1 else f"d’un à {max_choices} noms"
        return (
            f"Les voix ({total_votes}) ne correspondent pas aux bulletins valables ({count.valid}) : "
            f"un bulletin porte {names}."
        )
    return None
