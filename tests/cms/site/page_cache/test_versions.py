"""Tests of the versions of the tables, which change with every committed write and nothing else."""

import signal
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import pytest
from django.core.cache import caches
from django.core.management import call_command
from django.db import connection, transaction
from django.db.utils import IntegrityError
from django.test import Client
from django.utils import timezone

from cms.site.page_cache import process_cache, tasks, versions
from cms.site.page_cache.accel_redirect import expose_to_nginx
from cms.site.page_cache.sql_statements import EVERYTHING
from cms.site.page_cache.stores import (
    MARKER_KEYS,
    OVERFLOW_MARKER_KEY,
    VERSION_KEY_PREFIX,
    FolderStore,
    SharedStore,
)
from cms.site.pages.models import NetworkSettings, StandardPage, Theme
from cms.site.pages.serving import scheduled_changes
from tests import scratch
from tests.clock import advance_clock
from tests.cms.site.page_cache.servers import get_site_environment

THEMES = Theme._meta.db_table
NETWORK = NetworkSettings._meta.db_table


@pytest.fixture
def moved(transactional_db):
    """Return a function that runs a callable and reports whether any version changed.

    It also asserts that the cache is enabled before and after the call.
    """
    versions.invalidate()

    def run(action):
        before = versions.get_snapshot()
        action()
        after = versions.get_snapshot()
        assert None not in (*before.values(), *after.values())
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
        before = versions.get_snapshot()
        with transaction.atomic():
            theme()
            with transaction.atomic():
                theme("B")
            assert versions.get_snapshot() == before

    assert moved(write)


def test_row_created_outside_a_transaction_is_visible_before_its_new_version(moved, monkeypatch):
    """SQLite commits INSERT… RETURNING only once its rows have been fetched."""
    end_write = versions.end_write
    seen = []

    def read():
        seen.extend(Theme.objects.filter(slug="le-sommeil").values_list("pk", flat=True))
        connection.close()

    def end_and_read(marker):
        end_write(marker)
        with ThreadPoolExecutor(1) as other_connection:
            other_connection.submit(read).result()

    with monkeypatch.context() as patches:
        patches.setattr(versions, "end_write", end_and_read)
        created = theme()
    assert seen == [created.pk]


def test_cursor_returns_the_rows_of_a_write_and_then_those_of_a_read(moved):
    created = theme()
    with connection.cursor() as cursor:
        cursor.execute("UPDATE pages_theme SET name = 'Dormir' WHERE id = %s RETURNING id", [created.pk])
        assert cursor.fetchall() == [(created.pk,)]
        for fetch in (lambda: [cursor.fetchone()], cursor.fetchall):
            cursor.execute("SELECT name FROM pages_theme WHERE id = %s", [created.pk])
            assert fetch() == [("Dormir",)]


def test_process_keeps_a_limited_number_of_values(moved, monkeypatch):
    """A visitor chooses some keys, by the port in their Host header or by asking for new links."""
    monkeypatch.setattr(process_cache, "MAX_VALUES", 3)
    cache = process_cache.ProcessCache()
    for number in range(10):
        cache(f"key {number}", list, True)
    assert 0 < len(cache.values) <= 3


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


@pytest.mark.parametrize("table", [EVERYTHING, THEMES])
def test_no_version_during_write(moved, table):
    first = versions.begin_write([table])
    second = versions.begin_write([table])
    assert versions.get_snapshot()[table] is None
    versions.end_write(first)
    assert versions.get_snapshot()[table] is None
    versions.invalidate()
    assert versions.get_snapshot()[table] is None
    versions.end_write(second)
    assert versions.get_snapshot()[table] is not None


def test_writes_from_another_process_bump_version(moved, tmp_path):
    NetworkSettings.objects.create()
    env = get_site_environment(tmp_path, 8000)
    writer = scratch.start_python("-m", "tests.cms.site.page_cache.drill", "write", "20", env=env)
    seen = {}
    while writer.poll() is None:
        version = versions.get_snapshot().get(NETWORK)
        name = NetworkSettings.objects.get().name
        if version is not None and versions.get_snapshot().get(NETWORK) == version:
            # Reads made under the same version must return the same data.
            assert seen.setdefault(version, name) == name
    assert writer.returncode == 0
    assert versions.get_current_version() is not None
    assert NetworkSettings.objects.get().name == "Nom 19"


@pytest.mark.real_clock
def test_process_killed_after_commit_leaves_no_stale_page(moved, tmp_path, monkeypatch):
    NetworkSettings.objects.create()
    before = versions.get_snapshot()[NETWORK]
    env = get_site_environment(tmp_path, 8000)
    process = scratch.start_python("-m", "tests.cms.site.page_cache.drill", "die", env=env)
    assert process.wait(timeout=60) == -signal.SIGKILL
    assert NetworkSettings.objects.get().name == "Nom d’un mourant"
    assert versions.get_snapshot()[NETWORK] is None  # Every page that reads the table is rendered.
    NetworkSettings.objects.update(name="Autre nom")  # Other writes do not end that.
    assert versions.get_snapshot()[NETWORK] is None
    monkeypatch.setattr(versions, "WRITE_TIMEOUT_SECONDS", 0)
    assert versions.get_snapshot()[NETWORK] not in (None, before)


