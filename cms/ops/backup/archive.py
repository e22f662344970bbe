"""The backup archive: a signed tar file that contains the database, the uploaded files and a manifest.

Its members are:

- the database: database.sqlite3, or database.dump and database.rows.sql;
- files/<storage>/<path>: every file of the storages that are on this machine;
- local/<path>: the files of LOCAL_DIR, which a restore never installs (local_folder.py);
- manifest.json: the description against which the rest is verified.
"""

from __future__ import annotations

import fcntl
import hashlib
import json
import os
import shutil
import tarfile
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, fields
from io import BytesIO
from pathlib import Path, PurePosixPath
from typing import Any, BinaryIO, Self, cast

from cms.core.french import format_count
from cms.ops.backup.errors import BackupError
from cms.ops.backup.signature import CHUNK_BYTES, DAMAGED_MESSAGE, SigningWriter

ARCHIVE_PREFIX = "maillage-"
ARCHIVE_SUFFIX = ".tar"
PARTIAL_SUFFIX = ".partial"
MANIFEST_NAME = "manifest.json"
FILES_FOLDER = "files"
LOCAL_PREFIX = "local/"
MAX_MANIFEST_BYTES = 512 * 1024 * 1024
#: Raise it when code that reads the present format would misread the new one. A new key does not need it.
FORMAT_VERSION = 1
NEWER_FORMAT_MESSAGE = (
    "Cette archive est au format {theirs}, et cette version de Maillage ne lit que jusqu’au format {ours} : "
    "aucune donnée n’a été modifiée. Mettez Maillage à jour, puis restaurez l’archive."
)


@dataclass(frozen=True)
class MemberDigest:
    """The size, in bytes, and the SHA-256 hash that the manifest records for a member of the archive."""

    size: int
    sha256: str


@dataclass
class Manifest:
    """The origin and the content of an archive, stored in it as JSON.

    Attributes:
        migrations: {app label: name of its last applied migration}.
        tables: {table: [row count, checksum]}.
        members: {member name: MemberDigest}.
        commit: The Git commit of the code, or an empty string if it is unknown.
        hash_key_fingerprint: The identifier of the oldest data key, which the restored site needs.
        is_demonstration: The data is the demonstration's, which only a demonstration may restore.
        time_zone: The site's TIME_ZONE.
        format_version: The version of the archive's layout and of this manifest.
    """

    version: str
    made_at: str
    vendor: str
    migrations: dict
    tables: dict = field(default_factory=dict)
    #: {storage alias: "archive" if its files are in the archive, or "elsewhere" if they are in an object
    #: store}
    storages: dict = field(default_factory=dict)
    members: dict = field(default_factory=dict)
    commit: str = ""
    hash_key_fingerprint: str = ""
    is_demonstration: bool = False
    time_zone: str = "Europe/Paris"
    format_version: int = FORMAT_VERSION

    def to_json(self) -> bytes:
        members = {name: [content.size, content.sha256] for name, content in self.members.items()}
        return json.dumps(vars(self) | {"members": members}, indent=1).encode()

    @classmethod
    def from_json(cls, data: bytes) -> Self:
        """Read a manifest, or raise BackupError if its format is newer than this code."""
        parsed = json.loads(data)
        format_version = parsed.setdefault("format_version", 1)
        if format_version > FORMAT_VERSION:
            raise BackupError(NEWER_FORMAT_MESSAGE.format(theirs=format_version, ours=FORMAT_VERSION))
        values = {
            attribute.name: parsed[attribute.name] for attribute in fields(cls) if attribute.name in parsed
        }
        values["members"] = {name: MemberDigest(*content) for name, content in values["members"].items()}
        return cls(**values)


@contextmanager
def staged_archive(target: Path) -> Iterator[Path]:
    """Yield a temporary folder next to the target, then rename its archive.tar to the target.

    If the block is interrupted, no archive is left.

    Raises:
        BackupError: The target already exists, or another backup is writing it.
    """
    with working_folder(target.parent, target) as folder:
        if target.exists():
            raise BackupError(f"{target} existe déjà : une sauvegarde n’en remplace jamais une autre.")
        yield folder
        (folder / "archive.tar").rename(target)
        _fsync_folder(target.parent)


@contextmanager
def working_folder(parent: Path, target: Path) -> Iterator[Path]:
    """Yield a temporary folder, inside `parent`, in which to build the target archive.

    The folder is named after the target, so that two backups never write the same archive. It stays locked
    until the block ends or its process dies.

    Raises:
        BackupError: Another backup is writing the same target.
    """
    delete_stale_working_folders(parent)
    folder = parent / f".{target.name}{PARTIAL_SUFFIX}"
    try:
        folder.mkdir(mode=0o700, parents=True)
    except FileExistsError:
        raise BackupError(f"Une autre sauvegarde écrit {target} en ce moment.") from None
    lock = os.open(folder, os.O_RDONLY)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        yield folder
    finally:
        os.close(lock)
        shutil.rmtree(folder, ignore_errors=True)


def delete_stale_working_folders(parent: Path) -> None:
    """Delete the temporary folders that killed backups left, because they contain personal data."""
    for folder in parent.glob(f".*{ARCHIVE_SUFFIX}*{PARTIAL_SUFFIX}"):
        with suppress(OSError):
            lock = os.open(folder, os.O_RDONLY)
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
                shutil.rmtree(folder)
            finally:
                os.close(lock)


