"""The rows of a file that may be meetings already counted under another board."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta

from care.models import TumorBoard
from observatory.activity.history import BoardHistory, load_histories
from observatory.uploads.models import MeetingCount
from observatory.uploads.rules.regional import ListedMeeting


@dataclass(frozen=True)
class TwinMeetings:
    """A row of a file, its rank within its day, and the stored row that it may repeat."""

    new: ListedMeeting
    rank: int
    stored: MeetingCount


@dataclass(frozen=True)
class PossibleTwin:
    """The rows of a board of the file that look like those stored for one other board."""

    board_id: int
    stored_board_id: int
    meetings: list[TwinMeetings] = field(default_factory=list)


def _iter_days(first: date, until: date | None) -> Iterator[date]:
    for offset in range(((until or first) - first).days + 1):
        yield first + timedelta(days=offset)


def _find_lookalike_boards(
    boards: Collection[int], others: Collection[int], histories: Mapping[int, BoardHistory]
) -> dict[int, set[int]]:
    """Map each of `boards` to those of `others` that it may be under a new name.

    They have a facility in common, and a tumour site unless the board has never been counted.
    """
    counts = MeetingCount.objects.current().filter(board__in=boards)
    counted = set(counts.values_list("board", flat=True).distinct())
    by_facility = defaultdict(set)
    for other in others:
        for state in histories[other].states:
            by_facility[state.facility.pk].add(other)
    sites = {key: {site for state in item.states for site in state.sites} for key, item in histories.items()}
    lookalikes = {}
    for board in boards:
        neighbours = {other for state in histories[board].states for other in by_facility[state.facility.pk]}
        lookalikes[board] = {
            other for other in neighbours if board not in counted or sites[board] & sites[other]
        }
    return lookalikes


def find_twins(
    rows: Collection[tuple[ListedMeeting, int]],
    stored: Collection[MeetingCount],
    submitters: Mapping[int, int],
) -> dict[str, PossibleTwin]:
    """Return the possible twins, by the name of their question.

    Two rows that share a day are twins if their boards look the same, whatever their counts, since exports
    overlap to catch late forms. So are those of one submitter that have the same dates and number of cases.

    Args:
        rows: The new or corrected rows of the file, each with its rank within its day.
        stored: The stored rows of the same dates that the file does not repeat.
        submitters: The id of the 3C or facility that submits each board, by board id.
    """
    if not (rows and stored):
        return {}
    board_ids = {new.board_id for new, _ in rows}
    stored_ids = {row.board_id for row in stored}
    boards = TumorBoard.objects.filter(pk__in=board_ids | stored_ids).select_related("organisation", "centre")
    lookalikes = _find_lookalike_boards(board_ids, stored_ids, load_histories(boards))
    by_day = defaultdict(list)
    by_count = defaultdict(list)
    for row in stored:
        by_count[submitters[row.board_id], row.on, row.until, row.cases].append(row)
        for day in _iter_days(row.on, row.until):
            by_day[row.board_id, day].append(row)
    twins: dict[str, PossibleTwin] = {}
    for new, rank in rows:
        matches = list(by_count.get((submitters.get(new.board_id, 0), new.day, new.until, new.cases), ()))
        for other in lookalikes[new.board_id]:
            matches += [row for day in _iter_days(new.day, new.until) for row in by_day.get((other, day), ())]
        for row in dict.fromkeys(matches):
            if row.board_id != new.board_id:
                name = f"moved_from_{row.board_id}_to_{new.board_id}"
                twin = twins.setdefault(name, PossibleTwin(new.board_id, row.board_id))
                twin.meetings.append(TwinMeetings(new, rank, row))
    return twins
