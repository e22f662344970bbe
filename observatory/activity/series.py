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
from observatory.activity.models import ExcludedPeriod
from observatory.activity.rules import FORTNIGHTS_PER_YEAR, FortnightComparison
from observatory.configuration import ObservatorySettings
from observatory.uploads.models import FortnightTotal

if TYPE_CHECKING:
    from association.organisations.models import Organisation


#: The number of fortnights that screens and bulletins list individually.
RECENT_FORTNIGHT_COUNT = 6
REGION_SCOPE_KEY = "region"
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
    """A group of boards, according to the current directory.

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


def build_scopes(boards: Collection[TumorBoard], kinds: Collection[str]) -> dict[str, BoardScope]:
    """Group boards into scopes, by key: the region first, then the scopes of these kinds, sorted by label."""
    parts = defaultdict(set)
    for board in boards:
        parts[f"rcp-{board.pk}", f"{board.title}, {board.organisation}"].add(board.pk)
        if board.centre:
            parts[f"3c-{board.centre_id}", str(board.centre)].add(board.pk)
        if department := board.organisation.department:
            parts[f"departement-{department.code}", department.name].add(board.pk)
        for site in board.sites.all():
            parts[f"localisation-{site.code}", site.label].add(board.pk)
    region = BoardScope(REGION_SCOPE_KEY, "Toutes les RCP suivies", frozenset(board.pk for board in boards))
    return {REGION_SCOPE_KEY: region} | {
        key: BoardScope(key, label, frozenset(parts[key, label]))
        for key, label in sorted(parts, key=lambda part: normalize_for_search(part[1]))
        if key.partition("-")[0] in kinds
    }


def load_boards() -> dict[int, TumorBoard]:
    """Return the boards of the directory by id, with what `build_scopes()` reads."""
    boards = TumorBoard.objects.validated().select_related("organisation__department", "centre")
    return boards.prefetch_related("sites").in_bulk()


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
        self.last, self.settings = last, ObservatorySettings.current()
        self.settled_until = rules.get_last_ended_fortnight(on or today(), self.settings.settling_days + 1)
        self.excluded = {
            number
            for period in ExcludedPeriod.with_lockdown()
            for number in rules.get_overlapping_fortnights(period.first_on, period.last_on)
        }
        self.assessed_fortnights = range(last - FORTNIGHTS_PER_YEAR - RECENT_FORTNIGHT_COUNT, last + 1)
        self._verdicts = {}

    @cached_property
    def boards(self) -> dict[int, TumorBoard]:
        return load_boards()

    @cached_property
    def counts(self) -> dict[int, dict[int, int]]:
        """Counts by fortnight and board id, for the assessed fortnights, their references and the chart."""
        fortnights = {*self.assessed_fortnights, *range(self.last - 3 * FORTNIGHTS_PER_YEAR + 1, self.last)}
        fortnights |= {
            rules.get_reference_fortnight(number, self.excluded) for number in self.assessed_fortnights
        }
        rows = FortnightTotal.objects.delivered().filter(fortnight__in=fortnights).exclude(cases=None)
        counts = defaultdict(dict)
        for fortnight, board, count in rows.values_list("fortnight", "board", "cases"):
            counts[fortnight][board] = count
        return counts

    @cached_property
    def scopes(self) -> dict[str, BoardScope]:
        """Scopes by key: the region first, then those that have counts, sorted by label."""
        return build_scopes(
            [self.boards[key] for key in set().union(*self.counts.values())], ALERT_SCOPE_KINDS
        )

    def get_counts(self, scope: BoardScope, fortnight: int) -> dict[int, int]:
        """Return the count of each board (by id) of a scope that submitted a fortnight."""
        counts = self.counts[fortnight]
        return {board: counts[board] for board in scope.boards if board in counts}

    @cached_property
    def _closing_days(self) -> dict[int, date]:
        """The day on which each closed board (by id), or its organiser, closed."""
        return {
            key: min(days)
            for key, board in self.boards.items()
            if (days := [day for day in (board.closed_on, board.organisation.closed_on) if day])
        }

    @cached_property
    def _departments(self) -> dict[int, str | None]:
        return {key: board.organisation.department_id for key, board in self.boards.items()}

    def compare(self, scope: BoardScope, fortnight: int, reference: int) -> FortnightComparison:
        now, before = self.get_counts(scope, fortnight), self.get_counts(scope, reference)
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
            self._verdicts[scope.key] = assessments[: -RECENT_FORTNIGHT_COUNT - 1 : -1]
        return self._verdicts[scope.key]

    @cached_property
    def _snapshots(self) -> dict[tuple[int, int], list[tuple[int, int]]]:
        """The successive (age in days, count) of each recent or provisional (board id, fortnight)."""
        if self.last <= self.settled_until:
            return {}
        rows = FortnightTotal.objects.filter(
            fortnight__gt=self.settled_until - rules.HISTORY_FORTNIGHTS, is_complete=True
        )
        # Only the last total of each day counts, however many times a file was uploaded again.
        days = rows.exclude(cases=None).values("board", "fortnight", "extract__received_on")
        rows = rows.filter(pk__in=days.annotate(last=Max("pk")).values("last")).order_by("extract_id")
        snapshots = defaultdict(list)
        for board, fortnight, day, count in rows.values_list(
            "board", "fortnight", "extract__received_on", "cases"
        ):
            snapshots[board, fortnight].append(((day - rules.last_day(fortnight)).days, count))
        return snapshots

    def estimate(self, comparison: FortnightComparison) -> int | None:
        """Estimate the final total of the boards present in both fortnights, once late entries are in.

        Returns:
            None if the fortnight is settled or no increase is expected.
        """
        if comparison.fortnight <= self.settled_until:
            return None
        both = self.counts[comparison.reference].keys() & set(comparison.boards)
        settled = {
            key: snapshots for key, snapshots in self._snapshots.items() if key[1] <= self.settled_until
        }
        latest = [
            snapshots[-1]
            for board in both
            if (snapshots := self._snapshots.get((board, comparison.fortnight)))
        ]
        estimate = rules.estimate_final_total(latest, settled)
        return estimate if estimate > comparison.common_total else None

    def count_listed(self, fortnight: int, counted: Collection[int]) -> int:
        """Count the boards of the directory that were running in a fortnight, or submitted it anyway."""
        day = rules.last_day(fortnight)
        return len({key for key, board in self.boards.items() if not board.is_paused(day)} | set(counted))

    def headline(self, comparison: FortnightComparison) -> str:
        """Return the sentence that states the region's total for a fortnight and the boards it covers."""
        if not comparison.boards:
            return "Aucun chiffre n’a été transmis."
        listed = self.count_listed(comparison.fortnight, comparison.boards)
        return rules.describe_total(comparison.total, "dossiers", len(comparison.boards), listed)

    def remarks(self, comparison: FortnightComparison) -> list[str]:
        """Return the remarks shown to staff under the headline. They name the organisations that are late."""
        evolution = self.get_evolution(comparison)
        remarks = [f"Évolution : {evolution}." if evolution else "", rules.describe_working_days(comparison)]
        if late := list_submitter_names(self.boards[key] for key in comparison.missing):
            remarks.append(f"Chiffres non transmis pour {len(comparison.missing)} RCP : {', '.join(late)}.")
        if estimate := self.estimate(comparison):
            remarks.append(
                "L’estimation ajoute les fiches habituellement saisies en retard : "
                f"{rules.format_figure(comparison.common_total)} connus, environ "
                f"{rules.format_figure(estimate)} à terme."
            )
        return [remark for remark in remarks if remark]

    def get_evolution(self, comparison: FortnightComparison) -> rules.PercentChange | None:
        """Return the evolution that staff read, which includes an estimate of late entries."""
        return rules.describe_evolution(comparison, self.estimate(comparison))

    def totals(self, scope: BoardScope) -> dict[int, int]:
        """Return a scope's total for each fortnight of the last three years that has a submission."""
        fortnights = range(self.last - 3 * FORTNIGHTS_PER_YEAR + 1, self.last + 1)
        return {
            fortnight: sum(counts.values())
            for fortnight in fortnights
            if (counts := self.get_counts(scope, fortnight))
        }
