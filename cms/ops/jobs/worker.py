"""The background process, which runs the queued tasks and, every minute, the periodic jobs that are due."""

from __future__ import annotations

import logging
import os
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from django.db import Error, close_old_connections, connection
from django_tasks_db.management.commands import db_worker

from cms.ops.jobs.heartbeat import registered_worker
from cms.ops.jobs.models import Worker
from cms.ops.jobs.recovery import TASK_BACKEND_ALIAS, recover_if_database_failed, recover_lost_tasks
from cms.ops.jobs.registry import SCHEDULER_INTERVAL, split_by_thread
from cms.ops.jobs.runner import run_due_jobs

logger = logging.getLogger(__name__)

POLL_SECONDS = 1
RECONNECT_SECONDS = 5


class QueueWorker(db_worker.Worker):
    """The worker loop of django-tasks-db, changed to stop between two tasks and never while claiming one."""

    def __init__(self, *, batch: bool = False) -> None:
        super().__init__(
            queue_names=["*"],
            excluded_queue_names=[],
            backend_name=TASK_BACKEND_ALIAS,
            interval=POLL_SECONDS,
            batch=batch,
            startup_delay=False,
            max_tasks=None,
            worker_id="",
        )

    def shutdown(self, signum, frame):
        if not self.running:
            # On a second signal, exit as if killed. The task stays RUNNING and another worker recovers it.
            os._exit(1)
        logger.info("Stopping after the current task (a second signal stops at once)")
        self.running = False

    def run_task(self, db_task_result):
        super().run_task(db_task_result)
        recover_if_database_failed(db_task_result)

    def run_as_worker(self, worker: Worker) -> None:
        """Run the loop under the id of a `Worker` row, which task recovery relies on."""
        self.worker_id = str(worker.pk)
        self.run()


def run_until_stopped() -> None:
    """Run jobs and tasks until SIGTERM or SIGINT, and wait for the database if the connection is lost.

    After a lost connection the process registers under a new id. Any job or task that it had claimed and
    could not update is then recovered like that of a dead worker.
    """
    queue = QueueWorker()
    queue.configure_signals()
    while queue.running:
        try:
            with registered_worker(Worker.Kind.WORKER) as worker, _scheduler_threads(worker):
                logger.info("Worker started", extra={"fields": {"worker": str(worker.pk)}})
                recover_lost_tasks()
                queue.run_as_worker(worker)
        except Error:
            logger.exception("La base de données ne répond pas ; nouvel essai dans %s s", RECONNECT_SECONDS)
            connection.close()
            _sleep_unless_stopped(queue, RECONNECT_SECONDS)


def run_once() -> None:
    """Run the due periodic jobs, then the queued tasks, and return. This is the entry point for cron."""
    with registered_worker(Worker.Kind.CRON) as worker:
        recover_lost_tasks()
        run_due_jobs(worker)
        QueueWorker(batch=True).run_as_worker(worker)


def _sleep_unless_stopped(queue: QueueWorker, seconds: int) -> None:
    pause = threading.Event()
    for _ in range(seconds):
        if queue.running:
            pause.wait(1)


@contextmanager
def _scheduler_threads(worker: Worker) -> Iterator[None]:
    """Run the periodic jobs during the block, in threads, so that long jobs do not delay the others."""
    stop = threading.Event()
    threads = [
        threading.Thread(
            target=_run_scheduler_loop, args=(worker, jobs, stop), name="periodic-jobs", daemon=True
        )
        for jobs in split_by_thread()
    ]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        stop.set()
        for thread in threads:
            thread.join()


def _run_scheduler_loop(worker, jobs, stop):
    try:
        while True:
            close_old_connections()
            try:
                # A worker that is asked to stop finishes its job, and leaves the others due.
                run_due_jobs(worker, (job for job in jobs if not stop.is_set()))
            except Exception:
                logger.exception("Les tâches périodiques n’ont pas démarré ; nouvel essai dans une minute")
                connection.close()
            if stop.wait(SCHEDULER_INTERVAL.total_seconds()):
                return
    finally:
        connection.close()
