"""What a ballot of an election may name: people, or lists of them."""

from collections.abc import Iterable
from dataclasses import dataclass

from association.governance.models import Candidate


@dataclass(frozen=True)
class Choice:
    """candidates: the one person, or those of the list in its order."""

    candidates: list[Candidate]

    @property
    def key(self):
        """What ballots name it by: the number of its first candidate."""
        return str(self.candidates[0].pk)

    @property
    def name(self):
        return self.candidates[0].stands_as

    @property
    def about(self):
        """On whose behalf somebody stands; who is on a list."""
        first = self.candidates[0]
        return ", ".join(map(str, self.candidates)) if first.list_name else first.on_behalf_of

    def __str__(self):
        return f"{self.name} ({self.about})" if self.about else self.name


def choices_of(candidates: Iterable[Candidate]) -> list[Choice]:
    """The choices these candidates make: one each, or one a list."""
    found = {}
    for one in candidates:
        found.setdefault(one.list_name or one.pk, []).append(one)
    return [Choice(some) for some in found.values()]


def still_standing(resolution) -> list[Choice]:
    """What one may vote for now. One query."""
    rows = resolution.candidates.filter(withdrawn=False, elected=False)
    return choices_of(rows.select_related("person", "organisation"))
