"""What an event, a merge or their undo has written, table by table."""

import re
from dataclasses import dataclass
from functools import cache

from django.apps import apps
from django.db import connection

from tests.project.life_events.exceptions import CLOCKS, HISTORY
from tests.table_rows import get_primary_keys, read_rows

WRITE_PATTERN = re.compile(r'(?:INSERT .*?INTO|UPDATE|DELETE FROM) "(\w+)"')
ADDED = "(added)"
DELETED = "(deleted)"


@dataclass(frozen=True)
class Difference:
    """A column of a row that has changed. The column is ADDED or DELETED for the row as a whole."""

    label: str
    pk: object
    column: str

    def __str__(self):
        return f"{self.label}.{self.column}"


@cache
def get_labels():
    """Map each table to the label of its model."""
    return {model._meta.db_table: model._meta.label for model in apps.get_models(include_auto_created=True)}


@cache
def get_columns(table):
    with connection.cursor() as cursor:
        return [column.name for column in connection.introspection.get_table_description(cursor, table)]


class Snapshot:
    """The tables as a test finds them. As an execute wrapper, it notes those that must be read again."""

    def __init__(self):
        self.before = read_rows(table for table in get_primary_keys() if get_labels()[table] not in HISTORY)
        self.written = set()

    def __call__(self, execute, sql, params, many, context):
        if match := WRITE_PATTERN.match(sql):
            self.written.add(match[1])
        return execute(sql, params, many, context)

    def list_differences(self):
        return [
            Difference(get_labels()[table], pk, column)
            for table, rows in read_rows(self.written & self.before.keys()).items()
            for pk in rows.keys() | self.before[table].keys()
            for column in compare_row(table, self.before[table].get(pk), rows.get(pk))
        ]


def compare_row(table, old, new):
    if old == new:
        return []
    if old is None or new is None:
        return [ADDED if old is None else DELETED]
    values = zip(get_columns(table), old, new, strict=True)
    return [column for column, before, after in values if before != after and column not in CLOCKS]
