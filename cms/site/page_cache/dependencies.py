"""The record of the tables that a page or a value reads while it is computed."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from cms.site.page_cache.sql_statements import EVERYTHING, UNTRACKED, get_read_tables
from cms.site.page_cache.versions import Snapshot


class Dependencies:
    """The tables that a result was read from, and the versions that they had before it was computed."""

    def __init__(self, snapshot: Snapshot, tables: Iterable[str]) -> None:
        self.snapshot = snapshot
        self.tables = {EVERYTHING, *tables}

    def is_current(self, snapshot: Snapshot) -> bool:
        """Return whether none of the tables has been written since, or was being written then or now."""
        if UNTRACKED in self.tables:
            return False
        for table in self.tables:
            version = snapshot.get(table, "")
            if version is None or version != self.snapshot.get(table, ""):
                return False
        return True


_current: ContextVar[Dependencies | None] = ContextVar("page_cache_dependencies", default=None)
#: The versions as they were when the current request began, and so before it read anything.
request_snapshot: ContextVar[Snapshot | None] = ContextVar("page_cache_request_snapshot", default=None)


@contextmanager
def record(snapshot: Snapshot, tables: Iterable[str] = ()) -> Iterator[Dependencies]:
    """Note the tables that the block reads. They count for the enclosing block too."""
    dependencies = Dependencies(snapshot, tables)
    token = _current.set(dependencies)
    try:
        yield dependencies
    finally:
        _current.reset(token)
        note_tables(dependencies.tables)
        # A cached result keeps only the versions that concern it.
        dependencies.snapshot = {table: snapshot.get(table, "") for table in dependencies.tables}


def note_tables(tables: Iterable[str]) -> None:
    """Add tables to the dependencies being recorded, if any."""
    if dependencies := _current.get():
        dependencies.tables.update(tables)


def note_statement(sql: object) -> None:
    """Add the tables of an SQL statement to the dependencies being recorded, if any."""
    if _current.get():
        note_tables(get_read_tables(sql) if isinstance(sql, str) else [UNTRACKED])
