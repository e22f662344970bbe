"""Counts the rows and the people in the spreadsheets written for a request.

Whatever writes a spreadsheet passes its rows through counted(); the middleware of this folder reads the sum.
"""

from contextvars import ContextVar
from functools import wraps

from cms.logs import EMAIL

#: The tally of the request under way.
current = ContextVar("tally", default=None)


class Tally:
    """People are told apart by their e-mail address."""

    def __init__(self):
        self.rows = self.unread = 0
        self.addresses = set()

    def add(self, cells):
        self.rows += 1
        for cell in cells:
            if isinstance(cell, str) and "@" in cell:
                self.addresses.update(address.lower() for address in _addresses_in(cell))

    def add_unread(self, rows):
        """Rows whose cells are not at hand: each may be somebody."""
        self.rows += rows
        self.unread += rows

    @property
    def people(self):
        return len(self.addresses) + self.unread


def _addresses_in(text):
    """The pattern is slow on a long word: it is given only the end of what stands before each « @ »."""
    parts = (part if len(part) < 400 else f"{part[:255]} {part[-64:]}" for part in text.split("@"))
    return EMAIL.findall("@".join(parts))


def current_tally():
    """The counts of the current request; outside a request, counts nobody reads."""
    return current.get() or Tally()


def count_exported(rows):
    """The same rows, counted as they are written, even after the view has returned."""
    return _each(rows, current_tally())


def _each(rows, tally):
    for row in rows:
        cells = list(row)
        tally.add(cells)
        yield cells


def count_wagtail_exports(mixin):
    """Count the rows of Wagtail's own workbooks too. mixin: its SpreadsheetExportMixin."""
    write = mixin.generate_xlsx_row

    @wraps(write)
    def write_row(self, sheet, row, **kwargs):
        current_tally().add(row.values())
        return write(self, sheet, row, **kwargs)

    mixin.generate_xlsx_row = write_row
