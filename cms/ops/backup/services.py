"""Services that back up and restore an installation: its database and its uploaded files."""

from __future__ import annotations

import fcntl
import logging
import os
import shutil
import subprocess
import tempfile
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from types import ModuleType

from django.conf import settings
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.template.defaultfilters import filesizeformat
from django.utils import timezone

from cms.core.demonstration import is_demonstration_data
from cms.core.distribution import get_product_version
from cms.core.french import format_count
from cms.ops.backup import (
    bucket,
    conversion,
    encryption,
    local_folder,
    postgresql,
    replaced_data,
    retention,
    sqlite,
    storages,
)
from cms.ops.backup.archive import (
    ARCHIVE_PREFIX,
    ARCHIVE_SUFFIX,
    FILES_FOLDER,
    ArchiveReader,
    ArchiveWriter,
    Manifest,
    delete_stale_working_folders,
    split_member_name,
    staged_archive,
    working_folder,
)
from cms.ops.backup.errors import BackupError
from cms.ops.backup.excluded_data import excluded_folders
from cms.ops.backup.signature import verify_archive_signature
from cms.ops.jobs.data_time_zone import get_data_time_zone
from cms.ops.jobs.disks import measure_data_disk, measure_disk
from cms.security.keys import get_hash_key, get_key_fingerprint

logger = logging.getLogger(__name__)

STAGING_PREFIX = ".restoring-"
#: What a backup that nobody asked for leaves free on a disk, so that the site can still write to it.
RESERVED_BYTES = 200 * 1024**2
VENDOR_LABELS = {"sqlite": "SQLite", "postgresql": "PostgreSQL"}
DEMONSTRATION_MESSAGE = (
    "Cette archive est celle de la démonstration, dont les comptes sont en @demo.invalid. Aucun site réel "
    'ne la reprend. Pour sauvegarder votre essai : make manage DEMO=0 ARGS="backup --to ."'
    " ou, avec le paquet Python, maillage manage --no-demo backup --to ."
)


@dataclass(frozen=True)
class BackupSummary:
    """A summary of what was backed up or restored.

    Attributes:
        size: The size of the archive, in bytes.
        remote_storages: The aliases of the storages that are not on this machine, and so not in the archive.
        has_data_key: Whether this installation has the data key of the one that made the archive.
        is_trial: The archive is a trial's: it holds a SQLite database, and this installation does not.
        migrations: {app label: name of the last migration applied to the archive's database}.
        warnings: How this installation differs from the one that made the archive, in French.
    """

    path: Path
    size: int
    tables: int
    rows: int
    files: int
    remote_storages: tuple
    made_at: str
    has_data_key: bool
    is_trial: bool
    is_demonstration: bool
    migrations: Mapping[str, str]
    time_zone: str
    warnings: tuple[str, ...] = ()

    def __str__(self) -> str:
        """Return the counts in one or two lines of French, for the terminal."""
        text = (
            f"{self.tables} tables, {self.rows} lignes, {format_count(self.files, 'fichier')}, "
            f"{filesizeformat(self.size)}."
        )
        if self.remote_storages:
            text += (
                f"\nHors de l’archive, dans un stockage objet qui a ses propres copies : "
                f"{', '.join(self.remote_storages)}."
            )
        return text


def get_engine() -> ModuleType:
    """Return the module that dumps and restores the current database: `sqlite` or `postgresql`.

    Raises:
        BackupError: The database is of another kind.
    """
    engines = {"sqlite": sqlite, "postgresql": postgresql}
    if connection.vendor not in engines:
        raise BackupError(f"La base {connection.vendor} ne peut pas être sauvegardée par cette commande.")
    return engines[connection.vendor]


def get_plaintext_folder() -> Path:
    """Return the parent of the temporary folders that hold unencrypted data."""
    return Path(settings.DATA_DIR) / "backup-in-clear"


def get_backup_folder() -> Path:
    """Return the folder of the regular backups."""
    return Path(settings.BACKUP_DIR or settings.DATA_DIR / "backups")


def measure_site_bytes() -> int:
    """Return the size of the database and of the local files, which an archive does not exceed."""
    folders = [folder for folder in storages.get_storage_folders().values() if folder]
    return get_engine().measure_bytes() + sum(map(storages.measure_bytes, folders))


def check_space(to: Path) -> None:
    """Raise BackupError if writing an archive to a folder could fill a disk."""
    archive_bytes = measure_site_bytes()
    disks = [measure_disk("les sauvegardes", to)]
    if settings.BACKUP_PUBLIC_KEY:  # The archive is first written in clear.
        disks.append(measure_data_disk())
    for disk in disks:
        copies = sum(1 for other in disks if other.device == disk.device)
        missing_bytes = copies * archive_bytes + RESERVED_BYTES - disk.free_bytes
        if missing_bytes > 0:
            raise BackupError(f"Il manque {filesizeformat(missing_bytes)} sur le disque, qui a {disk}.")


