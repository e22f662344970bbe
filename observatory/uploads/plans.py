"""The changes that importing a file would make, shown in the preview and applied by `import_counts`."""

from __future__ import annotations

import hashlib
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta
from itertools import pairwise
from math import sqrt

from django.db.models import Max, Min, Q, Sum
from django.db.models.functions import Coalesce
from django.utils.functional import cached_property

from care.models import BoardSession, TumorBoard
from cms.core.errors import BusinessRuleError
from cms.core.french import format_large_count
from observatory.activity import rules
from observatory.models import FortnightTotal, MeetingCount
from observatory.uploads import regional
from observatory.uploads.rules.counts import Counts, build_counts, sum_counts
from observatory.uploads.rules.regional import (
    MAX_MOVE,
    Cause,
    Difference,
    ListedMeeting,
    Period,
    compare_with_total,
    find_differences,
    is_in_export,
)
from observatory.uploads.rules.rows import MAX_ROWS, CountsRow
from observatory.uploads.twins import PossibleTwin, find_twins

#: The number of row numbers that a warning lists.
MAX_LISTED_ROWS = 5
NO_ROWS_MESSAGE = "Aucune ligne du fichier n’est retenue."
STRADDLING_WARNING = (
    "total à cheval sur plusieurs quinzaines, compté dans l’année mais pas dans le suivi par quinzaine"
)
#: A board is assumed not to have met for up to this many fortnights before its first row.
MAX_IDLE_FORTNIGHTS = 2
#: The first limit counts one board's meetings in a day, under all its names. The second counts the stored
#: meetings that one file may be compared with.
MAX_DAILY_MEETINGS = 10
MAX_COMPARED_MEETINGS = 2 * MAX_ROWS
#: A file's total is unusual beyond this share of the usual one, and beyond this many times its square root,
#: which is how much a count varies by chance.
MAX_USUAL_GAP = 0.2
MAX_CHANCE_DEVIATIONS = 2.5
WEEK = timedelta(weeks=1)

#: A board id, a day, and a rank within the day.
MeetingKey = tuple[int, date, int]
#: A board id and a fortnight.
TotalKey = tuple[int, int]


@dataclass(frozen=True)
class ImportOptions:
    """The uploader's answers about a file.

    Attributes:
        first_on: The first day that the file covers.
        last_on: The last day that it covers.
        idle_board_ids: The ids of the boards that have no row because they did not meet.
        is_removing: Whether to delete the stored meetings of these dates that the file omits.
        is_unusual_confirmed: Whether the uploader has checked the unusual counts.
        moves: The answers to `ImportPlan.moved` and `ImportPlan.twins`, by the name of their question.
        submitters: The id of the 3C or facility that submits each of the uploader's boards, by board id.
        is_regional: Whether the file is the regional export of the DCC, or corrects it.
    """

    first_on: date
    last_on: date
    idle_board_ids: frozenset = field(default_factory=frozenset)
    is_removing: bool = False
    is_unusual_confirmed: bool = False
    moves: Mapping[str, bool] = field(default_factory=dict)
    submitters: Mapping[int, int] = field(default_factory=dict)
    is_regional: bool = False


@dataclass(frozen=True)
class StoredMeeting:
    pk: int
    counts: Counts
    is_regional: bool
    extract_last_on: date


@dataclass(frozen=True)
class OtherCount:
    """A stored meeting from the other source: a 3C if the file is the regional export, and the reverse."""

    key: MeetingKey
    meeting: ListedMeeting
    #: The dates that its own file covered.
    period: Period


@dataclass(frozen=True)
class Total:
    """A board's counts in a fortnight, and the bitmask of the days that they cover."""

    days: int
    counts: Counts


@dataclass(frozen=True)
class StoredTotal:
    pk: int
    total: Total


@dataclass(frozen=True)
class PossibleMove:
    """A stored meeting, and the day of a new meeting that looks the same."""

    stored: MeetingCount
    day: date


@dataclass(frozen=True)
class ComparedMeeting(ListedMeeting):
    usual_cases: float


@dataclass(frozen=True)
class UnusualSum:
    cases: int
    usual_cases: int


@dataclass(frozen=True)
class BoardTotal:
    board_id: int
    meetings: int
    cases: int


def _get_key(row: MeetingCount) -> MeetingKey:
    return row.board_id, row.on, row.rank


def _are_compatible(stored: Counts, new: Counts) -> bool:
    """Return whether two meetings agree on every count that both know."""
    return all(before == after or None in (before, after) for before, after in zip(stored, new, strict=True))


