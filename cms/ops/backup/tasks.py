"""Periodic jobs: the nightly backup and its verification, and the deletion of orphan files."""

from contextlib import suppress
from datetime import timedelta
from pathlib import Path

from django.conf import settings
from django.utils import timezone

from cms.ops.backup import offsite, orphan_files, verification
from cms.ops.backup.archive import ARCHIVE_PREFIX
from cms.ops.backup.errors import BackupError
from cms.ops.backup.health_checks import measure_backup_disk
from cms.ops.backup.services import back_up, list_archives, prune_archives
from cms.ops.jobs.models import Operation
from cms.ops.jobs.registry import periodic
from cms.ops.jobs.results import get_last_result, record_result, recording


def back_up_and_verify() -> None:
    """Back up, then verify a restore if that is due. One that fails is tried again the next night."""
    daily_backup()
    if verification.is_due():
        with suppress(BackupError):  # Somebody is running it by hand.
            verification.verify_restore()


def daily_backup() -> None:
    archive = _find_archive_to_retry()
    if archive is None:
        with recording(Operation.BACKUP):
            archive = back_up(to=settings.BACKUP_DIR).path
            prune_archives(folder=settings.BACKUP_DIR, number=settings.BACKUP_KEEP)
            _prune_safety_archives()
    if settings.BACKUP_OFFSITE_URL:
        with recording(Operation.OFFSITE_COPY):
            offsite.upload_archive(archive)


def _prune_safety_archives() -> None:
    """Delete the archives made before an upgrade or a restore, after BACKUP_KEEP days."""
    cutoff_name = f"{ARCHIVE_PREFIX}{timezone.localdate() - timedelta(days=settings.BACKUP_KEEP)}"
    for archive in list_archives(Path(settings.BACKUP_DIR) / "safety"):
        if archive.name < cutoff_name:
            archive.unlink(missing_ok=True)


def _find_archive_to_retry() -> Path | None:
    """Return today's archive if the last off-site copy failed.

    A failed job runs again several times a day. New archives would push out those of the previous days.
    """
    if settings.BACKUP_OFFSITE_URL and get_last_result(Operation.OFFSITE_COPY).error:
        prefix = f"{ARCHIVE_PREFIX}{timezone.localdate()}"
        return max(
            (path for path in list_archives(settings.BACKUP_DIR) if path.name.startswith(prefix)),
            default=None,
        )
    return None


def record_backup_disk() -> None:
    """Record the measure for the web processes, which may not look at the backup folder."""
    measure = measure_backup_disk()
    error = "" if measure["ok"] else measure["detail"]
    record_result(Operation.BACKUP_DISK, error, summary=measure["detail"])


@periodic("remove_orphan_files", label="Effacement des fichiers orphelins", cron="0 4 * * *")
def remove_orphan_files() -> None:
    orphan_files.delete_orphan_files()


# The job is registered only if it has a folder. Otherwise its empty runs would be mistaken for backups.
if settings.BACKUP_DIR:
    nightly = periodic(
        "backup", label="Sauvegarde de la base et des fichiers", cron="30 3 * * *", is_long=True
    )
    nightly(back_up_and_verify)
    hourly = periodic("measure_backup_disk", label="Mesure du disque des sauvegardes", cron="10 * * * *")
    hourly(record_backup_disk)
