"""A separate database for tests with several processes: a copy of the migrated test database.

Other processes must commit their writes, which would otherwise remain in the test database.
"""

import os
import sqlite3
import subprocess
import sys
import uuid
from contextlib import contextmanager

import psycopg2
from django.conf import settings
from django.db import connection, connections
from django.db.utils import ConnectionHandler

from cms.settings.databases import get_database_config

ALIAS = "scratch"


@contextmanager
def copied_database(folder):
    """Copy the test database and yield the URL of the copy, available as Model.objects.using("scratch").

    The test must not use the test database itself from then on.
    """
    copy = _copied_postgresql if connection.vendor == "postgresql" else _copied_sqlite
    with copy(folder) as (url, name):
        # The connection is created directly because Django's test guards forbid other aliases in the
        # settings.
        connections[ALIAS] = connection.copy(ALIAS)
        connections[ALIAS].settings_dict["NAME"] = name
        try:
            yield url
        finally:
            connections[ALIAS].close()
            del connections[ALIAS]


@contextmanager
def new_sqlite(folder, **environ):
    """Migrate a new SQLite database, whatever the test backend, and yield its URL. Its alias is "scratch"."""
    url = f"sqlite:///{folder / 'new.sqlite3'}"
    env = build_environment(folder, url, **environ)
    for command in ("create_tables", "createcachetable"):
        if start_command(command, env=env).wait(timeout=300):
            raise RuntimeError(f"{command} failed")
    config = get_database_config(url, folder)
    connections[ALIAS] = ConnectionHandler({"default": config, ALIAS: config}).create_connection(ALIAS)
    try:
        yield url
    finally:
        connections[ALIAS].close()
        del connections[ALIAS]


@contextmanager
def _copied_sqlite(folder):
    path = folder / "scratch.sqlite3"
    source = sqlite3.connect(connection.settings_dict["NAME"])
    target = sqlite3.connect(path)
    source.backup(target)
    source.close()
    target.close()
    yield f"sqlite:///{path}", str(path)


@contextmanager
def _copied_postgresql(folder):
    name = f"scratch_{uuid.uuid4().hex[:12]}"
    server = connection.settings_dict
    connection.close()  # A template database must have no open connection.
    password = server["PASSWORD"]
    host = server["HOST"]
    port = server["PORT"] or 5432
    admin = psycopg2.connect(
        dbname="postgres", user=server["USER"], password=password, host=host or None, port=port
    )
    admin.autocommit = True
    with admin.cursor() as cursor:
        # Threads of earlier tests may have left connections open.
        cursor.execute(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = %s", [server["NAME"]]
        )
        cursor.execute(f'CREATE DATABASE {name} TEMPLATE "{server["NAME"]}"')
        try:
            yield f"postgres://{server['USER']}:{password}@{host}:{port}/{name}", name
        finally:
            cursor.execute(f"DROP DATABASE {name} WITH (FORCE)")
    admin.close()


def build_environment(folder, url, **more):
    """Return the environment variables of a subprocess that uses this database URL and data folder."""
    inherited = {name: os.environ[name] for name in ("HOME", "LANG", "PATH") if name in os.environ}
    return {
        **inherited,
        "PYTHONPATH": str(settings.BASE_DIR),
        "PYTHONUNBUFFERED": "1",
        "DATABASE_URL": url,
        "DATA_DIR": str(folder),
        "DJANGO_SETTINGS_MODULE": "cms.settings.dev",
        **more,
    }


def start_python(*arguments, env, **options):
    """Start the current Python interpreter with these arguments, from the project root."""
    return subprocess.Popen([sys.executable, *arguments], env=env, cwd=settings.BASE_DIR, **options)


def start_command(*arguments, env, **options):
    return start_python("manage.py", *arguments, env=env, **options)
