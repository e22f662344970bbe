"""What events mean for a yearly confirmation. Its link and its reminders follow today's representatives."""

from association.involvements.events import DEPARTURES, Change
from association.involvements.outcomes import Follow
from association.membership.models import Confirmation


class StopAsking(Follow):
    def is_possible(self, row: Confirmation, change: Change) -> bool:
        return row.answered_at is None


class AskSuccessor(Follow):
    def is_possible(self, row: Confirmation, change: Change) -> bool:
        has_left = change.kind in DEPARTURES or row.organisation_id in change.left_ids
        return has_left and row.answered_at is None
