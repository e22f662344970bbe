"""The off-site copy of the archives (BACKUP_OFFSITE_URL), in an S3 bucket or on an SFTP server."""

import logging
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from urllib.parse import SplitResult, parse_qsl, unquote, urlsplit

from django.conf import settings

from cms.ops.backup import retention
from cms.ops.backup.archive import ARCHIVE_PREFIX, ARCHIVE_SUFFIX, PARTIAL_SUFFIX
from cms.ops.backup.encryption import ENCRYPTED_FILE_SUFFIX
from cms.ops.backup.errors import BackupError

logger = logging.getLogger(__name__)

ENCRYPTED_ARCHIVE_SUFFIX = ARCHIVE_SUFFIX + ENCRYPTED_FILE_SUFFIX
#: No message may quote the URL, because it can contain a secret.
INVALID_URL_MESSAGE = (
    "BACKUP_OFFSITE_URL doit avoir la forme s3://CLÉ:SECRET@hôte/bucket/dossier?region=… ou "
    "sftp://compte@hôte/dossier, sans mot de passe pour SFTP. Dans un secret, « / » s’écrit %2F."
)
TIMEOUT_SECONDS = 30


class S3Folder:
    """A folder of an S3 bucket. Without credentials in the URL, boto3 reads them from the environment."""

    def __init__(self, url: SplitResult) -> None:
        try:
            import boto3
            from botocore.config import Config
        except ImportError:
            raise BackupError(
                "Il manque les paquets de S3 : lancez « maillage restart » sur un serveur, "
                "et ailleurs « pip install 'django-storages[s3]' »."
            ) from None
        bucket_name, _, folder = url.path.strip("/").partition("/")
        if not bucket_name:
            raise BackupError(INVALID_URL_MESSAGE)
        self.prefix = f"{folder}/" if folder else ""
        scheme = "http" if url.scheme == "s3+http" else "https"
        host = url.netloc.rpartition("@")[2]
        self.bucket = boto3.resource(
            "s3",
            endpoint_url=f"{scheme}://{host}",
            region_name=dict(parse_qsl(url.query)).get("region"),
            aws_access_key_id=None if url.username is None else unquote(url.username),
            aws_secret_access_key=None if url.password is None else unquote(url.password),
            # Several providers reject the optional checksums that boto3 sends by default.
            config=Config(
                connect_timeout=TIMEOUT_SECONDS,
                request_checksum_calculation="when_required",
                response_checksum_validation="when_required",
            ),
        ).Bucket(bucket_name)

    def upload(self, path: Path) -> None:
        with self._translate_errors():
            self.bucket.upload_file(str(path), self.prefix + path.name)

    def download(self, name: str, target: Path) -> None:
        with self._translate_errors():
            self.bucket.download_file(self.prefix + name, str(target))

    def list_names(self) -> list[str]:
        with self._translate_errors():
            s3_objects = self.bucket.objects.filter(Prefix=self.prefix, Delimiter="/")
            return [s3_object.key.removeprefix(self.prefix) for s3_object in s3_objects]

    def delete(self, name: str) -> None:
        with self._translate_errors():
            self.bucket.Object(self.prefix + name).delete()

    @contextmanager
    def _translate_errors(self) -> Iterator[None]:
        from boto3.exceptions import Boto3Error
        from botocore.exceptions import BotoCoreError, ClientError

        try:
            yield
        except (Boto3Error, BotoCoreError, ClientError) as error:
            raise BackupError(f"Le stockage S3 hors site a répondu par une erreur : {error}") from None


