"""A benchmark of backup and restore, with BENCH_PEOPLE (5,000) people and their files.

    make bench-backup        (python -m benchmarks.bench_backup)

It runs the real commands in subprocesses, as an administrator would, and checks that every table and file
keeps its checksum. `ratio_to_bare_copy` compares the round trip with a plain copy of the archive (cp and
fsync).
"""

import hashlib
import os
import secrets
import subprocess
import sys

from benchmarks import databases
from benchmarks.measuring import SMOKE, get_size, progress, timed

PEOPLE = get_size("BENCH_PEOPLE", 5_000, smoke=100)
FILES = 4 if SMOKE else 400
FILE_BYTES = 100_000


def main():
    databases.run(benchmark, SECRET_KEY=secrets.token_urlsafe(60))


def benchmark():
    with databases.scratch_database(serving=True) as environment:
        from django.conf import settings

        return measure_round_trip(settings.DATA_DIR, environment)


def measure_round_trip(folder, environment):
    from django.core.cache import cache
    from django.db import connection

    from benchmarks.people import fill

    fill(PEOPLE)
    media = folder / "media" / "documents"
    media.mkdir(parents=True)
    for rank in range(FILES):
        (media / f"{rank}.bin").write_bytes(os.urandom(FILE_BYTES))
    cache.clear()  # A backup leaves the cache out.
    before = get_checksums(folder)
    connection.close()

    progress("Backing up")
    backup = timed(lambda: manage(environment, "backup", "--to", str(folder / "out")))
    archive = next((folder / "out").iterdir())
    copied = timed(lambda: bare_copy(archive, folder / "copy"))
    progress("Restoring")
    restore = timed(lambda: manage(environment, "restore", str(archive), "--force"))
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
    from django.db import connection

    from cms.ops.backup import postgresql, sqlite

    if connection.vendor == "postgresql":
        tables = postgresql.get_table_checksums()
    else:
        tables = sqlite.get_table_checksums(connection.settings_dict["NAME"])
    files = {
        path.name: hashlib.sha256(path.read_bytes()).hexdigest()
        for path in (folder / "media" / "documents").iterdir()
    }
    return {"tables": tables, "files": files}


def manage(environment, *arguments):
    subprocess.run(
        [sys.executable, "manage.py", *arguments], env=environment, check=True, stdout=subprocess.DEVNULL
    )


def bare_copy(source, target):
    subprocess.run(["cp", str(source), str(target)], check=True)
    with target.open("rb") as file:
        os.fsync(file.fileno())


if __name__ == "__main__":
    main()
