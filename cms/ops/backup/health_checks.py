"""The health checks of backups: their daily run, their copy, their restore and their disk."""

import os

from django.conf import settings
from django.utils import timezone

from cms.ops.backup import verification
from cms.ops.backup.services import get_backup_folder, list_archives
from cms.ops.jobs import health
from cms.ops.jobs.disks import measure_disk, measure_site_disks
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import get_last_result

NO_BACKUP_ADVICE = (
    "Aucune sauvegarde quotidienne n’est configurée : en cas de panne de disque, toutes les données "
    "seraient perdues. Demandez-la à la personne qui s’occupe du serveur."
)


@health.register("backup", problem="La dernière sauvegarde a échoué, ou date de plus de deux jours")
def check_backup() -> dict:
    """Fail if the last daily backup failed or is too old. "age_h" is its age in hours, or None.

    If no daily backup is configured, the result has an "advice". This is not a failure, because the
    host may back up the whole machine.
    """
    last = get_last_result(Operation.BACKUP)
    age = None
    if last.finished_at:
        age = round((timezone.now() - last.finished_at).total_seconds() / 3600)
    result = {"ok": not (settings.BACKUP_DIR and last.is_failing), "age_h": age}
    return result if settings.BACKUP_DIR or last.is_working else result | {"advice": NO_BACKUP_ADVICE}


@health.register("offsite", problem="La copie hors site manque, a échoué ou date de plus de deux jours")
def check_offsite_copy() -> dict:
    """Several machines require the copy: each archive is otherwise on the disk of one of their workers."""
    if not settings.BACKUP_OFFSITE_URL:
        return {"ok": not settings.SEVERAL_MACHINES}
    return {"ok": not get_last_result(Operation.OFFSITE_COPY).is_failing}


@health.register("restore", problem="La dernière vérification de la restauration a échoué")
def check_restore() -> dict:
    return {"ok": not verification.has_failed(get_last_result(Operation.RESTORE))}


@health.register("backup_disk", problem="Le disque des sauvegardes est presque plein")
def check_backup_disk() -> dict:
    """Measure the disk or, in a process that may not look at the backups, read the worker's last measure."""
    if not settings.BACKUP_DIR:
        return {"ok": True}
    if os.access(settings.BACKUP_DIR, os.W_OK):
        return measure_backup_disk()
    result = get_last_result(Operation.BACKUP_DISK)
    return {"ok": not result.error, "detail": result.summary}


def measure_backup_disk() -> dict:
    """Return the result of the check, which also fails if the next archive would not fit."""
    disk = measure_disk("les sauvegardes", get_backup_folder())
    archives = list_archives(disk.folder)
    archive_bytes = archives[-1].stat().st_size if archives else 0
    is_full = disk.spare_bytes < 0 or disk.free_bytes < archive_bytes
    # One full disk is one failure, which the "disk" check may already report.
    is_reported = any(other.device == disk.device and other.spare_bytes < 0 for other in measure_site_disks())
    return {"ok": is_reported or not is_full, "detail": str(disk)}
