"""The journal of an outcome: what a service did to some watched rows, and how to put them back.

An entry has the "model" and the "pk" of a row, and its columns "before" and "after". A changed row gives only
the columns that changed. An added row has no "before", and a deleted row no "after". Parents come first.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from django.apps import apps
from django.db import IntegrityError, transaction
from django.db.models import ForeignKey, Max, Model, QuerySet
from django.utils.text import capfirst

from association.merging.services.columns import deserialize_values, get_columns, serialize_row
from association.merging.services.merging import get_reverse_relations
from cms.core import merged_records
from cms.core.errors import BusinessRuleError

type Entry = dict[str, Any]
type Explainer = Callable[[Any], str | None]

ADVICE = "Annulez d’abord ce qui a été fait depuis, ou corrigez sa fiche."


@contextmanager
def watch_rows(querysets: Sequence[QuerySet]) -> Iterator[list[Entry]]:
    """Yield the journal of the block, which is filled in once it has ended."""
    entries: list[Entry] = []
    before = [_read(rows) for rows in querysets]
    last_pks = [rows.model._base_manager.aggregate(pk=Max("pk", default=0))["pk"] for rows in querysets]
    yield entries
    found: dict[tuple[str, int], Entry] = {}
    for rows, old_rows, last_pk in zip(querysets, before, last_pks, strict=True):
        label = rows.model._meta.label_lower
        new_rows = _read(rows.model._base_manager.filter(pk__in=old_rows)) | _read(
            rows.filter(pk__gt=last_pk)
        )
        for pk in old_rows | new_rows:
            if difference := _compare(old_rows.get(pk), new_rows.get(pk)):
                found[label, pk] = {"model": label, "pk": pk, **difference}
    entries += found.values()


def _read(rows: QuerySet) -> dict[int, dict[str, object]]:
    names = [column.name for column in get_columns(rows.model) if not getattr(column, "auto_now", False)]
    return {row.pk: serialize_row(row, names) for row in rows.all()}


def _compare(before: dict | None, after: dict | None) -> Entry:
    if before is None:
        return {"after": after}
    if after is None:
        return {"before": before}
    names = [name for name in before if before[name] != after[name]]
    if not names:
        return {}
    return {"before": {name: before[name] for name in names}, "after": {name: after[name] for name in names}}


def restore_rows(
    entries: Sequence[Entry], unwatched: Collection[str] = (), explain: Explainer | None = None
) -> list[Model]:
    """Put the rows of a journal back as they were, and return those that exist again or were changed back.

    Args:
        explain: Given a row that the database refuses, it returns what has taken its place, in French.

    Raises:
        BusinessRuleError: A row has changed since, or another now depends on it or takes its place.
    """
    added = [entry for entry in entries if "before" not in entry]
    changed = [entry for entry in entries if "before" in entry and "after" in entry]
    deleted = [entry for entry in entries if "after" not in entry]
    # Added rows go first, to free their place, except those to which a changed row now points.
    needed = [entry for entry in added if any(_points_to(other, entry) for other in changed)]
    with transaction.atomic():
        for entry in reversed(added):
            if entry not in needed:
                _delete_added_row(entry, entries, unwatched)
        restored = [_change_back(entry, unwatched, explain) for entry in changed]
        for entry in reversed(needed):
            _delete_added_row(entry, entries, unwatched)
        return restored + [_insert_again(entry, explain) for entry in deleted]


@contextmanager
def _refuse_conflict(row: Model, explain: Explainer | None = None) -> Iterator[None]:
    try:
        with transaction.atomic():
            yield
    except IntegrityError:
        reason = explain(row) if explain else None
        raise BusinessRuleError(reason or f"Un élément ajouté depuis occupe sa place. {ADVICE}") from None


def _points_to(entry: Entry, target: Entry) -> bool:
    return any(
        isinstance(column, ForeignKey)
        and column.related_model._meta.label_lower == target["model"]
        and str(entry["after"][column.attname]) == str(target["pk"])
        for column in get_columns(apps.get_model(entry["model"]), entry["after"])
    )


def _delete_added_row(entry: Entry, entries: Sequence[Entry], unwatched: Collection[str]) -> None:
    row = _lock_row(entry)
    if row is None:
        return
    _check_unchanged(row, entry, unwatched)
    for relation in get_reverse_relations(type(row)):
        model = relation.field.model
        own_pks = [other["pk"] for other in entries if other["model"] == model._meta.label_lower]
        if model._base_manager.filter(**{relation.field.name: row.pk}).exclude(pk__in=own_pks).exists():
            raise BusinessRuleError(
                f"{_name(type(row))} a servi depuis ({model._meta.verbose_name}). {ADVICE}"
            )
    with _refuse_conflict(row):
        row.delete()


def _change_back(entry: Entry, unwatched: Collection[str], explain: Explainer | None) -> Model:
    model = apps.get_model(entry["model"])
    row = _lock_row(entry)
    if row is None:
        raise BusinessRuleError(f"{_name(model)} n’existe plus. Saisissez-le de nouveau s’il le faut.")
    _check_unchanged(row, entry, unwatched)
    for name, value in _read_values(model, entry["before"]).items():
        setattr(row, name, value)
    with _refuse_conflict(row, explain):
        row.save()
    return row


def _insert_again(entry: Entry, explain: Explainer | None) -> Model:
    model = apps.get_model(entry["model"])
    row = model(pk=entry["pk"], **_read_values(model, entry["before"]))
    for column in get_columns(model):
        if getattr(column, "auto_now", False):
            column.pre_save(row, add=True)
    with _refuse_conflict(row, explain):
        # A raw save keeps the date on which the row was first created.
        row.save_base(raw=True, force_insert=True)
    return row


def _lock_row(entry: Entry) -> Model | None:
    rows = apps.get_model(entry["model"])._base_manager.select_for_update(of=("self",))
    return merged_records.get_record_or_successor(rows, entry["pk"])


def _check_unchanged(row: Model, entry: Entry, unwatched: Collection[str]) -> None:
    model = type(row)
    expected = serialize_row(model(**_read_values(model, entry["after"])), entry["after"])
    current = serialize_row(row, entry["after"])
    labels = [
        str(column.verbose_name)
        for column in get_columns(model, entry["after"])
        if column.name not in unwatched and current[column.attname] != expected[column.attname]
    ]
    if labels:
        raise BusinessRuleError(f"{_name(model)} a changé depuis ({', '.join(labels)}). {ADVICE}")


def _read_values(model: type[Model], stored: dict[str, object]) -> dict[str, Any]:
    """Return the values of an entry. Its foreign keys follow the merges made since."""
    values: dict[str, Any] = deserialize_values(model, stored)
    for column in get_columns(model, values):
        if isinstance(column, ForeignKey) and (key := values[column.attname]) is not None:
            target = merged_records.get_record_or_successor(column.related_model._base_manager.all(), key)
            if target is None and not column.null:
                raise BusinessRuleError(f"{_name(model)} dépendait d’une fiche qui a été supprimée depuis.")
            values[column.attname] = target.pk if target else None
    return values


def _name(model: type[Model]) -> str:
    return f"L’élément « {capfirst(model._meta.verbose_name)} »"
