"""Lookups between merged records and the records that replaced them.

`association.merging` registers the implementations, so that lower-level apps do not have to import it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

from django.db.models import Model, QuerySet

_resolvers = []


def register(
    *,
    current_key: Callable[[type[Model], int | str], int | None],
    former_keys: Callable[[Model], Iterable[int]],
) -> None:
    """Register the implementations of `get_successor_pk()` and `get_merged_pks()`."""
    _resolvers.append((current_key, former_keys))


def get_successor_pk(model: type[Model], pk: int | str) -> int | None:
    """Return the primary key of the record that replaced a merged one, or None."""
    return next(
        (successor_pk for find, _ in _resolvers if (successor_pk := find(model, pk)) is not None), None
    )


def get_record_or_successor[Record: Model](queryset: QuerySet[Record], pk: int) -> Record | None:
    """Return the row of a queryset that has this primary key, or the row it was merged into, or None."""
    if record := queryset.filter(pk=pk).first():
        return record
    successor_pk = get_successor_pk(queryset.model, pk)
    return queryset.filter(pk=successor_pk).first() if successor_pk else None


def get_merged_pks(record: Model) -> list[int]:
    """Return the primary keys of the records that were merged into this one."""
    return [pk for _, find in _resolvers for pk in find(record)]
