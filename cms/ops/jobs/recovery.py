"""Recovery of the background tasks whose worker died: they are retried if that is safe, or marked as failed.

The queue (django-tasks-db) never revisits a task whose worker was killed. It does store on each task the ids
of the workers that took it. We use the ids of `Worker` rows there, so the heartbeat shows whether the last
one is dead.
"""

from __future__ import annotations

import logging
from collections.abc import Callable
from dataclasses import dataclass

from django.db import transaction
from django.tasks import Task, TaskResultStatus
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from cms.ops.jobs.models import Worker

logger = logging.getLogger(__name__)

TASK_BACKEND_ALIAS = "background"
MAX_ATTEMPTS = 3
#: The exceptions that mean that the database failed (restarted, unreachable or locked), not the task.
DATABASE_EXCEPTION_PATHS = {"django.db.utils.OperationalError", "django.db.utils.InterfaceError"}


class TaskInterrupted(Exception):
    """The error recorded on a task that its worker left unfinished and that is not retried."""


@dataclass(frozen=True)
class RecoveryOutcome:
    """The outcome of an interrupted task: whether it is retried, and a French message for users."""

    resumed: bool
    message: str


_resumable: set[str] = set()
_recovery_callbacks: dict[str, Callable] = {}


def resumable(task: Task) -> Task:
    """Mark a task as safe to retry after an interruption at any point. Put this decorator above `@task`.

    The task must be idempotent, including after a partial run.
    """
    _resumable.add(task.module_path)
    return task


def on_recovery(task: Task) -> Callable[[Callable], Callable]:
    """Register the decorated function to be called when the interrupted task is requeued or marked as failed.

    It is called in the same transaction, as `function(recovery, *args, **kwargs)`, with a `RecoveryOutcome`
    and the arguments of the task.
    """

    def register(function):
        _recovery_callbacks[task.module_path] = function
        return function

    return register


def recover_lost_tasks() -> int:
    """Requeue or fail every running task whose worker is dead, and return how many there were.

    A task is requeued if it is declared `resumable` and was attempted fewer than MAX_ATTEMPTS times.
    """
    # The tasks are read before the workers. A worker is registered before it takes a task, so no task in the
    # first list can belong to a worker that is too recent to be in the second.
    running = list(DBTaskResult.objects.running().filter(backend_name=TASK_BACKEND_ALIAS))
    alive_ids = {str(pk) for pk in Worker.objects.alive().values_list("pk", flat=True)}
    lost = [task for task in running if not task.worker_ids or task.worker_ids[-1] not in alive_ids]
    for task in lost:
        try:
            _recover(task)
        except Exception:
            # The task is left for the next run, so that it does not prevent the recovery of the others.
            logger.exception("Une tâche interrompue n’a pas pu être reprise (%s)", task.pk)
    return len(lost)


def recover_if_database_failed(task: DBTaskResult) -> None:
    """Recover a task that has just failed with a database error, as if its worker had died.

    Django reopens a connection that was lost inside a transaction. The queue can then record the failure, so
    `recover_lost_tasks` would not see this task.
    """
    if task.status == TaskResultStatus.FAILED and task.exception_class_path in DATABASE_EXCEPTION_PATHS:
        _recover(task)


def _recover(task: DBTaskResult) -> None:
    attempts = len(task.worker_ids)
    recovery = _decide_recovery(task.task_path, attempts)
    with transaction.atomic():
        # Filtering on the start time ensures that this is still the same attempt.
        same_attempt = DBTaskResult.objects.filter(pk=task.pk, status=task.status, started_at=task.started_at)
        if not same_attempt.update(**_get_task_updates(recovery)):
            return
        if callback := _recovery_callbacks.get(task.task_path):
            callback(recovery, *task.args_kwargs["args"], **task.args_kwargs["kwargs"])
    logger.warning(
        "Task %s interrupted, %s",
        task.pk,
        "resumed" if recovery.resumed else "failed",
        extra={"fields": {"task": task.task_path, "attempts": attempts}},
    )


def _decide_recovery(task_path: str, attempts: int) -> RecoveryOutcome:
    if task_path not in _resumable:
        return RecoveryOutcome(
            resumed=False,
            message="La tâche a été interrompue en cours de route et ne peut pas être reprise : "
            "vérifiez ce qu’elle a fait, puis relancez-la.",
        )
    if attempts >= MAX_ATTEMPTS:
        return RecoveryOutcome(
            resumed=False,
            message=f"La tâche a été interrompue {attempts} fois de suite : elle n’est plus relancée.",
        )
    return RecoveryOutcome(resumed=True, message="La tâche a été interrompue ; elle reprend.")


def _get_task_updates(recovery: RecoveryOutcome) -> dict:
    if recovery.resumed:
        return {"status": TaskResultStatus.READY, "started_at": None, "finished_at": None}
    return {
        "status": TaskResultStatus.FAILED,
        "finished_at": timezone.now(),
        "exception_class_path": f"{TaskInterrupted.__module__}.{TaskInterrupted.__qualname__}",
        "traceback": recovery.message,
    }
