"""Execution of the periodic jobs that are due. A job is run by only one worker at a time."""

import logging
import time
from collections.abc import Iterable
from datetime import datetime, timedelta

from django.db import connection
from django.utils import timezone

from cms.core.modules import is_available
from cms.ops.jobs import heartbeat, registry
from cms.ops.jobs.models import PeriodicJob, Worker
from cms.ops.logs import describe_error

logger = logging.getLogger(__name__)

RETRY_AFTER = timedelta(minutes=15)
INTERRUPTED_ERROR = "Le processus s’est arrêté pendant cette tâche"


def run_due_jobs(worker: Worker, jobs: Iterable[registry.JobDefinition] | None = None) -> list[str]:
    """Run every job that is due and that no other worker is running, and return the names of those that ran.

    A failure is recorded and does not stop the other jobs. Call this outside any transaction: other workers
    must see a claim before the job starts.

    Args:
        jobs: The jobs to consider. None means all the registered jobs.
    """
    heartbeat.record_heartbeat(worker)
    _create_missing_rows()
    run_names = []
    if jobs is None:
        jobs = registry.get_jobs()
    for job in jobs:
        if not is_available(job.function):
            _skip(job)
        elif claim_job(job, worker):
            _run(job, worker)
            run_names.append(job.name)
    return run_names


def claim_job(job: registry.JobDefinition, worker: Worker) -> bool:
    """Claim a job for this worker. Return False if it is not due or if another live worker has claimed it.

    When two workers race, a conditional UPDATE picks the winner: it filters on the due time and the holder
    that were read, so it matches nothing once either has changed.

    A worker runs a given job in a single thread, so an existing claim of its own only means that it failed to
    release the job earlier. A job during which two workers died in a row may be what kills them: it is
    postponed to its next scheduled time, so that the other jobs can run, and False is returned.
    """
    row = PeriodicJob.objects.get(pk=job.name)
    now = timezone.now()
    if row.due_at > now:
        return False
    holder = row.claimed_by
    claimed_by_other = holder not in (None, worker.pk)
    if claimed_by_other and Worker.objects.alive().filter(pk=holder).exists():
        return False
    unchanged_row = PeriodicJob.objects.filter(pk=job.name, due_at=row.due_at, claimed_by=holder)
    if claimed_by_other and row.last_error == INTERRUPTED_ERROR:
        unchanged_row.update(claimed_by=None, claimed_at=None, due_at=job.get_next_run(now))
        logger.error("La tâche « %s » est reportée : son processus s’est encore arrêté", job.label)
        return False
    error = INTERRUPTED_ERROR if claimed_by_other else row.last_error
    updated = unchanged_row.update(
        claimed_by=worker.pk, claimed_at=now, last_started_at=now, last_error=error
    )
    if updated and claimed_by_other:
        logger.warning("Job %s taken over from a dead worker", job.name)
    return bool(updated)


def _create_missing_rows() -> None:
    known = set(PeriodicJob.objects.values_list("name", flat=True))
    now = timezone.now()
    missing = [PeriodicJob(name=job.name, due_at=now) for job in registry.get_jobs() if job.name not in known]
    if missing:
        PeriodicJob.objects.bulk_create(missing, ignore_conflicts=True)


def _skip(job: registry.JobDefinition) -> None:
    """Postpone a due job of a module that is off, so that it is never reported as late."""
    now = timezone.now()
    PeriodicJob.objects.filter(pk=job.name, due_at__lte=now).update(due_at=job.get_next_run(now))


def _run(job: registry.JobDefinition, worker: Worker) -> None:
    started = timezone.now()
    monotonic_start = time.monotonic()
    error = ""
    try:
        job.function()
    except Exception as failure:
        error = describe_error(failure, max_frames=1)[:250]
        logger.exception("La tâche « %s » a échoué", job.label, extra={"fields": {"job": job.name}})
        # A connection that this job broke must not make the next job fail.
        if not connection.is_usable():
            connection.close()
    duration = timedelta(seconds=time.monotonic() - monotonic_start)
    _release(job, worker, started=started, duration=duration, error=error)


def _release(
    job: registry.JobDefinition, worker: Worker, *, started: datetime, duration: timedelta, error: str
) -> None:
    """Release the claim, record the run and schedule the next one, within RETRY_AFTER if it failed."""
    due_at = job.get_next_run(started)
    released = PeriodicJob.objects.filter(pk=job.name, claimed_by=worker.pk).update(
        claimed_by=None,
        claimed_at=None,
        due_at=min(due_at, started + RETRY_AFTER) if error else due_at,
        last_finished_at=timezone.now(),
        last_duration=duration,
        last_error=error,
    )
    fields = {"job": job.name, "seconds": round(duration.total_seconds(), 3)}
    if not released:
        logger.warning("Job %s was taken over while it ran", job.name, extra={"fields": fields})
    elif not error:
        logger.debug("Job %s done", job.name, extra={"fields": fields})
