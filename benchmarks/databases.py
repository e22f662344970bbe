"""The temporary sites on which benchmarks run.

Each sets Django up and puts its settings in the environment, where the servers and commands that a benchmark
starts find them. Keywords in capitals are further environment variables.
"""

import gc
import logging
import os
import shutil
import sqlite3
import sys
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from urllib.parse import urlsplit

import django
from django.db import connection
from django.test.utils import setup_databases, setup_test_environment, teardown_databases

from benchmarks.measuring import SMOKE, progress
from benchmarks.serving import ROOT, python

SQLITE_FILE = "maillage.sqlite3"


@contextmanager
def no_database() -> Iterator[None]:
    """Only load the code."""
    with _data_folder(DATABASE_URL=""):
        _load_django()
        yield


@contextmanager
def empty_database(
    *, needs_postgresql: bool = False, test_client: bool = False, **variables: str
) -> Iterator[None]:
    """Migrate a new database, on the server of DATABASE_URL if it is set, and otherwise on SQLite.

    Args:
        test_client: Whether the benchmark uses Django's test client with its default host.
    """
    server = os.environ.get("DATABASE_URL", "")
    if needs_postgresql and not server.startswith("postgres"):
        sys.exit("This benchmark needs PostgreSQL: set DATABASE_URL")
    with _data_folder(DATABASE_URL=server, **variables):
        progress("Creating the database")
        _load_django()
        if test_client:
            setup_test_environment()
        created = setup_databases(verbosity=0, interactive=False, serialized_aliases=())
        name = connection.settings_dict["NAME"]
        if connection.vendor == "sqlite":
            os.environ["DATABASE_URL"] = f"sqlite:///{name}"
        else:
            os.environ["DATABASE_URL"] = urlsplit(server)._replace(path=f"/{name}").geturl()
        try:
            yield
        finally:
            teardown_databases(created, verbosity=0)


@contextmanager
def demonstration(**variables: str) -> Iterator[None]:
    """Prepare the full-size demonstration on SQLite, or an empty site for a smoke run.

    If `make run DEMO_SIZE=full` has loaded it, it is copied and never written to. Otherwise it is loaded.
    """
    source = ROOT / "var/demo-full"
    with _data_folder(DATABASE_URL="", DEMO="0" if SMOKE else "1", **variables) as folder:
        if not SMOKE and _holds_demonstration(source / SQLITE_FILE):
            progress(f"Copying the demonstration of {source}")
            _copy_site(source, folder)
        progress("Preparing the site")
        python(os.environ | {"DEMO_SIZE": "full"}, "manage.py", "prepare")
        _load_django()
        yield


@contextmanager
def _data_folder(**variables: str) -> Iterator[Path]:
    # In /tmp, and readable by all, because nginx serves pages from it under another account.
    with tempfile.TemporaryDirectory(dir="/tmp") as name:
        folder = Path(name)
        folder.chmod(0o755)
        (folder / "data").mkdir(mode=0o700)
        os.environ.update(
            DATA_DIR=str(folder / "data"),
            PAGES_DIR=str(folder / "pages"),
            DJANGO_SETTINGS_MODULE="cms.settings.dev",
            LOG_LEVEL="ERROR",
            PYTHONPATH=str(ROOT),
            **variables,
        )
        yield folder / "data"


def _load_django() -> None:
    gc.disable()  # As gunicorn.conf.py does while it loads the code.
    django.setup()
    gc.freeze()
    gc.enable()
    logging.disable(logging.INFO)  # The security log ignores LOG_LEVEL.


def _holds_demonstration(database: Path) -> bool:
    if not database.exists():
        return False
    with closing(sqlite3.connect(database)) as link, suppress(sqlite3.OperationalError):
        return bool(link.execute("SELECT 1 FROM people_user WHERE email LIKE '%@demo.invalid'").fetchone())
    return False


def _copy_site(source: Path, target: Path) -> None:
    ignored = shutil.ignore_patterns(f"{SQLITE_FILE}*", "pages")
    shutil.copytree(source, target, dirs_exist_ok=True, ignore=ignored)
    with (
        closing(sqlite3.connect(source / SQLITE_FILE)) as original,
        closing(sqlite3.connect(target / SQLITE_FILE)) as copy,
    ):
        original.backup(copy)
