"""The monthly proof that the site can be restored (“Verify a restore” in docs/backups.md).

The site cannot decrypt its archives. It therefore makes one more, in the same way, which a throw-away key can
also open, and restores that one. `key_proof` shows that somebody can open the others.
"""

import filecmp
import hashlib
import logging
from contextlib import ExitStack
from datetime import timedelta
from pathlib import Path

from django.conf import settings
from django.template.defaultfilters import filesizeformat
from django.utils import timezone

from cms.core.french import format_count, format_large_count
from cms.ops.backup import bucket, encryption, offsite, services
from cms.ops.backup.archive import ARCHIVE_SUFFIX, FILES_FOLDER, Manifest, MemberDigest, working_folder
from cms.ops.backup.errors import BackupError, PostponedError
from cms.ops.backup.excluded_data import excluded_folders
from cms.ops.backup.orphan_files import get_file_fields
from cms.ops.jobs.disks import measure_data_disk, measure_database_disk
from cms.ops.jobs.models import LastResult, Operation
from cms.ops.jobs.results import get_last_result, record_result

logger = logging.getLogger(__name__)

INTERVAL = timedelta(days=28)
#: The start of the error that is recorded when a verification could not begin.
POSTPONED_PREFIX = "Vérification reportée : "


def get_settings_digest() -> str:
    """Return a hash of the settings after whose change the verification must be done again."""
    destination = settings.BACKUP_OFFSITE_URL.rpartition("@")[2]
    return hashlib.sha256(f"{settings.BACKUP_PUBLIC_KEY} {destination}".encode()).hexdigest()


def is_verified(result: LastResult) -> bool:
    """Return whether a result is a recent success with the present settings."""
    return result.is_working and result.settings_digest == get_settings_digest()


def has_failed(result: LastResult) -> bool:
    """Return whether a verification took place and found a fault."""
    return bool(result.error) and not result.error.startswith(POSTPONED_PREFIX)


def is_due() -> bool:
    result = get_last_result(Operation.RESTORE)
    return not is_verified(result) or timezone.now() - result.finished_at >= INTERVAL


def verify_restore() -> LastResult:
    """Back up, restore aside, compare, and check the off-site copy. Record the result and return it.

    Raises:
        BackupError: There is no regular backup yet, or another verification is running. Nothing is recorded.
    """
    if not services.list_archives(services.get_backup_folder()):
        raise BackupError("Il n’y a pas encore de sauvegarde : lancez d’abord « maillage manage backup ».")
    with ExitStack() as stack:
        # The folder is deleted at the end or, if this process is killed, by the next backup.
        scratch = working_folder(services.get_plaintext_folder(), Path(f"verification{ARCHIVE_SUFFIX}"))
        try:
            folder = stack.enter_context(scratch)
        except BackupError:
            raise BackupError("Une vérification est déjà en cours. Attendez quelques minutes.") from None
        try:
            summary = _verify(folder)
        except PostponedError as obstacle:
            # A former failure stays in front, since nothing shows that it was mended.
            former_failure = get_last_result(Operation.RESTORE).error.partition(POSTPONED_PREFIX)[0].strip()
            error = f"{former_failure} {POSTPONED_PREFIX}{obstacle}".strip()
        except Exception as failure:
            logger.warning("The verification of a restore failed", exc_info=True)
            error = str(failure) or type(failure).__name__
        else:
            error = ""
    if error:
        record_result(Operation.RESTORE, error)
    else:
        record_result(Operation.RESTORE, summary=summary, settings_digest=get_settings_digest())
    return get_last_result(Operation.RESTORE)


