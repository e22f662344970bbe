"""The only form in which activity figures reach the server: board ids, dates and small numbers."""

import json
from collections.abc import Container, Iterable, Mapping
from datetime import date
from typing import NamedTuple

#: No board used a shared cancer record before this year, so an earlier date could be a birth date.
FIRST_YEAR = 2006
#: The limits for each week of a row and for a whole row. A larger number could be an identifier.
MAX_COUNT = 500
MAX_TOTAL = 9999
#: The row limit is ten years of 100 weekly boards. The line limit is that of a worksheet.
MAX_ROWS = 52_000
MAX_LINE_NUMBER = 1_048_576
MAX_BY_MEASURE = {"held": 1, "quorum": 1} | dict.fromkeys(
    (
        "cases", "first_presentations", "new_patients", "recorded", "discussed", "physicians",
        "mean_physicians", "meetings",
    ),
    MAX_COUNT,
)  # fmt: skip


class CountsRow(NamedTuple):
    """The figures of one meeting, or of one board over a period.

    Attributes:
        figures: The known values, keyed as MAX_BY_MEASURE.
        until: The last day of a period total, or None for a single meeting.
        line: The row number in the user's file, which warnings quote.
    """

    board: int
    day: date
    figures: Mapping[str, float | None]
    until: date | None = None
    line: int = 1


def dump_rows(rows: Iterable[CountsRow]) -> str:
    """Serialise rows as the browser does."""
    items = [
        {"line": row.line, "board": row.board, "day": row.day, "until": row.until, **row.figures}
        for row in rows
    ]
    return json.dumps(items, default=str, separators=(",", ":"))


def load_rows(text: str, board_ids: Container[int]) -> list[CountsRow] | None:
    """Parse the JSON that the browser sends. Return None if it holds anything but the expected values."""
    try:
        rows = [_load_row(board_ids, **item) for item in json.loads(text)]
    except ValueError, TypeError, KeyError, RecursionError:
        return None
    return rows or None


def _load_row(
    board_ids: Container[int], /, line: int, board: int, day: str, until: str | None, **figures: float | None
) -> CountsRow:
    first_on = date.fromisoformat(day)
    last_on = date.fromisoformat(day if until is None else until)
    weeks = (last_on - first_on).days // 7 + 1
    if type(line) is not int or not 0 < line <= MAX_LINE_NUMBER:
        raise ValueError("Invalid line number.")
    if type(board) is not int or board not in board_ids:
        raise ValueError("Unknown board.")
    if min(first_on, last_on).year < FIRST_YEAR:
        raise ValueError("Date too early.")
    for name, value in figures.items():
        number = 0 if value is None else value
        if not 0 <= number <= _get_limit(name, weeks):
            raise ValueError("Number out of range.")
    return CountsRow(board, first_on, figures, last_on if until else None, line)


def _get_limit(measure: str, weeks: int) -> int:
    limit = MAX_BY_MEASURE[measure]
    is_yes_or_no = limit == 1
    return limit if is_yes_or_no else min(limit * weeks, MAX_TOTAL)
