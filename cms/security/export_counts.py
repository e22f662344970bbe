"""Counting of the rows and people in the spreadsheets that a request exports.

Code that writes a spreadsheet passes its rows through `count_exported()`. A middleware in
`cms.backoffice.middleware` then writes the totals to the security log.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextvars import ContextVar

from cms.ops.logs import EMAIL_PATTERN

#: The counter of the current request.
export_counter: ContextVar[ExportCounter | None] = ContextVar("export_counter", default=None)


class ExportCounter:
    """A count of exported rows and of the distinct people in them.

    People are identified by e-mail address, or by name in a row that has none. Somebody who has only a name
    in one table of an archive and an address in another counts twice. The total is never less than the number
    of names, because the same address may appear on every row.
    """

    def __init__(self) -> None:
        self.rows = self.opaque_rows = self.min_people = 0
        self.identities: set[str | tuple[str, ...]] = set()
        self.names: set[tuple[str, ...]] = set()

    def add(self, cells: Sequence, name_indexes: Iterable[int] = ()) -> None:
        """Count a row. `name_indexes` gives the positions of the cells that hold a person's name."""
        self.rows += 1
        texts = (cell for cell in cells if isinstance(cell, str) and "@" in cell)
        emails = {email.lower() for text in texts for email in _find_emails(text)}
        name = [cells[index] for index in name_indexes if index < len(cells)]
        names = {tuple(map(str, name))} if any(name) else set()
        self.identities |= emails or names
        self.names |= names

    def add_opaque_rows(self, count: int) -> None:
        """Count rows whose cells are not available, each as one person."""
        self.rows += count
        self.opaque_rows += count

    @property
    def people(self) -> int:
        return max(len(self.identities), len(self.names), self.min_people) + self.opaque_rows


def _find_emails(text: str) -> list[str]:
    """Return the e-mail addresses in a text. Long runs without "@" are shortened, since the regex is slow."""
    parts = (part if len(part) < 400 else f"{part[:255]} {part[-64:]}" for part in text.split("@"))
    return EMAIL_PATTERN.findall("@".join(parts))


def get_export_counter() -> ExportCounter:
    """Return the counter of the current request, or a throwaway counter outside a request."""
    return export_counter.get() or ExportCounter()


def count_exported(headings: Iterable[str], rows: Iterable[Iterable]) -> Iterator[list]:
    """Wrap rows so that they are counted as they are consumed, even after the view has returned."""
    return _count_rows(rows, get_export_counter(), find_name_columns(headings))


def count_people_in_source(headings: Iterable[str], rows: Iterable[Sequence]) -> None:
    """Count the people in complete rows, for an export that may omit the columns that identify them."""
    source = ExportCounter()
    name_indexes = find_name_columns(headings)
    for row in rows:
        source.add(row, name_indexes)
    get_export_counter().min_people = source.people


def find_name_columns(headings: Iterable[str]) -> list[int]:
    """Return the indexes of the columns that name a person. "Nom" alone may be an organisation's name."""
    labels = [str(heading).casefold().removesuffix(" d’exercice") for heading in headings]
    name_labels = {"personne", "prénom", "nom"} if "prénom" in labels else {"personne"}
    return [index for index, label in enumerate(labels) if label in name_labels]


def _count_rows(rows: Iterable[Iterable], counter: ExportCounter, name_indexes: list[int]) -> Iterator[list]:
    for row in rows:
        cells = list(row)
        counter.add(cells, name_indexes)
        yield cells
