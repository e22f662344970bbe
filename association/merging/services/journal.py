"""The merge journal, which performs the writes of a merge and records how to undo them.

It stores the previous values of the changed columns of an updated row, and all the columns of a deleted row.
Other columns are stored only as hashes, which an undo uses to detect later changes.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import asdict
from itertools import groupby
from typing import TYPE_CHECKING

from django.apps import apps
from django.db.models import Model

from association.merging.services.columns import deserialize_values, serialize_row, value_hashes
from association.merging.steps import ServiceResult, ServiceStep

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from association.merging.registry import MergeRelation

CHANGE = "change"
DROP = "drop"
ADD = "add"


class UndoJournal:
    """A recorder that writes rows and appends an undo entry for each one."""

    def __init__(self) -> None:
        self.entries: list[dict] = []
        #: The result of each ServiceStep that an undo takes back through a service, or cannot take back.
        self.services: list[dict] = []
        self._watched: dict[tuple[str, int], tuple[str, ...] | None] = {}
        self._covering: set[tuple[str, int]] = set()

    def change(
        self, rows: Sequence[Model], values: dict[str, object], *, watched: tuple[str, ...] | None = None
    ) -> None:
        """Update columns of rows of one table, in a single statement."""
        if not rows or not values:
            return
        model = type(rows[0])
        for row in rows:
            before = serialize_row(row, values)
            self.entries.append(
                {"action": CHANGE, "model": model._meta.label_lower, "pk": row.pk, "before": before}
            )
            self._watched[model._meta.label_lower, row.pk] = watched
        model._base_manager.filter(pk__in=[row.pk for row in rows]).update(**values)

    def call(self, relation: MergeRelation, step: ServiceStep, user: AbstractUser | None) -> None:
        """Call a service, and record its result or else the columns that it changed in the step's row."""
        rows = type(step.row)._base_manager.filter(pk=step.row.pk)
        before = serialize_row(rows.get())
        result = step.apply(user)
        if isinstance(result, ServiceResult):
            self.services.append({"relation": relation.code, **asdict(result)})
            return
        after = serialize_row(rows.get())
        if changed := {name: value for name, value in before.items() if value != after[name]}:
            label = step.row._meta.label_lower
            self.entries.append({"action": CHANGE, "model": label, "pk": step.row.pk, "before": changed})
            self._watched.setdefault((label, step.row.pk), tuple(changed))

    def drop(self, row: Model, into: Model | None = None, covered_by: Iterable[Model] = ()) -> None:
        """Delete a row. See steps.DropStep for into and covered_by."""
        label = row._meta.label_lower
        self._covering |= {(label, covering_row.pk) for covering_row in covered_by}
        entry = {"action": DROP, "model": label, "pk": row.pk, "before": serialize_row(row)}
        if into:
            entry["into"] = into.pk
        self.entries.append(entry)
        self._watched.pop((label, row.pk), None)
        # If the replacing row is later changed or deleted, an undo would restore data removed on purpose.
        if into:
            self._watched.setdefault((label, into.pk), None)
        type(row)._base_manager.filter(pk=row.pk).delete()

    def add(self, row: Model) -> None:
        row.save(force_insert=True)
        self.entries.append({"action": ADD, "model": row._meta.label_lower, "pk": row.pk})
        self._watched[row._meta.label_lower, row.pk] = None

    def get_row_hashes(self) -> list[list]:
        """Return [model label, pk, {column: hash}] for each watched row, as it is now in the database."""
        hashes = []
        watched = self._watched | dict.fromkeys(self._covering)
        for label, keys in groupby(sorted(watched), lambda row_key: row_key[0]):
            rows = apps.get_model(label)._base_manager.in_bulk([key for _, key in keys])
            hashes += [
                [label, key, value_hashes(row, watched[label, key])] for key, row in sorted(rows.items())
            ]
        return hashes


def revert_entries(entries: list[dict], *, missing: Collection[tuple[str, object]] = frozenset()) -> None:
    """Undo journal entries in reverse order.

    Every intermediate state already existed during the merge, so it satisfies the constraints.

    Args:
        missing: The (model label, pk) of rows deleted since. Foreign keys to them are set to None.

    Raises:
        IntegrityError: A row added since the merge conflicts with a restored one.
    """
    for (action, label, before), group in groupby(reversed(entries), _get_batch_key):
        model = apps.get_model(label)
        keys = [entry["pk"] for entry in group]
        if action == ADD:
            model._base_manager.filter(pk__in=keys).delete()
        elif action == CHANGE:
            values = clear_missing_references(model, deserialize_values(model, dict(before)), missing)
            model._base_manager.filter(pk__in=keys).update(**values)
        else:
            values = clear_missing_references(model, deserialize_values(model, before), missing)
            for key in keys:
                # A raw save restores the row as it was, with its timestamps, and recomputes nothing.
                model(pk=key, **values).save_base(raw=True, force_insert=True)


def _get_batch_key(entry: dict) -> tuple:
    """Return a key that groups entries with the same action, model and previous values."""
    before = entry.get("before", {})
    if entry["action"] == CHANGE and _has_only_scalars(before):
        before = tuple(sorted(before.items()))
    return entry["action"], entry["model"], before


def _has_only_scalars(before: dict) -> bool:
    return not any(isinstance(value, (list, dict)) for value in before.values())


def clear_missing_references(
    model: type[Model], values: dict[str, object], missing: Collection[tuple[str, object]]
) -> dict[str, object]:
    """Return the values with the foreign keys to deleted rows set to None, as the deletion would have."""
    labels = {
        field.attname: field.remote_field.model._meta.label_lower
        for field in model._meta.concrete_fields
        if field.remote_field
    }
    return {
        name: None if name in labels and (labels[name], value) in missing else value
        for name, value in values.items()
    }
