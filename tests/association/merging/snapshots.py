"""Database snapshots, to check that a merge or undo loses nothing and leaves nothing behind."""

from django.apps import apps

from tests.packages import is_ours

#: Audit tables, whose rows an undo never removes.
LOGS = ("core.AuditEntry", "merging.Merge")


def take_snapshot():
    """Return {table: {key: row}} for the project's tables, many-to-many tables included."""
    tables = [
        model
        for model in apps.get_models(include_auto_created=True)
        if is_ours(model) and model._meta.label not in LOGS
    ]
    by_table = {model._meta.label: {row[model._meta.pk.attname]: row for row in model._base_manager.values()}
             for model in tables}  # fmt: skip
    return {label: rows for label, rows in by_table.items() if rows}


def diff_snapshots(before, after):
    """Return the rows that differ, as [(table, key, before, after)]."""
    return [
        (label, key, before.get(label, {}).get(key), after.get(label, {}).get(key))
        for label in sorted({*before, *after})
        for key in sorted({*before.get(label, {}), *after.get(label, {})}, key=str)
        if before.get(label, {}).get(key) != after.get(label, {}).get(key)
    ]
