"""Who gets which term when the seats of one election end at different times."""

from collections import defaultdict
from collections.abc import Collection, Hashable, Mapping
from dataclasses import dataclass
from datetime import date
from fractions import Fraction

from association.governance.votes.rules.seat_allocation import ElectionMethod


def rank_candidates[Key: Hashable](
    votes: Mapping[str, int], candidates: Mapping[str, list[Key]], *, seats: int, method: str
) -> dict[Key, int]:
    """Rank candidates from 0, in the order in which a round gives them a seat. Tied ones share a rank.

    Args:
        votes: The votes of every option of the round.
        candidates: The options to rank, each with its candidate, or with those of its list in order.
        seats: The seats that were open.
        method: An ElectionMethod value.
    """
    quota = Fraction(sum(votes.values()), seats)
    scores = {}
    for option, members in candidates.items():
        for seats_won, member in enumerate(members):
            if method == ElectionMethod.REMAINDER:
                scores[member] = votes[option] - seats_won * quota
            else:
                scores[member] = Fraction(votes[option], seats_won + 1)
    best_first = sorted(set(scores.values()), reverse=True)
    return {member: best_first.index(score) for member, score in scores.items()}


@dataclass(frozen=True)
class TermAllocation[Key: Hashable]:
    """The end of each winner's term.

    Attributes:
        tied: The winners of equal rank whose terms differ. Their `ends` are arbitrary.
    """

    ends: dict[Key, date]
    tied: set[Key]


def allocate_terms[Key: Hashable](
    ranks: Mapping[Key, tuple[int, int]], ends: Collection[date]
) -> TermAllocation[Key]:
    """Give the longest terms to the first elected. With fewer winners than seats, the shortest stay vacant.

    Args:
        ranks: The round in which each winner was elected, and their rank in it.
        ends: The end of each seat's term.
    """
    first_elected_first = sorted(ranks, key=lambda winner: ranks[winner])
    allocated = dict(zip(first_elected_first, sorted(ends, reverse=True), strict=False))
    ends_by_rank = defaultdict(set)
    for winner, end in allocated.items():
        ends_by_rank[ranks[winner]].add(end)
    tied = {winner for winner in allocated if len(ends_by_rank[ranks[winner]]) > 1}
    return TermAllocation(allocated, tied)
