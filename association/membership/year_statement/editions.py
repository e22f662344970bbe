"""The editions of a statement, which differ by what their reader may see, and who may open a stored one."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Self

from association.involvements.registry import Involvement, Reading, get_involvements
from association.organisations.models import Organisation
from cms.core.modules import ignore_switches

if TYPE_CHECKING:
    from association.people.models import User

ISSUE_PERMISSION = "membership.change_membership"


def get_yearly_involvements() -> list[Involvement]:
    """Return the involvements that are on, and that tell the facts of a year."""
    return [
        involvement
        for involvement in get_involvements()
        if type(involvement).get_year_facts is not Involvement.get_year_facts
    ]


@ignore_switches()
def get_hidden_codes(user: User) -> frozenset[str]:
    """Return the codes of the yearly involvements that a colleague may not read, be they on or off."""
    reading = Reading(Organisation(), user)
    return frozenset(row.code for row in get_yearly_involvements() if not row.is_readable(reading))


@dataclass(frozen=True)
class Edition:
    """One series of versions of a statement.

    Attributes:
        omitted: The codes of the involvements that the colleague who issued it could not read.
        permissions: Those of the restricted columns that it has.
    """

    year: int
    omitted: frozenset[str] = frozenset()
    permissions: frozenset[str] = frozenset()

    @classmethod
    def from_key(cls, key: str) -> Self:
        year, omitted, permissions, *_ = key.split(":")  # A merge of duplicates adds to the key.
        return cls(int(year), frozenset(omitted.split()), frozenset(permissions.split()))

    @property
    def key(self) -> str:
        """The `key` of its stored documents."""
        return f"{self.year}:{' '.join(sorted(self.omitted))}:{' '.join(sorted(self.permissions))}"

    @ignore_switches()
    def is_readable(self, user: User) -> bool:
        """Return whether a colleague's roles show all that this edition holds. It outlasts its modules."""
        if not user.has_perms([ISSUE_PERMISSION, *self.permissions]):
            return False
        return get_hidden_codes(user) <= self.omitted
