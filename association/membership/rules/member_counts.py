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
        self.now = list(now)
        self.before = list(before)
        self._counts_now = Counter((member.college, member.department) for member in self.now)
        self._counts_before = Counter((member.college, member.department) for member in self.before)

    @property
    def places(self) -> set[tuple[str | None, str | None]]:
        """Every (college, department) pair that has a member on either date."""
        return set(self._counts_now) | set(self._counts_before)

    def count(
        self, college: str | EllipsisType | None = ..., department: str | EllipsisType | None = ...
    ) -> MemberCount:
        """Count the members of a college in a department.

        An omitted argument matches every value, whereas None matches the members for which it is unknown.
        """
        now = 0
        before = 0
        for place in self.places:
            member_college, member_department = place
            if college in (..., member_college) and department in (..., member_department):
                now += self._counts_now[place]
                before += self._counts_before[place]
        return MemberCount(now, before)

    def get_arrivals(self) -> list[MemberSnapshot]:
        """Return the current members that were not members before, sorted by name."""
        return self._missing(self.now, self.before)

    def get_departures(self) -> list[MemberSnapshot]:
        """Return the earlier members that are no longer members, sorted by name."""
        return self._missing(self.before, self.now)

    @staticmethod
    def _missing(members: list[MemberSnapshot], others: list[MemberSnapshot]) -> list[MemberSnapshot]:
        """Return the members that are not among the others, sorted by name."""
        other_ids = {member.organisation for member in others}
        return sorted(
            (member for member in members if member.organisation not in other_ids),
            key=lambda member: member.name,
        )
