"""The term of each seat that is put to an election, and the sentences that announce the short ones.

A term belongs to the seat, whoever wins it, so it is known before the vote.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from datetime import date

from django.db.models import Q
from django.utils.functional import cached_property
from django.utils.text import capfirst

from association.governance.bodies.rules.seats import EXPIRING_WITHIN, TermEnd
from association.governance.models import Ballot, Candidate, Mandate, Meeting, Resolution, Seat
from association.governance.votes.posts import group_seats
from association.governance.votes.rules.seat_allocation import ElectionMethod
from cms.core.french import agree, format_list


class SeatTerms:
    """The terms of some seats that a meeting has yet to fill, in a constant number of queries.

    A term ends at the election that renews it. A seat that is not yet due for renewal is filled for the rest
    of its term, unless its elected holder stands again or the whole body is elected anew.
    """

    def __init__(self, meeting: Meeting, seats: Iterable[Seat]) -> None:
        self.meeting = meeting
        self.day = meeting.day
        self.seats = list(seats)

    def get_term(self, seat: Seat) -> TermEnd:
        renewal_year = seat.body.get_renewal_year(self.day)
        end_on = seat.end_on
        if unfinished := self._get_unfinished_mandate(seat):
            if self._ends_on_later_date(unfinished):
                end_on = min(unfinished.end_on or date.max, end_on or date.max)
            elif seat.body_id in self._partly_renewed_body_ids:
                renewal_year = unfinished.renewal_year
        return TermEnd(end_on) if end_on else TermEnd(None, renewal_year, seat.body.is_executive)

    def get_end(self, seat: Seat) -> date:
        """Return a date by which terms compare. It is `date.max` for a full term."""
        term = self.get_term(seat)
        full_year = seat.body.get_renewal_year(self.day) or date.max.year
        if term.end_on:
            return term.end_on if term.end_on.year < full_year else date.max
        if term.renewal_year and term.renewal_year < full_year and not term.is_executive:
            return date(term.renewal_year, 12, 31)
        return date.max

    def announce(self, seats: Iterable[Seat]) -> str:
        """Say which of these seats have a short term and who gets them, or return "" if none has."""
        posts = group_seats(seats)
        sentences = []
        for post in posts:
            if words := self._describe_seats(post.seats):
                sentences.append(f"{post.name} : {words}." if len(posts) > 1 else f"{capfirst(words)}.")
        if contested_count := sum(len(self.get_shorter_seats(post.seats)) for post in posts):
            sentences.append(self._describe_rule(contested_count))
        return " ".join(sentences)

    def get_shorter_seats(self, seats: Sequence[Seat]) -> list[Seat]:
        """Return the seats of a post whose term is shorter than another's, the shortest last."""
        longest = max(map(self.get_end, seats))
        shorter = [seat for seat in seats if self.get_end(seat) < longest]
        return sorted(shorter, key=self.get_end, reverse=True)

    def _describe_seats(self, seats: Sequence[Seat]) -> str:
        """Return « 3 sièges, dont un jusqu’à l’assemblée générale de 2029 », or "" if all terms are full."""
        short_seats = [seat for seat in seats if self.get_end(seat) < date.max]
        counts = Counter(self.get_term(seat) for seat in sorted(short_seats, key=self.get_end, reverse=True))
        if not counts:
            return ""
        total = "un siège" if len(seats) == 1 else f"{len(seats)} sièges"
        if list(counts.values()) == [len(seats)]:
            return f"{total}, {self.get_term(seats[0])}"
        parts = [f"un {term}" if count == 1 else f"{count} {term}" for term, count in counts.items()]
        return f"{total}, dont {format_list(parts)}"

    def _describe_rule(self, seat_count: int) -> str:
        rule = agree(
            seat_count,
            "le mandat le plus court revient à la dernière personne élue",
            "les mandats les plus courts reviennent aux dernières personnes élues",
        )
        has_lists = self.meeting.rule_set.election_method != ElectionMethod.PEOPLE
        order = "d’attribution des sièges" if has_lists else "des tours puis des voix"
        return f"Sauf décision contraire à la proclamation, {rule}, dans l’ordre {order}."

    def _get_unfinished_mandate(self, seat: Seat) -> Mandate | None:
        """Return the last mandate on a seat if the winner is to finish it."""
        last = self._last_mandates.get(seat.pk)
        if last is None:
            return None
        if not (self._ends_on_later_date(last) or (last.renewal_year or 0) > self.day.year):
            return None
        sits_as_elected = last.is_active(self.day) and last.origin != Mandate.Origin.CO_OPTION
        if sits_as_elected and (seat.pk, last.person_id) in self._candidacies:
            return None
        return last

    def _ends_on_later_date(self, mandate: Mandate) -> bool:
        return mandate.end_on is not None and mandate.end_on > self.day + EXPIRING_WITHIN

    @cached_property
    def _last_mandates(self) -> dict[int, Mandate]:
        history = Mandate.objects.filter(
            seat__in=self.seats, kind=Mandate.Kind.HOLDER, start_on__lte=self.day
        )
        return {mandate.seat_id: mandate for mandate in history.order_by("start_on", "pk")}

    @cached_property
    def _candidacies(self) -> set[tuple[int, int]]:
        """The (seat ID, person ID) of those who stand. Withdrawing after a round changes no term."""
        elections = Resolution.objects.filter(item__meeting=self.meeting, state=Resolution.State.PREPARED)
        rounds = Ballot.objects.valid().filter(resolution__in=elections.filter(kind=Resolution.Kind.ELECTION))
        voted_on = {key for options in rounds.values_list("options", flat=True) for key in options}
        rows = Candidate.objects.filter(Q(withdrawn=False) | Q(pk__in=voted_on), resolution__in=elections)
        return set(rows.values_list("resolution__seats", "person"))

    @cached_property
    def _partly_renewed_body_ids(self) -> set[int]:
        """The IDs of the bodies in which an elective seat is held, and is not put to an election."""
        elections = Resolution.objects.filter(item__meeting=self.meeting).exclude(
            state=Resolution.State.WITHDRAWN
        )
        elective = Mandate.objects.active(self.day).filter(
            origin__in=(Mandate.Origin.ELECTION, Mandate.Origin.CO_OPTION)
        )
        staying = elective.exclude(seat__in=self.seats).exclude(seat__elections__in=elections)
        return set(staying.values_list("seat__body", flat=True))


def get_term_announcements(meeting: Meeting, resolutions: Iterable[Resolution]) -> dict[int, str]:
    """Map the IDs of a meeting's pending elections to the announcement of their short terms, or to "".

    The number of queries is constant, and zero if no election is prepared.
    """
    prepared = [row.pk for row in resolutions if row.is_election and row.state == Resolution.State.PREPARED]
    rows = Resolution.seats.through.objects.filter(resolution__in=prepared)
    seats_by_election = defaultdict(list)
    for row in rows.select_related("seat__body", "seat__college"):
        seats_by_election[row.resolution_id].append(row.seat)
    terms = SeatTerms(meeting, [seat for seats in seats_by_election.values() for seat in seats])
    return {pk: terms.announce(seats) for pk, seats in seats_by_election.items()}


def announce_short_terms(resolution: Resolution) -> str:
    """Return the announcement of the short terms of a pending election, or ""."""
    return get_term_announcements(resolution.item.meeting, [resolution]).get(resolution.pk, "")
