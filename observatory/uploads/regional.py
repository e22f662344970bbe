"""The regional export of the DCC: when it is due, which boards it covers, and where a 3C disagrees."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from datetime import date, timedelta
from itertools import chain

from django.db.models import Count, Max, Q, QuerySet

from care.models import TumorBoard
from cms.core.dated import today
from observatory.activity import rules
from observatory.models import Extract, FortnightTotal, MeetingCount
from observatory.uploads.directory import get_monitored_boards
from observatory.uploads.rules.regional import Cause, Difference, Period

DIFFERENCE_HEADINGS = ["RCP", "Dates", "Export régional", "Décompte du 3C", "Remarque"]
REMARKS: dict[str, str] = {
    Cause.TOTAL_LEFT_OUT: (
        "Le total du 3C dépasse les dates de l’export et n’est pas compté : les autres jours restent à "
        "exporter du DCC, ou à transmettre séance par séance."
    ),
    Cause.TOTAL_KEPT: (
        "Le total du 3C dépasse les dates de l’export et reste compté à sa place, jusqu’à un export qui "
        "couvre toutes ces dates."
    ),
    Cause.CORRECTION_REPLACED: "Cet export remplace le nombre corrigé après un premier écart.",
}
#: A board is left to the regional export if one of this many earlier fortnights came from it.
EXPORT_MEMORY_FORTNIGHTS = 2
#: An export that stops on the last Friday of a fortnight covers it.
WEEKEND = timedelta(days=2)


def get_awaited_board_ids(fortnight: int) -> set[int]:
    """Return the boards of the recent regional exports, as long as none of these covers a fortnight."""
    since = rules.first_day(fortnight - EXPORT_MEMORY_FORTNIGHTS)
    exports = Extract.objects.regional().filter(last_on__gte=since)
    rows = list(exports.values_list("boards", "last_on"))
    if any(last_on >= rules.last_day(fortnight) - WEEKEND for _, last_on in rows):
        return set()
    return {board for board, _ in rows}


def get_export_periods(first_on: date, last_on: date) -> dict[int, list[Period]]:
    """Return the dates of the regional exports that overlap a period, by board id."""
    exports = Extract.objects.regional().overlapping(first_on, last_on)
    periods = defaultdict(list)
    for board, first, last in exports.values_list("boards", "first_on", "last_on"):
        periods[board].append((first, last))
    return periods


def get_due_export_period() -> Period | None:
    """Return the dates to export from the DCC, or None if the last ended fortnight needs no export.

    They start a fortnight earlier, for the forms that were filled in late, or where the last export stopped.
    """
    fortnight = rules.get_last_ended_fortnight(today())
    first_on = rules.first_day(fortnight - 1)
    last_on = rules.last_day(fortnight)
    exports = Extract.objects.regional()
    if exported_until := exports.aggregate(last=Max("last_on"))["last"]:
        if exported_until >= last_on - WEEKEND:
            return None
        first_on = min(first_on, exported_until + timedelta(days=1))
    delivered = FortnightTotal.objects.delivered().filter(fortnight=fortnight).values("board")
    boards = get_monitored_boards().running()
    in_dcc = boards.filter(Q(uses_dcc=True) | Q(pk__in=exports.values("boards")))
    return (first_on, last_on) if in_dcc.exclude(pk__in=delivered).exists() else None


def list_recorded_differences(first_on: date, last_on: date) -> list[Difference]:
    """Return the differences that the imports of a period have found, the latest import first."""
    extracts = Extract.objects.with_differences().overlapping(first_on, last_on)
    return [difference for extract in extracts for difference in extract.get_differences()]


def drop_settled(differences: Iterable[Difference]) -> list[Difference]:
    """Leave out the differences on which the regional exports now give the number of the 3C."""
    differences = list(differences)
    if not differences:
        return []
    first_on = min(difference.first_on for difference in differences)
    last_on = max(difference.last_on for difference in differences)
    rows = MeetingCount.objects.overlapping(first_on, last_on).filter(
        board__in={difference.board_id for difference in differences}, extract__is_regional=True
    )
    exported = defaultdict(list)
    for row in rows:
        exported[row.board_id].append(row)
    return [item for item in differences if not _is_settled(item, exported[item.board_id])]


def _is_settled(difference: Difference, exported: list[MeetingCount]) -> bool:
    cases = [
        row.cases
        for row in exported
        if row.on <= difference.last_on and (row.until or row.on) >= difference.first_on
    ]
    return None not in cases and sum(filter(None, cases)) == difference.own_cases


def get_extracts_to_examine() -> QuerySet[Extract]:
    """Return the extracts with a difference that staff have not closed, and that no export has settled."""
    extracts = Extract.objects.with_differences().filter(differences_closed_on=None)
    recorded = {extract.pk: extract.get_differences() for extract in extracts}
    remaining = set(drop_settled(chain.from_iterable(recorded.values())))
    return extracts.filter(pk__in=[pk for pk, items in recorded.items() if remaining.intersection(items)])


def list_corrections(first_on: date, last_on: date) -> list[MeetingCount]:
    """Return the regional counts of a period that were entered after a difference about them.

    A correction gives the 3C's number, or is imported for its board alone: any other count is that of a
    routine export. Those of an export that itself replaced a correction are not corrections.
    """
    disputed = defaultdict(list)
    restored = set()
    for extract in Extract.objects.with_differences().overlapping(first_on, last_on):
        for difference in extract.get_differences():
            if difference.cause == Cause.CORRECTION_REPLACED:
                restored.add((extract.pk, difference.board_id, difference.first_on))
            else:
                disputed[difference.board_id].append((extract.pk, difference))
    rows = MeetingCount.objects.overlapping(first_on, last_on).filter(
        board__in=disputed, extract__is_regional=True
    )
    corrections = []
    for row in rows.annotate(board_count=Count("extract__boards")):
        earlier = (difference for pk, difference in disputed[row.board_id] if pk < row.extract_id)
        claimed = [item.own_cases for item in earlier if item.first_on <= row.on <= item.last_on]
        is_correction = row.cases in claimed or (bool(claimed) and row.board_count == 1)
        if is_correction and (row.extract_id, row.board_id, row.on) not in restored:
            corrections.append(row)
    return corrections


def build_difference_rows(differences: Iterable[Difference]) -> list[list]:
    """Return a table row for each difference, with one cell per item of DIFFERENCE_HEADINGS.

    A board may have been deleted since its extract was withdrawn.
    """
    differences = list(differences)
    board_ids = [difference.board_id for difference in differences]
    boards = TumorBoard.objects.select_related("organisation").in_bulk(board_ids)
    return [
        [
            str(boards[difference.board_id]),
            _format_days(difference.first_on, difference.last_on),
            difference.regional_cases,
            difference.own_cases,
            REMARKS.get(difference.cause, ""),
        ]
        for difference in differences
        if difference.board_id in boards
    ]


def _format_days(first_on: date, last_on: date) -> str:
    if first_on == last_on:
        return f"{first_on:%d/%m/%Y}"
    return f"du {first_on:%d/%m/%Y} au {last_on:%d/%m/%Y}"