class SFTPFolder:
    """A folder of an SFTP server, reached with OpenSSH.

    The site's SSH key is generated on first use. The server's key is recorded at the first connection, and a
    different one is then refused.
    """

    def __init__(self, url: SplitResult) -> None:
        self.url = url.geturl()
        self.key = settings.DATA_DIR / "ssh" / "id_ed25519"
        if not self.key.exists():
            self.key.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            self._run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "maillage", "-f", str(self.key)])
            self.key.with_suffix(".pub").chmod(0o600)

    def upload(self, path: Path) -> None:
        partial_name = path.name + PARTIAL_SUFFIX
        self._run_batch(f'put "{path}" "{partial_name}"\nrename "{partial_name}" "{path.name}"')

    def download(self, name: str, target: Path) -> None:
        self._run_batch(f'get "{name}" "{target}"')

    def list_names(self) -> list[str]:
        return self._run_batch("ls -1").splitlines()

    def delete(self, name: str) -> None:
        self._run_batch(f'rm "{name}"')

    def _run_batch(self, commands: str) -> str:
        options = {
            "IdentityFile": f'"{self.key}"',
            "IdentitiesOnly": "yes",
            "UserKnownHostsFile": f'"{self.key.with_name("known_hosts")}"',
            "StrictHostKeyChecking": "accept-new",
            "ConnectTimeout": TIMEOUT_SECONDS,
            "ServerAliveInterval": TIMEOUT_SECONDS,
        }
        arguments = [f"-o{name}={value}" for name, value in options.items()]
        return self._run(["sftp", *arguments, "-b", "-", self.url], commands)

    def _run(self, command: list[str], stdin: str = "") -> str:
        try:
            process = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False)  # noqa: S603 no shell
        except FileNotFoundError:
            raise BackupError(
                f"Il manque {command[0]} sur cette machine : installez openssh-client."
            ) from None
        if not process.returncode:
            return process.stdout
        message = f"La connexion SFTP hors site a échoué : {process.stderr.strip()}"
        if "Permission denied (" in process.stderr:
            public_key = self.key.with_suffix(".pub").read_text().strip()
            message += f"\nAutorisez cette clé sur le serveur (~/.ssh/authorized_keys) :\n{public_key}"
        raise BackupError(message)


def _parse_url() -> SplitResult | None:
    try:
        url = urlsplit(settings.BACKUP_OFFSITE_URL)
        has_address = url.hostname and url.port != 0
    except ValueError:
        return None
    # An unescaped character of a secret would move part of it to the host, the port or the path.
    is_misread = "@" in url.path + url.query + url.fragment
    return url if has_address and not is_misread else None


def get_offsite_host() -> str:
    """Return the name of the server that keeps the copies, or "" if the setting is empty or malformed."""
    url = _parse_url()
    return url.hostname if url and url.hostname else ""


def _get_remote_folder() -> S3Folder | SFTPFolder:
    url = _parse_url()
    with suppress(ValueError):
        if url and url.scheme in ("s3", "s3+http") and bool(url.username) == bool(url.password):
            return S3Folder(url)
        if url and url.scheme == "sftp" and not url.password:
            return SFTPFolder(url)
    raise BackupError(INVALID_URL_MESSAGE)


def _select_archives(names: list[str]) -> list[str]:
    return sorted(
        name for name in names if name.startswith(ARCHIVE_PREFIX) and name.endswith(ENCRYPTED_ARCHIVE_SUFFIX)
    )


def upload_archive(archive: Path) -> None:
    """Copy an archive off site, then delete the remote archives that are no longer kept.

    A refused deletion is only logged: an account that can add files but not delete them is a good defence.

    Raises:
        BackupError: The archive is not encrypted, or the copy failed.
    """
    if not archive.name.endswith(ENCRYPTED_ARCHIVE_SUFFIX):
        raise BackupError("Seule une archive chiffrée est copiée hors site : renseignez BACKUP_PUBLIC_KEY.")
    remote = _get_remote_folder()
    remote.upload(archive)
    try:
        names = remote.list_names()
        archives = _select_archives(names)
        unfinished = [name for name in names if name.endswith(ENCRYPTED_ARCHIVE_SUFFIX + PARTIAL_SUFFIX)]
        abandoned = [name for name in unfinished if name.startswith(ARCHIVE_PREFIX) and name < archive.name]
        for name in [*retention.select_expired(archives), *abandoned]:
            remote.delete(name)
    except BackupError as error:
        logger.warning("Old off-site archives were not deleted: %s", error)


def list_archives() -> list[str]:
    """Return the names of the off-site archives, oldest first."""
    return _select_archives(_get_remote_folder().list_names())


def download_archive(name: str, *, to: Path) -> Path:
    """Download an off-site archive into a folder, and return its path.

    Raises:
        BackupError: There is no such archive, or the download failed.
    """
    if name not in list_archives():
        raise BackupError(f"L’archive {name} n’existe pas hors site.")
    to.mkdir(mode=0o700, parents=True, exist_ok=True)
    partial = to / (name + PARTIAL_SUFFIX)
    try:
        _get_remote_folder().download(name, partial)
        return partial.rename(to / name)
    finally:
        partial.unlink(missing_ok=True)