def back_up(
    *, to: Path | str, extra_public_keys: Sequence[str] = (), is_manual: bool = False, label: str = ""
) -> BackupSummary:
    """Write one archive to a folder. The site can keep running meanwhile.

    The database is dumped before the files are copied: a file without a row is harmless, but a row without
    its file is not. The archive is encrypted if BACKUP_PUBLIC_KEY is set.

    Args:
        extra_public_keys: Other keys for which the archive is then encrypted.
        is_manual: Mark the name, so that the archive never counts among the nightly ones.
        label: What the name says in place of the version and the commit.

    Raises:
        BackupError: The folder is inside a storage, or the dump, the copy or the encryption failed.
        OSError: The disk cannot be read or written.
    """
    to = Path(to).resolve()
    folders = storages.get_storage_folders()
    if aliases := [alias for alias, folder in folders.items() if folder and to.is_relative_to(folder)]:
        raise BackupError(
            f"{to} est parmi les fichiers à sauvegarder ({aliases[0]}) : choisissez un autre dossier."
        )
    to.mkdir(mode=0o700, parents=True, exist_ok=True)
    delete_stale_working_folders(get_plaintext_folder())
    database = get_engine()
    now = timezone.localtime()
    encrypted = bool(settings.BACKUP_PUBLIC_KEY)
    manifest = Manifest(
        version=get_product_version(),
        made_at=now.isoformat(timespec="seconds"),
        vendor=connection.vendor,
        migrations=get_applied_migrations(),
        commit=get_commit(),
        hash_key_fingerprint=get_key_fingerprint(get_hash_key()),
        # Whatever a server holds, it must be able to restore its own backups.
        is_demonstration=not settings.IS_PRODUCTION and is_demonstration_data(),
        time_zone=get_data_time_zone(),
    )
    # The name gives the oldest version that can restore it, since the manifest may be encrypted.
    label = label or f"v{manifest.version}-{manifest.commit[:10]}".rstrip("-")
    mark = retention.MANUAL_MARK if is_manual else ""
    stem = f"{ARCHIVE_PREFIX}{now:%Y-%m-%d-%H%M%S}-{label}{mark}"
    target = to / f"{stem}{ARCHIVE_SUFFIX}{encryption.ENCRYPTED_FILE_SUFFIX if encrypted else ''}"
    # Plaintext stays in DATA_DIR, because the backup folder may be copied elsewhere at any time.
    plaintext_folder = working_folder(get_plaintext_folder(), target)
    with staged_archive(target) as staging, plaintext_folder if encrypted else nullcontext(staging) as folder:
        manifest.tables = database.dump(folder)
        writer = ArchiveWriter(folder / "archive.tar", manifest)
        for name in database.MEMBERS:
            writer.add(name, folder / name)
        for storage, location in folders.items():
            manifest.storages[storage] = "archive" if location else "elsewhere"
            if not location:
                continue
            for path in storages.list_files(location):
                if (storage, path.parts[0]) not in excluded_folders:
                    writer.add(f"{FILES_FOLDER}/{storage}/{path.as_posix()}", location / path)
        for name, path in local_folder.list_members().items():
            writer.add(name, path)
        writer.close()
        if encrypted:
            encryption.encrypt(folder / "archive.tar", staging / "archive.tar", extra_public_keys)
    if writer.skipped_count:
        logger.warning(
            "Deleted while the backup was made, and left out of it: %d file(s)", writer.skipped_count
        )
    return _build_summary(target, manifest)


def check_archive(*, archive: Path, key: Path | None = None) -> None:
    """Raise BackupError unless an archive is intact, and suits this installation's keys and version."""
    with encryption.open_decrypted(archive, key) as file:
        verify_archive_signature(file)
        _check_compatibility(ArchiveReader(file).manifest)


