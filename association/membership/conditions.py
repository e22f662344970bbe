"""The conditions by which screens link to some members in the list of organisations."""

from association.involvements.asking import NOW
from association.membership.rules.lifecycle import Status
from association.questions.question import Condition


def having_status(*statuses: Status) -> Condition:
    """Return the condition of a membership that has not ended, and has one of these statuses."""
    return Condition("membership", {"status": [status.value for status in statuses]}, NOW)


def in_college(key: int) -> Condition:
    return Condition("college", {"college": [str(key)]})


IS_ACTIVE = having_status(Status.ACTIVE)
