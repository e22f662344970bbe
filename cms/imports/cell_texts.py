"""Conversion of spreadsheet cells to normalised text."""

import datetime
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import lru_cache
from typing import cast

from cms.core.cleaners import normalize_text

#: Placeholders that people type to mean an empty cell.
EMPTY_CELL_MARKERS = frozenset(
    {"-", "--", "–", "—", "/", "?", "n/a", "n.c.", "nc", "néant", "neant", "aucun", "aucune"}
)
#: Marks that mean "same as the cell above".
DITTO_MARKS = frozenset({"idem", "Idem", "IDEM", "idem.", "id.", '"', "''", "〃"})
#: The error values of spreadsheet formulas, in French and in English.
FAILED_FORMULA_PATTERN = re.compile(r"#(?:N/A|DIV/0!|[A-ZÉ]+[!?])")
#: Signs that UTF-8 was decoded as Windows-1252 (« SÃ©bastien ») or Mac Roman. Each group is named after its
#: codec.
MOJIBAKE_PATTERN = re.compile("(?P<cp1252>[ÂÃÅ]|â€)|(?P<mac_roman>[¬√≈]|‚Ä)")
#: Characters that were lost or cannot be repaired. The user must check the cell.
GARBLED_CHARACTERS_PATTERN = re.compile("\ufffd|[ÂÃ][\u0080-\u00bf]")


def cell_to_text(value: object) -> str:
    """Convert the value of a cell to the text that a person would have typed.

    Whole numbers have no decimal point. Dates are dd/mm/yyyy, followed by the time unless it is midnight.
    Formula errors and placeholders such as a dash become "".
    """
    if isinstance(value, str):
        return _normalise_text(value)
    if isinstance(value, bool):
        return "oui" if value else "non"
    if isinstance(value, float):
        return str(int(value)) if value.is_integer() and abs(value) < 1e15 else repr(value)
    if isinstance(value, datetime.date):
        text = f"{value.day:02}/{value.month:02}/{value.year:04}"
        if isinstance(value, datetime.datetime) and (value.hour or value.minute):
            return f"{text} {value:%H:%M}"
        return text
    return str(value)


@lru_cache(maxsize=1024)  # Most cells of a table repeat the value of another cell.
def _normalise_text(typed: str) -> str:
    text = normalize_text(_fix_mojibake(typed))
    if text.startswith("#") and FAILED_FORMULA_PATTERN.fullmatch(text):
        return ""
    return "" if text.lower() in EMPTY_CELL_MARKERS else text


def expand_ditto_marks(rows: Iterable[list]) -> Iterator[list]:
    """Yield the rows, with each « idem » replaced by the cell of the previous non-empty row."""
    above: list = []
    for row in rows:
        if not DITTO_MARKS.isdisjoint(row):
            row = [above[n] if cell in DITTO_MARKS and n < len(above) else cell for n, cell in enumerate(row)]
        if any(row):
            above = row
        yield row


def _fix_mojibake(text: str) -> str:
    """Repair UTF-8 text that was decoded with the wrong encoding. Return any other text unchanged."""
    if not text.isascii() and (sign := MOJIBAKE_PATTERN.search(text)):
        with suppress(UnicodeError):
            return text.encode(cast(str, sign.lastgroup)).decode("utf-8")
    return text
