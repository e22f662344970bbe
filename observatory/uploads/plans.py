"""The changes that importing a file would make, shown in the preview and applied by `import_counts`."""

from __future__ import annotations

import hashlib
from collections import Counter, defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta
from itertools import groupby, pairwise

from django.db.models import Max, Min, Q, Sum
from django.db.models.functions import Coalesce
from django.utils.functional import cached_property

from care.models import TumorBoard
from cms.core.errors import BusinessRuleError
from cms.core.french import format_large_count
from observatory.activity import rules
from observatory.models import FortnightTotal, MeetingCount
from observatory.uploads.rules.counts import Counts, build_counts, sum_counts
from observatory.uploads.rules.rows import MAX_ROWS, CountsRow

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
#: A new meeting with the counts of a stored one, at most this far from it, may be the same meeting.
MAX_MOVE = timedelta(days=7)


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
    """

    first_on: date
    last_on: date
    idle_board_ids: frozenset = field(default_factory=frozenset)
    is_removing: bool = False
    is_unusual_confirmed: bool = False
    moves: Mapping[str, bool] = field(default_factory=dict)
    submitters: Mapping[int, int] = field(default_factory=dict)


class ImportPlan:
    """The difference between an uploaded file and the stored counts.

    It raises BusinessRuleError if the file's dates cover more than MAX_COMPARED_MEETINGS stored meetings or
    only a part of a stored total, or if a long total spans two years.
    """

    def __init__(self, rows: list[CountsRow], choices: ImportOptions) -> None:
        self.rows = rows
        self.choices = choices
        self.row_warnings = defaultdict(list)
        #: The last day of each new or stored total by key, which is None for a single meeting.
        self.ends = {}
        self._stored_ends = {}
        #: The (first day, last day) of the totals that the chosen dates cut in two, by board id.
        self._left_out = defaultdict(list)
        #: Maps (board id, day, rank within the day) to Counts.
        self.meetings = self._read()
        self.boards = {board for board, _, _ in self.meetings} | choices.idle_board_ids
        #: Maps the name of a question to (stored meeting, day of the new meeting that looks the same).
        self.moved = self._find_moved()
        self._moved_keys = {(row.board_id, row.on, row.rank): name for name, (row, _) in self.moved.items()}
        #: The days that the import changes: the chosen ones, and those that meetings are moved from.
        self.days = sorted(
            [choices.first_on, choices.last_on, *(key[1] for key in self._moved_keys if self._is_moved(key))]
        )
        self.fortnights = rules.get_overlapping_fortnights(self.days[0], self.days[-1])

    def _find_moved(self) -> dict[str, tuple[MeetingCount, date]]:
        days = self.choices.first_on - MAX_MOVE, self.choices.last_on + MAX_MOVE
        rows = MeetingCount.objects.current().filter(board__in=self.boards, on__range=days, until=None)
        stored = {(row.board_id, row.on, row.rank): row for row in rows[:MAX_COMPARED_MEETINGS]}
        return {
            f"moved_{row.pk}": (row, key[1])
            for old, row in stored.items()
            if row.cases and old not in self.meetings
            for shift in range(-MAX_MOVE.days, MAX_MOVE.days + 1)
            if (key := (row.board_id, row.on + timedelta(shift), 0)) in self.meetings
            and not (key in stored or self.ends[key])
            and self.meetings[key].cases
            and all(a == b or None in (a, b) for a, b in zip(row.counts, self.meetings[key], strict=True))
        }

    def _is_moved(self, key: tuple[int, date, int]) -> bool:
        return self.choices.moves.get(self._moved_keys.get(key, ""), False)

    def _read(self) -> dict[tuple[int, date, int], Counts]:
        choices = self.choices
        meetings = {}
        ranks = Counter()
        for row in self.rows:
            key = (row.board, row.day)
            last_on = row.until or row.day
            if last_on.year > row.day.year and (last_on - row.day).days >= rules.FORTNIGHT_DAYS:
                raise BusinessRuleError(
                    f"Le total de la ligne {row.line} porte sur deux années : séparez-les."
                )
            if not choices.first_on <= row.day <= last_on <= choices.last_on:
                if row.day <= choices.last_on and choices.first_on <= last_on:
                    self._left_out[row.board].append((row.day, last_on))
                warnings = ["hors de la période choisie, non compté"]
            elif ranks[key] >= MAX_DAILY_MEETINGS:
                warnings = [f"plus de {MAX_DAILY_MEETINGS} séances d’une RCP en un jour, non compté"]
            else:
                counts, warnings = build_counts(row.figures, is_meeting=row.until is None)
                if rules.get_fortnight(last_on) != rules.get_fortnight(row.day):
                    warnings.append(STRADDLING_WARNING)
                meetings[*key, ranks[key]] = counts
                self.ends[*key, ranks[key]] = row.until
                ranks[key] += 1
            for warning in warnings:
                self.row_warnings[warning].append(row.line)
        return meetings

    @cached_property
    def departments(self) -> dict[int, str | None]:
        """The department code of each board, for its public holidays."""
        boards = TumorBoard.objects.filter(pk__in=self.boards)
        return dict(boards.values_list("pk", "organisation__department"))

    @cached_property
    def _stored(self) -> dict[tuple[int, date, int], tuple[int, Counts]]:
        """The stored (pk, counts) by (board id, day, rank), for the file's boards and entire fortnights."""
        days = rules.first_day(self.fortnights[0]), rules.last_day(self.fortnights[-1])
        rows = MeetingCount.objects.overlapping(*days).filter(board__in=self.boards)
        rows = rows.values_list("pk", "board", "on", "rank", "until", *Counts._fields)[
            : MAX_COMPARED_MEETINGS + 1
        ]
        if len(rows) > MAX_COMPARED_MEETINGS:
            raise BusinessRuleError(
                "Ces dates couvrent trop de séances déjà enregistrées : importez une année à la fois."
            )
        self._stored_ends = {row[1:4]: row[4] for row in rows}
        return {row[1:4]: (row[0], Counts(*row[5:])) for row in rows}

    @cached_property
    def _covered(self) -> dict[tuple[int, date, int], tuple[int, Counts]]:
        """The stored meetings within the chosen dates."""
        covered = {}
        first = self.choices.first_on
        last = self.choices.last_on
        for key, row in self._stored.items():
            day = key[1]
            end = self._stored_ends[key] or key[1]
            if first <= day and end <= last:
                covered[key] = row
            elif first <= end and day <= last:
                raise BusinessRuleError(
                    f"Un total est déjà enregistré {rules.format_period(day, end)} : importez un fichier qui "
                    "couvre toute cette période, ou annulez d’abord son import."
                )
        return covered

    def _get_days_mask(self, day: date, until: date | None) -> int:
        """Return a bitmask of the days of a meeting or a total. The lowest bit is the first chosen day."""
        first_on = self.choices.first_on
        return (2 << ((until or day) - first_on).days) - (1 << (day - first_on).days)

    @cached_property
    def omitted(self) -> set[tuple[int, date, int]]:
        """The keys of the stored meetings of the chosen dates that share no day with a row of their board.

        Unlike the others, they can be kept without counting a day twice.
        """
        days = defaultdict(int)
        for (board, day, _), until in self.ends.items():
            days[board] |= self._get_days_mask(day, until)
        return {
            key
            for key in self._covered
            if not days[key[0]] & self._get_days_mask(key[1], self._stored_ends[key])
        }

    @cached_property
    def before(self) -> dict[tuple[int, date, int], tuple[int, Counts]]:
        """The stored meetings that the import replaces or deletes."""
        kept = self.omitted & self._moved_keys.keys() if self.choices.is_removing else self.omitted
        return {
            key: row
            for key, row in self._stored.items()
            if self._is_moved(key) or (key in self._covered and key not in kept)
        }

    @cached_property
    def overlapped(self) -> set[tuple[int, date, int]]:
        """The keys of the stored meetings that give way to a row that is not their mere correction."""
        return {
            key
            for key in self._covered.keys() - self.omitted
            if key not in self.ends or self.ends[key] != self._stored_ends[key]
        }

    def list_stored(
        self, keys: set[tuple[int, date, int]]
    ) -> list[tuple[int, date, date | None, int | None]]:
        """Return (board id, day, last day of a total, cases) for these meetings, unless they look moved."""
        return [
            (*key[:2], self._stored_ends[key], self._stored[key][1].cases)
            for key in sorted(keys - self._moved_keys.keys())
        ]

    @cached_property
    def written(self) -> dict[tuple[int, date, int], Counts]:
        """The meetings that are new, or whose counts change."""
        return {
            key: new
            for key, new in self.meetings.items()
            if new != self.before.get(key, (0, None))[1] or self.ends[key] != self._stored_ends[key]
        }

    @cached_property
    def removed(self) -> set[tuple[int, date, int]]:
        """The keys of the stored meetings that the import deletes."""
        return self.before.keys() - self.meetings.keys()

    @cached_property
    def totals_before(self) -> dict[tuple[int, int], tuple[int, int, Counts]]:
        """The stored (pk, bitmask of covered days, counts) by (board id, fortnight)."""
        span = self.fortnights[0], self.fortnights[-1]
        rows = FortnightTotal.objects.current().filter(board__in=self.boards, fortnight__range=span)
        rows = rows.values_list("pk", "board", "fortnight", "days", *Counts._fields)
        return {(board, number): (pk, days, Counts(*counts)) for pk, board, number, days, *counts in rows}

    @cached_property
    def totals(self) -> dict[tuple[int, int], tuple[int, Counts]]:
        """The (bitmask of covered days, counts) by (board id, fortnight) after the import.

        A board that starts partway through a long file gets no zero totals more than MAX_IDLE_FORTNIGHTS
        before its first row, unless those fortnights already had a total. The counts of a fortnight are
        unknown if it shares a total with another.
        """
        untouched = {key: counts for key, (_, counts) in self._stored.items() if key not in self.before}
        grouped = defaultdict(list)
        first_fortnights = {}
        ends = self._stored_ends | self.ends
        for (board, day, rank), counts in (untouched | self.meetings).items():
            numbers = rules.get_overlapping_fortnights(day, ends[board, day, rank] or day)
            for number in numbers:
                grouped[board, number].append(counts if len(numbers) == 1 else Counts())
            first_fortnights[board] = min(numbers[0], first_fortnights.get(board, numbers[0]))
        totals = {}
        for number in self.fortnights:
            chosen = rules.get_days_mask(number, self.choices.first_on, self.choices.last_on)
            for board in self.boards:
                _, days, _ = self.totals_before.get((board, number), (None, 0, None))
                covered = chosen
                for first, last in self._left_out[board]:
                    covered &= ~rules.get_days_mask(number, first, last)
                if days or (covered and number >= first_fortnights.get(board, number) - MAX_IDLE_FORTNIGHTS):
                    totals[board, number] = (days | covered, sum_counts(grouped.get((board, number), ())))
        return totals

    @cached_property
    def changed_totals(self) -> set[tuple[int, int]]:
        return {key for key, new in self.totals.items() if new != self.totals_before.get(key, (0,))[1:]}

    @property
    def has_changes(self) -> bool:
        return bool(self.written or self.removed or self.changed_totals)

    @property
    def fingerprint(self) -> str:
        """A hash that changes whenever the file, the options or the rows to replace change.

        It ignores `is_removing` and `moves`, because the preview lists what they delete.
        """
        options = self.choices.first_on, self.choices.last_on, sorted(self.choices.idle_board_ids), self.ends
        replaced = sorted(row[0] for row in self._covered.values())
        return hashlib.sha256(repr((sorted(self.meetings.items()), options, replaced)).encode()).hexdigest()

    def get_unusual_totals(self) -> list[tuple[int, date, date | None, int, int]]:
        """Return (board id, day, last day of a total, cases, usual cases) for rows far from the usual.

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
        means = {
            board: (held and held_cases / held, cases / ((last - first).days + 7))
            for board, cases, first, last, held, held_cases in history
        }
        return [
            (*key[:2], until, counts.cases, round(usual))
            for key, counts in self.written.items()
            for until in [self.ends[key]]
            for by_meeting, by_day in [means.get(key[0], (0, 0))]
            if counts.cases is not None
            and (
                usual := by_day * ((until - key[1]).days + 1)
                if until
                else (by_meeting or 0) * (counts.meetings or 0)
            )
            and max(counts.cases, usual) > 2 * min(counts.cases, usual) + 10
        ]

    @cached_property
    def twins(self) -> dict[str, tuple[int, MeetingCount]]:
        """The rows that may be under the wrong board, as (board id, stored meeting) by name of question.

        Another board of the same submitter has a stored meeting, which the file does not repeat, with the
        same dates and the same number of cases.
        """
        rows = MeetingCount.objects.overlapping(self.choices.first_on, self.choices.last_on)
        stored = {
            (self.choices.submitters[row.board_id], row.on, row.until, row.cases): row
            for row in rows.filter(board__in=self.choices.submitters, cases__gt=0)[:MAX_COMPARED_MEETINGS]
            if (row.board_id, row.on, row.rank) not in self.meetings
        }
        return {
            f"moved_{row.pk}_to_{key[0]}": (key[0], row)
            for key, counts in self.written.items()
            if (
                row := stored.get(
                    (self.choices.submitters.get(key[0], 0), key[1], self.ends[key], counts.cases)
                )
            )
            and row.board_id != key[0]
        }

    def list_board_totals(self) -> list[tuple[int, int, int]]:
        """Return (board id, meetings held, cases) for each board of the file."""
        return [
            (board, sum(row.meetings or 0 for row in rows), sum(row.cases or 0 for row in rows))
            for board, keys in groupby(sorted(self.meetings), key=lambda key: key[0])
            for rows in [[self.meetings[key] for key in keys]]
        ]

    @property
    def has_open_questions(self) -> bool:
        """Whether the uploader has yet to confirm a count or a board, or to say if a meeting has moved."""
        return bool(
            (self.moved.keys() | self.twins.keys()) - self.choices.moves.keys()
            or (not self.choices.is_unusual_confirmed and self.get_unusual_totals())
        )

    def sum_measure(self, name: str) -> int:
        return sum(getattr(counts, name) or 0 for counts in self.meetings.values())

    def describe_choice(self) -> list[str]:
        """Return French sentences that summarise the file and how it differs from the stored counts."""
        if not self.has_changes:
            return [
                "Aucun changement : ces chiffres sont déjà enregistrés." if self.meetings else NO_ROWS_MESSAGE
            ]
        period = rules.format_period(self.choices.first_on, self.choices.last_on)
        held = (
            f" en {format_large_count(self.sum_measure('meetings'), 'séance', 'séances')}"
            if self.sum_measure("meetings")
            else ""
        )
        sentences = [
            f"{format_large_count(self.sum_measure('cases'), 'dossier', 'dossiers')}{held}, "
            f"pour {len({key[0] for key in self.meetings})} RCP, "
            f"{period}."
        ]
        if self.before:
            corrected = len(self.written.keys() & self.before.keys())
            added = len(self.written) - corrected
            known = sum(counts.cases or 0 for _, counts in self.before.values())
            sentences.append(
                f"Ces chiffres remplacent {format_large_count(known, 'dossier', 'dossiers')} des imports "
                f"précédents : {format_large_count(added, 'ligne nouvelle', 'lignes nouvelles')}, "
                f"{format_large_count(corrected, 'corrigée', 'corrigées')}, "
                f"{format_large_count(len(self.removed), 'retirée', 'retirées')}."
            )
        partial = Counter(
            number
            for (board, number), (days, _) in self.totals.items()
            if not rules.covers_all_working_days(number, days, self.departments[board])
        )
        return sentences + [
            f"Pour {count} RCP sur {len(self.boards)}, la quinzaine {rules.format_fortnight(number)} est "
            "incomplète : elle comptera quand les jours manquants seront transmis."
            for number, count in sorted(partial.items())[-2:]
        ]

    def remarks(self) -> list[str]:
        """Return French warnings about the rows that were skipped or look wrong."""
        remarks = [
            f"Ligne{'s' * (len(lines) > 1)} {', '.join(map(str, lines[:MAX_LISTED_ROWS]))}"
            f"{f' et {len(lines) - MAX_LISTED_ROWS} autres' if len(lines) > MAX_LISTED_ROWS else ''} : "
            f"{warning}."
            for warning, row_numbers in self.row_warnings.items()
            if (lines := sorted(set(row_numbers)))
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
