"""A cache of test data: a builder runs once per process, and later tests get a copy of its rows."""

import pickle
import re
from collections.abc import Callable, Iterable
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from functools import cache, wraps
from pathlib import Path
from unittest import mock

from django.apps import apps
from django.conf import settings
from django.core.files.storage import FileSystemStorage
from django.db import connection, transaction
from django.utils import timezone

from tests import search_index

#: {table: {primary key: row}}, with the values as the database driver returns them.
Rows = dict[str, dict[object, tuple]]

#: Wagtail's search backend for PostgreSQL does not quote the name of its table.
TABLE_IN_SQL = re.compile(r'\b(INSERT INTO|FROM|JOIN|INTO|UPDATE) "?(\w+)')
#: Copied rows keep their timestamps, which must still look recent to the test.
MAX_AGE = timedelta(minutes=2)
MAX_RECORDINGS = 8
PLAIN_TYPES = (str, int, Decimal, date, type(None))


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


@dataclass
class Recording:
    """One call of a builder: the rows of its tables before and after, the files it saved, and its result."""

    started_at: datetime = field(default_factory=timezone.now)
    before: Rows = field(default_factory=dict)
    after: Rows = field(default_factory=dict)
    #: The tables whose content may have affected the result. The builder only inserted into the others.
    read_tables: set[str] = field(default_factory=set)
    files: dict[Path, bytes] = field(default_factory=dict)
    result: bytes = b""

    @contextmanager
    def record(self):
        save = FileSystemStorage._save

        def note_tables(execute, sql, params, many, context):
            for verb, table in TABLE_IN_SQL.findall(sql):
                if table in get_primary_keys():
                    self.before |= read_rows({table} - self.before.keys())
                    if verb != "INSERT INTO":
                        self.read_tables.add(table)
            return execute(sql, params, many, context)

        def note_file(storage, name, content):
            name = save(storage, name, content)
            path = Path(storage.path(name))
            self.files[path] = path.read_bytes()
            return name

        with (
            connection.execute_wrapper(note_tables),
            mock.patch.object(FileSystemStorage, "_save", note_file),
        ):
            yield
        self.after = read_rows(self.before)

    def replay(self) -> bool:
        """Write the recorded rows and files, or return False if the recording is old or its tables differ."""
        now = timezone.now()
        if not self.started_at <= now < self.started_at + MAX_AGE:
            return False
        if timezone.localdate(now) != timezone.localdate(self.started_at):
            return False
        current = read_rows(self.before)
        if any(current[table] != self.before[table] for table in self.read_tables):
            return False
        wanted = {table: self.after[table] for table in self.read_tables}
        for table in self.before.keys() - self.read_tables:
            if current[table].keys() != self.before[table].keys():
                return False
            wanted[table] = self.after[table] | current[table]
        write_rows(current=current, wanted=wanted)
        for path, content in self.files.items():
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
        return True


def built_once(build: Callable) -> Callable:
    """Decorate a function that only writes rows and files, so that later calls copy what it wrote.

    A call is copied when its arguments are plain values, and they, the settings, the date and the tables that
    it reads are as they were. Otherwise the function runs as usual. Its result must be picklable. Signals and
    on-commit callbacks do not fire for copied rows.
    """
    recordings: dict[str, list[Recording]] = {}

    @wraps(build)
    def build_or_copy(*args, **kwargs):
        if not is_plain([*args, *kwargs.values()]):
            return build(*args, **kwargs)
        earlier = recordings.setdefault(repr((args, kwargs, describe_environment())), [])
        for recording in earlier:
            if recording.replay():
                return pickle.loads(recording.result)
        recording = Recording()
        with recording.record():
            result = build(*args, **kwargs)
        recording.result = pickle.dumps(result)
        earlier[:] = [recording, *earlier][:MAX_RECORDINGS]
        return result

    return build_or_copy


def is_plain(value: object) -> bool:
    return all(map(is_plain, value)) if isinstance(value, list | tuple) else isinstance(value, PLAIN_TYPES)


def describe_environment() -> list:
    """List the state, other than the database, that a test can change and that may affect a builder."""
    overrides, holder = [], settings._wrapped
    while hasattr(holder, "default_settings"):
        overrides += [(name, value) for name, value in vars(holder).items() if name.isupper()]
        holder = holder.default_settings
    return [
        overrides,
        connection.in_atomic_block,
        transaction.on_commit.__qualname__,
        search_index.is_enabled,
    ]
