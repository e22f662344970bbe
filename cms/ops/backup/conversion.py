"""The restore of a SQLite archive on PostgreSQL, which moves a trial to production.

The archive's database is first migrated, as SQLite. The tables are then created as usual, and filled with
its rows. This module has the interface of the `postgresql` engine, for restoring only.
"""

import json
import os
import sqlite3
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import closing
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from pathlib import Path
from urllib.parse import quote
from uuid import UUID

import psycopg2
from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.core.management import call_command
from django.db import DatabaseError, connection, transaction
from django.db.backends.utils import CursorWrapper
from psycopg2.extras import execute_values

from cms.ops.backup import postgresql, sqlite
from cms.ops.backup.errors import BackupError
from cms.ops.backup.restored_data import post_restore_statements

MEMBERS = sqlite.MEMBERS
verify = sqlite.verify
check_not_in_use = postgresql.check_not_in_use
count_tables = postgresql.count_tables

#: Each database has its own format for the search index, so these tables are rebuilt instead of copied.
SEARCH_INDEX_PREFIX = "wagtailsearch_indexentry"
BATCH_SIZE = 500
#: How to read the values that SQLite stores as text or numbers, by PostgreSQL type.
PARSERS = {
    "boolean": bool,
    "date": date.fromisoformat,
    "interval": lambda value: timedelta(microseconds=value),
    # Like Django, keep 15 significant digits: SQLite stores a decimal as a float.
    "numeric": lambda value: Decimal(f"{value:.15g}"),
    "time without time zone": time.fromisoformat,
    "timestamp with time zone": lambda value: datetime.fromisoformat(value).replace(tzinfo=UTC),
    "uuid": UUID,
}
#: How to make values comparable, by PostgreSQL type. JSON is stored without its spacing and key order.
NORMALIZERS = {"bytea": bytes, "jsonb": lambda value: json.loads(value, parse_float=Decimal)}
COLUMN_TYPES_SQL = """
SELECT attname, atttypid::regtype::text FROM pg_attribute
WHERE attrelid = %s::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum
"""


def restore(folder: Path, tables: Mapping[str, list]) -> None:
    """Replace the database with the content of the verified SQLite copy, in one transaction.

    Args:
        tables: The manifest's. They are not used, since a migration may add, fill or remove a table.

    Raises:
        BackupError: A migration failed, or PostgreSQL rejected or altered a value. The database is unchanged.
    """
    _migrate(folder / sqlite.COPY)
    filled_tables = [
        table
        for table, (rows, _) in sqlite.get_table_checksums(folder / sqlite.COPY).items()
        if rows and not table.startswith(SEARCH_INDEX_PREFIX)
    ]
    try:
        with (
            closing(sqlite3.connect(folder / sqlite.COPY)) as source,
            transaction.atomic(),
            connection.cursor() as cursor,
        ):
            _create_empty_tables(cursor)
            for table in filled_tables:
                _copy_table(source, cursor, table)
            _copy_sequences(source, cursor)
            cursor.execute("".join([postgresql.ADVANCE_SEQUENCES_SQL, *post_restore_statements, "ANALYZE"]))
            ContentType.objects.clear_cache()
            call_command("update_index", verbosity=0)
    except (DatabaseError, psycopg2.Error) as error:
        raise postgresql.build_restore_error(str(error)) from None


def _migrate(copy: Path) -> None:
    """Give a SQLite database the tables of this version, in a process of which it is the default database."""
    command = [sys.executable, str(settings.BASE_DIR / "manage.py"), "create_tables"]
    variables = {"DATABASE_URL": f"sqlite:///{quote(str(copy))}", "BACKUP_BEFORE_MIGRATING": "0"}
    process = subprocess.run(command, env=os.environ | variables, check=False)  # noqa: S603 no shell
    if process.returncode:
        raise BackupError(
            "La base de l’essai n’a pas pu être mise à jour, pour la raison écrite ci-dessus : "
            "aucune donnée n’a été modifiée."
        )


def _create_empty_tables(cursor: CursorWrapper) -> None:
    cursor.execute("SET LOCAL lock_timeout = '10s'; SET LOCAL statement_timeout = 0;")
    cursor.execute(postgresql.DROP_ALL_SQL)
    # The migrations share this transaction, and PostgreSQL alters no table that still has rows to check.
    cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")
    call_command("create_tables")
    call_command("createcachetable", verbosity=0)
    cursor.execute("SET CONSTRAINTS ALL DEFERRED")
    for table in connection.introspection.table_names(cursor):
        cursor.execute(f'DELETE FROM "{table}"')


def _copy_table(source: sqlite3.Connection, cursor: CursorWrapper, table: str) -> None:
    """Insert the rows of a table, and check that PostgreSQL stored each value as it was given."""
    cursor.execute(COLUMN_TYPES_SQL, [table])
    names, types = zip(*cursor.fetchall(), strict=True)
    columns = ", ".join(f'"{name}"' for name in names)
    insert = f'INSERT INTO "{table}" ({columns}) VALUES %s RETURNING {columns}'
    selection = source.execute(f'SELECT {columns} FROM "{table}"')
    try:
        while batch := selection.fetchmany(BATCH_SIZE):
            rows = [_convert(row, types, PARSERS) for row in batch]
            stored_rows = execute_values(cursor.cursor, insert, rows, page_size=BATCH_SIZE, fetch=True)
            for row, stored_row in zip(rows, stored_rows, strict=True):
                if _convert(row, types, NORMALIZERS) != _convert(stored_row, types, NORMALIZERS):
                    raise ValueError(f"la ligne {names[0]} = {row[0]} serait modifiée")
    except (TypeError, ValueError, psycopg2.DataError, psycopg2.IntegrityError) as error:
        raise BackupError(
            f"La table {table} contient une valeur que PostgreSQL n’accepte pas ({str(error).strip()}) : "
            "aucune donnée n’a été modifiée. Corrigez-la sur le site d’origine, puis refaites l’archive."
        ) from None


def _convert(row: Sequence, types: Sequence[str], converters: Mapping) -> tuple:
    return tuple(
        converters[column_type](value) if value is not None and column_type in converters else value
        for value, column_type in zip(row, types, strict=True)
    )


def _copy_sequences(source: sqlite3.Connection, cursor: CursorWrapper) -> None:
    """Continue each sequence from the last id that SQLite assigned, even if its row was deleted since."""
    last_ids = dict(source.execute("SELECT name, seq FROM sqlite_sequence WHERE seq > 0"))
    for table in last_ids.keys() & connection.introspection.table_names(cursor):
        for sequence in connection.introspection.get_sequences(cursor, table):
            cursor.execute("SELECT setval(%s, %s)", [sequence["name"], last_ids[table]])
