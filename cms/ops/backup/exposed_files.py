"""A deployment check (`manage.py check --deploy`) for private files that other system accounts can read."""

import os
import pwd
import stat
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.checks import Error, Tags, register
from django.db import connection

from cms.ops.backup import storages

MAX_FILES_SHOWN = 5


@register(Tags.security, deploy=True)
def check_private_file_permissions(app_configs: object, **kwargs: Any) -> list[Error]:
    """Check that only the site's system account can read the database, the uploaded files and the backups."""
    paths = list(islice(find_exposed_files(), MAX_FILES_SHOWN))
    if not paths:
        return []
    names = "\n".join(f"    {path}" for path in paths)
    return [
        Error(
            f"Other accounts of this machine can read private files, among them:\n{names}",
            hint="Run chmod -R go= on the folders that hold them.",
            id="backup.E001",
        )
    ]


def get_private_paths() -> list[Path]:
    """Return the local folders and files that no other system account may read."""
    paths = {settings.DATA_DIR, *(folder for folder in storages.get_storage_folders().values() if folder)}
    if settings.BACKUP_DIR:
        paths.add(Path(settings.BACKUP_DIR))
    if connection.vendor == "sqlite":
        database = Path(connection.settings_dict["NAME"])
        paths |= {database, database.with_name(f"{database.name}-wal")}
    return sorted(paths)


def find_exposed_files() -> Iterator[Path]:
    """Yield the private files that other system accounts can read."""
    public = {Path(settings.PAGES_DIR), settings.DATA_DIR / "stylesheet"}
    if settings.STATIC_ROOT:
        public.add(Path(settings.STATIC_ROOT))
    public = {path.resolve() for path in public}
    for private_path in map(Path.resolve, get_private_paths()):  # A symlink may point to another disk.
        if all(_can_others_traverse(folder) for folder in private_path.parents):
            yield from _find_exposed_under(private_path, public)


def _can_others_traverse(folder: Path) -> bool | int:
    return not folder.exists() or _get_effective_mode(folder.stat()) & stat.S_IXOTH


def _get_effective_mode(status: os.stat_result) -> int:
    """Return the file mode, with the group bits added to the "other" bits if the group is a foreign one.

    A group is foreign, like www-data, if it is neither the owner's primary group nor that of this process.
    """
    with suppress(KeyError):  # A container may run under a uid that has no passwd entry.
        if status.st_gid not in (os.getegid(), pwd.getpwuid(status.st_uid).pw_gid):
            return status.st_mode | (status.st_mode & stat.S_IRWXG) >> 3
    return status.st_mode


def _find_exposed_under(path: Path, public: set[Path]) -> Iterator[Path]:
    with suppress(FileNotFoundError, PermissionError):  # If we cannot read it, other accounts cannot either.
        status = path.lstat()
        if stat.S_ISREG(status.st_mode) and _get_effective_mode(status) & stat.S_IROTH:
            yield path
        elif (
            stat.S_ISDIR(status.st_mode) and _get_effective_mode(status) & stat.S_IXOTH and path not in public
        ):
            for child in path.iterdir():
                yield from _find_exposed_under(child, public)
