"""Public-key encryption of backup archives, in the age format (age-encryption.org).

The site has only the public key, so an attacker who takes over the machine cannot read its archives.
"""

import os
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO

from django.conf import settings

from cms.ops.backup.errors import BackupError

ENCRYPTED_FILE_SUFFIX = ".age"
AGE_HEADER = b"age-encryption.org/"


def encrypt(path: Path, encrypted_path: Path, extra_public_keys: Sequence[str] = ()) -> None:
    """Encrypt a file for BACKUP_PUBLIC_KEY and any extra keys, into a new file of mode 0600.

    Raises:
        BackupError: The setting is not an age public key.
    """
    import pyrage

    try:
        public_keys = (settings.BACKUP_PUBLIC_KEY, *extra_public_keys)
        recipients = [pyrage.x25519.Recipient.from_str(key) for key in public_keys]
    except pyrage.RecipientError:
        raise BackupError(
            "BACKUP_PUBLIC_KEY n’est pas une clé publique d’age (age1…) : la sauvegarde n’a pas été créée."
        ) from None
    with path.open("rb") as source, os.fdopen(_create_private_file(encrypted_path), "wb") as target:
        pyrage.encrypt_io(source, target, recipients)
        target.flush()
        os.fsync(target.fileno())


def create_key(path: Path) -> str:
    """Write a new private key to a file of mode 0600, and return its public key."""
    import pyrage

    identity = pyrage.x25519.Identity.generate()
    with os.fdopen(_create_private_file(path), "w") as file:
        file.write(str(identity))
    return str(identity.to_public())


def derive_public_keys(secrets: str) -> list[str]:
    """Return the public key of each valid private key that has a line of its own in a text."""
    import pyrage

    public_keys = []
    for line in secrets.splitlines():
        with suppress(pyrage.IdentityError):
            public_keys.append(str(pyrage.x25519.Identity.from_str(line).to_public()))
    return public_keys


def _create_private_file(path: Path) -> int:
    return os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)


@contextmanager
def open_decrypted(archive: Path, key: Path | None) -> Iterator[BinaryIO]:
    """Yield an archive opened at its start. An encrypted one is decrypted into an unnamed temporary file.

    Args:
        key: The file that contains the private key. It is needed only for an encrypted archive.

    Raises:
        BackupError: The archive cannot be read or decrypted, or the key is missing or invalid.
    """
    try:
        file = archive.open("rb")
    except OSError as error:
        raise BackupError(f"{archive} ne peut être lu : {error.strerror}.") from None
    with file:
        if not file.peek(len(AGE_HEADER)).startswith(AGE_HEADER):
            yield file
            return
        settings.DATA_DIR.mkdir(mode=0o700, parents=True, exist_ok=True)
        with tempfile.TemporaryFile(dir=settings.DATA_DIR) as decrypted:
            _decrypt(file, decrypted, key)
            decrypted.seek(0)
            yield decrypted


def _decrypt(source: BinaryIO, target: BinaryIO, key: Path | None) -> None:
    import pyrage

    if key is None:
        raise BackupError("Cette archive est chiffrée : donnez le fichier de la clé privée avec --key.")
    try:
        lines = key.read_text().split()
        identities = [
            pyrage.x25519.Identity.from_str(line) for line in lines if line.startswith("AGE-SECRET")
        ]
    except OSError, UnicodeDecodeError, pyrage.IdentityError:
        identities = []
    if not identities:
        raise BackupError(f"{key} n’est pas le fichier d’une clé privée d’age.")
    try:
        pyrage.decrypt_io(source, target, identities)
    except pyrage.DecryptError:
        raise BackupError(
            "Cette archive est endommagée, ou a été chiffrée pour une autre clé : aucune donnée n’a été "
            "modifiée."
        ) from None
