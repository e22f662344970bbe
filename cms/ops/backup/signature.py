"""The trailer of every archive: its checksum, and a signature made with SECRET_KEY.

The checksum detects a damaged archive. The signature detects a forged one, which matters because a dump is
code that the database runs. The trailer follows the two empty blocks that end a tar file, so `tar tf` can
still read the archive.
"""

import hashlib
import re
from typing import BinaryIO

from cms.ops.backup.errors import BackupError
from cms.security.keys import make_signatures, matches_any_signature

TRAILER_FORMAT = "sha256 {} seal {}\n"
TRAILER_LENGTH = len(TRAILER_FORMAT.format("0" * 64, "0" * 64))
TRAILER_PATTERN = re.compile(rb"sha256 ([0-9a-f]{64}) seal ([0-9a-f]{64})\n")
CHUNK_BYTES = 1024 * 1024

DAMAGED_MESSAGE = (
    "Cette archive est endommagée ou incomplète : aucune donnée n’a été modifiée. Prenez-en une autre."
)
FORGED_MESSAGE = (
    "Cette archive n’a pas été faite par cette installation, ou a été modifiée : aucune donnée n’a été "
    "modifiée. Si elle a été faite avec une autre SECRET_KEY, ajoutez celle-ci à SECRET_KEY_FALLBACKS et "
    "recommencez, puis retirez-la si elle a fuité. Pour reprendre un essai dans un nouveau dossier de "
    "données, copiez-y plutôt le fichier secret_key de l’ancien."
)


def _get_signatures(digest: str) -> list[str]:
    return make_signatures("cms.backup.seal", digest)


class SigningWriter:
    """A file wrapper that hashes what is written, and appends the signed trailer when `end()` is called."""

    def __init__(self, file: BinaryIO) -> None:
        self.file = file
        self.hash = hashlib.sha256()

    def write(self, data: bytes) -> int:
        self.hash.update(data)
        return self.file.write(data)

    def end(self) -> None:
        digest = self.hash.hexdigest()
        self.file.write(TRAILER_FORMAT.format(digest, _get_signatures(digest)[0]).encode())


def verify_archive_signature(file: BinaryIO) -> None:
    """Read a whole archive to verify its checksum and its signature, then rewind it.

    Raises:
        BackupError: The archive is damaged, or was not signed with a secret key of this installation.
    """
    size = file.seek(0, 2) - TRAILER_LENGTH
    if size < 0:
        raise BackupError(DAMAGED_MESSAGE)
    file.seek(size)
    if not (trailer := TRAILER_PATTERN.fullmatch(file.read())):
        raise BackupError(DAMAGED_MESSAGE)
    digest, signature = (part.decode() for part in trailer.groups())
    file.seek(0)
    actual = hashlib.sha256()
    while size:
        data = file.read(min(CHUNK_BYTES, size))
        if not data:
            raise BackupError(DAMAGED_MESSAGE)
        actual.update(data)
        size -= len(data)
    if actual.hexdigest() != digest:
        raise BackupError(DAMAGED_MESSAGE)
    if not matches_any_signature(signature, _get_signatures(digest)):
        raise BackupError(FORGED_MESSAGE)
    file.seek(0)
