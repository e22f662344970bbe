"""Completeness of each 3C's counts, which is the feedback that circular 2007/357 requires."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import datetime, time

from django.db.models import Count, Min, Model, QuerySet
from django.utils.timezone import make_aware

from care.models import BoardSession, TumorBoard
from cms.core.french import format_percent
from observatory.activity import rules
from observatory.activity.history import load_histories
from observatory.activity.series import RECENT_FORTNIGHT_COUNT
from observatory.models import FortnightTotal, ObservatorySettings

DETAIL_COUNT_LABELS = {
    "first_presentations": "premières présentations",
    "physicians": "médecins",
    "quorums": "quorum",
}
COLUMN_HEADINGS = [
    "Quinzaines transmises",
    "Dont à temps",
    "Séances tenues sur prévues",
    "Quorum atteint",
    "Chiffres facultatifs non transmis",
]


def format_share(part: int, whole: int) -> str:
    """Format a share as « 92,2 % (107/116) », or as a dash if `whole` is 0."""
    return f"{format_percent(part, whole)} ({part}/{whole})" if whole else "–"


@dataclass
class SubmissionQuality:
    """Completeness statistics of a group of boards over the recent fortnights.

    Attributes:
        expected: The number of fortnight totals expected.
        on_time: The number of them submitted by the deadline.
        planned: The number of meetings scheduled in the directory.
        held: The number of meetings reported for the fortnights that had some scheduled.
        totals: The FortnightTotal rows that were submitted.
    """

    expected: int = 0
    on_time: int = 0
    planned: int = 0
    held: int = 0
    totals: list = field(default_factory=list)

    def cells(self) -> list[str]:
        """Return one table cell per item of COLUMN_HEADINGS."""
        with_meetings = [total for total in self.totals if total.meetings]
        with_quorum = [total for total in with_meetings if total.quorums is not None]
        blank = []
        for name, label in DETAIL_COUNT_LABELS.items():
            lacking = [total for total in with_meetings if getattr(total, name) is None]
            if 2 * len(lacking) > len(with_meetings):
                blank.append(label)
        return [
            format_share(len(self.totals), self.expected),
            format_share(self.on_time, len(self.totals)),
            format_share(self.held, self.planned),
            format_share(
                sum(total.quorums for total in with_quorum), sum(total.meetings for total in with_quorum)
            ),
            ", ".join(blank) or "aucun",
        ]


def get_submission_quality(
    boards: QuerySet[TumorBoard], last: int, *, by_board: bool = False
) -> dict[Model, SubmissionQuality]:
    """Compute the statistics of the recent fortnights up to `last`, by board or by 3C of the time.

    A board without a 3C goes to its facility. It counts from the first fortnight that it submitted.
    """
    fortnights = range(last - RECENT_FORTNIGHT_COUNT + 1, last + 1)
    seen = FortnightTotal.objects.filter(board__in=boards, is_complete=True)
    since = dict(seen.values_list("board").annotate(Min("fortnight")))
    recent = seen.filter(fortnight__in=fortnights)
    totals = {(seen_total.board_id, seen_total.fortnight): seen_total for seen_total in recent.current()}
    first_receipts = recent.values_list("board", "fortnight").annotate(Min("extract__received_on"))
    arrived = {(board, number): received_on for board, number, received_on in first_receipts}
    # On SQLite, a filter on `starts_at__date` would call Python for every session of every year.
    start = make_aware(datetime.combine(rules.first_day(fortnights[0]), time.min))
    end = make_aware(datetime.combine(rules.first_day(last + 1), time.min))
    planned: dict[tuple[int, int], int] = defaultdict(int)
    sessions = BoardSession.objects.held().filter(board__in=boards, starts_at__gte=start, starts_at__lt=end)
    for board, day, count in (
        sessions.values_list("board", "starts_at__date").annotate(Count("pk")).order_by()
    ):
        planned[board, rules.get_fortnight(day)] += count
    deadline_days = ObservatorySettings.current().delivery_days
    by_group: dict[Model, SubmissionQuality] = defaultdict(SubmissionQuality)
    boards = boards.select_related("organisation", "centre")
    histories = load_histories(boards)
    for board in boards:
        for number in fortnights:
            key = (board.pk, number)
            day = rules.last_day(number)
            has_started = board.pk in since and since[board.pk] <= number
            if not has_started or (key not in totals and histories[board.pk].is_paused(day)):
                continue
            state = histories[board.pk].on(day)
            submitter = state.centre or state.facility
            quality = by_group[board if by_board else submitter]
            quality.expected += 1
            if total := totals.get(key):
                quality.totals.append(total)
                if (arrived[key] - day).days <= deadline_days:
                    quality.on_time += 1
                if planned[key] and total.meetings is not None:
                    quality.planned += planned[key]
                    quality.held += total.meetings
    return dict(sorted(by_group.items(), key=lambda pair: str(pair[0])))
