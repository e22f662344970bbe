"""A loop of many short transactions that lets other processes write in between."""

import time
from collections.abc import Iterable, Iterator

from django.db import connection

PAUSE_SECONDS = 0.005


def pace[Item](items: Iterable[Item]) -> Iterator[Item]:
    """Yield each item, and pause after it on SQLite unless a transaction is still open.

    SQLite has no queue of writers: one that waits tries again about ten times a second, and would never find
    the lock free between transactions that follow each other at once.
    """
    for item in items:
        yield item
        if connection.vendor == "sqlite" and not connection.in_atomic_block:
            time.sleep(PAUSE_SECONDS)
