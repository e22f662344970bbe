"""Parser for a worksheet of counts. A cell that its column does not allow rejects the whole file.

Three layouts are accepted: one row per meeting, one row per board and period, or boards in rows and dates in
columns.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from association.records.names import normalize_for_search
from observatory.activity.rules import get_fortnight
from observatory.uploads.rules import cells, headings
from observatory.uploads.rules.allowed_words import WordAllowList, build_rejection
from observatory.uploads.rules.headings import (
    BOARD,
    DATE,
    HELD,
    IGNORED_COLUMN,
    PLACE,
    QUORUM,
    TOTAL,
    UNTIL,
    ColumnMeasure,
)
from observatory.uploads.rules.rejections import FileRejectedError, RejectionRule, format_cell_position

#: The number of rows, and of filled cells per row, allowed above the table or on a cover worksheet.
MAX_TITLE_ROWS, MAX_TITLE_CELLS = 10, 4
#: A board meets at most this many times a day. This many rows of one case each are taken for a patient list.
MAX_MEETINGS_PER_DAY, MIN_SUSPICIOUS_ROWS = 3, 5
MAX_BOARD_NAMES = 1000
#: The length limit covers a board's name with its place. The row limit is ten years of 100 weekly boards.
MAX_BOARD_NAME_LENGTH, MAX_TABLE_ROWS = 250, 52_000
#: The column limit applies to numeric and yes/no columns, because the preview asks about each of them.
MAX_HEADING_LENGTH, MAX_COUNT_COLUMNS = 150, 30
TOTAL_LABEL_PATTERN = re.compile(r"(?:sous )?tota(?:l|ux)\b|somme de|ensemble\b")
KEY_COLUMNS = (BOARD, PLACE, DATE, UNTIL)
CASE_MEASURES = {
    ColumnMeasure.CASES,
    ColumnMeasure.FIRST,
    ColumnMeasure.NEW,
    ColumnMeasure.RECORDED,
    ColumnMeasure.DISCUSSED,
}


class CountsRow(NamedTuple):
    """A parsed row of counts.

    Attributes:
        number: The row number in the worksheet, starting at 1.
        until: The last day of a period total, or None for a single meeting.
        label: The board's name as the file writes it, followed by its place.
        values: One value per column of the table.
    """

    number: int
    day: date
    until: date | None
    label: str
    values: tuple


@dataclass
class CountsTable:
    """The parsed content of a file.

    Attributes:
        columns: The (heading, column type) of each numeric or yes/no column.
        totals: The number of total rows that were skipped.
    """

    columns: list[tuple[str, str]]
    lines: list[CountsRow] = field(default_factory=list)
    totals: int = 0


def parse_worksheet(rows: Iterable[list[str]], allow_list: WordAllowList, today: date) -> CountsTable | None:
    """Parse the rows of a worksheet. Return None for a cover worksheet with only a few allowed words.

    Raises:
        FileRejectedError: A cell is not allowed, or the layout is not recognised.
    """
    filled = [(number, row) for number, row in enumerate(rows, start=1) if any(row)]
    header_index = next(
        (index for index, (_, row) in enumerate(filled[: MAX_TITLE_ROWS + 1]) if _is_header_row(row)), None
    )
    _check_titles(filled if header_index is None else filled[:header_index], allow_list)
    if header_index is None:
        return None
    number, row = filled[header_index]
    above = filled[header_index - 1][1] if header_index and filled[header_index - 1][0] == number - 1 else []
    # A heading merged across two rows is stored in the upper one.
    names = [name or (above[index] if index < len(above) else "") for index, name in enumerate(row)]
    reader = _RowParser(names, number, allow_list, today)
    for number, row in filled[header_index + 1 :]:
        if row != filled[header_index][1]:  # Printed tables repeat their heading row.
            reader.read(number, row)
    reader.check_totals()
    return reader.table


def _is_header_row(row: list[str]) -> bool:
    named = [cell for cell in row if cell]
    return len(named) > 1 and any(
        headings.detect_column_type(cell) == BOARD for cell in named if len(cell) < 80
    )


def _check_titles(titles: list[tuple[int, list[str]]], allow_list: WordAllowList) -> None:
    for number, row in titles[: MAX_TITLE_ROWS + 1]:
        for column, cell in enumerate(row, start=1):
            allow_list.check(cell, format_cell_position(number, column))
    if len(titles) > MAX_TITLE_ROWS or any(sum(map(bool, row)) > MAX_TITLE_CELLS for _, row in titles):
        raise FileRejectedError(RejectionRule.NO_TABLE)


class _RowParser:
    """A parser that validates the rows below the header and collects them in `table`."""

    def __init__(self, names: list[str], number: int, vocabulary: WordAllowList, today: date) -> None:
        self.vocabulary, self.today = vocabulary, today
        self.column_types = [
            self._parse_heading(name, format_cell_position(number, index))
            for index, name in enumerate(names, start=1)
        ]
        if self.column_types.count(DATE) > 1:  # « Jour » next to « Date » is the day of the week.
            self.column_types = [
                IGNORED_COLUMN if normalize_for_search(name) == "jour" else column_type
                for name, column_type in zip(names, self.column_types, strict=True)
            ]
        self.days = {
            index: column_type
            for index, column_type in enumerate(self.column_types)
            if not isinstance(column_type, str)
        }
        self.count_columns = [
            index
            for index, column_type in enumerate(self.column_types)
            if column_type in (*ColumnMeasure, HELD, QUORUM)
        ]
        if len(self.count_columns) > MAX_COUNT_COLUMNS:
            raise FileRejectedError(
                RejectionRule.UNREADABLE, f"plus de {MAX_COUNT_COLUMNS} colonnes de chiffres"
            )
        if self.days:
            self._check_date_columns()
            self.table = CountsTable([("", ColumnMeasure.CASES.value)])
        else:
            if CASE_MEASURES.isdisjoint(self.column_types):
                raise FileRejectedError(RejectionRule.LINE_PER_FILE)
            if self.column_types.count(DATE) != 1:
                raise FileRejectedError(RejectionRule.NO_TABLE)
            self.table = CountsTable(
                [(names[index], str(self.column_types[index])) for index in self.count_columns]
            )
        self.above: dict[int, str | date | None] = {}
        self.sums: defaultdict[int, float] = defaultdict(int)
        self.stated_totals: list[tuple[float, tuple[int, int]]] = []

    def _parse_heading(self, name: str, where: str) -> str | date:
        """Return a column's type or the date that heads it. "" means no heading: the column must be empty."""
        if not name:
            return ""
        if len(name) > MAX_HEADING_LENGTH:
            raise FileRejectedError(RejectionRule.FREE_TEXT, where)
        with suppress(ValueError):
            return cells.parse_date_cell(name, self.today)
        if meaning := headings.detect_column_type(name):
            return meaning
        raise build_rejection(name, RejectionRule.UNKNOWN_HEADING, where)

    def _check_date_columns(self) -> None:
        if self.count_columns or DATE in self.column_types:
            raise FileRejectedError(RejectionRule.NO_TABLE)
        if len(self.days) > 1 and all(day.day == 1 for day in self.days.values()):
            raise FileRejectedError(RejectionRule.LONG_PERIODS)

    def read(self, number: int, row: list[str]) -> None:
        row = [*row, *[""] * (len(self.column_types) - len(row))]
        column_types = [*self.column_types, *[""] * (len(row) - len(self.column_types))]
        is_total = self._is_total(row)
        values = []
        for index, (meaning, cell) in enumerate(zip(column_types, row, strict=True)):
            try:
                values.append(self._value(meaning, cell, is_total, (number, index)))
            except ValueError:
                rule = RejectionRule.WRONG_VALUE if meaning else RejectionRule.FREE_TEXT
                raise build_rejection(cell, rule, format_cell_position(number, index + 1)) from None
        if is_total:
            self.table.totals += 1
        else:
            self._keep(number, values)

    def _is_total(self, row: list[str]) -> bool:
        """Return whether a row is labelled as a total, or has neither date nor name.

        A row that has its own date and board is never a total.
        """
        named = [
            (kind, cell)
            for kind, cell in zip(self.column_types, row, strict=False)
            if cell and kind in KEY_COLUMNS
        ]
        plain = {
            kind
            for kind, cell in named
            if cell[0] not in "tTsSeE" or not TOTAL_LABEL_PATTERN.match(normalize_for_search(cell))
        }
        return not named or (len(plain) < len({kind for kind, _ in named}) and not {DATE, BOARD} <= plain)

    def _value(
        self, meaning: str | date, cell: str, is_total: bool, place: tuple[int, int]
    ) -> str | date | float | None:
        number, index = place
        if not cell:
            return None
        if meaning in (BOARD, PLACE, IGNORED_COLUMN) or (is_total and meaning in (DATE, UNTIL)):
            named = meaning in (BOARD, PLACE)
            self.vocabulary.check(
                cell,
                format_cell_position(number, index + 1),
                RejectionRule.UNKNOWN_BOARD if named else RejectionRule.FREE_TEXT,
            )
            return cell
        if meaning in (DATE, UNTIL):
            return cells.parse_date_cell(cell, self.today)
        if not meaning:
            raise ValueError
        if is_total or meaning == TOTAL:
            self.stated_totals.append((cells.parse_number_cell(cell, maximum=10**7, whole=False) or 0, place))
            return None
        if meaning in (HELD, QUORUM):
            return cells.parse_yes_no_cell(cell)
        value = cells.parse_number_cell(cell, whole=meaning != ColumnMeasure.MEAN_PHYSICIANS)
        self.sums[index] += value or 0
        return value

    def check_totals(self) -> None:
        """Reject a total that exceeds the sum of all counts, since it must be some other kind of number."""
        maximum = max(cells.MAX_CELL_VALUE, sum(self.sums.values()))
        for value, (number, index) in self.stated_totals:
            if value > maximum:
                raise FileRejectedError(RejectionRule.WRONG_VALUE, format_cell_position(number, index + 1))

    def _keep(self, number: int, values: list) -> None:
        named: dict[str | date, list] = {}
        for index, meaning in enumerate(self.column_types):
            if meaning in KEY_COLUMNS:  # A blank cell repeats the value above it.
                self.above[index] = values[index] or self.above.get(index)
                named.setdefault(meaning, []).append(self.above[index])
        label = " – ".join(filter(None, [*named[BOARD], *named.get(PLACE, ())]))
        if len(label) > MAX_BOARD_NAME_LENGTH:
            raise FileRejectedError(RejectionRule.FREE_TEXT, f"ligne {number}")
        if self.days:
            entries = [
                (day, day, (values[index],)) for index, day in self.days.items() if values[index] is not None
            ]
        elif (
            any(values[index] is not None for index in self.count_columns)
            or values[self.column_types.index(DATE)]
        ):
            entries = [
                (
                    named[DATE][0],
                    named.get(UNTIL, [None])[0],
                    tuple(values[index] for index in self.count_columns),
                )
            ]
        else:
            entries = []
        for day, until, counts in entries:
            if not (day and any(named[BOARD])):
                raise FileRejectedError(RejectionRule.NO_TABLE, f"ligne {number}")
            if until and (until < day or get_fortnight(until) != get_fortnight(day)):
                raise FileRejectedError(RejectionRule.LONG_PERIODS, f"ligne {number}")
            self.table.lines.append(CountsRow(number, day, until, label, counts))


