"""A benchmark of backup and restore, with BENCH_PEOPLE (5,000) people and their files.

    make bench-backup

It runs the real commands in subprocesses, as an administrator would, and checks that every table and file
keeps its checksum. `ratio_to_bare_copy` compares the round trip with a plain copy of the archive (cp and
fsync).
"""

import hashlib
import os
import subprocess

from django.conf import settings
from django.core.cache import cache
from django.db import connection

from benchmarks.measuring import SMOKE, get_size, progress, timed
from benchmarks.people import fill
from benchmarks.serving import python
from cms.ops.backup import postgresql, sqlite
from cms.ops.jobs.models import LastResult

PEOPLE = get_size("BENCH_PEOPLE", 5_000, smoke=100)
FILES = 4 if SMOKE else 400
FILE_BYTES = 100_000


def measure():
    folder = settings.DATA_DIR
    fill(PEOPLE)
    media = folder / "media" / "documents"
    media.mkdir(parents=True)
    for rank in range(FILES):
        (media / f"{rank}.bin").write_bytes(os.urandom(FILE_BYTES))
    cache.clear()  # A backup leaves the cache out.
    before = get_checksums(folder)
    connection.close()

    progress("Backing up")
    backup = timed(lambda: python(os.environ, "manage.py", "backup", "--to", str(folder / "out")))
    archive = next((folder / "out").iterdir())
    copied = timed(lambda: bare_copy(archive, folder / "copy"))
    progress("Restoring")
    restore = timed(lambda: python(os.environ, "manage.py", "restore", str(archive), "--force"))
    after = get_checksums(folder)
    assert after == before, [name for name in before if before[name] != after.get(name)]
    rows = sum(content[0] for content in before["tables"].values())
    seconds = {
        "backup": backup,
        "restore": restore,
        "round_trip": backup + restore,
        "bare_copy": copied,
    }
    return {
        "database": connection.vendor,
        "people": PEOPLE,
        "rows": rows,
        "tables": len(before["tables"]),
        "files": FILES,
        "archive_mb": round(archive.stat().st_size / 1e6, 1),
        "identical": True,
        "seconds": {name: round(value, 2) for name, value in seconds.items()},
        "ratio_to_bare_copy": round((backup + restore) / copied, 1),
    }


def get_checksums(folder):
    """The checksum of every table and of every file."""
    if connection.vendor == "postgresql":
        tables = postgresql.get_table_checksums()
    else:
        tables = sqlite.get_table_checksums(connection.settings_dict["NAME"])
    del tables[LastResult._meta.db_table]  # The backup itself is recorded there, and a restore keeps that.
    files = {
        path.name: hashlib.sha256(path.read_bytes()).hexdigest()
        for path in (folder / "media" / "documents").iterdir()
    }
    return {"tables": tables, "files": files}


def bare_copy(source, target):
    subprocess.run(["cp", str(source), str(target)], check=True)
    with target.open("rb") as file:
        os.fsync(file.fileno())
