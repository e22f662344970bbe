"""Allocation of seats to individual candidates or to lists, for each election method."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from math import lcm

from django.db.models import TextChoices

from association.governance.votes.rules.elections import ElectionResult, elect


class ElectionMethod(TextChoices):
    """The election method set by the statutes. Each label completes the French phrase « on élit »."""

    PEOPLE = "people", "des candidats individuels"
    WINNER = "winner", "des listes : celle qui l’emporte a tous les sièges"
    AVERAGE = "average", "des listes, à la proportionnelle, à la plus forte moyenne"
    REMAINDER = "remainder", "des listes, à la proportionnelle, au plus fort reste"

    @classmethod
    def proportional(cls) -> frozenset[ElectionMethod]:
        return frozenset({cls.AVERAGE, cls.REMAINDER})


@dataclass(frozen=True)
class SeatAllocation:
    """The seats won in an election.

    Attributes:
        won: The number of seats of each list or person that won at least one.
        tied: The lists or people tied for the last seats.
    """

    won: Mapping[str, int]
    tied: tuple[str, ...]


def allocate_seats(votes: Mapping[str, int], *, seats: int, method: str, needed: int = 1) -> SeatAllocation:
    """Allocate the seats among lists, or among individual candidates, who win one seat at most.

    Args:
        votes: The votes of each list or candidate.
        seats: At least 1.
        method: An ElectionMethod value.
        needed: The minimum number of votes to be elected. Proportional methods ignore it.
    """
    if method in (ElectionMethod.PEOPLE, ElectionMethod.WINNER):
        seats_per_winner = seats if method == ElectionMethod.WINNER else 1
        result = elect(votes, seats=seats // seats_per_winner, needed=needed)
        return SeatAllocation(dict.fromkeys(result.elected, seats_per_winner), result.tied)
    if method == ElectionMethod.AVERAGE:
        return _allocate_by_highest_average(votes, seats)
    return _allocate_by_largest_remainder(votes, seats)


def _allocate_by_highest_average(votes: Mapping[str, int], seats: int) -> SeatAllocation:
    """Apply the D'Hondt method: seats go to the highest quotients of each list's votes by 1, 2, 3…"""
    scale = lcm(*range(1, seats + 1))  # Scaling to integers makes ties between averages exact.
    averages = {
        (key, divisor): votes[key] * scale // divisor for key in votes for divisor in range(1, seats + 1)
    }
    result = elect(averages, seats=seats)
    won = Counter(key for key, _ in result.elected)
    tied = tuple(key for key, _ in result.tied)
    return SeatAllocation(won, tied)


def _allocate_by_largest_remainder(votes: Mapping[str, int], seats: int) -> SeatAllocation:
    """Give one seat per full quota of votes, then the remaining seats to the largest remainders."""
    total = sum(votes.values())
    if not total:
        return SeatAllocation({}, ())
    quota_seats = Counter({key: number * seats // total for key, number in votes.items()})
    remainders = {key: number * seats % total for key, number in votes.items()}
    remaining_seats = seats - quota_seats.total()
    result = elect(remainders, seats=remaining_seats) if remaining_seats else ElectionResult((), (), 0)
    won = quota_seats + Counter(result.elected)  # Adding counters drops the lists that have no seat.
    return SeatAllocation(won, result.tied)
