"""Periodic jobs: the nightly backup, if BACKUP_DIR is set, and the deletion of orphan files."""

from datetime import timedelta
from pathlib import Path

from django.conf import settings
from django.utils import timezone

from cms.ops.backup import offsite, orphan_files
from cms.ops.backup.archive import ARCHIVE_PREFIX
from cms.ops.backup.services import back_up, list_archives, prune_archives
from cms.ops.jobs.models import Operation
from cms.ops.jobs.registry import periodic
from cms.ops.jobs.results import get_last_result, recording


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


@periodic("remove_orphan_files", label="Effacement des fichiers orphelins", cron="0 4 * * *")
def remove_orphan_files() -> None:
    orphan_files.delete_orphan_files()


# The job is registered only if it has a folder. Otherwise its empty runs would be mistaken for backups.
if settings.BACKUP_DIR:
    periodic("backup", label="Sauvegarde de la base et des fichiers", cron="30 3 * * *")(daily_backup)
