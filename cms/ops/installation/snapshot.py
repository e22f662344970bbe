"""The schema snapshot: what the migrations create, as SQL, dumped once and loaded into empty databases."""

import re
from datetime import UTC, datetime
from importlib import import_module
from pathlib import Path
from types import ModuleType

from django.conf import settings
from django.db import connection
from django.db.migrations.loader import MigrationLoader

#: Matches a row of the django_migrations table, and captures the app label and the migration name.
APPLIED_MIGRATION_PATTERN = re.compile(
    r"^INSERT INTO \S*django_migrations\S* VALUES \(\d+, '([\w-]+)', '([\w-]+)'", re.MULTILINE
)
#: The timestamps of the initial rows depend on when the migrations ran. The dump replaces them all with a
#: placeholder, which becomes the current time when the snapshot is loaded.
TIMESTAMP_PATTERN = re.compile(r"'\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[.\d]*(\+00(:00)?)?'")
TIMESTAMP_PLACEHOLDER = "'2026-01-01 00:00:00'"


def get_path() -> Path:
    """Return the path of the snapshot for the current database engine: sqlite.sql or postgresql.sql."""
    return settings.SCHEMA_SNAPSHOTS_DIR / f"{connection.vendor}.sql"


def _get_backend() -> ModuleType:
    """Return the module that dumps and runs SQL scripts for the current database engine."""
    return import_module(f"cms.ops.installation.{connection.vendor}")


def dump() -> str:
    """Return a SQL script with every table, index and row of the current database."""
    return TIMESTAMP_PATTERN.sub(TIMESTAMP_PLACEHOLDER, _get_backend().dump())


def get_included_migrations(sql: str) -> set[tuple[str, str]]:
    """Return the (app label, name) of each migration that a snapshot includes."""
    return set(APPLIED_MIGRATION_PATTERN.findall(sql))


def load_if_empty() -> bool:
    """Load the snapshot into the current database, in one transaction, and return whether it was loaded.

    Nothing is done if the database has tables, if there is no snapshot, or if the snapshot includes
    migrations that this code does not have.
    """
    if connection.introspection.table_names() or not get_path().exists():
        return False
    sql = get_path().read_text()
    if get_included_migrations(sql) - MigrationLoader(None).disk_migrations.keys():
        return False
    now = datetime.now(UTC).replace(tzinfo=None)
    _get_backend().run(sql.replace(TIMESTAMP_PLACEHOLDER, f"'{now}'"))
    return True
