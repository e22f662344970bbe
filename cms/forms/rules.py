"""The rule of a three-way merge, for one field."""

from enum import Enum, auto


class Outcome(Enum):
    SUBMITTED = auto()
    STORED = auto()
    CONFLICT = auto()


def merge_value(*, displayed: str, stored: str, submitted: str) -> Outcome:
    """Decide which value a field takes, from the one that it showed, the current one and the one sent."""
    if stored in (displayed, submitted):
        return Outcome.SUBMITTED
    if submitted == displayed:
        return Outcome.STORED
    return Outcome.CONFLICT
