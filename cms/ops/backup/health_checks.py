"""The health checks of backups: whether they run daily, and whether the last one and its copy succeeded."""

from django.conf import settings
from django.utils import timezone

from cms.ops.jobs import health
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import get_last_result

NO_BACKUP_ADVICE = (
    "Aucune sauvegarde quotidienne n’est configurée : en cas de panne de disque, toutes les données "
    "seraient perdues. Consultez « Mettre le site en ligne »."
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


@health.register("offsite", problem="La dernière copie hors site a échoué, ou date de plus de deux jours")
def check_offsite_copy() -> dict:
    return {"ok": not (settings.BACKUP_OFFSITE_URL and get_last_result(Operation.OFFSITE_COPY).is_failing)}
