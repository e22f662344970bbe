"""The frozen state of each release: a small database and an archive for each engine, and checksums.

`make freeze-release` runs this module. The functions that need Django run in a process of their own, on a
throwaway database.
"""

import hashlib
import os
import subprocess
import sys
import tempfile
import tomllib
import uuid
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import psycopg2

ROOT = Path(__file__).parents[4]
RELEASED_DIR = Path(__file__).with_name("released")
CHECKSUMS_PATH = RELEASED_DIR / "migrations.sha256"
VENDORS = ("sqlite", "postgresql")
#: The key that encrypts the secrets of the frozen databases. It can never change.
FROZEN_KEY = "only-for-the-frozen-databases-only-for-the-frozen-databases"


def get_checksum(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


@contextmanager
def empty_database(folder: Path) -> Iterator[str]:
    """Yield the URL of an empty database, on the PostgreSQL server of DATABASE_URL or else in SQLite."""
    server_url = os.environ.get("DATABASE_URL", "")
    if not server_url.startswith("postgres"):
        yield f"sqlite:///{folder / 'release.sqlite3'}"
        return
    name = f"release_{uuid.uuid4().hex}"
    with closing(psycopg2.connect(server_url)) as server:
        server.autocommit = True
        server.cursor().execute(f"CREATE DATABASE {name}")
        try:
            yield f"{server_url.rpartition('/')[0]}/{name}"
        finally:
            server.cursor().execute(f"DROP DATABASE {name} WITH (FORCE)")


def run_on_empty_site(function: str, *arguments: str) -> None:
    """Call a function of this package, as "module.name", in a new process that has an empty database."""
    module = function.partition(".")[0]
    code = f"from tests.cms.ops.installation import {module}; {function}(*{arguments!r})"
    with tempfile.TemporaryDirectory() as folder, empty_database(Path(folder)) as url:
        environment = os.environ | {
            "DJANGO_SETTINGS_MODULE": "cms.settings.dev",
            "DATABASE_URL": url,
            "DATA_DIR": folder,
            "DEMO": "0",
            "SECRET_KEY": FROZEN_KEY,
            "DATA_KEY": FROZEN_KEY,
        }
        command = [sys.executable, "manage.py", "shell", "--no-imports", "--command", code]
        subprocess.run(command, cwd=ROOT, env=environment, check=True)


def freeze_release() -> None:
    """Freeze the database, the archive and the migrations of the version in pyproject.toml, once."""
    version = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["version"]
    vendor = "postgresql" if os.environ.get("DATABASE_URL") else "sqlite"
    frozen = [path.name for path in RELEASED_DIR.glob(f"{version}-*.sql.xz")]
    if len(frozen) == len(VENDORS):
        sys.exit(f"Version {version} is already frozen: change the version in pyproject.toml first.")
    if f"{version}-{vendor}.sql.xz" in frozen:
        return  # An earlier run stopped at the other engine.
    run_on_empty_site("frozen_archives.freeze", version)
    run_on_empty_site("frozen_databases.freeze", version)
    write_checksums()


def write_checksums() -> None:
    """Record the migrations. One that is recorded already keeps its checksum."""
    lines = map(str.split, CHECKSUMS_PATH.read_text().splitlines())
    known = {ROOT / name: checksum for checksum, name in lines}
    migrations = [path for app in ROOT.glob("*/__init__.py") for path in app.parent.rglob("migrations/0*.py")]
    checksums = {path: get_checksum(path) for path in migrations} | known
    CHECKSUMS_PATH.write_text(
        "".join(f"{checksums[path]}  {path.relative_to(ROOT)}\n" for path in sorted(checksums))
    )


if __name__ == "__main__":
    freeze_release()
