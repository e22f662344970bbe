"""Orphan files: uploads that no row refers to, after a failed deletion or an action that was refused.

They may contain erased data, so the worker deletes them daily. They remain in backups for a while longer.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, cast

from django.apps import apps
from django.core.files.storage import storages
from django.db.models import FileField
from django.utils import timezone

from cms.core.distribution import MANAGE_COMMAND
from cms.ops.backup.bucket import is_bucket_owner
from cms.ops.backup.errors import BackupError
from cms.ops.backup.storages import get_storage, get_storage_folders, list_files

#: The row of a more recent file may not be committed yet.
MIN_ORPHAN_AGE = timedelta(days=1)
#: Wagtail's image fields have a function as `upload_to`, so their folders are listed here.
IMAGE_FOLDERS = ("images", "original_images")
TOO_MANY_ORPHANS_MESSAGE = (
    "La plupart des fichiers sont inconnus de cette base : est-ce la bonne ? Rien n’est supprimé. "
    f"Voyez « {MANAGE_COMMAND} orphan_files »."
)
OTHER_DATABASE_MESSAGE = (
    "Ces fichiers sont ceux d’une autre base : rien n’est supprimé. Si le site a changé de base, voyez "
    f"« {MANAGE_COMMAND} orphan_files »."
)

_protected_file_providers: list[Callable[[], Iterable[str]]] = []


def register_protected_files(get_names: Callable[[], Iterable[str]]) -> None:
    """Register a function that returns the names of files whose deleted rows may be restored."""
    _protected_file_providers.append(get_names)


@dataclass(frozen=True)
class OrphanSearch:
    """The (storage alias, name) of each orphan file, and the number of files that were examined."""

    orphans: list[tuple[str, str]]
    examined_count: int


def find_orphan_files() -> OrphanSearch:
    """Find the stored files to which nothing refers.

    Only the upload folders of file fields are examined, and only the files that are more than a day old.
    """
    fields = get_file_fields()
    old_files = [
        (alias, name)
        for alias, storage_fields in fields.items()
        for name in _list_old_files(alias, _get_upload_prefixes(storage_fields))
    ]
    # The rows are read after the files are listed, so that a file whose row is created meanwhile is not an
    # orphan.
    referenced = {name for get_names in _protected_file_providers for name in get_names()}
    for field in (file_field for storage_fields in fields.values() for file_field in storage_fields):
        referenced.update(field.model._base_manager.values_list(field.name, flat=True))
    orphans = [(alias, name) for alias, name in old_files if name not in referenced]
    return OrphanSearch(orphans, examined_count=len(old_files))


def delete_orphan_files(*, force: bool = False) -> int:
    """Delete the orphan files, and return how many there were.

    Args:
        force: Delete them however many there are, and record this database as the owner of the bucket.

    Raises:
        BackupError: Most files are orphans, which suggests a wrong or empty database; or the bucket belongs
            to another database; or some files could not be deleted.
    """
    if not is_bucket_owner(claim=force):
        raise BackupError(OTHER_DATABASE_MESSAGE)
    search = find_orphan_files()
    if len(search.orphans) * 2 > search.examined_count and not force:
        raise BackupError(TOO_MANY_ORPHANS_MESSAGE)
    orphans = [orphan for orphan in search.orphans if _is_still_old(*orphan)]
    for alias, name in orphans:
        storages[alias].delete(name)
    remaining_count = sum(1 for alias, name in orphans if storages[alias].exists(name))
    if remaining_count:
        raise BackupError(f"Fichiers qui n’ont pas pu être supprimés : {remaining_count}.")
    return len(orphans)


def _is_still_old(alias: str, name: str) -> bool:
    """Return whether a file exists and is over a day old. A file restored from the trash is new again."""
    storage = storages[alias]
    return storage.exists(name) and storage.get_modified_time(name) < timezone.now() - MIN_ORPHAN_AGE


def get_file_fields() -> dict[str, list[FileField]]:
    """Return {storage alias: the file fields that use this storage}."""
    fields_by_alias = defaultdict(list)
    for model in apps.get_models():
        for field in model._meta.local_fields:
            if isinstance(field, FileField):
                is_private = cast(Any, field.storage).location == get_storage("private").location
                fields_by_alias["private" if is_private else "default"].append(field)
    return fields_by_alias


def _get_upload_prefixes(fields: Iterable[FileField]) -> tuple[str, ...]:
    upload_folders = [field.upload_to.strip("/") for field in fields if isinstance(field.upload_to, str)]
    return tuple(f"{folder}/" for folder in (*upload_folders, *IMAGE_FOLDERS) if folder)


def _list_old_files(alias: str, prefixes: tuple[str, ...]) -> list[str]:
    storage = get_storage(alias)
    cutoff = timezone.now() - MIN_ORPHAN_AGE
    if folder := get_storage_folders()[alias]:
        all_names = (path.as_posix() for path in list_files(folder))
        names = [name for name in all_names if name.startswith(prefixes)]
        return [name for name in names if _is_still_old(alias, name)]
    root = f"{storage.location}/"
    old_keys = (
        s3_object.key
        for s3_object in storage.bucket.objects.filter(Prefix=root)
        if s3_object.last_modified < cutoff
    )
    old_names = [key.removeprefix(root) for key in old_keys]
    return [name for name in old_names if name.startswith(prefixes)]
