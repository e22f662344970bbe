"""Recovery of tasks whose worker died; test_crash.py does the same with real processes."""

from datetime import timedelta

import pytest
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from cms.ops.jobs import heartbeat, recovery
from cms.ops.jobs.models import Worker
from cms.ops.jobs.recovery import recover_lost_tasks

pytestmark = [pytest.mark.django_db, pytest.mark.both_databases]

PATH = "cms.essai.tasks.peut_reprendre"


@pytest.fixture
def notifications(monkeypatch):
    """Declare PATH resumable and record the calls to its recovery callback."""
    callback_calls = []
    monkeypatch.setattr(recovery, "_resumable", {PATH})
    monkeypatch.setattr(
        recovery,
        "_recovery_callbacks",
        {PATH: lambda outcome, *args: callback_calls.append((outcome.resumed, args))},
    )
    return callback_calls


def running(*worker_ids, path=PATH):
    return DBTaskResult.objects.create(
        task_path=path,
        status="RUNNING",
        started_at=timezone.now(),
        args_kwargs={"args": [7], "kwargs": {}},
        backend_name="background",
        worker_ids=[str(pk) for pk in worker_ids],
        run_after=None,
    )


def status(task):
    return DBTaskResult.objects.get(pk=task.pk).status


def test_lost_resumable_task_is_requeued_and_app_notified(notifications):
    task = running("parti")
    assert recover_lost_tasks() == 1
    assert status(task) == "READY"
    assert notifications == [(True, (7,))]
    assert DBTaskResult.objects.ready().filter(pk=task.pk).exists()


def test_task_fails_after_third_interruption(notifications):
    task = running("un", "deux", "trois")
    recover_lost_tasks()
    failed = DBTaskResult.objects.get(pk=task.pk)
    assert failed.status == "FAILED"
    assert failed.finished_at
    assert "interrompue 3 fois" in failed.traceback
    assert notifications == [(False, (7,))]


def test_a_task_not_declared_resumable_fails(notifications):
    task = running("parti", path="cms.essai.tasks.une_seule_fois")
    recover_lost_tasks()
    assert status(task) == "FAILED"
    assert notifications == []


def test_task_is_recovered_only_after_its_worker_stops(notifications):
    worker = heartbeat.register_worker(Worker.Kind.WORKER)
    task = running("parti", worker.pk)
    assert recover_lost_tasks() == 0
    assert status(task) == "RUNNING"
    heartbeat.unregister_worker(worker)
    recover_lost_tasks()
    assert status(task) == "READY"


def test_task_is_recovered_after_a_minute_without_heartbeat(notifications):
    worker = heartbeat.register_worker(Worker.Kind.WORKER)
    task = running(worker.pk)
    Worker.objects.update(seen_at=timezone.now() - timedelta(seconds=61))
    recover_lost_tasks()
    assert status(task) == "READY"


def test_task_finishing_during_recovery_stays_successful(notifications, monkeypatch):
    task = running("parti")
    decide = recovery._decide_recovery

    def finishes_first(*args):
        DBTaskResult.objects.get(pk=task.pk).set_successful(None)
        return decide(*args)

    monkeypatch.setattr(recovery, "_decide_recovery", finishes_first)
    recover_lost_tasks()
    assert status(task) == "SUCCESSFUL"
    assert notifications == []


def test_failing_recovery_callback_defers_only_its_task(notifications, monkeypatch):
    def broken(*args):
        raise RuntimeError("non")

    other_path = "cms.essai.tasks.autre"
    monkeypatch.setattr(recovery, "_resumable", {PATH, other_path})
    monkeypatch.setitem(recovery._recovery_callbacks, PATH, broken)
    deferred_task = running("parti")
    other_task = running("parti", path=other_path)
    recover_lost_tasks()
    assert status(deferred_task) == "RUNNING"
    assert status(other_task) == "READY"
