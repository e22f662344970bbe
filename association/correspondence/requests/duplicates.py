"""What a merge does when both records were asked in one campaign."""

from collections.abc import Callable
from typing import Any

from association.merging.steps import DropStep, MergeObstacle, MergeSides, MoveStep
from cms.requests.kinds import get_kind


def keep_fuller_requests(
    sides: MergeSides, describe_conflict: Callable[[Any], str] = lambda row: ""
) -> list[Any]:
    """Move requests. Of two in a campaign, keep the final, answered or awaited one, else the survivor's.

    Args:
        describe_conflict: For a row that is final, and must not be lost, why two such rows block the merge.
    """

    def get_key(row: Any) -> int:
        return get_kind(type(row)).get_campaign(row).pk

    def get_progress(row: Any) -> tuple[bool, bool, bool]:
        return bool(describe_conflict(row)), bool(row.answered_at), not row.withdrawn_on

    survivor_by_key = {get_key(row): row for row in sides.survivor_rows}
    steps: list[Any] = []
    moved = []
    for row in sides.absorbed_rows:
        duplicate = survivor_by_key.get(get_key(row))
        if duplicate and describe_conflict(row) and describe_conflict(duplicate):
            return [MergeObstacle(describe_conflict(row))]
        if duplicate and get_progress(row) <= get_progress(duplicate):
            steps.append(DropStep(row, into=duplicate))
        else:
            if duplicate:
                steps.append(DropStep(duplicate, into=row))
            moved.append(row)
    if moved:
        steps.append(MoveStep(moved))
    return steps
