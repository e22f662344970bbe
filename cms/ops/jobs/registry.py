"""The registry of periodic jobs, which each app declares in its tasks.py."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from cronsim import CronSim
from django.utils import timezone

SCHEDULER_INTERVAL = timedelta(minutes=1)


@dataclass(frozen=True)
class JobDefinition:
    """The declaration of a periodic job. Its state is stored in `PeriodicJob`."""

    name: str
    label: str
    cron: str
    function: Callable[[], object]
    is_long: bool = False

    def get_next_run(self, after: datetime) -> datetime:
        """Return the first scheduled time after the given one, in UTC."""
        return next(CronSim(self.cron, after.astimezone(timezone.get_default_timezone()))).astimezone(UTC)

    @property
    def is_frequent(self) -> bool:
        """Whether two runs are less than an hour apart."""
        last_minute_of_an_hour = timezone.localtime().replace(minute=59)
        first_run = self.get_next_run(last_minute_of_an_hour)
        return self.get_next_run(first_run) - first_run < timedelta(hours=1)


_jobs: dict[str, JobDefinition] = {}


def periodic(name: str, *, label: str, cron: str, is_long: bool = False) -> Callable[[Callable], Callable]:
    """Register the decorated function, which takes no argument, as a periodic job.

    A run that was missed while the worker was stopped takes place once, when it starts. The function must be
    idempotent: it is run again if its worker dies.

    Args:
        name: The stable key under which the runs are recorded.
        label: The French name shown in the back office.
        cron: A crontab expression, in the network's time zone.
        is_long: The job may last hours on a large site, so no ordinary job must wait for it.

    Raises:
        CronSimError: The expression is invalid.
        ValueError: Another job has this name.
    """
    CronSim(cron, timezone.now())

    def register(function):
        if name in _jobs:
            raise ValueError(f"two periodic jobs are named {name}")
        _jobs[name] = JobDefinition(name, label, cron, function, is_long)
        return function

    return register


def split_by_thread() -> list[list[JobDefinition]]:
    """Split the jobs into those that run several times an hour, the long ones, and the others."""
    frequent = [job for job in get_jobs() if job.is_frequent]
    long_jobs = [job for job in get_jobs() if job.is_long]
    others = [job for job in get_jobs() if not job.is_frequent and not job.is_long]
    return [jobs for jobs in (frequent, long_jobs, others) if jobs]


def is_long(name: str) -> bool:
    """Return whether the registered job of this name may last hours."""
    return _jobs[name].is_long


def get_jobs() -> list[JobDefinition]:
    """Return all the registered jobs, sorted by name."""
    return [_jobs[name] for name in sorted(_jobs)]
