"""Signal handlers that update the search index after a transaction commits.

An indexing failure is logged and does not undo the change. The nightly job repairs the index.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from threading import local
from typing import TYPE_CHECKING

from django.db import DEFAULT_DB_ALIAS, connection, transaction
from django.db.models import Model
from django.db.models.signals import post_delete, post_save

from cms.site.search import indexing

if TYPE_CHECKING:
    from cms.site.search.registry import Source


#: The updates waiting for this thread's commit. `sources` maps a source to primary keys, or to None for all.
_pending = local()


def connect_signals(source: Source) -> None:
    """Connect the save and delete signals of a source's model and of the models that it depends on."""
    if not source.fixed_ids:
        _connect_model(source, source.model, lambda row: [row.pk])
    for model, ids in source.dependencies:
        _connect_model(source, model, ids)
    if source.page_type:
        _connect_model(source, source.page_type, lambda row: None)


def _connect_model(
    source: Source, model: type[Model], get_ids: Callable[[Model], Iterable[int] | None]
) -> None:
    def changed(sender, instance, using, raw=False, **kwargs):
        # Only the default database is indexed. Writes to a copy of it are ignored.
        if not raw and using == DEFAULT_DB_ALIAS:
            refresh_on_commit(source, get_ids(instance))

    for signal in (post_save, post_delete):
        uid = f"search {source.name} {model._meta.label}"
        signal.connect(changed, sender=model, weak=False, dispatch_uid=uid)


def refresh_on_commit(source: Source, ids: Iterable[int] | None) -> None:
    """Reindex these primary keys (all of them if ids is None) when the transaction commits."""
    if not (connection.in_atomic_block or connection.get_autocommit()):
        # With manual transaction management, on_commit() is unavailable. Write now, in the caller's
        # transaction.
        _refresh_waiting({source: None if ids is None else set(ids)})
        return
    # This is a new transaction or a new thread: discard whatever a rolled-back transaction left.
    if not connection.run_on_commit or not hasattr(_pending, "sources"):
        _pending.sources = {}
    waiting = _pending.sources
    pending_ids = waiting.get(source, ())
    waiting[source] = None if ids is None or pending_ids is None else {*pending_ids, *ids}

    def refresh_waiting():
        _refresh_waiting(waiting)

    transaction.on_commit(refresh_waiting, robust=True)


def _refresh_waiting(waiting: dict[Source, set[int] | None]) -> None:
    """Run and clear the pending updates. The first on_commit callback does them all for the others."""
    while waiting:
        source, ids = waiting.popitem()
        if ids is None:
            indexing.refresh_all(source)
        else:
            indexing.refresh_entries(source, ids)
