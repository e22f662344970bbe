"""The health check of backups: whether they run daily, and whether the last one succeeded."""

from datetime import timedelta

from django.conf import settings
from django.utils import timezone

from cms.ops.backup.tasks import BACKUP_JOB_NAME
from cms.ops.jobs import health
from cms.ops.jobs.models import PeriodicJob

#: One missed backup is only a delay. After two, backups are no longer considered daily.
MAX_BACKUP_AGE = timedelta(days=2)
NO_BACKUP_ADVICE = (
    "Aucune sauvegarde quotidienne n’est configurée : en cas de panne de disque, toutes les données "
    "seraient perdues. Consultez « Aide », puis « Mettre le site en ligne »."
)


def is_daily_backup_configured() -> bool:
    """Return whether the worker is set to back up daily, or a backup (by cron) ran in the last two days."""
    recent = PeriodicJob.objects.filter(
        pk=BACKUP_JOB_NAME, last_finished_at__gt=timezone.now() - MAX_BACKUP_AGE
    )
    return bool(settings.BACKUP_DIR) or recent.exists()


@health.register("backup")
def check_backup() -> dict:
    """Fail if the worker's last backup failed. "age_h" is the age of the last run in hours, or None.

    If no daily backup is configured, the result has an "advice". This is not a failure, because the
    host may back up the whole machine.
    """
    job = PeriodicJob.objects.filter(pk=BACKUP_JOB_NAME).exclude(last_finished_at=None).first()
    age = (
        job and job.last_finished_at and round((timezone.now() - job.last_finished_at).total_seconds() / 3600)
    )
    failed = settings.BACKUP_DIR and job and job.last_error
    result = {"ok": not failed, "age_h": age}
    return result if is_daily_backup_configured() else result | {"advice": NO_BACKUP_ADVICE}
