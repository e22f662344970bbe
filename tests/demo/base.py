"""The demo data, loaded once into a copy of the test database: one process runs this whole folder."""

import atexit
import shutil
import sqlite3
from contextlib import closing, contextmanager
from datetime import datetime
from functools import cache
from pathlib import Path
from tempfile import mkdtemp
from unittest.mock import patch

import pytest
from django.core.cache import cache as shared_cache
from django.core.management import call_command
from django.db import connection
from django.test import TestCase, override_settings
from django.utils import timezone
from PIL import Image

from tests.clock import advance_clock

FASTEST_ENCODING = {"AVIF": {"speed": 10}, "WEBP": {"method": 0}}


@pytest.mark.demonstration
class DemoTestCase(TestCase):
    """Base class for tests that run on an unmodified copy of the demo data and its media files."""

    size = "small"
    loaded_at: datetime

    @classmethod
    def setUpClass(cls):
        name, files, cls.loaded_at = load_demo_once(cls.size)
        advance_clock(cls.loaded_at)
        cls.enterClassContext(_use_database(name))
        media = Path(mkdtemp())
        cls.addClassCleanup(shutil.rmtree, media)
        shutil.copytree(files, media, dirs_exist_ok=True)
        cls.enterClassContext(override_settings(DEMO=True, DEMO_SIZE=cls.size, MEDIA_ROOT=media))
        cls.enterClassContext(_encode_images_quickly())
        super().setUpClass()

    @pytest.fixture(autouse=True)
    def _start_after_loading(self) -> None:
        """Under `make test-dates`, the loading may have ended on the next day."""
        advance_clock(self.loaded_at)


@pytest.mark.release
class FullSizeTestCase(DemoTestCase):
    """Base class for tests of the full size. Inherit from a class of tests too, to repeat them on it."""

    size = "full"


@cache
def load_demo_once(size):
    """Load the demo once and return `(database name, media directory, time when it was ready)`."""
    files = Path(mkdtemp())
    atexit.register(shutil.rmtree, files)
    name = _copy_database(size)
    with (
        _use_database(name),
        override_settings(DEMO=True, DEMO_SIZE=size, MEDIA_ROOT=files),
        _encode_images_quickly(),
    ):
        call_command("load_demo", verbosity=0)
    return name, files, timezone.now()


@contextmanager
def _encode_images_quickly():
    """Make larger renditions in a fraction of the time. No test of the demonstration weighs them."""
    save = Image.Image.save

    def save_quickly(image, file, format=None, **options):
        return save(image, file, format, **options | FASTEST_ENCODING.get(str(format).upper(), {}))

    with patch.object(Image.Image, "save", save_quickly):
        yield


@contextmanager
def _use_database(name):
    """Point the default connection at another database on the same server."""
    original_name = connection.settings_dict["NAME"]
    original_connection = connection.connection
    connection.settings_dict["NAME"] = name
    connection.connection = None
    shared_cache.clear()
    try:
        yield
    finally:
        if connection.connection is not None:
            connection.connection.close()
        connection.settings_dict["NAME"] = original_name
        connection.connection = original_connection
        shared_cache.clear()


def _copy_database(size):
    original_name = connection.settings_dict["NAME"]
    name = f"{original_name}_demonstration_{size}"
    connection.ensure_connection()
    if connection.vendor == "sqlite":
        for suffix in ("", "-wal", "-shm"):
            Path(name + suffix).unlink(missing_ok=True)
        with closing(sqlite3.connect(name)) as copy:
            connection.connection.backup(copy)
        return name
    with connection.cursor() as cursor:
        # PostgreSQL cannot copy a database that has other sessions, and finished threads leave theirs open.
        cursor.execute(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
            " WHERE datname = current_database() AND pid <> pg_backend_pid()"
        )
        cursor.execute(f'DROP DATABASE IF EXISTS "{name}"')
        cursor.execute(f'CREATE DATABASE "{name}" TEMPLATE "{original_name}"')
    return name
