"""The options of an election ballot: individual candidates or lists of candidates."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from association.governance.votes.models import Candidate, Resolution
from association.governance.votes.posts import assign_to_posts, count_open_seats


@dataclass(frozen=True)
class BallotOption:
    """One option of an election: a single candidate, or the candidates of a list in order."""

    candidates: list[Candidate]

    @property
    def key(self) -> str:
        """Return the identifier stored in votes: the ID of the first candidate."""
        return str(self.candidates[0].pk)

    @property
    def name(self) -> str:
        return self.candidates[0].ballot_label

    @property
    def about(self) -> str:
        """Return the post and organisation of a candidate, or the names and posts of a list."""
        first = self.candidates[0]
        if not first.list_name:
            return ", ".join(filter(None, [first.post_name, first.organisation_name]))
        return ", ".join(
            f"{candidate.post_name} : {candidate}" if candidate.post_name else str(candidate)
            for candidate in self.candidates
        )

    def __str__(self) -> str:
        return f"{self.name} ({self.about})" if self.about else self.name


def build_ballot_options(candidates: Iterable[Candidate]) -> list[BallotOption]:
    """Return one option per individual candidate and one per list."""
    groups = {}
    for candidate in candidates:
        groups.setdefault(candidate.list_name or candidate.pk, []).append(candidate)
    return [BallotOption(group) for group in groups.values()]


def get_remaining_options(resolution: Resolution) -> list[BallotOption]:
    """Return the options that can be voted for now, leaving out the candidates for a post already filled."""
    rows = resolution.candidates.filter(withdrawn=False, elected=False)
    candidates = list(rows.select_related("person", "organisation"))
    if any(candidate.seat_id for candidate in candidates):
        open_seats = count_open_seats(resolution)
        groups = assign_to_posts(list(open_seats), candidates)
        beaten = {candidate for post, group in groups.items() if not open_seats[post] for candidate in group}
        candidates = [candidate for candidate in candidates if candidate not in beaten]
    return build_ballot_options(candidates)