def restore(*, archive: Path | str, force: bool, key: Path | None = None) -> BackupSummary:
    """Replace the database and the uploaded files with the content of an archive.

    Everything is first verified and extracted to staging folders. The files are then swapped, and the
    database is replaced in one transaction. After a failure, the previous state is unchanged or is put back.

    A SQLite archive can be restored on PostgreSQL. If the site uses a bucket, the files are added to it.
    Those that no row refers to are deleted later, as orphans. The archive of an earlier version is restored
    as it is, and must then be migrated. `replaced_data.carry_over` then adds what must not be forgotten.

    Args:
        force: Replace the database and the files even if they are not empty.
        key: The file that contains the private key, for an encrypted archive.

    Raises:
        BackupError: The archive is invalid, from a later version or from the demonstration, the installation
            is in use or is not empty, or the database rejected the restore.
    """
    archive = Path(archive)
    with encryption.open_decrypted(archive, key) as file:
        verify_archive_signature(file)
        reader = ArchiveReader(file)
        _check_compatibility(reader.manifest)
        database = get_engine() if reader.manifest.vendor == connection.vendor else conversion
        reader.check_members(database.MEMBERS)
        connection.close()
        with _restore_lock():
            database.check_not_in_use()
            folders = _get_target_folders(reader.manifest)
            _check_empty_or_forced(database, folders, force)
            made_at = datetime.fromisoformat(reader.manifest.made_at)
            with (
                _extract_to_staging(reader, database, folders, settings.DATA_DIR) as staging,
                replaced_data.remembered(made_at, is_empty=not database.count_tables()),
                storages.swap_files(folders.values()),
            ):
                connection.close()  # The reading has opened it again.
                bucket.upload_files(staging / FILES_FOLDER)
                database.restore(staging, reader.manifest.tables)
    return _build_summary(archive, reader.manifest)


def rehearse_restore(*, archive: Path, key: Path | None, folder: Path) -> Manifest:
    """Go through the steps of `restore` with a spare database, and return the archive's manifest.

    The site keeps running, and is not touched. The files are left in `folder`, as files/<storage>/<path>.

    Raises:
        BackupError: The archive is invalid, or the restored rows differ from those that were backed up.
    """
    database = get_engine()
    with encryption.open_decrypted(archive, key) as file:
        verify_archive_signature(file)
        reader = ArchiveReader(file)
        _check_compatibility(reader.manifest)
        reader.check_members(database.MEMBERS)
        folders = {alias: folder / FILES_FOLDER / alias for alias in _get_target_folders(reader.manifest)}
        with (
            _extract_to_staging(reader, database, folders, folder) as staging,
            storages.swap_files(folders.values()),
        ):
            database.rehearse(staging, reader.manifest.tables)
    return reader.manifest


@contextmanager
def _restore_lock() -> Iterator[None]:
    """Hold the restore lock during the block, or raise BackupError if another restore holds it."""
    settings.DATA_DIR.mkdir(mode=0o700, parents=True, exist_ok=True)
    lock = os.open(settings.DATA_DIR, os.O_RDONLY)
    try:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise BackupError("Une autre restauration est en cours.") from None
        yield
    finally:
        os.close(lock)


def _check_compatibility(manifest: Manifest) -> None:
    """Raise BackupError unless the archive suits this site, its database and its migrations."""
    if manifest.is_demonstration and not settings.DEMO:
        raise BackupError(DEMONSTRATION_MESSAGE)
    if manifest.vendor not in (connection.vendor, "sqlite"):
        theirs, ours = (VENDOR_LABELS.get(vendor, vendor) for vendor in (manifest.vendor, connection.vendor))
        raise BackupError(f"Cette archive contient une base {theirs}, l’installation est sur {ours}.")
    known = MigrationLoader(None, ignore_no_migrations=True).disk_migrations
    if unknown := [".".join(key) for key in manifest.migrations.items() if key not in known]:
        message = (
            f"Cette archive vient de la version {manifest.version} (commit {manifest.commit or 'inconnu'}), "
            f"dont celle-ci ne connaît pas toutes les tables ({', '.join(unknown[:3])}). Installez cette "
            "version ou une plus récente, puis restaurez l’archive."
        )
        if local_folder.has_other_folder(manifest):
            message += f" Il faut aussi le dossier local qu’elle contient. {local_folder.RECOVERY_ADVICE}"
        raise BackupError(message)


def _get_target_folders(manifest: Manifest) -> dict[str, Path]:
    """Return {storage alias: local folder} for the local storages whose files are in the archive."""
    local_folders = {alias: folder for alias, folder in storages.get_storage_folders().items() if folder}
    archived = [storage for storage, where in manifest.storages.items() if where == "archive"]
    if missing := [storage for storage in archived if storage not in settings.STORAGES]:
        raise BackupError(
            f"Les fichiers « {', '.join(missing)} » de l’archive n’ont pas de dossier sur cette machine."
        )
    return {storage: local_folders[storage] for storage in archived if storage in local_folders}


def _check_empty_or_forced(database: ModuleType, folders: Mapping[str, Path], force: bool) -> None:
    tables = database.count_tables()
    files = sum(map(storages.count_files, folders.values()))
    if (tables or files) and not force:
        raise BackupError(
            f"L’installation n’est pas vide ({format_count(tables, 'table')}, "
            f"{format_count(files, 'fichier')}) : aucune donnée n’a été "
            "modifiée. Avec --force, la restauration remplace tout."
        )


