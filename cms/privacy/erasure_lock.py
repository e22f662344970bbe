"""Keeps an erasure apart from the acts that copy the names of everybody: they would write one back.

Both functions hold until the end of the transaction. SQLite needs nothing: it has one writer at a time.
"""

from django.db import connection

#: Any number that no other advisory lock of the product has.
LOCK = 2_016_679


def begin_erasing():
    """Wait for those acts, and let the queries take their time: they read tables that others may fill."""
    _on_postgresql("SET LOCAL statement_timeout = 0")
    _on_postgresql("SELECT pg_advisory_xact_lock(%s)", [LOCK])


def wait_for_erasures():
    """Call it before reading the names: an erasure under way ends first, and the next one waits."""
    _on_postgresql("SELECT pg_advisory_xact_lock_shared(%s)", [LOCK])


def _on_postgresql(*statement):
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute(*statement)
