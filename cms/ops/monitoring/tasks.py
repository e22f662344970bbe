"""The periodic job that reports the failing health checks as errors, so that administrators are notified."""

import logging
from datetime import timedelta

from django.db.models.functions import Now

from cms.ops.jobs.health import PROBLEMS, run_health_checks
from cms.ops.jobs.models import Worker
from cms.ops.jobs.registry import periodic

logger = logging.getLogger(__name__)

#: A worker that has just started has this long to catch up with late jobs and e-mails.
CATCH_UP_PERIOD = timedelta(minutes=10)


@periodic("report_health", label="Surveillance de l’état du site", cron="20 * * * *")
def report_failing_checks() -> None:
    if Worker.objects.alive().filter(kind=Worker.Kind.WORKER, started_at__gt=Now() - CATCH_UP_PERIOD):
        return
    failures = [name for name, result in run_health_checks()["checks"].items() if not result["ok"]]
    if "database" in failures:  # The other checks were not run.
        failures = ["database"]
    for name in failures:
        logger.error(PROBLEMS[name], extra={"fields": {"check": name}})
