"""Election rules: the candidates with the most votes win, by an absolute majority if the statutes say so."""

from collections.abc import Hashable, Mapping
from dataclasses import dataclass

#: What identifies a candidate or a list.


@dataclass(frozen=True)
class ElectionResult[Key: Hashable]:
    """The result of one round of an election.

    Attributes:
        elected: The winners, most votes first.
        tied: The candidates tied for the last seats, who outnumber those seats.
        left: The number of seats still unfilled.
    """

    elected: tuple[Key, ...]
    tied: tuple[Key, ...]
    left: int


def absolute_majority(valid: int) -> int:
    """Return the smallest number of votes that exceeds half of the valid (not blank, not void) votes."""
    return valid // 2 + 1


def elect[Key: Hashable](votes: Mapping[Key, int], *, seats: int, needed: int = 1) -> ElectionResult[Key]:
    """Give the seats to the candidates with the most votes.

    A candidate without any vote is never elected. If tied candidates outnumber the remaining seats, none of
    them is elected: the statutes or another round break the tie.

    Args:
        votes: The weighted votes of each candidate.
        seats: At least 1.
        needed: The minimum number of votes to be elected.
    """
    eligible = [candidate for candidate in votes if votes[candidate] >= max(needed, 1)]
    eligible.sort(key=lambda candidate: votes[candidate], reverse=True)
    if len(eligible) <= seats:
        return ElectionResult(elected=tuple(eligible), tied=(), left=seats - len(eligible))
    last_seat_votes = votes[eligible[seats - 1]]
    winners = tuple(candidate for candidate in eligible if votes[candidate] > last_seat_votes)
    tied = tuple(candidate for candidate in eligible if votes[candidate] == last_seat_votes)
    if len(winners) + len(tied) == seats:
        return ElectionResult(elected=winners + tied, tied=(), left=0)
    return ElectionResult(elected=winners, tied=tied, left=seats - len(winners))
