"""Tests of the page cache version, which changes with every committed write and nothing else."""

import os
import signal
import subprocess
import threading
from datetime import timedelta

import pytest
from django.core.management import call_command
from django.db import connection, transaction
from django.db.utils import IntegrityError
from django.test import Client
from django.utils import timezone

from cms.site.page_cache import tasks, versions
from cms.site.page_cache.stores import MARKER_KEYS, OVERFLOW_MARKER_KEY, FolderStore, SharedStore
from cms.site.pages.models import NetworkSettings, StandardPage, Theme
from cms.site.pages.serving import scheduled_changes
from tests import scratch
from tests.cms.site.page_cache.servers import site_environment


@pytest.fixture
def moved(transactional_db):
    """Return a function that runs a callable and reports whether the cache version changed.

    It also asserts that the cache is enabled before and after the call.
    """
    versions.invalidate()

    def run(action):
        before = versions.get_current_version()
        action()
        after = versions.get_current_version()
        assert None not in (before, after)
        return before != after

    return run


def theme(name="Le sommeil"):
    return Theme.objects.create(name=name, slug=name.lower().replace(" ", "-"))


def sql(statement, *parameters):
    with connection.cursor() as cursor:
        cursor.execute(statement, parameters)


def test_every_kind_of_write_bumps_version(moved):
    assert moved(theme)
    assert moved(lambda: Theme.objects.filter(slug="le-sommeil").update(name="Le repos"))
    assert moved(lambda: sql("UPDATE pages_theme SET name = %s WHERE slug = 'le-sommeil'", "Dormir"))
    assert moved(lambda: Theme.objects.bulk_create([Theme(name="A", slug="a"), Theme(name="B", slug="b")]))
    assert moved(lambda: Theme.objects.all().delete())
    assert moved(lambda: call_command("load_reference", verbosity=0) or theme("C"))
    thread = threading.Thread(target=lambda: (theme("D"), connection.close()))
    assert moved(lambda: (thread.start(), thread.join()))


def test_reads_and_session_writes_keep_version(moved):
    assert not moved(lambda: list(Theme.objects.all()))
    client = Client()
    client.get("/compte/login/")
    assert not moved(lambda: client.get("/compte/login/"))
    assert not moved(lambda: call_command("clearsessions"))

    def lock():
        with transaction.atomic():
            list(Theme.objects.select_for_update())

    assert not moved(lock)


def test_version_is_unchanged_until_commit(moved):
    def write():
        before = versions.get_current_version()
        with transaction.atomic():
            theme()
            with transaction.atomic():
                theme("B")
            assert versions.get_current_version() == before

    assert moved(write)


def test_rollback_keeps_version(moved):
    def give_up():
        with pytest.raises(ZeroDivisionError), transaction.atomic():
            theme()
            raise ZeroDivisionError

    assert not moved(give_up)
    assert not moved(lambda: list(Theme.objects.all()))  # The rollback leaves no pending write.

    def give_up_a_part():
        with transaction.atomic():
            theme("kept")
            with pytest.raises(ZeroDivisionError), transaction.atomic():
                theme("lost")
                raise ZeroDivisionError

    assert moved(give_up_a_part)


def test_failed_write_reenables_cache(moved):
    def refused():
        for _ in range(2):
            with pytest.raises(IntegrityError):
                Theme.objects.bulk_create([Theme(name="A", slug="a"), Theme(name="A", slug="a")])

    moved(refused)


def test_no_version_during_write(moved):
    first, second = versions.begin_write(), versions.begin_write()
    assert versions.get_current_version() is None
    versions.end_write(first)
    assert versions.get_current_version() is None
    versions.end_write(second)
    assert versions.get_current_version() is not None


def test_writes_from_another_process_bump_version(moved, tmp_path):
    NetworkSettings.objects.create()
    env = site_environment(tmp_path, 8000)
    writer = scratch.python("-m", "tests.cms.site.page_cache.drill", "write", "20", env=env)
    seen = {}
    while writer.poll() is None:
        version = versions.get_current_version()
        name = NetworkSettings.objects.get().name
        if version is not None and versions.get_current_version() == version:
            # Reads made under the same version must return the same data.
            assert seen.setdefault(version, name) == name
    assert writer.returncode == 0
    assert versions.get_current_version() is not None
    assert NetworkSettings.objects.get().name == "Nom 19"


def test_process_killed_after_commit_leaves_no_stale_page(moved, tmp_path):
    NetworkSettings.objects.create()
    before = versions.get_current_version()
    env = site_environment(tmp_path, 8000)
    process = scratch.python("-m", "tests.cms.site.page_cache.drill", "die", env=env)
    assert process.wait(timeout=60) == -signal.SIGKILL
    assert NetworkSettings.objects.get().name == "Nom d’un mourant"
    assert versions.get_current_version() is None  # The cache is disabled, so every request reaches Django.
    theme()  # Other writes do not re-enable it.
    assert versions.get_current_version() is None
    expire_pending_writes(tmp_path / "pages")
    versions.get_current_version()
    assert versions.get_current_version() not in (None, before)


