"""The outcome that passes a follow-up task to somebody else."""

from typing import Any

from association.involvements.events import Change
from association.involvements.outcomes import PassField
from association.people.services.follow_up_tasks import notify_responsible


class PassTask(PassField):
    """The successor becomes responsible, and gets the e-mail that assigns the task."""

    def __init__(self, *, permission: str) -> None:
        super().__init__("responsible", permission=permission)

    def get_told(self, row: Any, change: Change) -> list[Any]:
        return [change.successor] if change.successor else []

    def notify(self, row: Any) -> None:
        notify_responsible(row)
