"""The entry of a vote count, as the console asks for it and as a teller reads it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Self

from django.db.models import F
from django.utils.functional import cached_property
from django.utils.text import capfirst

from association.governance.models import Ballot, Resolution
from association.governance.votes.choices import BallotOption, get_remaining_options
from association.governance.votes.rules.tallies import AGAINST, FOR, Tally
from association.governance.votes.services import counting
from cms.core.errors import BusinessRuleError

#: A larger number is assumed to be a typing mistake.
MAX_VOTE_COUNT = 100_000


@dataclass(frozen=True)
class CountField:
    name: str
    label: str
    #: What was submitted, to show it again.
    value: str


def get_count_labels(resolution: Resolution) -> dict[str, str]:
    """Map the key of each figure of a paper count to its label, in the order of the tally sheet."""
    if not resolution.is_election:
        return {FOR: "Pour", AGAINST: "Contre", "blancs": "Blancs", "nuls": "Nuls"}
    return get_election_count_labels(get_remaining_options(resolution))


def get_election_count_labels(options: Sequence[BallotOption]) -> dict[str, str]:
    labels = {"bulletins": "Bulletins trouvés", "blancs": "Blancs", "nuls": "Nuls"}
    has_several_posts = len({option.candidates[0].post_name for option in options}) > 1
    for option in options:
        first = option.candidates[0]
        labels[option.key] = capfirst(option.name)
        if has_several_posts and first.post_name and not first.list_name:
            labels[option.key] += f" – {first.post_name}"
    return labels


class CountEntry:
    """The fields for entering the count of a ballot, and the parsing of the submitted data (`data`)."""

    def __init__(self, ballot: Ballot, data: Mapping[str, str]) -> None:
        self.ballot = ballot
        self.data = data

    @classmethod
    def from_unconfirmed(cls, ballot: Ballot) -> Self:
        """Return the fields filled in with the count that awaits a teller, or empty if there is none."""
        data: dict[str, str] = {}
        entry = cls(ballot, data)
        for index, tally in enumerate(ballot.unconfirmed_tallies):
            figures = {"bulletins": tally.ballots, "blancs": tally.blank, "nuls": tally.void, **tally.votes}
            for key, number in figures.items():
                data[entry.get_field_name(index, key)] = str(number)
        return entry

    @property
    def title(self) -> str:
        """Return the college that votes, which tells the elections of one item apart, or else the text."""
        resolution = self.ballot.resolution
        return str(resolution.college or resolution)

    @cached_property
    def remaining(self) -> list[int]:
        return counting.count_remaining_electors(self.ballot)

    @property
    def has_one_voter_left(self) -> bool:
        """Return whether a paper ballot would be alone in its box, so that the tellers would know whose."""
        return self.ballot.secret and self.ballot.by_phone and 1 in self.remaining

    @property
    def is_show_of_hands(self) -> bool:
        """Return whether this is a show of hands for or against a text."""
        return self.ballot.by_hand and not self.ballot.resolution.is_election

    @property
    def has_proxies(self) -> bool:
        return self.ballot.electors.exclude(caster=F("participant")).exists()

    @cached_property
    def boxes(self) -> list[dict]:
        """Return the name, the number of electors left and the fields of each ballot box that has any."""
        return [
            {"name": box.name, "left": self.remaining[index], "fields": self.fields(index)}
            for index, box in enumerate(self.ballot.boxes)
            if self.remaining[index] or self.is_show_of_hands
        ]

    @cached_property
    def labels(self) -> dict[str, str]:
        """Map the key of each figure to enter to its label, in the order of the form."""
        if self.is_show_of_hands:
            return {AGAINST: "Contre", "blancs": "Abstentions", FOR: "Pour"}
        return get_count_labels(self.ballot.resolution)

    def get_field_name(self, box_index: int, key: str) -> str:
        """Return the name of a field. That of an election has the ballot's ID, since they share a form."""
        name = f"{box_index}-{key}"
        return f"{self.ballot.pk}-{name}" if self.ballot.resolution.is_election else name

    def fields(self, box_index: int) -> list[CountField]:
        """Return the fields of one ballot box."""
        fields = []
        for key, label in self.labels.items():
            name = self.get_field_name(box_index, key)
            fields.append(CountField(name, label, self.data.get(name, "")))
        return fields

    def tallies(self) -> list[Tally]:
        """Parse the submitted data into one Tally per ballot box.

        Raises:
            BusinessRuleError: Nothing was entered, or a figure is not a whole number.
        """
        indexes = range(len(self.ballot.box_data))
        typed = {index for index in indexes if any(field.value.strip() for field in self.fields(index))}
        if self.is_show_of_hands:
            if not typed:
                raise BusinessRuleError("Rien n’est saisi. Si personne n’est contre, saisissez 0.")
            return [self.parse_show_of_hands(index) for index in indexes]
        for index, box in enumerate(self.ballot.boxes):
            if self.remaining[index] and index not in typed:
                subject = f"{box.name} : rien" if len(indexes) > 1 else "Rien"
                raise BusinessRuleError(f"{subject} n’est saisi. Si personne n’a voté, saisissez 0.")
        return [self.parse_paper_ballots(index) for index in indexes]

    def parse_show_of_hands(self, box_index: int) -> Tally:
        """Parse a ballot box's show of hands. If « Pour » is empty, the remaining electors are in favour."""
        against = self.number(box_index, AGAINST)
        abstained = self.number(box_index, "blancs")
        others = max(self.remaining[box_index] - against - abstained, 0)
        for_ = self.number(box_index, FOR, others)
        return Tally(for_ + against + abstained, abstained, 0, {FOR: for_, AGAINST: against})

    def parse_paper_ballots(self, box_index: int) -> Tally:
        """Parse a ballot box's paper count. Ballots that bear a single choice need not be numbered."""
        votes = {option: self.number(box_index, option) for option in self.ballot.options}
        blank = self.number(box_index, "blancs")
        void = self.number(box_index, "nuls")
        total = sum(votes.values()) + blank + void
        if not self.ballot.resolution.is_election:
            return Tally(total, blank, void, votes)
        ballots_found = self.number(box_index, "bulletins", total if self.ballot.max_choices == 1 else 0)
        if total and not ballots_found:
            raise BusinessRuleError("Saisissez le nombre de bulletins trouvés.")
        return Tally(ballots_found, blank, void, votes)

    def number(self, box_index: int, key: str, default: int = 0) -> int:
        typed = self.data.get(self.get_field_name(box_index, key), "").strip()
        if not typed:
            return default
        if not (typed.isascii() and typed.isdecimal()) or len(typed) > 6 or int(typed) > MAX_VOTE_COUNT:
            raise BusinessRuleError("Saisissez des nombres entiers.")
        return int(typed)