def _format_row_numbers(numbers: list[int]) -> str:
    noun = "Lignes" if len(numbers) > 1 else "Ligne"
    listed = ", ".join(map(str, numbers[:MAX_LISTED_ROWS]))
    if len(numbers) > MAX_LISTED_ROWS:
        listed += f" et {len(numbers) - MAX_LISTED_ROWS} autres"
    return f"{noun} {listed}"


class ImportPlan:
    """The difference between an uploaded file and the stored counts.

    It raises BusinessRuleError if the file's dates cover more than MAX_COMPARED_MEETINGS stored meetings or
    only a part of a stored total, or if a long total spans two years.
    """

    def __init__(self, rows: list[CountsRow], choices: ImportOptions) -> None:
        self.rows = rows
        self.choices = choices
        self.row_warnings: dict[str, list[int]] = defaultdict(list)
        #: The last day of each new or stored total by key, which is None for a single meeting.
        self.ends: dict[MeetingKey, date | None] = {}
        self._stored_ends: dict[MeetingKey, date | None] = {}
        #: The (first day, last day) of the totals that the chosen dates cut in two, by board id.
        self._left_out: dict[int, list[tuple[date, date]]] = defaultdict(list)
        #: The rows of a 3C that are not counted because the regional export has them, by board id.
        self._exported_rows: dict[int, list[ListedMeeting]] = defaultdict(list)
        #: The rows of the export that are not counted because a longer total has them, by board id.
        self._rows_in_totals: dict[int, list[ListedMeeting]] = defaultdict(list)
        self.meetings = self._read()
        #: What the file gives, whatever the answers about moved meetings.
        self._as_read = sorted(self.meetings.items()), dict(self.ends)
        self.boards = {board for board, _, _ in self.meetings} | choices.idle_board_ids
        #: The meetings that may have changed date, by the name of their question.
        self.moved = self._find_moved()
        #: The rows that may be counted under another board already, by the name of their question.
        self.twins = self._find_twins()
        #: The stored rows of other boards that the uploader says are the file's, which replaces them.
        self._replaced_twins = self._settle_twins()
        #: The boards whose counts the import may change.
        self.changed_boards = self.boards | {board for board, _, _ in self._replaced_twins}
        #: The new day of each stored meeting that the uploader says has moved.
        self._confirmed_moves = {
            _get_key(move.stored): move.day for name, move in self.moved.items() if choices.moves.get(name)
        }
        self._moved_keys: dict[MeetingKey, str] = {}
        for name, move in self.moved.items():
            if choices.is_regional or not move.stored.extract.is_regional:
                self._moved_keys[_get_key(move.stored)] = name
            elif choices.moves.get(name):
                self._leave_to_export(move.stored.board_id, move.day)
        moved_from = [day for board, day, rank in self._moved_keys if self._is_moved((board, day, rank))]
        #: The days that the import changes: the chosen ones, and those that meetings are moved from.
        self.days = sorted([choices.first_on, choices.last_on, *moved_from])
        self.fortnights = rules.get_overlapping_fortnights(self.days[0], self.days[-1])

    @cached_property
    def _other_counts(self) -> dict[int, list[OtherCount]]:
        """The stored meetings from the other source, around the chosen dates, by board id."""
        rows = MeetingCount.objects.overlapping(
            self.choices.first_on - MAX_MOVE, self.choices.last_on + MAX_MOVE
        ).filter(
            board__in={row.board for row in self.rows}, extract__is_regional=not self.choices.is_regional
        )
        columns = ("board", "on", "rank", "until", "cases", "extract__first_on", "extract__last_on")
        others = defaultdict(list)
        for board, day, rank, until, cases, first, last in rows.values_list(*columns)[:MAX_COMPARED_MEETINGS]:
            meeting = ListedMeeting(board, day, until, cases)
            others[board].append(OtherCount((board, day, rank), meeting, (first, last)))
        return others

    @cached_property
    def _export_periods(self) -> dict[int, list[Period]]:
        return regional.get_export_periods(self.choices.first_on, self.choices.last_on)

    def _is_within_dates(self, meeting: ListedMeeting) -> bool:
        return self.choices.first_on <= meeting.day and meeting.last_on <= self.choices.last_on

    def _is_already_exported(self, meeting: ListedMeeting) -> bool:
        """Return whether the file is a 3C's, and the regional export is counted instead of this row."""
        others = self._other_counts[meeting.board_id]
        if self.choices.is_regional or not others:
            return False
        exported = (other.meeting for other in others)
        return is_in_export(meeting, exported, self._export_periods[meeting.board_id])

    def _is_in_longer_total(self, meeting: ListedMeeting) -> bool:
        """Return whether a row is part of a total from the other source that exceeds the chosen dates."""
        totals = self._list_longer_totals(meeting.board_id)
        return meeting.overlaps((total.day, total.last_on) for total in totals)

    def _list_longer_totals(self, board: int) -> list[ListedMeeting]:
        others = (other.meeting for other in self._other_counts[board])
        return [total for total in others if total.until and not self._is_within_dates(total)]

    def _leave_to_export(self, board: int, day: date) -> None:
        """Count the export's meeting instead of the one that a 3C says is the same, on another day."""
        if counts := self.meetings.pop((board, day, 0), None):
            del self.ends[board, day, 0]
            self._exported_rows[board].append(ListedMeeting(board, day, None, counts.cases))

    @cached_property
    def _new_meetings(self) -> dict[int, list[ListedMeeting]]:
        """The meetings of the file that are counted, by board id."""
        meetings = defaultdict(list)
        for (board, day, rank), counts in self.meetings.items():
            meetings[board].append(ListedMeeting(board, day, self.ends[board, day, rank], counts.cases))
        return meetings

    @cached_property
    def _superseded(self) -> dict[MeetingKey, OtherCount]:
        """The stored meetings of the 3Cs that the file replaces, if it is the regional export."""
        if not self.choices.is_regional:
            return {}
        periods = [(self.choices.first_on, self.choices.last_on)]
        return {
            other.key: other
            for board, others in self._other_counts.items()
            for other in others
            if self._is_within_dates(other.meeting)
            and is_in_export(other.meeting, self._new_meetings[board], periods)
        }

    @cached_property
    def differences(self) -> list[Difference]:
        """The figures of the regional export and of a 3C that disagree, and cannot both be counted."""
        compare = self._compare_export if self.choices.is_regional else self._compare_own_rows
        differences: list[Difference] = []
        for board, others in sorted(self._other_counts.items()):
            differences += filter(None, compare(board, others))
        return differences + self._replaced_corrections

    def _compare_export(self, board: int, others: list[OtherCount]) -> Iterator[Difference | None]:
        """Compare the file's rows of a board with the stored counts of its 3C."""
        for total in self._list_longer_totals(board):
            yield compare_with_total(total, self._rows_in_totals[board], Cause.TOTAL_KEPT)
        moves = self._confirmed_moves
        replaced = [other for other in others if other.key in self._superseded or other.key in moves]
        periods = {other.period for other in replaced}
        periods |= {(moves[other.key], moves[other.key]) for other in replaced if other.key in moves}
        exported = [
            meeting
            for meeting in self._new_meetings[board]
            if meeting.overlaps(periods) and (board, meeting.day) not in self._exported_days
        ]
        own = [other.meeting for other in replaced]
        yield from find_differences(own, exported, self._list_unkept_periods(board))

    @cached_property
    def _exported_days(self) -> set[tuple[int, date]]:
        """The (board id, day) that an earlier export gave, and that are already compared with the 3C's."""
        return {(board, day) for (board, day, _), stored in self._stored.items() if stored.is_regional}

    def _list_unkept_periods(self, board: int) -> list[Period]:
        """Return the dates on which a 3C's rows gave way to an earlier export, and so are not stored."""
        left_out = [
            (difference.first_on, difference.last_on)
            for difference in self._recorded_differences
            if difference.board_id == board and difference.cause == Cause.TOTAL_LEFT_OUT
        ]
        return self._export_periods[board] + left_out

    @cached_property
    def _recorded_differences(self) -> set[Difference]:
        return set(regional.list_recorded_differences(self.choices.first_on, self.choices.last_on))

    def _compare_own_rows(self, board: int, others: list[OtherCount]) -> Iterator[Difference | None]:
        """Compare a 3C's rows of a board with the stored counts of the regional export."""
        own = []
        long_periods = []
        for row in self._exported_rows[board]:
            if row.exceeds(self._export_periods[board]):
                long_periods.append((row.day, row.last_on))
                yield compare_with_total(row, (other.meeting for other in others), Cause.TOTAL_LEFT_OUT)
            else:
                own.append(row)
        chosen = [(self.choices.first_on, self.choices.last_on)]
        exported = [
            other.meeting
            for other in others
            if other.meeting.overlaps(chosen) or other.key in self._confirmed_moves
        ]
        if own:
            yield from find_differences(own, [row for row in exported if not row.overlaps(long_periods)])

    @cached_property
    def _replaced_corrections(self) -> list[Difference]:
        """The corrections of an earlier export to which the file gives another number of cases."""
        if not self.choices.is_regional:
            return []
        differences = []
        for row in regional.list_corrections(self.choices.first_on, self.choices.last_on):
            counts = self.meetings.get(_get_key(row))
            if counts and row.cases is not None and counts.cases != row.cases:
                days = row.on, row.until or row.on
                differences.append(
                    Difference(row.board_id, *days, counts.cases or 0, row.cases, Cause.CORRECTION_REPLACED)
                )
        return differences

    @cached_property
    def new_differences(self) -> list[Difference]:
        """The differences that no earlier import has reported. A replaced correction is always new."""
        return [
            difference
            for difference in self.differences
            if difference not in self._recorded_differences or difference.cause == Cause.CORRECTION_REPLACED
        ]

    def _find_moved(self) -> dict[str, PossibleMove]:
        """Find the stored meetings that have the counts of a new one, at most MAX_MOVE away.

        A new meeting on the board's usual day only follows the stored one, unless the file omits that one.
        Less than a week apart, a 3C's meeting and the export's may be the same even if their counts differ.
        """
        days = self.choices.first_on - MAX_MOVE, self.choices.last_on + MAX_MOVE
        rows = MeetingCount.objects.current().filter(board__in=self.boards, on__range=days, until=None)
        stored = {_get_key(row): row for row in rows.select_related("extract")[:MAX_COMPARED_MEETINGS]}
        repeated = {(row.board_id, row.day) for rows in self._exported_rows.values() for row in rows}
        moved = {}
        for stored_key, row in stored.items():
            if not row.cases or stored_key in self.meetings or stored_key in self._superseded:
                continue
            if (row.board_id, row.on) in repeated:
                continue
            is_other_source = row.extract.is_regional != self.choices.is_regional
            for shift in range(-MAX_MOVE.days, MAX_MOVE.days + 1):
                day = row.on + timedelta(days=shift)
                key = (row.board_id, day, 0)
                is_new_meeting = key in self.meetings and key not in stored and not self.ends[key]
                if not is_new_meeting or not self.meetings[key].cases:
                    continue
                may_differ = is_other_source and abs(shift) < WEEK.days
                if may_differ or _are_compatible(row.counts, self.meetings[key]):
                    moved[f"moved_{row.pk}"] = PossibleMove(row, day)
        return {name: move for name, move in moved.items() if not self._is_next_meeting(move)}

    def _find_twins(self) -> dict[str, PossibleTwin]:
        rows = MeetingCount.objects.overlapping(self.choices.first_on, self.choices.last_on)
        rows = rows.filter(board__in=self.choices.submitters, cases__gt=0)
        in_file = {(row.board, row.day) for row in self.rows}
        unchanged = set()
        absent_ids = []
        for pk, *key, cases in rows.values_list("pk", "board", "on", "rank", "cases")[:MAX_COMPARED_MEETINGS]:
            board, day, _ = key
            unchanged.add((*key, cases))
            if (board, day) not in in_file and tuple(key) not in self._superseded:
                absent_ids.append(pk)
        new = [
            (ListedMeeting(board, day, self.ends[board, day, rank], counts.cases), rank)
            for (board, day, rank), counts in self.meetings.items()
            if counts.cases and (board, day, rank, counts.cases) not in unchanged
        ]
        absent = MeetingCount.objects.select_related("extract").in_bulk(absent_ids)
        return find_twins(new, absent.values(), self.choices.submitters)

    def _settle_twins(self) -> set[MeetingKey]:
        """Keep one row of each confirmed pair, and return the keys of the stored ones that give way.

        The file's gives way to the regional export if it is a 3C's, and to a total that exceeds its dates.
        """
        confirmed = [twin for name, twin in self.twins.items() if self.choices.moves.get(name)]
        pairs = [pair for twin in confirmed for pair in twin.meetings]
        for pair in pairs:
            stored = pair.stored
            is_exported = stored.extract.is_regional and not self.choices.is_regional
            if is_exported or not self._is_within_dates(
                ListedMeeting(stored.board_id, stored.on, stored.until, 0)
            ):
                self.meetings.pop((pair.new.board_id, pair.new.day, pair.rank), None)
                self.ends.pop((pair.new.board_id, pair.new.day, pair.rank), None)
        kept = [pair for pair in pairs if (pair.new.board_id, pair.new.day, pair.rank) in self.meetings]
        return {_get_key(pair.stored) for pair in kept}

    def _is_next_meeting(self, move: PossibleMove) -> bool:
        is_omitted = self.choices.first_on <= move.stored.on <= self.choices.last_on
        return not is_omitted and (move.stored.board_id, move.day) in self._usual_days

    @cached_property
    def _usual_days(self) -> set[tuple[int, date]]:
        """The (board id, day) that are planned in the directory, or that continue a weekly series."""
        first = self.choices.first_on
        last = self.choices.last_on
        sessions = BoardSession.objects.held().filter(
            board__in=self.boards, starts_at__date__range=(first, last)
        )
        usual = set(sessions.values_list("board", "starts_at__date"))
        meetings = MeetingCount.objects.current().filter(
            board__in=self.boards, on__range=(first - 2 * WEEK, last + 2 * WEEK), until=None
        )
        held = set(meetings.values_list("board", "on"))
        for board, day in held:
            if (board, day + WEEK) in held:
                usual |= {(board, day - WEEK), (board, day + 2 * WEEK)}
        return usual

    def _is_moved(self, key: MeetingKey) -> bool:
        return self.choices.moves.get(self._moved_keys.get(key, ""), False)

    def _read(self) -> dict[MeetingKey, Counts]:
        choices = self.choices
        meetings = {}
        ranks: Counter[tuple[int, date]] = Counter()
        for row in self.rows:
            key = (row.board, row.day)
            last_on = row.until or row.day
            if last_on.year > row.day.year and (last_on - row.day).days >= rules.FORTNIGHT_DAYS:
                raise BusinessRuleError(
                    f"Le total de la ligne {row.line} porte sur deux années : séparez-les."
                )
            checked = build_counts(row.figures, is_meeting=row.until is None)
            listed = ListedMeeting(row.board, row.day, row.until, checked.counts.cases)
            if not choices.first_on <= row.day <= last_on <= choices.last_on:
                if row.day <= choices.last_on and choices.first_on <= last_on:
                    self._left_out[row.board].append((row.day, last_on))
                warnings = ["hors de la période choisie, non compté"]
            elif self._is_already_exported(listed):
                self._exported_rows[row.board].append(listed)
                self._left_out[row.board].append((row.day, last_on))
                warnings = []
            elif self._is_in_longer_total(listed):
                self._rows_in_totals[row.board].append(listed)
                warnings = ["non compté, car un total de son 3C couvre ce jour et dépasse la période choisie"]
            elif ranks[key] >= MAX_DAILY_MEETINGS:
                warnings = [f"plus de {MAX_DAILY_MEETINGS} séances d’une RCP en un jour, non compté"]
            else:
                warnings = list(checked.warnings)
                if rules.get_fortnight(last_on) != rules.get_fortnight(row.day):
                    warnings.append(STRADDLING_WARNING)
                meeting_key = (row.board, row.day, ranks[key])
                meetings[meeting_key] = checked.counts
                self.ends[meeting_key] = row.until
                ranks[key] += 1
            for warning in warnings:
                self.row_warnings[warning].append(row.line)
        return meetings

    @cached_property
    def departments(self) -> dict[int, str | None]:
        """The department code of each board, for its public holidays."""
        boards = TumorBoard.objects.filter(pk__in=self.changed_boards)
        return dict(boards.values_list("pk", "organisation__department"))

    @cached_property
    def _stored(self) -> dict[MeetingKey, StoredMeeting]:
        """The stored meetings of the file's boards, over entire fortnights."""
        days = rules.first_day(self.fortnights[0]), rules.last_day(self.fortnights[-1])
        meetings = MeetingCount.objects.overlapping(*days).filter(board__in=self.changed_boards)
        columns = ("pk", "board", "on", "rank", "until", "extract__is_regional", "extract__last_on")
        rows = meetings.values_list(*columns, *Counts._fields)[: MAX_COMPARED_MEETINGS + 1]
        if len(rows) > MAX_COMPARED_MEETINGS:
            raise BusinessRuleError(
                "Ces dates couvrent trop de séances déjà enregistrées : importez une année à la fois."
            )
        stored = {}
        for pk, board, day, rank, until, is_regional, extract_last_on, *counts in rows:
            stored[board, day, rank] = StoredMeeting(pk, Counts(*counts), is_regional, extract_last_on)
            self._stored_ends[board, day, rank] = until
        return stored

    @cached_property
    def _covered(self) -> dict[MeetingKey, StoredMeeting]:
        """The stored meetings within the chosen dates. A 3C cannot change those of the regional export."""
        covered = {}
        first = self.choices.first_on
        last = self.choices.last_on
        for key, row in self._stored.items():
            board, day, _ = key
            end = self._stored_ends[key] or day
            if board not in self.boards or (row.is_regional and not self.choices.is_regional):
                continue
            if first <= day and end <= last:
                covered[key] = row
            elif first <= end and day <= last and row.is_regional == self.choices.is_regional:
                raise BusinessRuleError(
                    f"Un total est déjà enregistré {rules.format_period(day, end)} : importez un fichier qui "
                    "couvre toute cette période, ou annulez d’abord son import."
                )
        return covered

    def _get_days_mask(self, day: date, until: date | None) -> int:
        """Return a bitmask of the days of a meeting or a total. The lowest bit is the first chosen day."""
        return rules.get_span_mask(day, until or day, origin=self.choices.first_on)

    @cached_property
    def omitted(self) -> set[MeetingKey]:
        """The keys of the stored meetings of the chosen dates that share no day with a row of their board.

        Unlike the others, they can be kept without counting a day twice.
        """
        days: dict[int, int] = defaultdict(int)
        for (board, day, _), until in self.ends.items():
            days[board] |= self._get_days_mask(day, until)
        omitted = set()
        for key in self._covered.keys() - self._superseded.keys():
            board, day, _ = key
            shared_days = days[board] & self._get_days_mask(day, self._stored_ends[key])
            if not shared_days:
                omitted.add(key)
        return omitted

    @cached_property
    def before(self) -> dict[MeetingKey, StoredMeeting]:
        """The stored meetings that the import replaces or deletes."""
        kept = self.omitted & self._moved_keys.keys() if self.choices.is_removing else self.omitted
        return {
            key: row
            for key, row in self._stored.items()
            if self._is_moved(key)
            or key in self._replaced_twins
            or (key in self._covered and key not in kept)
        }

    @cached_property
    def overlapped(self) -> set[MeetingKey]:
        """The keys of the stored meetings that give way to a row that is not their mere correction."""
        return {
            key
            for key in self._covered.keys() - self.omitted - self._superseded.keys()
            if key not in self.ends or self.ends[key] != self._stored_ends[key]
        }

    def list_stored(self, keys: set[MeetingKey]) -> list[ListedMeeting]:
        """Return these stored meetings by board and day, except those that look moved."""
        meetings = []
        for key in sorted(keys - self._moved_keys.keys() - self._replaced_twins):
            board, day, _ = key
            meetings.append(ListedMeeting(board, day, self._stored_ends[key], self._stored[key].counts.cases))
        return meetings

    @cached_property
    def written(self) -> dict[MeetingKey, Counts]:
        """The meetings that are new, or whose counts or source change."""
        written = {}
        for key, counts in self.meetings.items():
            stored = self.before.get(key)
            if (
                stored is None
                or key in self._superseded
                or counts != stored.counts
                or self.ends[key] != self._stored_ends[key]
            ):
                written[key] = counts
        return written

    @cached_property
    def removed(self) -> set[MeetingKey]:
        """The keys of the stored meetings that the import deletes."""
        return self.before.keys() - self.meetings.keys()

    @cached_property
    def totals_before(self) -> dict[TotalKey, StoredTotal]:
        span = self.fortnights[0], self.fortnights[-1]
        rows = FortnightTotal.objects.current().filter(board__in=self.changed_boards, fortnight__range=span)
        values = rows.values_list("pk", "board", "fortnight", "days", *Counts._fields)
        return {
            (board, number): StoredTotal(pk, Total(days, Counts(*counts)))
            for pk, board, number, days, *counts in values
        }

    @cached_property
    def totals(self) -> dict[TotalKey, Total]:
        """The totals after the import.

        A board that starts partway through a long file gets no zero totals more than MAX_IDLE_FORTNIGHTS
        before its first row, unless those fortnights already had a total. The counts of a fortnight are
        unknown if it shares a total with another.
        """
        untouched = {key: stored.counts for key, stored in self._stored.items() if key not in self.before}
        grouped = defaultdict(list)
        first_fortnights: dict[int, int] = {}
        ends = self._stored_ends | self.ends
        for (board, day, rank), counts in (untouched | self.meetings).items():
            numbers = rules.get_overlapping_fortnights(day, ends[board, day, rank] or day)
            for number in numbers:
                grouped[board, number].append(counts if len(numbers) == 1 else Counts())
            first_fortnights[board] = min(numbers[0], first_fortnights.get(board, numbers[0]))
        totals = {}
        for number in self.fortnights:
            chosen = rules.get_days_mask(number, self.choices.first_on, self.choices.last_on)
            for board in self.changed_boards:
                stored = self.totals_before.get((board, number))
                days = stored.total.days if stored else 0
                covered = chosen if board in self.boards else 0
                for first, last in self._left_out[board]:
                    covered &= ~rules.get_days_mask(number, first, last)
                has_started = number >= first_fortnights.get(board, number) - MAX_IDLE_FORTNIGHTS
                if days or (covered and has_started):
                    totals[board, number] = Total(
                        days | covered, sum_counts(grouped.get((board, number), ()))
                    )
        return totals

    @cached_property
    def changed_totals(self) -> set[TotalKey]:
        before = self.totals_before
        return {key for key, total in self.totals.items() if key not in before or total != before[key].total}

    @property
    def has_changes(self) -> bool:
        return bool(self.written or self.removed or self.changed_totals or self.new_differences)

    @property
    def fingerprint(self) -> str:
        """A hash that changes whenever the file, the options or the rows to replace change.

        It ignores `is_removing` and `moves`, because the preview lists what they delete.
        """
        options = self.choices.first_on, self.choices.last_on, sorted(self.choices.idle_board_ids)
        replaced = sorted(stored.pk for stored in self._covered.values())
        twins = sorted(pair.stored.pk for twin in self.twins.values() for pair in twin.meetings)
        state = (self._as_read, options, replaced, twins, self.choices.is_regional)
        return hashlib.sha256(repr(state).encode()).hexdigest()

    @cached_property
    def _compared(self) -> list[ComparedMeeting]:
        """The new or corrected rows whose board has a usual number of cases.

        The usual is the board's mean since a year before: by meeting, or by day for a total.
        """
        rows = MeetingCount.objects.overlapping(
            self.choices.first_on - timedelta(days=366), self.choices.last_on
        )
        history = (
            rows.filter(board__in=self.boards, cases__gt=0)
            .values_list("board")
            .annotate(
                Sum("cases"),
                Min("on"),
                last=Max(Coalesce("until", "on")),
                held=Sum("meetings"),
                held_cases=Sum("cases", filter=Q(meetings__isnull=False)),
            )
        )
        cases_per_meeting = {}
        cases_per_day = {}
        for board, cases, first, last, held, held_cases in history:
            cases_per_meeting[board] = held_cases / held if held else 0
            cases_per_day[board] = cases / ((last - first).days + 7)
        compared = []
        for (board, day, rank), counts in self.written.items():
            if counts.cases is None or board not in cases_per_day:
                continue
            until = self.ends[board, day, rank]
            if until:
                usual = cases_per_day[board] * ((until - day).days + 1)
            else:
                usual = cases_per_meeting[board] * (counts.meetings or 0)
            if usual:
                compared.append(ComparedMeeting(board, day, until, counts.cases, usual))
        return compared

    def get_unusual_totals(self) -> list[ComparedMeeting]:
        """Return the rows that are far from the usual, even for a single meeting."""
        unusual = []
        for row in self._compared:
            low, high = sorted([row.cases or 0, row.usual_cases])
            if high > 2 * low + 10:
                unusual.append(row)
        return unusual

    def get_unusual_sum(self) -> UnusualSum | None:
        """Return the sum of the rows if it is far from the usual, as when a whole file is misread."""
        if len(self.get_unusual_totals()) == len(self._compared):
            return None  # Each row is already asked about.
        cases = sum(row.cases or 0 for row in self._compared)
        usual = sum(row.usual_cases for row in self._compared)
        limit = max(MAX_USUAL_GAP * usual, MAX_CHANCE_DEVIATIONS * sqrt(usual))
        return UnusualSum(cases, round(usual)) if abs(cases - usual) > limit else None

    def list_board_totals(self) -> list[BoardTotal]:
        """Return the meetings held and the cases of each board of the file."""
        meetings: Counter[int] = Counter()
        cases: Counter[int] = Counter()
        for (board, _, _), counts in self.meetings.items():
            meetings[board] += counts.meetings or 0
            cases[board] += counts.cases or 0
        return [BoardTotal(board, meetings[board], cases[board]) for board in sorted(meetings)]

    @property
    def has_open_questions(self) -> bool:
        """Whether the uploader has yet to confirm a count or a board, or to say if a meeting has moved."""
        questions = self.moved.keys() | self.twins.keys()
        if questions - self.choices.moves.keys():
            return True
        return not self.choices.is_unusual_confirmed and bool(
            self.get_unusual_totals() or self.get_unusual_sum()
        )

    def sum_measure(self, name: str) -> int:
        return sum(getattr(counts, name) or 0 for counts in self.meetings.values())

    def describe_choice(self) -> list[str]:
        """Return French sentences that summarise the file and how it differs from the stored counts."""
        exported = self._describe_exported_rows()
        if exported and not self.meetings:
            return exported
        if not self.has_changes:
            return [
                "Aucun changement : ces chiffres sont déjà enregistrés." if self.meetings else NO_ROWS_MESSAGE
            ]
        period = rules.format_period(self.choices.first_on, self.choices.last_on)
        activity = format_large_count(self.sum_measure("cases"), "dossier", "dossiers")
        if held := self.sum_measure("meetings"):
            activity += f" en {format_large_count(held, 'séance', 'séances')}"
        boards = {board for board, _, _ in self.meetings}
        sentences = [f"{activity}, pour {len(boards)} RCP, {period}.", *exported]
        if self.before:
            corrected = len(self.written.keys() & self.before.keys())
            added = len(self.written) - corrected
            known = sum(stored.counts.cases or 0 for stored in self.before.values())
            sentences.append(
                f"Ces chiffres remplacent {format_large_count(known, 'dossier', 'dossiers')} des imports "
                f"précédents : {format_large_count(added, 'ligne nouvelle', 'lignes nouvelles')}, "
                f"{format_large_count(corrected, 'corrigée', 'corrigées')}, "
                f"{format_large_count(len(self.removed), 'retirée', 'retirées')}."
            )
        if later_on := self._get_later_export_end():
            sentences.append(
                "Attention : ce fichier modifie des chiffres d’un export qui allait plus loin, jusqu’au "
                f"{later_on:%d/%m/%Y}. S’il est plus ancien que cet export, ne l’enregistrez pas."
            )
        partial = Counter(
            number
            for (board, number), total in self.totals.items()
            if board in self.boards
            and not rules.covers_all_working_days(number, total.days, self.departments[board])
        )
        return sentences + [
            f"Pour {count} RCP sur {len(self.boards)}, la quinzaine {rules.format_fortnight(number)} est "
            "incomplète : elle comptera quand les jours manquants seront transmis."
            for number, count in sorted(partial.items())[-2:]
        ]

    def _get_later_export_end(self) -> date | None:
        """Return the last day of an export that ends after the file, if the file changes its counts."""
        ends = [
            stored.extract_last_on
            for key, stored in self.before.items()
            if stored.is_regional and key in self.written and stored.extract_last_on > self.choices.last_on
        ]
        return max(ends, default=None)

    def _describe_exported_rows(self) -> list[str]:
        count = sum(1 for rows in self._exported_rows.values() if rows)
        if not count:
            return []
        return [
            f"L’export régional du DCC donne déjà les chiffres de ces dates pour {count} RCP : ils sont "
            "conservés, et les vôtres ne s’y ajoutent pas."
        ]

    def remarks(self) -> list[str]:
        """Return French warnings about the rows that were skipped or look wrong."""
        remarks = [
            f"{_format_row_numbers(sorted(set(row_numbers)))} : {warning}."
            for warning, row_numbers in self.row_warnings.items()
        ]
        if days := [row.until or row.day for row in self.rows]:
            gaps = [(a, b) for a, b in pairwise(sorted(set(days))) if b - a > timedelta(weeks=6)]
            remarks += [
                f"Aucune ligne entre le {a:%d/%m/%Y} et le {b:%d/%m/%Y} : vérifiez les dates."
                for a, b in gaps[:2]
            ]
            first = min(row.day for row in self.rows)
            empty = max((first - self.choices.first_on).days, (self.choices.last_on - max(days)).days)
            if empty > rules.FORTNIGHT_DAYS:
                remarks.append(
                    f"La période choisie dépasse celle du fichier de {empty} jours, comptés sans séance."
                )
        return remarks
