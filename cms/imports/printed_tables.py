"""Detection of the non-data rows of a table laid out for print: titles, totals and further headings."""

import re
from collections.abc import Collection, Iterable

from cms.imports.columns import normalise_label

TOTAL_LABEL_PATTERN = re.compile(r"(?:sous[ -]?)?tota(?:l|ux)\b", re.IGNORECASE)
#: A number followed by a noun, such as « 62 adhérents ».
COUNT_WITH_NOUN_PATTERN = re.compile(r"\d[\d\s.,]*[^\W\d]+\.?")
WORD_PATTERN = re.compile(r"[^\W\d_]{3}")
#: Only this many characters of a cell are compared with column names.
MAX_COLUMN_NAME_LENGTH = 200


def is_title_or_total(cells: list[str]) -> bool:
    """Return whether a row is a total or a title rather than a record.

    A title has words in its first cell and nothing else, in a table of more than two columns.
    """
    non_empty = list(filter(None, cells))
    if non_empty and TOTAL_LABEL_PATTERN.match(non_empty[0]):
        return all(
            COUNT_WITH_NOUN_PATTERN.fullmatch(cell) or not WORD_PATTERN.search(cell) for cell in non_empty[1:]
        )
    return (
        len(cells) > 2
        and non_empty == cells[:1]
        and "@" not in non_empty[0]
        and bool(WORD_PATTERN.search(non_empty[0]))
    )


def is_heading_row(cells: list[str], names: Collection[str]) -> bool:
    """Return whether a row contains several normalised column names, one in its first two non-empty cells."""
    non_empty = [cell[:MAX_COLUMN_NAME_LENGTH] for cell in cells if cell]
    if not any(normalise_label(cell) in names for cell in non_empty[:2]):
        return False
    recognised = [cell for cell in non_empty if normalise_label(cell) in names]
    return len(recognised) > 1


def get_first_table_lines(
    lines: Iterable[tuple[int, list[str]]], headings: list[str], names: Collection[str], notes: list[str]
) -> list[tuple[int, list[str]]]:
    """Return the (line number, cells) pairs that precede any second table, without repeated headings.

    Args:
        notes: Receives a French sentence if a second table is found.
    """
    table_lines = []
    for number, cells in lines:
        if cells[: len(headings)] == headings:  # The headings are repeated at the top of a page.
            continue
        if is_heading_row(cells, names):
            notes.append(
                f"Un autre tableau commence à la ligne {number} : il n’est pas lu, importez-le séparément."
            )
            break
        table_lines.append((number, cells))
    return table_lines
