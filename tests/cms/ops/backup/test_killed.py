"""An interrupted backup leaves no partial archive, and an interrupted restore can be rerun."""

import itertools
import os
import shutil
import signal
import subprocess
import time
from pathlib import Path

import pytest

from cms.ops.backup import storages
from tests import scratch
from tests.cms.ops.backup.installation import FILES, rebuild_archive

pytestmark = [pytest.mark.release, pytest.mark.django_db, pytest.mark.both_databases, pytest.mark.slow]
MANY = 60 * 1024 * 1024


def killed_when(installation, sign, *arguments):
    """Start a management command, kill it as soon as `sign()` is true, and return its exit code."""
    installation.close_connection()
    process = scratch.start_command(
        *map(str, arguments), env=installation.env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
    )
    deadline = time.monotonic() + 120
    while not sign() and process.poll() is None and time.monotonic() < deadline:
        time.sleep(0.002)
    process.kill()
    return process.wait()


def test_a_killed_backup_leaves_no_archive_and_the_next_one_cleans_up(installation):
    with (installation.folder / "media" / "film.bin").open("wb") as film:
        film.truncate(MANY)

    def half_written():
        return any(path.stat().st_size > MANY // 10 for path in installation.backups.glob(".*/archive.tar"))

    assert killed_when(installation, half_written, "backup") == -9
    assert installation.archives() == []
    assert len(list(installation.backups.iterdir())) == 1
    archive = installation.back_up()
    assert list(installation.backups.iterdir()) == [archive]


def test_killed_restore_changes_nothing_and_can_be_rerun(installation):
    with (installation.folder / "media" / "film.bin").open("wb") as film:
        film.truncate(MANY)
    before = installation.state()
    archive = installation.back_up()
    installation.damage()
    damaged_state = installation.state()

    def half_prepared():
        return any((installation.folder / "media" / ".restoring").rglob("film.bin"))

    assert killed_when(installation, half_prepared, "restore", archive, "--force") == -9
    tables, files = installation.state()
    assert tables == damaged_state[0]
    assert {name: files[name] for name in damaged_state[1]} == damaged_state[1]
    code, output = installation.restore(archive, "--force")
    assert code == 0, output
    assert installation.state() == before


#: This script runs a restore that is killed after the files are swapped and before the database is restored.
DIES_BEFORE_THE_DATABASE = """
import os, signal, sys
import django
django.setup()
from django.core.management import call_command
from cms.ops.backup import services
services.get_engine().restore = lambda *given: os.kill(os.getpid(), signal.SIGKILL)
call_command("restore", sys.argv[1], force=True)
"""


def test_restore_killed_after_file_swap_keeps_former_files(installation, tmp_path):
    archive = installation.back_up()
    installation.damage()
    damaged_tables = installation.tables()
    process = scratch.start_python("-c", DIES_BEFORE_THE_DATABASE, str(archive), env=installation.env)
    assert process.wait(timeout=120) == -9
    assert (installation.folder / "media/documents/convention.pdf").read_bytes() != b"ruined"

    def read_remaining_files():
        return sorted(
            path.read_bytes() for path in (installation.folder / "media").rglob("*") if path.is_file()
        )

    for arguments in (
        [archive],
        [rebuild_archive(archive, tmp_path / "lying.tar", change=inflate_manifest_row_count), "--force"],
    ):
        code, output = installation.restore(*arguments)
        assert code == 1, output
        assert {b"ruined", b"newer"} < set(read_remaining_files())
        assert installation.tables() == damaged_tables
    code, output = installation.restore(archive, "--force")
    assert code == 0, output
    assert "Perdue" not in installation.names()
    assert set(installation.files()) == set(FILES)


def inflate_manifest_row_count(manifest):
    manifest.tables["people_person"][0] += 1


FORMER = {"images/a.png": "former", "a.txt": "former"}
NEW = {"images/b.png": "new", "b.txt": "new"}


# The forks only rename files, which takes no lock of the other threads.
@pytest.mark.filterwarnings("ignore:This process .* is multi-threaded:DeprecationWarning")
def test_killed_file_swap_rolls_back_even_if_rollback_is_killed(tmp_path):
    for swap_kill_step in range(1, 7):
        for rollback_kill_step in range(1, 7):
            folder = tmp_path / f"{swap_kill_step}-{rollback_kill_step}"
            fill(folder, FORMER)
            fill(folder / storages.STAGING_FOLDER, NEW)
            assert dies_at(swap_kill_step, exchange, folder)
            dies_at(rollback_kill_step, storages.roll_back_swap, folder)
            storages.roll_back_swap(folder)
            shutil.rmtree(folder / storages.STAGING_FOLDER)
            assert content(folder) == FORMER, (swap_kill_step, rollback_kill_step)


def exchange(folder):
    with storages.swap_files([folder]):
        os.kill(os.getpid(), signal.SIGKILL)


def dies_at(move, action, folder):
    """Run `action(folder)` in a forked process that is killed just before its rename number `move`.

    Returns:
        Whether the process was killed, either at that rename or by `action` itself.
    """
    if pid := os.fork():
        return os.WIFSIGNALED(os.waitpid(pid, 0)[1])
    moves = itertools.count(1)
    rename = Path.rename

    def rename_or_die(source, target):
        if next(moves) == move:
            os.kill(os.getpid(), signal.SIGKILL)
        return rename(source, target)

    Path.rename = rename_or_die
    action(folder)
    os._exit(0)


def fill(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def content(folder):
    return {str(path.relative_to(folder)): path.read_text() for path in folder.rglob("*") if path.is_file()}
