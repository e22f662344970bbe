"""Time series of tumour board counts, and their assessment for the region or a part of it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Max
from django.utils.functional import cached_property

from association.records.names import normalize_for_search
from care.models import TumorBoard
from cms.core.dated import today
from observatory.activity import rules
from observatory.activity.history import BoardGroup, BoardHistory, load_monitored_histories
from observatory.activity.models import ExcludedPeriod
from observatory.activity.rules import FORTNIGHTS_PER_YEAR, FortnightComparison
from observatory.configuration import ObservatorySettings
from observatory.uploads.models import FortnightTotal

if TYPE_CHECKING:
    from association.organisations.models import Organisation


#: The number of fortnights that screens and bulletins list individually.
RECENT_FORTNIGHT_COUNT = 6
REGION_SCOPE_KEY = "region"
#: By kind of scope, where a board goes if it has no group, or not the same throughout.
OTHER_GROUPS = {
    "departement": BoardGroup("departement-autres", "Sans département, ou en ayant changé"),
    "3c": BoardGroup("3c-autres", "Sans 3C, ou ayant changé de 3C"),
    "localisation": BoardGroup("localisation-autres", "Sans localisation, ou en ayant changé"),
}
SCOPE_KINDS = {
    "departement": "Par département",
    "3c": "Par 3C",
    "localisation": "Par localisation",
    "rcp": "Par RCP",
}
#: The kinds of scope that raise alerts. Departments would duplicate their 3Cs, and testing each board would
#: raise false alerts every fortnight.
ALERT_SCOPE_KINDS = ("3c", "localisation")


@dataclass(frozen=True)
class BoardScope:
    """A group of boards.

    Attributes:
        key: "region", "3c-12", "localisation-thorax", "departement-33", "rcp-7"…
        boards: The ids of its boards.
    """

    key: str
    label: str
    boards: frozenset

    @property
    def kind(self) -> str:
        return self.key.partition("-")[0]

    @property
    def is_others(self) -> bool:
        return (self.key, self.label) in OTHER_GROUPS.values()


def build_scopes(
    histories: Collection[BoardHistory], kinds: Collection[str], days: Collection[date]
) -> dict[str, BoardScope]:
    """Group boards into scopes, by key: the region first, then the scopes of these kinds, sorted by label.

    A scope has the boards that belonged to it on all these `days`. The keys do not depend on the days.
    """
    parts: dict[BoardGroup, set[int]] = {OTHER_GROUPS[kind]: set() for kind in OTHER_GROUPS.keys() & kinds}
    for history in histories:
        states = {history.on(day) for day in days}
        for kind in kinds:
            for state in history.states:
                if kind in state.groups:
                    parts.setdefault(state.groups[kind], set())
            group, *later_groups = {state.groups.get(kind) for state in states}
            parts[group if group and not later_groups else OTHER_GROUPS[kind]].add(history.board.pk)
    boards = frozenset(history.board.pk for history in histories)
    scopes = {REGION_SCOPE_KEY: BoardScope(REGION_SCOPE_KEY, "Toutes les RCP suivies", boards)}
    for group in sorted(parts, key=lambda group: normalize_for_search(group.label)):
        scopes[group.key] = BoardScope(group.key, group.label, frozenset(parts[group]))
    return scopes


def get_latest_submitted_fortnight(until: int) -> int | None:
    """Return the latest fortnight, up to `until`, that a board has submitted in full, or None."""
    delivered = FortnightTotal.objects.delivered().filter(fortnight__lte=until)
    return delivered.aggregate(last=Max("fortnight"))["last"]


def get_submitter(board: TumorBoard) -> Organisation:
    """Return the organisation that submits a board's counts: its 3C, or else its organiser."""
    return board.centre or board.organisation


def list_submitter_names(boards: Iterable[TumorBoard]) -> list[str]:
    return sorted({str(get_submitter(board)) for board in boards})


