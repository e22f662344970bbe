"""Time series of tumour board counts, and their assessment for the region or a part of it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Max, Prefetch
from django.utils.functional import cached_property

from association.records.names import normalize_for_search
from care.models import TumorBoard
from cms.core.dated import today
from observatory.activity import rules
from observatory.activity.centres import CentreHistory, get_centre_on, load_centre_histories
from observatory.activity.models import ExcludedPeriod
from observatory.activity.rules import FORTNIGHTS_PER_YEAR, FortnightComparison
from observatory.configuration import ObservatorySettings
from observatory.uploads.directory import get_monitored_boards
from observatory.uploads.models import FortnightTotal

if TYPE_CHECKING:
    from association.organisations.models import Organisation


#: The number of fortnights that screens and bulletins list individually.
RECENT_FORTNIGHT_COUNT = 6
REGION_SCOPE_KEY = "region"
OTHER_CENTRES_SCOPE_KEY = "3c-autres"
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


def build_scopes(
    boards: Collection[TumorBoard],
    kinds: Collection[str],
    histories: Mapping[int, CentreHistory],
    days: Collection[date],
) -> dict[str, BoardScope]:
    """Group boards into scopes, by key: the region first, then the scopes of these kinds, sorted by label.

    A 3C has the boards that belonged to it on all these `days`. The keys do not depend on the days.
    """
    others = OTHER_CENTRES_SCOPE_KEY, "Sans 3C, ou ayant changé de 3C"
    names = {
        centre: (f"3c-{centre.pk}", str(centre))
        for board in boards
        for _, centre in histories[board.pk]
        if centre
    }
    parts: dict[tuple[str, str], set] = defaultdict(set, {name: set() for name in (*names.values(), others)})
    for board in boards:
        parts[f"rcp-{board.pk}", f"{board.title}, {board.organisation}"].add(board.pk)
        centre, *other_centres = {get_centre_on(histories[board.pk], day) for day in days}
        centre_part = names[centre] if centre and not other_centres else others
        parts[centre_part].add(board.pk)
        if department := board.organisation.department:
            parts[f"departement-{department.code}", department.name].add(board.pk)
        for site in board.site_list:
            parts[f"localisation-{site.code}", site.label].add(board.pk)
    region = BoardScope(REGION_SCOPE_KEY, "Toutes les RCP suivies", frozenset(board.pk for board in boards))
    scopes = {REGION_SCOPE_KEY: region}
    for key, label in sorted(parts, key=lambda part: normalize_for_search(part[1])):
        scope = BoardScope(key, label, frozenset(parts[key, label]))
        if scope.kind in kinds:
            scopes[key] = scope
    return scopes


def load_boards() -> dict[int, TumorBoard]:
    """Return the monitored boards by id, with what `build_scopes()` reads."""
    # Many boards share a facility or a 3C, which a join would load again for each.
    return (
        get_monitored_boards()
        .prefetch_related("organisation__department", "centre", Prefetch("sites", to_attr="site_list"))
        .in_bulk()
    )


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
    def boards(self) -> dict[int, TumorBoard]:
        return load_boards()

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
        """Scopes by key, with the 3Cs as they were in the last fortnight: the region, then by label."""
        boards = [self.boards[key] for key in set().union(*self.counts.values())]
        scopes = build_scopes(
            boards, ALERT_SCOPE_KINDS, load_centre_histories(boards), [rules.last_day(self.last)]
        )
        return {key: scope for key, scope in scopes.items() if key != OTHER_CENTRES_SCOPE_KEY}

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
        return len({key for key, board in self.boards.items() if not board.is_paused(day)} | set(counted))
