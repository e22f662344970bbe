"""Which seat, and so which term, each winner of an election gets."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from sys import maxsize

from django.utils.functional import cached_property

from association.governance.bodies.rules.seats import TermEnd
from association.governance.models import Ballot, Candidate, Mandate, Resolution, Seat
from association.governance.votes.posts import group_by_post
from association.governance.votes.rules.seat_allocation import ElectionMethod
from association.governance.votes.rules.terms import allocate_terms
from association.governance.votes.seat_terms import SeatTerms
from cms.core.errors import BusinessRuleError

#: The rank of a winner whom no count ranks.
UNRANKED = (maxsize, 0)


@dataclass(frozen=True)
class Assignment:
    """A winner and their seat.

    Attributes:
        term_end: The end of the new term, which prints as « jusqu’à l’assemblée générale de 2030 ».
        is_tied: Whether the votes do not say which term is theirs. The seat is then arbitrary.
    """

    candidate: Candidate
    seat: Seat
    term_end: TermEnd
    is_tied: bool = False


@dataclass(frozen=True)
class ShortSeat:
    """A seat whose term is shorter than that of another seat of its post.

    Attributes:
        longest_term: That of the other winners of its post.
        winners: Those who may take it.
        proposed: Who takes it by the votes. None if it stays vacant.
    """

    seat: Seat
    term_end: TermEnd
    post_name: str
    longest_term: TermEnd
    winners: Sequence[Candidate]
    proposed: Assignment | None


class SeatAssigner:
    """Pairs the winners of an election with its seats.

    The last elected get the shortest terms. Among seats of the same term, a re-elected holder keeps theirs
    and the others take the rest in order. When one list wins all the seats, its order alone decides.
    """

    def __init__(self, election: Resolution) -> None:
        self.election = election
        self.meeting = election.item.meeting
        winners = election.candidates.filter(elected=True).select_related("person", "organisation", "deputy")
        self.winners_by_post = group_by_post(election, list(winners))
        self.terms = SeatTerms(self.meeting, [seat for post in self.winners_by_post for seat in post.seats])

    def assign(self, chosen: Mapping[int, int] | None = None) -> list[Assignment]:
        """Return the seat of each winner.

        Args:
            chosen: By seat ID, the ID of the candidate who takes it whatever their votes.

        Raises:
            BusinessRuleError: Somebody is chosen for two seats, or for a post that they have not won.
        """
        assignments = []
        for post, winners in self.winners_by_post.items():
            chosen_seats = _get_chosen_seats(post.seats, winners, chosen or {})
            assignments += self._assign_post(post.seats, winners, chosen_seats)
        return assignments

    def get_short_seats(self) -> list[ShortSeat]:
        """Return the seats for which it matters which winner takes them."""
        proposals = {assignment.seat: assignment for assignment in self.assign()}
        short_seats = []
        for post, winners in self.winners_by_post.items():
            if not winners:
                continue
            longest = self.terms.get_term(max(post.seats, key=self.terms.get_end))
            short_seats += [
                ShortSeat(seat, self.terms.get_term(seat), post.name, longest, winners, proposals.get(seat))
                for seat in self.terms.get_shorter_seats(post.seats)
            ]
        return short_seats

    def _assign_post(
        self, seats: Sequence[Seat], winners: Sequence[Candidate], chosen_seats: Mapping[Candidate, Seat]
    ) -> list[Assignment]:
        taken = dict(chosen_seats)
        ends = {seat: self.terms.get_end(seat) for seat in seats if seat not in taken.values()}
        others = [winner for winner in winners if winner not in taken]
        ranks = {winner: self._ranks.get(winner.pk, UNRANKED) for winner in others}
        allocation = allocate_terms(ranks, ends.values())
        for winner in others:
            for seat, end in ends.items():
                if end == allocation.ends[winner] and (winner.person_id, seat.pk) in self._held_seats:
                    taken[winner] = seat
        for winner in others:
            if winner not in taken:
                suitable = [seat for seat, end in ends.items() if end == allocation.ends[winner]]
                taken[winner] = next(seat for seat in suitable if seat not in taken.values())
        return [
            Assignment(winner, taken[winner], self.terms.get_term(taken[winner]), winner in allocation.tied)
            for winner in winners
        ]

    @cached_property
    def _held_seats(self) -> set[tuple[int, int]]:
        """The (person ID, seat ID) of the holders who keep their seat if they are re-elected."""
        if self.meeting.rule_set.election_method == ElectionMethod.WINNER:
            return set()
        current = Mandate.objects.active(self.meeting.day).filter(
            seat__elections=self.election, kind=Mandate.Kind.HOLDER
        )
        return set(current.values_list("person", "seat"))

    @cached_property
    def _ranks(self) -> dict[int, tuple[int, int]]:
        """Map the ID of each winner to the round that elected them, and to their rank in it."""
        ranks = {}
        for ballot in self.election.ballots.filter(state=Ballot.State.CLOSED):
            for pk, rank in ballot.result_sheet.get("ranks", []):
                if pk in ballot.result_sheet["seated"]:
                    ranks[pk] = (ballot.round, rank)
        return ranks


def _get_chosen_seats(
    seats: Sequence[Seat], winners: Sequence[Candidate], chosen: Mapping[int, int]
) -> dict[Candidate, Seat]:
    winners_by_id = {winner.pk: winner for winner in winners}
    chosen_seats = {}
    for seat in seats:
        if seat.pk not in chosen:
            continue
        winner = winners_by_id.get(chosen[seat.pk])
        if winner is None:
            raise BusinessRuleError("Un mandat plus court ne peut revenir qu’à une personne élue à ce poste.")
        if winner in chosen_seats:
            raise BusinessRuleError(
                f"{winner} ne peut recevoir qu’un mandat : choisissez une autre personne."
            )
        chosen_seats[winner] = seat
    return chosen_seats
