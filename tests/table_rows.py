"""Reading and writing of whole tables, to compare them or to restore them after a test that commits."""

from collections.abc import Iterable
from datetime import time
from functools import cache

from django.apps import apps
from django.db import connection, transaction

#: {table: {primary key: row}}, with the values as the database driver returns them.
Rows = dict[str, dict[object, tuple]]


@cache
def get_primary_keys() -> dict[str, str]:
    """Map each table to its primary key column. SQLite's full-text table is left to its triggers."""
    return {
        model._meta.db_table: model._meta.pk.column
        for model in apps.get_models(include_auto_created=True)
        if model._meta.can_migrate(connection) and not model._meta.db_table.endswith("_fts")
    }


def read_rows(tables: Iterable[str]) -> Rows:
    """Read whole tables, bypassing the test's execute wrappers and query counters."""
    rows = {}
    with connection.cursor() as wrapper:
        for table in tables:
            wrapper.cursor.execute(f'SELECT "{get_primary_keys()[table]}", * FROM "{table}"')
            rows[table] = {row[0]: row[1:] for row in wrapper.cursor.fetchall()}
    return rows


@transaction.atomic
def write_rows(*, current: Rows, wanted: Rows) -> None:
    """Delete and insert rows so that the tables of `wanted` go from `current` to `wanted`."""
    with connection.cursor() as cursor:
        for table, rows in wanted.items():
            if stale := [[key] for key, row in current[table].items() if rows.get(key) != row]:
                cursor.executemany(f'DELETE FROM "{table}" WHERE "{get_primary_keys()[table]}" = %s', stale)
            if missing := [row for key, row in rows.items() if current[table].get(key) != row]:
                placeholders = ", ".join(["%s"] * len(missing[0]))
                # SQLite's driver returns `time` objects, but does not accept them.
                values = [
                    [str(value) if isinstance(value, time) else value for value in row] for row in missing
                ]
                cursor.executemany(f'INSERT INTO "{table}" VALUES ({placeholders})', values)
