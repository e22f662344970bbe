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


def periodic(name: str, *, label: str, cron: str) -> Callable[[Callable], Callable]:
    """Register the decorated function, which takes no argument, as a periodic job.

    A run that was missed while the worker was stopped takes place once, when it starts. The function must be
    idempotent: it is run again if its worker dies.

    Args:
        name: The stable key under which the runs are recorded.
        label: The French name shown in the back office.
        cron: A crontab expression, in the network's time zone.

    Raises:
        CronSimError: The expression is invalid.
        ValueError: Another job has this name.
    """
    CronSim(cron, timezone.now())

    def register(function):
        if name in _jobs:
            raise ValueError(f"two periodic jobs are named {name}")
        _jobs[name] = JobDefinition(name, label, cron, function)
        return function

    return register


def split_by_frequency() -> list[list[JobDefinition]]:
    """Split the jobs into those that run several times an hour and the others, which may take long."""
    frequent = [job for job in get_jobs() if job.is_frequent]
    others = [job for job in get_jobs() if not job.is_frequent]
    return [frequent, others]


def get_jobs() -> list[JobDefinition]:
    """Return all the registered jobs, sorted by name."""
    return [_jobs[name] for name in sorted(_jobs)]
