"""The entry of a vote count, on the meeting console or on an assessor's phone."""

from collections.abc import Mapping
from dataclasses import dataclass

from django.utils.text import capfirst

from association.governance.models import Ballot
from association.governance.votes.choices import get_remaining_options
from association.governance.votes.result_wording import describe_ballot_result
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


class CountEntry:
    """The fields for entering the count of a ballot, and the parsing of the submitted data (`data`)."""

    def __init__(self, ballot: Ballot, data: Mapping[str, str]) -> None:
        self.ballot = ballot
        self.data = data

    @property
    def is_show_of_hands(self) -> bool:
        """Return whether this is a show of hands for or against a text."""
        return self.ballot.by_hand and not self.ballot.resolution.is_election

    @property
    def boxes(self) -> list[dict]:
        """Return, for each ballot box, its name, the number of electors left to count and its fields."""
        remaining = counting.count_remaining_electors(self.ballot)
        return [
            {"name": box.name, "left": remaining[index], "fields": self.fields(index)}
            for index, box in enumerate(self.ballot.boxes)
        ]

    def get_success_message(self, ballot: Ballot) -> str:
        """Return the message to display after this count was saved.

        Raises:
            BusinessRuleError: Two people's counts differ.
        """
        if ballot.state == Ballot.State.CLOSED:
            return f"{describe_ballot_result(ballot)}."
        if differences := counting.get_count_discrepancies(ballot):
            raise BusinessRuleError(
                f"Les deux comptages diffèrent : {self.describe_differences(differences)}. Recomptez "
                "ensemble, puis saisissez de nouveau les résultats."
            )
        return (
            "Votre comptage est enregistré. Une seconde personne doit saisir le sien, sans voir vos chiffres."
        )

    def get_labels(self) -> dict[str, str]:
        """Map the key of each figure to enter to its label, in the order of the form."""
        resolution = self.ballot.resolution
        if resolution.is_election:
            candidates = {option.key: capfirst(option.name) for option in get_remaining_options(resolution)}
            return {"bulletins": "Bulletins trouvés", "blancs": "Blancs", "nuls": "Nuls", **candidates}
        if self.is_show_of_hands:
            return {AGAINST: "Contre", "blancs": "Abstentions", FOR: "Pour"}
        return {FOR: "Pour", AGAINST: "Contre", "blancs": "Blancs", "nuls": "Nuls"}

    def fields(self, box_index: int) -> list[CountField]:
        """Return the fields of one ballot box."""
        fields = []
        for key, label in self.get_labels().items():
            name = f"{box_index}-{key}"
            fields.append(CountField(name, label, self.data.get(name, "")))
        return fields

    def tallies(self) -> list[Tally]:
        """Parse the submitted data into one Tally per ballot box.

        Raises:
            BusinessRuleError: Nothing was entered, or a figure is not a whole number.
        """
        typed = {name.partition("-")[0] for name, figure in self.data.items() if figure.strip()}
        indexes = {str(index) for index in range(len(self.ballot.box_data))}
        if self.is_show_of_hands and not typed & indexes:
            raise BusinessRuleError("Rien n’est saisi. Si personne n’est contre, saisissez 0.")
        tallies = []
        remaining = counting.count_remaining_electors(self.ballot)
        for index, box in enumerate(self.ballot.boxes):
            if self.is_show_of_hands:
                tallies.append(self.parse_show_of_hands(index, remaining[index]))
            elif remaining[index] and str(index) not in typed:
                raise BusinessRuleError(f"{box.name} : rien n’est saisi. Si personne n’a voté, saisissez 0.")
            else:
                tallies.append(self.parse_paper_ballots(index))
        return tallies

    def parse_show_of_hands(self, box_index: int, left: int) -> Tally:
        """Parse a ballot box's show of hands. If « Pour » is empty, the remaining electors are in favour."""
        against = self.number(f"{box_index}-{AGAINST}")
        abstained = self.number(f"{box_index}-blancs")
        others = max(left - against - abstained, 0)
        for_ = self.number(f"{box_index}-{FOR}", others)
        return Tally(for_ + against + abstained, abstained, 0, {FOR: for_, AGAINST: against})

    def parse_paper_ballots(self, box_index: int) -> Tally:
        ballot = self.ballot
        votes = {option: self.number(f"{box_index}-{option}") for option in ballot.options}
        blank = self.number(f"{box_index}-blancs")
        void = self.number(f"{box_index}-nuls")
        if ballot.resolution.is_election:
            ballots_found = self.number(f"{box_index}-bulletins")
        else:
            ballots_found = sum(votes.values()) + blank + void
        return Tally(ballots_found, blank, void, votes)

    def number(self, name: str, default: int = 0) -> int:
        typed = self.data.get(name, "").strip()
        if not typed:
            return default
        if not (typed.isascii() and typed.isdecimal()) or len(typed) > 6 or int(typed) > MAX_VOTE_COUNT:
            raise BusinessRuleError("Saisissez des nombres entiers.")
        return int(typed)

    def describe_differences(self, differences: list[counting.CountDiscrepancy]) -> str:
        """Name the fields that differ, without their figures, so that one counter cannot copy the other."""
        labels = self.get_labels()
        differing = []
        for difference in differences:
            if difference.first.blank != difference.second.blank:
                differing.append(labels["blancs"])
            if difference.first.void != difference.second.void:
                differing.append(labels["nuls"])
            for option in self.ballot.options:
                if difference.first.get_votes(option) != difference.second.get_votes(option):
                    differing.append(labels[option])
        return ", ".join(dict.fromkeys(differing)) or "le nombre de bulletins n’est pas le même"
