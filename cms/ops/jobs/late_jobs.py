"""Detection of late periodic jobs, for the health check and the back-office report."""

from collections.abc import Collection
from datetime import datetime, timedelta
from uuid import UUID

from django.utils import timezone

from cms.ops.jobs import registry
from cms.ops.jobs.models import PeriodicJob, Worker

# The worker looks for due jobs once a minute, and a job may also wait for another one to finish.
GRACE_PERIOD = timedelta(minutes=5)
# A job that has been running for this long is considered stuck, even if its worker is alive.
STUCK_AFTER = timedelta(hours=1)
LONG_JOB_STUCK_AFTER = timedelta(hours=6)


def get_job_states() -> dict[str, PeriodicJob]:
    """Return the state of each registered job, by name. Jobs that were removed from the code are omitted."""
    return PeriodicJob.objects.in_bulk([job.name for job in registry.get_jobs()])


def is_late(job_state: PeriodicJob, *, now: datetime, alive_worker_ids: Collection[UUID]) -> bool:
    """Return whether a job is overdue or, if a live worker is running it, stuck."""
    if job_state.claimed_by in alive_worker_ids:
        max_duration = LONG_JOB_STUCK_AFTER if registry.is_long(job_state.name) else STUCK_AFTER
        return now - job_state.claimed_at > max_duration
    return now - job_state.due_at > GRACE_PERIOD


def get_late_job_names() -> list[str]:
    """Return the sorted names of the late jobs."""
    now = timezone.now()
    alive_ids = set(Worker.objects.alive().values_list("pk", flat=True))
    return [
        name
        for name, row in sorted(get_job_states().items())
        if is_late(row, now=now, alive_worker_ids=alive_ids)
    ]