def _fsync_folder(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


class ArchiveWriter:
    """A writer that streams members into a new file of mode 0600, and records each one in the manifest."""

    def __init__(self, path: Path, manifest: Manifest) -> None:
        self.file = os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb")
        self.signing_writer = SigningWriter(self.file)
        self.tar = tarfile.open(fileobj=cast(BinaryIO, self.signing_writer), mode="w|")  # noqa: SIM115 closed by close()
        self.manifest = manifest
        #: The number of files that were deleted between being listed and being read.
        self.skipped_count = 0

    def add(self, name: str, path: Path) -> None:
        """Add a file under the given member name. A file that was deleted since it was listed is skipped.

        Raises:
            BackupError: The file was truncated while it was being read.
        """
        try:
            file = path.open("rb")
        except FileNotFoundError:
            self.skipped_count += 1
            return
        with file:
            status = os.fstat(file.fileno())
            reader = _HashingReader(file)
            self._add(name, status.st_size, reader, status.st_mtime)
        self.manifest.members[name] = MemberDigest(status.st_size, reader.hash.hexdigest())

    def _add(self, name: str, size: int, reader: Any, mtime: float = 0) -> None:
        tar_info = tarfile.TarInfo(name)
        tar_info.size = size
        tar_info.mode = 0o600
        tar_info.mtime = int(mtime)
        try:
            self.tar.addfile(tar_info, reader)
        except OSError as error:
            if error.errno is None:  # tarfile raises an OSError without errno if a file ends early.
                cast(BinaryIO, self.tar.fileobj).close()
                self.file.close()
                raise BackupError(f"{name} a changé pendant la sauvegarde : recommencez.") from error
            raise

    def close(self) -> None:
        """Append the manifest and the signature, and flush the file to disk."""
        data = self.manifest.to_json()
        self._add(MANIFEST_NAME, len(data), BytesIO(data))
        self.tar.close()
        self.signing_writer.end()
        self.file.flush()
        os.fsync(self.file.fileno())
        self.file.close()


class _HashingReader:
    def __init__(self, file: BinaryIO) -> None:
        self.file = file
        self.hash = hashlib.sha256()

    def read(self, size: int) -> bytes:
        data = self.file.read(size)
        self.hash.update(data)
        return data


class ArchiveReader:
    """A reader of an archive whose checksum has been verified. The file must be positioned at its start."""

    def __init__(self, file: BinaryIO) -> None:
        with _translate_read_errors():
            self.tar = tarfile.open(fileobj=file, mode="r:")  # noqa: SIM115 the file is the caller's
            members = self.tar.getmembers()
            last = members.pop() if members else None
            if (
                last is None
                or last.name != MANIFEST_NAME
                or not last.isreg()
                or last.size > MAX_MANIFEST_BYTES
            ):
                raise BackupError(DAMAGED_MESSAGE)
            self.manifest = Manifest.from_json(cast(BinaryIO, self.tar.extractfile(last)).read())
            self.members = members

    def check_members(self, database_members: Collection[str]) -> None:
        """Check that the members are regular files with allowed names, and exactly those of the manifest.

        Args:
            database_members: The names of the members that contain the database.

        Raises:
            BackupError: A member is forbidden, unexpected, duplicated or missing.
        """
        names = [member.name for member in self.members]
        expected = self.manifest.members
        for member in self.members:
            if not member.isreg() or not (
                member.name in database_members or self._is_allowed_file(member.name)
            ):
                raise BackupError(
                    f"L’archive contient un élément interdit ({member.name!r}) : aucune donnée n’a été "
                    "modifiée."
                )
        if missing := expected.keys() - set(names):
            description = f"{format_count(len(missing), 'fichier')}, dont {min(missing)}"
            raise BackupError(f"Il manque dans l’archive {description} : aucune donnée n’a été modifiée.")
        if sorted(names) != sorted(expected) or not expected.keys() >= set(database_members):
            raise BackupError(DAMAGED_MESSAGE)

    def _is_allowed_file(self, name: str) -> bool:
        """Return whether a name is files/<archived storage>/<path> or local/<path>, without traversal."""
        parts = name.split("/")
        if {"", ".", ".."}.intersection(parts) or "\0" in name:
            return False
        if name.startswith(LOCAL_PREFIX):
            return True
        return (
            len(parts) > 2 and parts[0] == FILES_FOLDER and self.manifest.storages.get(parts[1]) == "archive"
        )

    def extract(self, get_target: Callable[[str], Path]) -> None:
        """Extract and verify the data, each member at `get_target(name)`. The caller deletes the files.

        Raises:
            BackupError: The size or the hash of a member differs from the manifest.
        """
        for member in self.members:
            if member.name.startswith(LOCAL_PREFIX):
                continue
            target = get_target(member.name)
            target.parent.mkdir(parents=True, exist_ok=True)
            digest = hashlib.sha256()
            with _translate_read_errors():
                source = cast(BinaryIO, self.tar.extractfile(member))
            with target.open("xb") as file:
                while data := source.read(CHUNK_BYTES):
                    digest.update(data)
                    file.write(data)
                file.flush()
                os.fsync(file.fileno())
            if MemberDigest(member.size, digest.hexdigest()) != self.manifest.members[member.name]:
                raise BackupError(DAMAGED_MESSAGE)
            os.utime(target, (member.mtime, member.mtime))


@dataclass(frozen=True)
class StoredPath:
    """The alias of a storage, and the path of a file in it."""

    storage: str
    path: Path


def split_member_name(name: str) -> StoredPath:
    """Split the member name files/<storage>/<path> into its storage and its path."""
    _, storage, *parts = PurePosixPath(name).parts
    return StoredPath(storage, Path(*parts))


@contextmanager
def _translate_read_errors() -> Iterator[None]:
    """Convert read errors into a BackupError that reports a damaged archive."""
    try:
        yield
    except tarfile.TarError, ValueError, KeyError, TypeError, AttributeError, EOFError:
        raise BackupError(DAMAGED_MESSAGE) from None
