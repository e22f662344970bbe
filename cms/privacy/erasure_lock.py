"""A lock that stops an erasure from running at the same time as an action that copies people's names.

Such an action could write an erased name back. The lock is held until the transaction ends. SQLite does not
need it, because it allows only one writer at a time.
"""

from django.db import connection

#: An arbitrary number that no other advisory lock of the project uses.
ADVISORY_LOCK_ID = 2_016_679


def acquire_erasure_lock() -> None:
    """Take the exclusive lock and disable the statement timeout.

    An erasure searches tables that other people can fill, so its queries may be slow.
    """
    _execute_on_postgresql("SET LOCAL statement_timeout = 0")
    _execute_on_postgresql("SELECT pg_advisory_xact_lock(%s)", [ADVISORY_LOCK_ID])


def wait_for_erasures() -> None:
    """Take the shared lock before reading names: a running erasure finishes first, and the next one waits."""
    _execute_on_postgresql("SELECT pg_advisory_xact_lock_shared(%s)", [ADVISORY_LOCK_ID])


def _execute_on_postgresql(sql: str, params: list[int] | None = None) -> None:
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute(sql, params)
