"""Invalidation of the page cache on database writes, and the record of reads.

An execute wrapper is installed on each connection as it opens, so it sees the ORM and raw SQL alike,
including in management commands and workers. Invalidation takes two steps: the written tables lose their
version before the write becomes visible, and get a new one afterwards. A transaction that is rolled back
invalidates nothing.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import TYPE_CHECKING

from django.db import connections
from django.db.utils import InterfaceError, OperationalError

from cms.site.page_cache import dependencies, versions
from cms.site.page_cache.sql_statements import EVERYTHING, get_written_table

if TYPE_CHECKING:
    from django.db.backends.base.base import BaseDatabaseWrapper


def execute_to_the_end(execute: Callable, sql: object, params: object, many: bool, context: dict) -> object:
    """Run a write outside a transaction, and return only once it is committed.

    SQLite commits a statement that has a RETURNING clause, as every `create()` does, when its last row is
    fetched. So the rows are fetched here, and the cursor gives them before those of any later statement.
    """
    result = execute(sql, params, many, context)
    cursor = context["cursor"]
    if context["connection"].vendor == "sqlite" and cursor.description:
        rows = iter(cursor.fetchall())
        driver_cursor = cursor.cursor
        cursor.fetchone = lambda: next(rows, None) or driver_cursor.fetchone()
        cursor.fetchall = lambda: [*rows, *driver_cursor.fetchall()]
    return result


class WriteWatcher:
    """An execute wrapper that watches the statements, commits and rollbacks of one connection."""

    def __init__(self, connection: BaseDatabaseWrapper) -> None:
        self.connection = connection
        self.pending: set[str] = set()
        self._commit = connection.commit
        self._rollback = connection.rollback
        connection.commit = self.commit
        connection.rollback = self.rollback

    def __call__(self, execute, sql, params, many, context):
        dependencies.note_statement(sql)
        table = get_written_table(sql, params)
        if table is None:
            return execute(sql, params, many, context)
        if self.connection.in_atomic_block or not self.connection.autocommit:
            self.pending.add(table)
            return execute(sql, params, many, context)
        return self.run_with_cache_suspended([table], execute_to_the_end, execute, sql, params, many, context)

    def commit(self) -> None:
        if not self.pending:
            return self._commit()
        tables = self.pending
        self.pending = set()
        return self.run_with_cache_suspended(tables, self._commit)

    def rollback(self) -> None:
        self._rollback()
        self.pending = set()

    def run_with_cache_suspended(
        self, tables: Collection[str], operation: Callable, *arguments: object
    ) -> object:
        """Run an operation that commits a write, with the cache of its tables suspended until it ends."""
        marker = versions.begin_write(tables)
        try:
            result = operation(*arguments)
        except OperationalError, InterfaceError:
            # If the connection was lost, nobody knows whether the server committed the write.
            (versions.end_write if self.connection.is_usable() else versions.abandon_write)(marker)
            raise
        except BaseException:
            versions.end_write(marker)
            raise
        versions.end_write(marker)
        return result


def install_write_watcher(connection: BaseDatabaseWrapper, **kwargs) -> None:
    """Install a WriteWatcher on a connection, once: connection_created is also sent on reconnection."""
    watcher = getattr(connection, "page_writes", None)
    if watcher is None:
        connection.page_writes = WriteWatcher(connection)
        # It goes first in the list, because Django's execute_wrapper() pops the last wrapper when it exits.
        connection.execute_wrappers.insert(0, connection.page_writes)
    else:
        watcher.pending = set()  # The uncommitted writes of the lost connection were rolled back.


def get_usable_snapshot() -> versions.Snapshot:
    """Return the current versions, or none if this thread sees data that it has not committed."""
    return {EVERYTHING: None} if has_uncommitted_writes() else versions.get_snapshot()


def has_uncommitted_writes() -> bool:
    """Return whether this thread has uncommitted writes that may change pages, and must skip the cache."""
    return any(
        connection.page_writes.pending
        for connection in connections.all(initialized_only=True)
        if hasattr(connection, "page_writes")
    )
