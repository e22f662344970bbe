"""A benchmark of backup and restore, with 50,000 people and their files.

    make bench-backup        (python -m benchmarks.bench_backup)

It runs the real commands in subprocesses, as an administrator would, and checks that every table and file
keeps its checksum. The same run measures two baselines: dumpdata on a sample of people and their related
rows, extrapolated to all, and a plain copy of the archive (cp and fsync). `load` is the machine's load
average at the start, where 1 is one busy core. The goal is a round trip of at most 60 s on PostgreSQL.
"""

import hashlib
import io
import os
import secrets
import subprocess
import sys

from benchmarks import databases
from benchmarks.measuring import SMOKE, timed

PEOPLE, SAMPLE, FILES = (100, 50, 4) if SMOKE else (50_000, 2_000, 400)
FILE_BYTES = 100_000


def main():
    databases.run(benchmark, SECRET_KEY=secrets.token_urlsafe(60))


def benchmark():
    with databases.scratch_database(serving=True) as environment:
        from django.conf import settings

        return measure_round_trip(settings.DATA_DIR, environment)


def measure_round_trip(folder, environment):
    from django.db import connection

    from benchmarks.people import fill

    fill(PEOPLE)
    media = folder / "media" / "documents"
    media.mkdir(parents=True)
    for rank in range(FILES):
        (media / f"{rank}.bin").write_bytes(os.urandom(FILE_BYTES))
    before = get_checksums(folder)
    dumpdata = time_dumpdata()
    connection.close()

    load = os.getloadavg()[0]
    backup = timed(lambda: manage(environment, "backup", "--to", str(folder / "out")))
    archive = next((folder / "out").iterdir())
    copied = timed(lambda: bare_copy(archive, folder / "copy"))
    restore = timed(lambda: manage(environment, "restore", str(archive), "--force"))
    after = get_checksums(folder)
    assert after == before, [name for name in before if before[name] != after.get(name)]
    rows = sum(content[0] for content in before["tables"].values())
    seconds = {
        "backup": backup,
        "restore": restore,
        "round_trip": backup + restore,
        "dumpdata_extrapolated": dumpdata * PEOPLE,
        "bare_copy": copied,
    }
    return {
        "database": connection.vendor,
        "load": round(load, 1),
        "people": PEOPLE,
        "rows": rows,
        "tables": len(before["tables"]),
        "files": FILES,
        "archive_mb": round(archive.stat().st_size / 1e6, 1),
        "identical": True,
        "seconds": {name: round(value, 2) for name, value in seconds.items()},
        "ratios": {
            "backup_to_dumpdata": round(backup / seconds["dumpdata_extrapolated"], 3),
            "round_trip_to_bare_copy": round((backup + restore) / copied, 1),
        },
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


def time_dumpdata():
    """Return the seconds per person to serialise a sample with their e-mail addresses and affiliations."""
    from django.core import serializers

    from association.people.models import Affiliation, Person, PersonEmail

    people = list(Person.objects.order_by("pk")[:SAMPLE])
    related = [row for model in (PersonEmail, Affiliation) for row in model.objects.filter(person__in=people)]
    return timed(lambda: serializers.serialize("json", people + related, stream=io.StringIO())) / SAMPLE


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