@contextmanager
def _extract_to_staging(
    reader: ArchiveReader, database: ModuleType, folders: Mapping[str, Path], parent: Path
) -> Iterator[Path]:
    """Extract and verify the archive in staging folders, and yield the one that contains the database.

    It is inside `parent`, and also contains the files of the storages that have no local folder.
    """
    for leftover in parent.glob(f"{STAGING_PREFIX}*"):  # Left by a restore that was killed.
        shutil.rmtree(leftover)
    with tempfile.TemporaryDirectory(dir=parent, prefix=STAGING_PREFIX) as staging_name:
        staging = Path(staging_name)

        def get_target(name: str) -> Path:
            if name in database.MEMBERS:
                return staging / name
            stored = split_member_name(name)
            if stored.storage not in folders:
                return staging / name
            return folders[stored.storage] / storages.STAGING_FOLDER / stored.path

        try:
            for folder in folders.values():
                if (folder / storages.STAGING_FOLDER).exists():  # Left by a restore that was killed.
                    shutil.rmtree(folder / storages.STAGING_FOLDER)
                (folder / storages.STAGING_FOLDER).mkdir(mode=0o700, parents=True)
            reader.extract(get_target)
            database.verify(staging, reader.manifest.tables)
            yield staging
        finally:
            for folder in folders.values():
                shutil.rmtree(folder / storages.STAGING_FOLDER, ignore_errors=True)


def _build_summary(path: Path, manifest: Manifest) -> BackupSummary:
    files = [name for name in manifest.members if name.startswith(f"{FILES_FOLDER}/")]
    remote_storages = tuple(name for name, where in manifest.storages.items() if where == "elsewhere")
    return BackupSummary(
        path=path,
        size=path.stat().st_size,
        tables=len(manifest.tables),
        rows=sum(rows for rows, _ in manifest.tables.values()),
        files=len(files),
        remote_storages=remote_storages,
        made_at=manifest.made_at,
        has_data_key=manifest.hash_key_fingerprint == get_key_fingerprint(get_hash_key()),
        is_trial=manifest.vendor != connection.vendor,
        is_demonstration=manifest.is_demonstration,
        migrations=manifest.migrations,
        time_zone=manifest.time_zone,
        warnings=tuple(_describe_differences(manifest)),
    )


def _describe_differences(manifest: Manifest) -> Iterator[str]:
    if local_folder.has_other_folder(manifest):
        yield (
            "Le dossier local de l’archive n’est pas celui de ce site, et n’a pas été installé. "
            f"{local_folder.RECOVERY_ADVICE}"
        )


def list_archives(folder: Path | str) -> list[Path]:
    """Return the complete archives of a folder, oldest first according to the date in their names."""
    suffixes = (ARCHIVE_SUFFIX, ARCHIVE_SUFFIX + encryption.ENCRYPTED_FILE_SUFFIX)
    return sorted(path for path in Path(folder).glob(f"{ARCHIVE_PREFIX}*") if path.name.endswith(suffixes))


def prune_archives(folder: Path | str) -> None:
    """Delete the archives of a folder that are no longer kept."""
    for name in retention.select_expired([archive.name for archive in list_archives(folder)]):
        Path(folder, name).unlink(missing_ok=True)


# The functions below identify the commit of the product, and the version of a database from its migrations.


def get_commit() -> str:
    """Return the commit of the code, from the COMMIT file of a release or from Git, or an empty string."""
    with suppress(FileNotFoundError):
        return (settings.BASE_DIR / "COMMIT").read_text().strip()
    with suppress(FileNotFoundError, subprocess.CalledProcessError):
        command = ["git", f"--git-dir={settings.BASE_DIR / '.git'}", "rev-parse", "HEAD"]
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout.strip()  # noqa: S603 no shell
    return ""


def _get_latest_by_app(names: Collection[tuple[str, str]]) -> dict[str, str]:
    return dict(sorted(names))  # Each name of an app replaces the previous one.


def get_code_migrations() -> dict[str, str]:
    """Return {app label: name of its last migration on disk}."""
    return _get_latest_by_app(MigrationLoader(None, ignore_no_migrations=True).disk_migrations)


def get_applied_migrations() -> dict[str, str]:
    """Return {app label: name of its last applied migration}, for the apps that have migrations on disk."""
    loader = MigrationLoader(connection, ignore_no_migrations=True)
    app_labels = {app for app, _ in loader.disk_migrations}
    return _get_latest_by_app([(app, name) for app, name in loader.applied_migrations if app in app_labels])