def _verify(folder: Path) -> str:
    """Do the verification in a temporary folder, and return its French summary."""
    services.get_engine().check_spare_database()
    _check_space()
    key = folder / "key"
    cited = _list_cited_files()
    backup = services.back_up(to=folder, extra_public_keys=[encryption.create_key(key)])
    manifest = services.rehearse_restore(archive=backup.path, key=key, folder=folder)
    backup.path.unlink()
    _compare_files(manifest, folder)
    _check_cited_files(cited, manifest)
    rows = format_large_count(backup.rows, "ligne", "lignes")
    if backup.remote_storages:
        summary = f"{rows} restaurées à l’identique. Le stockage objet conserve tous les fichiers."
    else:
        summary = f"{rows} et {format_count(backup.files, 'fichier')} restaurés à l’identique."
    if settings.BACKUP_OFFSITE_URL:
        _compare_offsite_copy(folder)
        summary += " La copie hors site est identique à l’archive du serveur."
    return summary


def _check_space() -> None:
    """Raise PostponedError if the verification could leave a disk nearly full."""
    database_bytes = services.get_engine().measure_bytes()
    data_disk = measure_data_disk()
    # At most, the folder holds the encrypted archive, its plain text and its extracted members.
    needs = {data_disk: 3 * services.measure_site_bytes()}
    if database_disk := measure_database_disk():
        disk = data_disk if database_disk.device == data_disk.device else database_disk
        needs[disk] = needs.get(disk, 0) + 2 * database_bytes  # The spare database, and its log.
    for disk, needed_bytes in needs.items():
        if needed_bytes > disk.spare_bytes:
            missing = filesizeformat(needed_bytes - disk.spare_bytes)
            raise PostponedError(f"il manque {missing} sur le disque, qui a {disk}.")


def _compare_files(manifest: Manifest, folder: Path) -> None:
    """Raise BackupError unless each file of the archive is in its place, as it was when it was backed up."""
    for name, expected in manifest.members.items():
        if not name.startswith(f"{FILES_FOLDER}/"):
            continue
        with (folder / name).open("rb") as file:
            sha256 = hashlib.file_digest(file, "sha256").hexdigest()
        if MemberDigest((folder / name).stat().st_size, sha256) != expected:
            raise BackupError(f"Le fichier restauré {name} diffère de l’original.")


def _list_cited_files() -> set[str]:
    """Return <storage alias>/<name> for each file that a row refers to, and that backups must keep."""
    return {
        f"{alias}/{name}"
        for alias, fields in get_file_fields().items()
        for field in fields
        for name in field.model._base_manager.values_list(field.name, flat=True)
        if name and (alias, name.partition("/")[0]) not in excluded_folders
    }


def _check_cited_files(cited: set[str], manifest: Manifest) -> None:
    """Raise BackupError unless each cited file is in the archive, or in a bucket that keeps versions."""
    saved = {name.removeprefix(f"{FILES_FOLDER}/") for name in manifest.members}
    for alias, where in manifest.storages.items():
        if where == "elsewhere":
            saved.update(f"{alias}/{name}" for name in bucket.list_versioned_files(alias))
    # A file that was deleted during the verification is no longer cited.
    if missing := (cited - saved) & _list_cited_files():
        raise BackupError(
            f"Il manque dans la sauvegarde {format_count(len(missing), 'fichier')} que la base cite, dont "
            f"{min(missing)}. Voyez « If it fails » dans docs/backups.md."
        )


def _compare_offsite_copy(folder: Path) -> None:
    """Check that the off-site copy of the latest archive is the same, byte for byte.

    Raises:
        BackupError: The copy is missing or differs.
        PostponedError: The storage cannot be read, or another machine made the latest archive.
    """
    archive = services.list_archives(services.get_backup_folder())[-1]
    try:
        names = offsite.list_archives()
        copy = offsite.download_archive(archive.name, to=folder) if archive.name in names else None
    except BackupError as error:
        raise PostponedError(f"la copie hors site n’a pas pu être relue. {error}") from None
    if settings.SEVERAL_MACHINES and names and names[-1] > archive.name:
        raise PostponedError("la dernière archive vient d’une autre machine. Lancez ici « maillage backup ».")
    if copy is None:
        raise BackupError(f"L’archive {archive.name} n’existe pas hors site.")
    if not filecmp.cmp(archive, copy, shallow=False):
        raise BackupError(f"La copie hors site de {archive.name} diffère de l’archive du serveur.")
