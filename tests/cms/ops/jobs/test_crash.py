"""Another worker finishes, exactly once, the task of a killed worker."""

import signal
import time
from datetime import timedelta

import pytest
from django.contrib.auth.models import Group
from django.db import connections
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from cms.ops.jobs.models import PeriodicJob, Worker
from tests.scratch import ALIAS

STEPS = 40


def enqueue(name, *arguments):
    return DBTaskResult.objects.using(ALIAS).create(
        task_path=f"tests.cms.ops.jobs.drill.tasks.{name}",
        args_kwargs={"args": list(arguments), "kwargs": {}},
        backend_name="background",
        run_after=None,
    )


def eventually(condition, seconds=30):
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        if condition():
            return
        time.sleep(0.1)
    pytest.fail("waited in vain")


def steps():
    return Group.objects.using(ALIAS).filter(name__startswith="étape").count()


def expire_worker_heartbeats():
    """Set the last heartbeat of every worker to over a minute ago."""
    Worker.objects.using(ALIAS).update(seen_at=timezone.now() - timedelta(seconds=61))


def kill(process):
    process.send_signal(signal.SIGKILL)
    process.wait(timeout=10)


def stop(process):
    process.send_signal(signal.SIGTERM)
    return process.wait(timeout=20)


@pytest.fixture
def worker(drill):
    """Yield a function that starts a worker process. Those still running at teardown are killed."""
    started = []

    def start():
        started.append(drill.manage("worker"))
        return started[-1]

    yield start
    for process in started:
        if process.poll() is None:
            kill(process)


@pytest.mark.both_databases
@pytest.mark.release
def test_task_of_killed_worker_resumes_with_single_effect(drill, worker):
    task = enqueue("take_steps", "étape")
    killed_worker = worker()
    eventually(lambda: steps() > 3)
    kill(killed_worker)
    assert 3 < steps() < STEPS
    expire_worker_heartbeats()

    second_worker = worker()
    task_query = DBTaskResult.objects.using(ALIAS).filter(pk=task.pk)
    eventually(lambda: task_query.get().status == "SUCCESSFUL")

    assert stop(second_worker) == 0
    assert steps() == STEPS
    log_lines = [line for line in drill.journal() if not line.startswith("job-")]
    assert log_lines == ["start", "resumed", "start", "end"]
    assert len(task_query.get().worker_ids) == 2


@pytest.mark.slow
@pytest.mark.release
def test_task_of_running_worker_is_not_recovered(drill, worker):
    enqueue("take_steps", "étape")
    worker()
    eventually(lambda: steps() > 3)
    worker()
    eventually(lambda: steps() == STEPS)
    eventually(lambda: "end" in drill.journal())
    assert "resumed" not in drill.journal()
    assert drill.journal().count("start") == 1


@pytest.mark.slow
@pytest.mark.release
def test_non_resumable_task_of_killed_worker_fails_with_message(drill, worker):
    task = enqueue("send_once", "lettre")
    killed_worker = worker()
    eventually(lambda: "start" in drill.journal())
    kill(killed_worker)
    expire_worker_heartbeats()

    worker()
    task_query = DBTaskResult.objects.using(ALIAS).filter(pk=task.pk)
    eventually(lambda: task_query.get().status == "FAILED")
    assert "interrompue" in task_query.get().traceback
    log_lines = [line for line in drill.journal() if not line.startswith("job-")]
    assert log_lines == ["start", "given-up"]


@pytest.mark.slow
@pytest.mark.release
def test_second_stop_signal_exits_at_once_and_task_resumes(drill, worker):
    enqueue("take_steps", "étape")
    process = worker()
    eventually(lambda: steps() > 3)
    process.send_signal(signal.SIGTERM)
    steps_at_signal = steps()
    eventually(lambda: steps() > steps_at_signal + 1)  # The task goes on, and the first signal was handled.
    process.send_signal(signal.SIGTERM)
    assert process.wait(timeout=60) == 1
    assert steps() < STEPS
    expire_worker_heartbeats()
    worker()
    eventually(lambda: steps() == STEPS)


@pytest.mark.slow
@pytest.mark.postgresql
@pytest.mark.release
def test_worker_reconnects_to_database_and_resumes_task(drill, worker):
    task = enqueue("take_steps", "étape")
    process = worker()
    eventually(lambda: steps() > 3)
    with connections[ALIAS].cursor() as cursor:
        cursor.execute(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
            "WHERE datname = current_database() AND pid <> pg_backend_pid()"
        )
    task_query = DBTaskResult.objects.using(ALIAS).filter(pk=task.pk)
    eventually(lambda: task_query.get().status == "SUCCESSFUL")
    assert process.poll() is None
    assert steps() == STEPS
    assert len(task_query.get().worker_ids) == 2


@pytest.mark.slow
@pytest.mark.postgresql
@pytest.mark.release
def test_task_losing_connection_inside_transaction_is_retried(drill):
    task = enqueue("lose_the_database_once", "étape")
    assert drill.manage("run_jobs").wait(timeout=300) == 0
    task.refresh_from_db()
    assert (task.status, len(task.worker_ids), steps()) == ("SUCCESSFUL", 2, 1)


@pytest.mark.slow
def test_worker_finishes_its_task_on_sigterm(drill, worker):
    enqueue("take_steps", "étape")
    process = worker()
    eventually(lambda: steps() > 3)
    assert stop(process) == 0
    assert steps() == STEPS
    assert "end" in drill.journal()
    assert not Worker.objects.using(ALIAS).filter(stopped_at=None).exists()


def test_run_jobs_command_runs_due_jobs_and_tasks_once(drill):
    enqueue("take_short_step", "pas")
    assert drill.manage("run_jobs").wait(timeout=300) == 0
    assert sorted(drill.journal()) == [*(f"job-{number}" for number in range(10)), "pas"]
    assert (
        not PeriodicJob.objects.using(ALIAS)
        .filter(due_at__lte=timezone.now(), name__startswith="drill")
        .exists()
    )
    assert DBTaskResult.objects.using(ALIAS).get().status == "SUCCESSFUL"
