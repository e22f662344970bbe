"""The free space of the disks that hold the site's data."""

import os
import shutil
from dataclasses import dataclass
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.template.defaultfilters import filesizeformat

# A disk must have a tenth of its size free, or this many bytes if that is less.
SUFFICIENT_FREE_BYTES = 2 * 1024**3
#: Where Debian keeps the databases. Only PostgreSQL's administrator may ask the server itself.
POSTGRESQL_DATA_DIR = Path("/var/lib/postgresql")


@dataclass(frozen=True)
class Disk:
    """The disk that holds a folder.

    Attributes:
        content: What the folder holds, in French.
        device: The same number for all the folders of one disk.
    """

    content: str
    folder: Path
    device: int
    total_bytes: int
    free_bytes: int

    def __str__(self) -> str:
        return f"{filesizeformat(self.free_bytes)} libres pour {self.content} ({self.folder})"

    @property
    def spare_bytes(self) -> int:
        """How much can be written before the disk counts as nearly full. It is negative once it does."""
        return self.free_bytes - min(self.total_bytes // 10, SUFFICIENT_FREE_BYTES)


def measure_disk(content: str, folder: Path) -> Disk:
    """Measure the disk that holds a folder, or will hold it."""
    existing = next(path for path in (folder, *folder.absolute().parents) if os.path.exists(path))  # noqa: PTH110 never raises
    usage = shutil.disk_usage(existing)
    return Disk(content, folder, existing.stat().st_dev, usage.total, usage.free)


def measure_data_disk() -> Disk:
    return measure_disk("les données", Path(settings.DATA_DIR))


def measure_database_disk() -> Disk | None:
    """Measure the disk of the database. Return None if it is on another machine, or in an unusual place."""
    database = connection.settings_dict
    if connection.vendor == "sqlite":
        return measure_disk("la base", Path(database["NAME"]).parent)
    is_local = database["HOST"] in ("", "localhost", "127.0.0.1", "::1") or database["HOST"].startswith("/")
    clusters = sorted(POSTGRESQL_DATA_DIR.glob("*/main")) if is_local else []
    return measure_disk("PostgreSQL", clusters[-1]) if clusters else None


def measure_site_disks() -> list[Disk]:
    """Measure the disk of the data and, if it is another, that of the database."""
    data = measure_data_disk()
    database = measure_database_disk()
    return [data, database] if database and database.device != data.device else [data]