def test_cache_stays_disabled_while_slow_writer_is_alive(moved, tmp_path):
    env = site_environment(tmp_path, 8000)
    writer = scratch.python("-m", "tests.cms.site.page_cache.drill", "hold", env=env, stdout=subprocess.PIPE)
    assert writer.stdout.readline() == b"held\n"
    expire_pending_writes(tmp_path / "pages")
    versions.get_current_version()
    theme()
    assert versions.get_current_version() is None
    writer.kill()
    writer.communicate()
    expire_pending_writes(tmp_path / "pages")
    versions.get_current_version()
    assert versions.get_current_version() is not None


def expire_pending_writes(pages_dir):
    """Simulate the delay after which a dead process's pending write counts as finished."""
    past = timezone.now().timestamp() - versions.WRITE_TIMEOUT_SECONDS - 1
    for marker in (pages_dir / "changes").iterdir():
        os.utime(marker, (past, past))
    os.utime(pages_dir / "current", (past, past), follow_symlinks=False)


def test_restart_invalidates_cache(moved):
    store = versions.get_store()
    store.register_start("start 1")
    assert moved(lambda: store.register_start("start 2"))
    assert not moved(lambda: store.register_start("start 2"))  # Gunicorn replaced a worker.
    assert moved(lambda: store.register_start(""))  # A manual start has no identifier.


def test_cache_directory_can_be_emptied_at_any_time(moved, tmp_path):
    store = FolderStore(tmp_path / "elsewhere")
    assert store.current() is None
    assert store.current() is not None
    (tmp_path / "elsewhere" / "current").unlink()
    store.current()
    assert store.current() is not None


def test_old_versions_are_deleted_from_disk(moved, pages_dir):
    old = pages_dir / versions.get_current_version()
    (old / "page").mkdir(parents=True)
    tasks.expire_cached_pages()
    assert old.exists()
    theme()
    tasks.expire_cached_pages()
    assert not old.exists()


def test_declared_expiry_time_invalidates_cache(moved, monkeypatch):
    monkeypatch.setattr(scheduled_changes, "_sources", [])
    moment = timezone.now() + timedelta(hours=1)
    scheduled_changes.register(lambda after: moment if after < moment else None)
    scheduled_changes.register(lambda after: None)
    assert not moved(tasks.expire_cached_pages)
    moment = timezone.now()
    assert moved(tasks.expire_cached_pages)
    assert not moved(tasks.expire_cached_pages)


def test_command_clears_cache(moved):
    assert moved(lambda: call_command("purge_pages"))


def test_flush_command_bumps_version(moved):
    # Rows created by migrations are restored with their primary keys after the test, so the sequences must
    # not be reset.
    options = {"interactive": False, "inhibit_post_migrate": True, "reset_sequences": False}
    assert moved(lambda: call_command("flush", verbosity=0, **options))


def test_version_changes_on_commit_without_autocommit(moved):
    connection.set_autocommit(False)
    try:
        before = versions.get_current_version()
        theme()
        assert versions.get_current_version() == before
        connection.commit()
        assert versions.get_current_version() != before
    finally:
        connection.rollback()  # PostgreSQL cannot enable autocommit inside a transaction.
        connection.set_autocommit(True)


def test_page_write_bumps_version(moved, site):
    page = StandardPage(title="Nouvelle page", slug="nouvelle-page")
    assert moved(lambda: site.home.add_child(instance=page))


class TestShared:
    """Tests of SharedStore, which keeps the version in a cache shared by several machines."""

    @pytest.fixture(autouse=True)
    def caches(self, settings, tmp_path):
        backend = "django.core.cache.backends.filebased.FileBasedCache"
        settings.CACHES = settings.CACHES | {"shared": {"BACKEND": backend, "LOCATION": tmp_path / "cache"}}

    @pytest.fixture
    def machines(self):
        return SharedStore(), SharedStore()

    def test_each_machine_sees_writes_of_the_other(self, machines):
        here, there = machines
        here.current()
        before = there.current()
        assert before == here.current() is not None
        marker = here.begin()
        assert there.current() is None
        other_marker = there.begin()
        here.end(marker)
        assert here.current() is None
        there.end(other_marker)
        assert here.current() == there.current() not in (None, before)

    def test_unfinished_write_bumps_version_after_timeout(self, machines, monkeypatch):
        here, there = machines
        here.current()
        before = there.current()
        monkeypatch.setattr(versions, "WRITE_TIMEOUT_SECONDS", 0.5)
        here.begin()
        assert there.current() is None
        threading.Event().wait(0.6)
        assert there.current() not in (None, before)

    def test_marker_overflow_keeps_cache_disabled(self, machines, monkeypatch):
        here, there = machines
        monkeypatch.setattr(versions, "WRITE_TIMEOUT_SECONDS", 5)
        markers = [here.begin() for _ in range(len(MARKER_KEYS) + 1)]
        assert markers[-1] == OVERFLOW_MARKER_KEY
        for marker in markers:
            here.end(marker)
        assert there.current() is None

    def test_cleared_cache_gets_new_version(self, machines):
        from django.core.cache import caches

        here, there = machines
        here.current()
        before = here.current()
        caches["shared"].clear()
        there.current()
        assert here.current() not in (None, before)
