"""Health checks of the installation, which tell whether it needs attention.

A check is read-only and returns a dict with an "ok" key and its measurements. It may add "advice", a French
sentence for administrators, and "detail", which completes the name of its problem. /health/ shows the results
to users who have the permission, and only the overall status to anybody else.

A check fails only if something is broken. What remains to be done is in `cms.ops.monitoring.site_state`.
"""

import logging
from collections.abc import Callable
from contextlib import ExitStack, suppress
from datetime import timedelta

from django.core.cache import caches
from django.db import DatabaseError, connection
from django.db.migrations.executor import MigrationExecutor
from django.db.models.functions import Now
from django.utils import timezone

from cms.core.modules import is_available
from cms.ops.jobs.disks import measure_site_disks
from cms.ops.jobs.late_jobs import get_late_job_names
from cms.ops.jobs.models import HEARTBEAT_TIMEOUT, Worker
from cms.ops.jobs.results import preloaded_results

logger = logging.getLogger(__name__)

# Cron starts every minute and runs for about a second. This delay lets it miss one run.
MAX_CRON_HEARTBEAT_AGE = timedelta(seconds=150)

_migrated = False

#: The checks that other apps have registered, by name.
_registered_checks = {}
#: What the failure of each check means, by name.
PROBLEMS = {
    "database": "La base de données ne répond pas",
    "disk": "Le disque est presque plein",
    "migrations": "La base de données n’est pas à jour de ses migrations",
    "cache": "Le cache ne répond pas",
    "worker": "Le service des tâches de fond est arrêté",
    "jobs": "Des tâches de fond sont en retard",
}


def register(name: str, *, problem: str) -> Callable[[Callable[[], dict]], Callable[[], dict]]:
    """Register the decorated function as a health check. It must be read-only and return {"ok": bool, …}.

    Args:
        problem: What its failure means, as a French sentence without the full stop.
    """
    PROBLEMS[name] = problem

    def add(check):
        _registered_checks[name] = check
        return check

    return add


def check_database() -> dict:
    with connection.cursor() as cursor:
        cursor.execute("SELECT 1")
        cursor.fetchone()
    return {"ok": True}


def check_migrations() -> dict:
    """Count the unapplied migrations.

    Once there are none, the check is skipped: the code of a running process cannot gain a migration.
    """
    global _migrated
    if _migrated:
        return {"ok": True, "pending": 0}
    executor = MigrationExecutor(connection)
    pending = len(executor.migration_plan(executor.loader.graph.leaf_nodes()))
    _migrated = pending == 0
    return {"ok": pending == 0, "pending": pending}


def check_cache() -> dict:
    for cache in caches.all():
        cache.get("health")
    return {"ok": True}


def check_worker() -> dict:
    """Check that a worker is alive or that cron ran recently, and give the age of the last heartbeat."""
    has_worker = Worker.objects.alive().filter(kind=Worker.Kind.WORKER).exists()
    has_cron = Worker.objects.filter(
        kind=Worker.Kind.CRON, seen_at__gt=Now() - MAX_CRON_HEARTBEAT_AGE
    ).exists()
    workers = Worker.objects.filter(kind__in=(Worker.Kind.WORKER, Worker.Kind.CRON))
    last_seen_at = workers.order_by("-seen_at").values_list("seen_at", flat=True).first()
    age = None if last_seen_at is None else max(0, round((timezone.now() - last_seen_at).total_seconds()))
    return {
        "ok": has_worker or has_cron,
        "heartbeat_age_s": age,
        "limit_s": int(HEARTBEAT_TIMEOUT.total_seconds()),
    }


def check_jobs() -> dict:
    late_names = get_late_job_names()
    return {"ok": not late_names, "late": late_names}


def check_disk() -> dict:
    disks = measure_site_disks()
    full_disks = [disk for disk in disks if disk.spare_bytes < 0]
    return {
        "ok": not full_disks,
        "free_percent": min(round(100 * disk.free_bytes / disk.total_bytes) for disk in disks),
        "detail": ", ".join(str(disk) for disk in full_disks or disks),
    }


def describe_problem(name: str, result: dict) -> str:
    """Return what the failure of a check means, with its detail if it has one."""
    return f"{PROBLEMS[name]} : {result['detail']}" if result.get("detail") else PROBLEMS[name]


def run_health_checks() -> dict:
    """Run every check and return {"ok": overall status, "checks": {name: result}}.

    If the database is down, the checks that need it fail without being run, to avoid one timeout for each.
    """
    results = {"database": _run_check("database", check_database), "disk": _run_check("disk", check_disk)}
    database_checks = {
        "migrations": check_migrations,
        "cache": check_cache,
        "worker": check_worker,
        "jobs": check_jobs,
        **_registered_checks,
    }
    with ExitStack() as stack:
        if results["database"]["ok"]:
            with suppress(DatabaseError):  # A migration is pending, which its own check reports.
                stack.enter_context(preloaded_results())
        for name, check in database_checks.items():
            results[name] = _run_check(name, check) if results["database"]["ok"] else {"ok": False}
    return {"ok": all(result["ok"] for result in results.values()), "checks": results}


def can_serve() -> bool:
    """Return whether this process can serve pages, which needs neither the worker nor the shared cache."""
    return _run_check("database", check_database)["ok"] and _run_check("migrations", check_migrations)["ok"]


def get_advice() -> list[str]:
    """Run the checks that other apps have registered, and return their French advice for administrators."""
    sentences = [_run_check(name, check).get("advice") for name, check in _registered_checks.items()]
    return [sentence for sentence in sentences if sentence]


def _run_check(name: str, check: Callable[[], dict]) -> dict:
    """Run one check. An exception counts as a failure, and its details go only to the log."""
    try:
        return check() if is_available(check) else {"ok": True}
    except Exception:
        logger.exception("%s (contrôle interrompu)", PROBLEMS[name], extra={"fields": {"check": name}})
        return {"ok": False}
