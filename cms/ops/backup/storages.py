"""The local folders of the uploaded files, and how a restore swaps their content.

The content of a folder is swapped, not the folder itself: it may be a mount point, and its parent may not be
writable. A restore uses these hidden subfolders:

- .restoring: the files of the archive, before they are moved into place.
- .leaving: the previous files, while they are being moved out or back. The rest of them are in the folder.
- .former: all the previous files. Everything else in the folder then comes from the archive.
- .replaced: files that are no longer needed.

Each change of state is a single rename, so a restore that is killed at any point can be rolled back.
"""

import os
import shutil
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.files.storage import FileSystemStorage, storages

STAGING_FOLDER = ".restoring"
LEAVING_FOLDER = ".leaving"
FORMER_FOLDER = ".former"
REPLACED_FOLDER = ".replaced"
RESTORE_FOLDERS = (STAGING_FOLDER, LEAVING_FOLDER, FORMER_FOLDER, REPLACED_FOLDER)


def get_storage_folders() -> dict[str, Path | None]:
    """Return {storage alias: its local folder, or None for an object store}, except for the static files."""
    locations = {}
    for alias in sorted(settings.STORAGES):
        storage = storages[alias]
        if alias != "staticfiles":
            locations[alias] = Path(storage.location) if isinstance(storage, FileSystemStorage) else None
    return locations


def list_files(folder: Path) -> Iterator[Path]:
    """Yield the relative paths of a folder's files, in order, except symlinks and the restore subfolders."""
    for root, subfolders, names in os.walk(folder):
        if Path(root) == folder:
            subfolders[:] = [name for name in subfolders if name not in RESTORE_FOLDERS]
        subfolders.sort()
        for name in sorted(names):
            path = Path(root) / name
            if path.is_file() and not path.is_symlink():
                yield path.relative_to(folder)


def count_files(folder: Path) -> int:
    """Count the files that a restore would replace, including those that a killed restore moved away."""
    return sum(
        1
        for directory in (folder, folder / LEAVING_FOLDER, folder / FORMER_FOLDER)
        for _ in list_files(directory)
    )


def measure_bytes(folder: Path) -> int:
    """Return the total size of a folder's files. Those that are deleted meanwhile are left out."""
    total = 0
    for path in list_files(folder):
        with suppress(FileNotFoundError):
            total += (folder / path).stat().st_size
    return total


def roll_back_swap(folder: Path) -> None:
    """Put the previous files back, at whatever step a swap was interrupted."""
    leaving = folder / LEAVING_FOLDER
    former = folder / FORMER_FOLDER
    replaced = folder / REPLACED_FOLDER
    if former.exists():
        _recreate_folder(replaced)
        _move_all(folder, replaced)
        former.rename(leaving)
    if leaving.exists():
        _move_all(leaving, folder)
        leaving.rmdir()
    if replaced.exists():
        shutil.rmtree(replaced)


@contextmanager
def swap_files(storage_folders: Collection[Path]) -> Iterator[None]:
    """Move the staged files of each folder into place, and put the previous ones back if the block fails.

    The swap of an earlier restore that was killed is rolled back first. The previous files are deleted only
    after the block has succeeded.
    """
    for folder in storage_folders:
        roll_back_swap(folder)
    try:
        for folder in storage_folders:
            leaving = folder / LEAVING_FOLDER
            leaving.mkdir(mode=0o700)
            _move_all(folder, leaving)
            leaving.rename(folder / FORMER_FOLDER)
            _move_all(folder / STAGING_FOLDER, folder)
        yield
    except BaseException:
        # If the rollback also fails, the previous files stay in their subfolder, where the next restore finds
        # them.
        for folder in storage_folders:
            roll_back_swap(folder)
        raise
    for folder in storage_folders:
        _recreate_folder(folder / REPLACED_FOLDER)
        (folder / FORMER_FOLDER).rename(folder / REPLACED_FOLDER)
        shutil.rmtree(folder / REPLACED_FOLDER, ignore_errors=True)


def _move_all(source: Path, target: Path) -> None:
    """Move the content of a folder, except the restore subfolders."""
    for path in list(source.iterdir()):
        if path.name not in RESTORE_FOLDERS:
            path.rename(target / path.name)


def _recreate_folder(folder: Path) -> None:
    if folder.exists():
        shutil.rmtree(folder)
    folder.mkdir(mode=0o700)


def get_storage(alias: str) -> Any:
    """Return a storage, local or S3. Django's base class has neither their `location` nor a `bucket`."""
    return storages[alias]
