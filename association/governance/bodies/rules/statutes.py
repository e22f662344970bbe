"""Value objects and pure functions for one version of a body's rules."""

from __future__ import annotations

from collections.abc import Hashable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db.models import TextChoices

if TYPE_CHECKING:
    from association.governance.models import DecisionRule, RuleSet


class RemoteParticipation(TextChoices):
    """The answers to the one question that sets both remote attendance and remote voting."""

    WITH_VOTE = "with_vote", "Admise, avec vote en ligne"
    WITHOUT_VOTE = "without_vote", "Admise, sans vote en ligne"
    NONE = "none", "Non admise"

    @classmethod
    def from_rules(cls, *, attendance: bool, voting: bool) -> RemoteParticipation:
        if not attendance:
            return cls.NONE
        return cls.WITH_VOTE if voting else cls.WITHOUT_VOTE

    @property
    def rule_values(self) -> dict[str, bool]:
        """The values of the fields of a rule set."""
        return {"remote_attendance": self.value != "none", "remote_voting": self.value == "with_vote"}


class VersionStatus(TextChoices):
    """The status of a rule set on a given day: draft, upcoming, in force or replaced."""

    DRAFT = "draft", "En préparation"
    COMING = "coming", "À venir"
    IN_FORCE = "in_force", "En vigueur"
    FORMER = "former", "Ancienne"


@dataclass(frozen=True)
class VoteWeight:
    """The number of votes per member of a college or an organisation type. Zero means advisory only.

    Attributes:
        group_id: The primary key of the college or organisation type.
    """

    group_id: Hashable
    name: str
    number: int


@dataclass(frozen=True)
class Statutes:
    """A rule set with its decision rules and vote weights.

    Attributes:
        rules: The RuleSet, saved or not.
        decisions: Its DecisionRule instances, saved or not.
        college_weights: The vote weight of each college.
        is_assembly: Whether the body is an assembly of all the member organisations, rather than made of
            seats.
    """

    rules: RuleSet
    decisions: Sequence[DecisionRule]
    college_weights: Sequence[VoteWeight] = ()
    #: The vote weights of the organisation types that override those of the colleges.
    type_weights: Sequence[VoteWeight] = ()
    is_assembly: bool = True

    def decision(self, regime: str) -> DecisionRule | None:
        """Return the rule for a regime (kind of decision), or None if this version has none."""
        return next((rule for rule in self.decisions if rule.regime == regime), None)


def get_vote_weight(college_votes: int, type_votes: int | None) -> int:
    """Return a member's number of votes: that of its organisation type if set, otherwise that of its college.

    The members of an advisory college have no vote, whatever their type.
    """
    return college_votes if type_votes is None or not college_votes else type_votes


def get_adoption_error(statutes: Statutes) -> str | None:
    """Return the French message that explains why a version cannot be adopted yet, or None."""
    rules = statutes.rules
    if statutes.decision("ordinary") is None:
        return "Indiquez le quorum et la majorité des décisions ordinaires."
    if not (rules.board_can_convene or rules.president_can_convene or rules.callers):
        return "Indiquez qui peut convoquer une séance."
    if statutes.college_weights and not any(entry.number for entry in statutes.college_weights):
        return "Au moins un collège doit avoir voix délibérative."
    return None
