"""Comparison of the members on two dates: counts by college and department, arrivals and departures."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from types import EllipsisType


@dataclass(frozen=True)
class MemberSnapshot:
    """A member on a given date. Its college and its department are None when they are unknown."""

    organisation: int
    name: str
    college: str | None
    department: str | None


@dataclass(frozen=True)
class MemberCount:
    """A number of members, with the same number a year earlier."""

    now: int
    before: int

    @property
    def difference(self) -> int:
        return self.now - self.before

    @property
    def change(self) -> str:
        """The signed difference for display, such as "+2" or "−1", or "" if it is zero."""
        return f"{self.difference:+d}".replace("-", "−") if self.difference else ""


class MemberComparison:
    """The members on two dates, `now` and `before`, each given as one MemberSnapshot per member."""

    def __init__(self, now: Iterable[MemberSnapshot], before: Iterable[MemberSnapshot]) -> None:
        self._now = list(now)
        self._before = list(before)
        self._counts = [
            Counter((member.college, member.department) for member in members)
            for members in self.member_lists
        ]

    @property
    def member_lists(self) -> tuple[list[MemberSnapshot], list[MemberSnapshot]]:
        """The members now and the members before."""
        return self._now, self._before

    @property
    def places(self) -> set[tuple[str | None, str | None]]:
        """Every (college, department) pair that has a member on either date."""
        return set().union(*self._counts)

    def count(
        self, college: str | EllipsisType | None = ..., department: str | EllipsisType | None = ...
    ) -> MemberCount:
        """Count the members of a college in a department.

        An omitted argument matches every value, whereas None matches the members for which it is unknown.
        """
        return MemberCount(
            *(
                sum(
                    number
                    for (member_college, member_department), number in counts.items()
                    if college in (..., member_college) and department in (..., member_department)
                )
                for counts in self._counts
            )
        )

    def get_arrivals(self) -> list[MemberSnapshot]:
        """Return the current members that were not members before, sorted by name."""
        return self._missing(self._now, self._before)

    def get_departures(self) -> list[MemberSnapshot]:
        """Return the earlier members that are no longer members, sorted by name."""
        return self._missing(self._before, self._now)

    @staticmethod
    def _missing(members: list[MemberSnapshot], others: list[MemberSnapshot]) -> list[MemberSnapshot]:
        """Return the members that are not among the others, sorted by name."""
        other_ids = {member.organisation for member in others}
        return sorted(
            (member for member in members if member.organisation not in other_ids),
            key=lambda member: member.name,
        )
