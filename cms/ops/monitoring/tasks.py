"""The periodic jobs that notify administrators of failing health checks, and of what is due."""

import logging
from datetime import timedelta

from django.db.models.functions import Now

from cms.ops.jobs.health import describe_problem, run_health_checks
from cms.ops.jobs.models import Worker
from cms.ops.jobs.registry import periodic
from cms.ops.monitoring.certificate import record_certificate_expiry
from cms.ops.monitoring.reminders import send_due_reminders

logger = logging.getLogger(__name__)

#: A worker that has just started has this long to catch up with late jobs and e-mails.
CATCH_UP_PERIOD = timedelta(minutes=10)


@periodic("report_health", label="Surveillance de l’état du site", cron="20 * * * *")
def report_failing_checks() -> None:
    if _is_catching_up():
        return
    checks = run_health_checks()["checks"]
    failures = [name for name, result in checks.items() if not result["ok"]]
    if "database" in failures:  # The other checks were not run, except that of the disk, a likely cause.
        failures = [name for name in failures if name in ("database", "disk")]
    for name in failures:
        logger.error(describe_problem(name, checks[name]), extra={"fields": {"check": name}})


@periodic("watch_deadlines", label="Surveillance du certificat et des clés", cron="25 * * * *")
def watch_deadlines() -> None:
    record_certificate_expiry()
    if not _is_catching_up():
        send_due_reminders()


def _is_catching_up() -> bool:
    workers = Worker.objects.alive().filter(kind=Worker.Kind.WORKER)
    return workers.filter(started_at__gt=Now() - CATCH_UP_PERIOD).exists()