def check_granularity(table: CountsTable) -> None:
    """Check that the rows are meetings, not individual cases (even anonymous) or monthly totals.

    Raises:
        FileRejectedError: They are not, or the table has too many rows or board names.
    """
    if len({line.label for line in table.lines}) > MAX_BOARD_NAMES:
        raise FileRejectedError(RejectionRule.TOO_MANY_NAMES)
    if len(table.lines) > MAX_TABLE_ROWS:
        raise FileRejectedError(RejectionRule.UNREADABLE, "trop de séances : importez une année à la fois")
    days = [line.day for line in table.lines if line.until is None]
    if all(day.day == 1 for day in days) and (len(set(days)) > 1 or len(days) >= MIN_SUSPICIOUS_ROWS):
        raise FileRejectedError(RejectionRule.LONG_PERIODS)
    case_columns = [index for index, (_, meaning) in enumerate(table.columns) if meaning in CASE_MEASURES]
    largest = [max(line.values[index] or 0 for index in case_columns) for line in table.lines]
    rows_per_meeting = Counter((line.day, line.label) for line in table.lines)
    single_case_rows = Counter(
        (line.day, line.label) for line, maximum in zip(table.lines, largest, strict=True) if maximum == 1
    )
    all_ones = max(largest) == 1 and largest.count(1) >= MIN_SUSPICIOUS_ROWS
    if (
        all_ones
        or max(rows_per_meeting.values()) > MAX_MEETINGS_PER_DAY
        or max(single_case_rows.values(), default=0) > 1
    ):
        raise FileRejectedError(RejectionRule.LINE_PER_FILE)