@pytest.mark.real_clock
def test_cache_stays_disabled_while_slow_writer_is_alive(moved, tmp_path, monkeypatch):
    env = get_site_environment(tmp_path, 8000)
    writer = scratch.start_python(
        "-m", "tests.cms.site.page_cache.drill", "hold", env=env, stdout=subprocess.PIPE
    )
    assert writer.stdout.readline() == b"held\n"
    monkeypatch.setattr(versions, "WRITE_TIMEOUT_SECONDS", 0)
    theme()
    assert versions.get_current_version() is None
    writer.kill()
    writer.communicate()
    assert versions.get_current_version() is not None


def test_restart_invalidates_cache(moved):
    store = versions.get_store()
    store.register_start("start 1")
    assert moved(lambda: store.register_start("start 2"))
    assert not moved(lambda: store.register_start("start 2"))  # Gunicorn replaced a worker.
    assert moved(lambda: store.register_start(""))  # A manual start has no identifier.


def test_lost_or_damaged_versions_are_replaced(tmp_path):
    store = FolderStore(tmp_path / "elsewhere")
    seen = [store.current()[EVERYTHING]]
    store.state_path.unlink()
    seen.append(store.current()[EVERYTHING])
    store.state_path.write_text(store.state_path.read_text().replace("{}", '{"":[]}'))
    seen.append(store.current()[EVERYTHING])
    assert len(set(seen) - {None}) == 3
    assert store.link.readlink().name == seen[-1]


def test_link_for_nginx_follows_a_replaced_file_and_expires(settings, rf, tmp_path, pages_dir, time_machine):
    time_machine.move_to(tmp_path.stat().st_ctime)  # The age of a link is read on the disk.
    settings.PAGE_FILES = True
    request = rf.get("/", headers={"X-Sends-Files": "yes"})
    path = tmp_path / "rapport.pdf"
    for text in ("first", "second"):
        path.unlink(missing_ok=True)
        path.write_text(text)
        link = pages_dir / expose_to_nginx(request, path).split("/", 2)[2]
        versions.get_store().sweep()
        assert link.read_text() == text
    time_machine.move_to(link.stat().st_ctime + versions.WRITE_TIMEOUT_SECONDS + 1)
    versions.get_store().sweep()
    assert not link.exists()


def test_old_versions_are_deleted_from_disk(moved, pages_dir):
    old = pages_dir / versions.get_current_version()
    (old / "page").mkdir(parents=True)
    tasks.expire_cached_pages()
    assert old.exists()
    versions.invalidate()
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
        before = versions.get_snapshot()
        theme()
        assert versions.get_snapshot() == before
        connection.commit()
        assert versions.get_snapshot() != before
    finally:
        connection.rollback()  # PostgreSQL cannot enable autocommit inside a transaction.
        connection.set_autocommit(True)


def test_page_write_bumps_version(moved, site):
    page = StandardPage(title="Nouvelle page", slug="nouvelle-page")
    assert moved(lambda: site.home.add_child(instance=page))


class TestShared:
    """Tests of SharedStore, which keeps the version in a cache shared by several machines."""

    @pytest.fixture
    def machines(self, shared_server):
        here = SharedStore()
        there = SharedStore()
        here.current()
        return here, there

    def test_each_machine_sees_writes_of_the_other(self, machines):
        here, there = machines
        before = there.current()
        assert before == here.current()
        marker = here.begin([THEMES])
        assert there.current() == before | {THEMES: None}
        other_marker = there.begin([THEMES])
        here.end(marker)
        assert here.current()[THEMES] is None
        there.end(other_marker)
        assert here.current()[THEMES] == there.current()[THEMES] not in (None, before[THEMES])

    def test_unfinished_write_bumps_version_after_timeout(self, machines):
        here, there = machines
        before = there.current()[THEMES]
        here.begin([THEMES])
        assert there.current()[THEMES] is None
        advance_clock(timedelta(seconds=versions.WRITE_TIMEOUT_SECONDS + 1))
        assert there.current()[THEMES] not in (None, before)

    def test_marker_overflow_keeps_cache_disabled(self, machines):
        here, there = machines
        markers = [here.begin([THEMES]) for _ in range(len(MARKER_KEYS) + 1)]
        assert markers[-1][0] == OVERFLOW_MARKER_KEY
        for marker in markers:
            here.end(marker)
        assert there.current()[EVERYTHING] is None

    def test_cleared_cache_gets_new_version(self, machines):
        here, there = machines
        before = here.current()[EVERYTHING]
        caches["shared"].clear()
        there.current()
        assert here.current()[EVERYTHING] not in (None, before)

    def test_evicted_version_of_a_table_is_replaced(self, machines):
        here, there = machines
        before = there.current()[THEMES]
        here.end(here.begin([THEMES]))
        caches["shared"].delete(VERSION_KEY_PREFIX + THEMES)
        assert there.current()[EVERYTHING] is None
        assert there.current()[THEMES] not in (None, before)