class FortnightlySeries:
    """The fortnightly counts of cases, up to the fortnight `last`.

    The number of queries does not depend on the number of boards or of years stored.
    """

    def __init__(self, last: int, on: date | None = None) -> None:
        self.last = last
        self.settings = ObservatorySettings.current()
        self.settled_until = rules.get_last_ended_fortnight(on or today(), self.settings.settling_days + 1)
        self.excluded = {
            number
            for period in ExcludedPeriod.with_lockdown()
            for number in rules.get_overlapping_fortnights(period.first_on, period.last_on)
        }
        self.assessed_fortnights = range(last - FORTNIGHTS_PER_YEAR - RECENT_FORTNIGHT_COUNT, last + 1)
        self._verdicts: dict[str, list[rules.FortnightAssessment]] = {}

    @cached_property
    def histories(self) -> dict[int, BoardHistory]:
        return load_monitored_histories()

    @cached_property
    def boards(self) -> dict[int, TumorBoard]:
        return {key: history.board for key, history in self.histories.items()}

    @cached_property
    def counts(self) -> dict[int, dict[int, int]]:
        """Counts by fortnight and board id, for the assessed fortnights and those they are compared with."""
        recent = self.assessed_fortnights[-RECENT_FORTNIGHT_COUNT:]
        fortnights = set(self.assessed_fortnights)
        fortnights |= {number - 2 * FORTNIGHTS_PER_YEAR for number in recent}
        fortnights |= {
            rules.get_reference_fortnight(number, self.excluded) for number in self.assessed_fortnights
        }
        rows = FortnightTotal.objects.delivered().filter(fortnight__in=fortnights).exclude(cases=None)
        counts: dict[int, dict[int, int]] = defaultdict(dict)
        for fortnight, board, count in rows.values_list("fortnight", "board", "cases"):
            counts[fortnight][board] = count
        return counts

    @cached_property
    def scopes(self) -> dict[str, BoardScope]:
        """Scopes by key, as they were in the last fortnight: the region, then by label."""
        histories = [self.histories[key] for key in set().union(*self.counts.values())]
        scopes = build_scopes(histories, ALERT_SCOPE_KINDS, [rules.last_day(self.last)])
        return {key: scope for key, scope in scopes.items() if not scope.is_others}

    def get_counts(self, scope: BoardScope, fortnight: int) -> dict[int, int]:
        """Return the count of each board (by id) of a scope that submitted a fortnight."""
        counts = self.counts[fortnight]
        return {board: counts[board] for board in scope.boards if board in counts}

    @cached_property
    def _closing_days(self) -> dict[int, date]:
        """The day on which each closed board (by id), or its organiser, closed."""
        closing_days = {}
        for board in self.boards.values():
            days = [day for day in (board.closed_on, board.organisation.closed_on) if day]
            if days:
                closing_days[board.pk] = min(days)
        return closing_days

    @cached_property
    def _departments(self) -> dict[int, str | None]:
        return {key: board.organisation.department_id for key, board in self.boards.items()}

    def compare(self, scope: BoardScope, fortnight: int, reference: int) -> FortnightComparison:
        now = self.get_counts(scope, fortnight)
        before = self.get_counts(scope, reference)
        closed = {board for board, day in self._closing_days.items() if day <= rules.last_day(fortnight)}
        return rules.compare_fortnights(fortnight, reference, now, before, closed, self._departments)

    def get_assessments(self, scope: BoardScope) -> list[rules.FortnightAssessment]:
        """Return the assessments of a scope's recent fortnights, latest first."""
        if scope.key not in self._verdicts:
            thresholds = rules.AlertThresholds(
                self.settings.watch_percent / 100, self.settings.alert_percent / 100
            )
            comparisons = [
                self.compare(scope, fortnight, rules.get_reference_fortnight(fortnight, self.excluded))
                for fortnight in self.assessed_fortnights
            ]
            assessments = rules.assess_fortnights(comparisons, self.settled_until, self.excluded, thresholds)
            recent = assessments[-RECENT_FORTNIGHT_COUNT:]
            self._verdicts[scope.key] = list(reversed(recent))
        return self._verdicts[scope.key]

    def count_listed(self, fortnight: int, counted: Collection[int]) -> int:
        """Count the monitored boards that were running in a fortnight, or submitted it anyway."""
        day = rules.last_day(fortnight)
        running = {key for key, history in self.histories.items() if not history.is_paused(day)}
        return len(running | set(counted))
