"""Periodic jobs: scheduling, failure isolation and takeover from dead workers."""

import logging
import re
import threading
from datetime import datetime, timedelta

import pytest
from cronsim import CronSimError
from django.core.cache import cache
from django.db import connection
from django.utils import timezone

from cms.ops.jobs import heartbeat, registry, runner, tasks
from cms.ops.jobs.models import PeriodicJob, Worker
from cms.ops.jobs.worker import _run_scheduler_loop, _scheduler_threads
from tests.clock import advance_clock

pytestmark = [pytest.mark.django_db, pytest.mark.both_databases]


@pytest.fixture
def calls(monkeypatch):
    """Register three jobs, of which the second fails, and return the list that records their runs."""
    job_runs = []

    def failing():
        job_runs.append("b")
        raise ValueError("camille.martin@exemple.invalid n’a pas 18 ans")

    jobs = {
        "a": registry.JobDefinition("a", "Premier", "* * * * *", lambda: job_runs.append("a")),
        "b": registry.JobDefinition("b", "Deuxième", "0 3 * * *", failing),
        "c": registry.JobDefinition("c", "Troisième", "0 */6 * * *", lambda: job_runs.append("c")),
    }
    monkeypatch.setattr(registry, "_jobs", jobs)
    return job_runs


@pytest.fixture
def worker():
    return heartbeat.register_worker(Worker.Kind.WORKER)


def mark_worker_dead(worker):
    Worker.objects.filter(pk=worker.pk).update(seen_at=timezone.now() - timedelta(seconds=61))


def all_due():
    PeriodicJob.objects.update(due_at=timezone.now() - timedelta(seconds=1))


def test_new_jobs_run_at_once_and_then_wait_for_their_time(calls, worker):
    # The first job is due every minute, so both runs must fall within the same one.
    advance_clock(timezone.now().replace(second=0) + timedelta(minutes=1))
    assert runner.run_due_jobs(worker) == ["a", "b", "c"]
    assert runner.run_due_jobs(worker) == []
    due_at = timezone.localtime(PeriodicJob.objects.get(pk="c").due_at)
    assert (due_at.hour % 6, due_at.minute) == (0, 0)


def test_failing_job_does_not_stop_others_and_is_retried_early(calls, worker):
    runner.run_due_jobs(worker)
    assert calls == ["a", "b", "c"]
    failed = PeriodicJob.objects.get(pk="b")
    assert failed.claimed_by is None
    assert failed.due_at - timezone.now() <= timedelta(minutes=15)


def test_recorded_error_has_location_but_no_personal_data(calls, worker, caplog):
    runner.run_due_jobs(worker)
    error = PeriodicJob.objects.get(pk="b").last_error
    assert re.fullmatch(r"ValueError \(tests/cms/ops/jobs/test_runner\.py:\d+ \w+\)", error)
    assert "» a échoué" in caplog.text


def test_last_error_is_cleared_when_job_succeeds(calls, worker, monkeypatch):
    runner.run_due_jobs(worker)
    monkeypatch.setitem(registry._jobs, "b", registry.JobDefinition("b", "b", "0 3 * * *", lambda: None))
    all_due()
    runner.run_due_jobs(worker)
    assert PeriodicJob.objects.get(pk="b").last_error == ""


def test_job_claimed_by_running_worker_is_skipped(calls, worker):
    runner.run_due_jobs(worker)
    all_due()
    other = heartbeat.register_worker(Worker.Kind.WORKER)
    PeriodicJob.objects.filter(pk="a").update(claimed_by=other.pk, claimed_at=timezone.now())
    assert runner.run_due_jobs(worker) == ["b", "c"]


def test_a_job_held_by_a_dead_worker_is_taken_over(calls, worker, caplog):
    runner.run_due_jobs(worker)
    all_due()
    other = heartbeat.register_worker(Worker.Kind.WORKER)
    PeriodicJob.objects.filter(pk="a").update(claimed_by=other.pk, claimed_at=timezone.now())
    mark_worker_dead(other)
    assert "a" in runner.run_due_jobs(worker)
    assert "taken over" in caplog.text


def test_job_that_crashed_two_workers_is_postponed_with_error(calls, worker):
    runner.run_due_jobs(worker)
    all_due()
    for _ in range(2):
        other = heartbeat.register_worker(Worker.Kind.WORKER)
        assert runner.claim_job(registry._jobs["c"], other)
        mark_worker_dead(other)
    assert runner.run_due_jobs(worker) == ["a", "b"]
    job = PeriodicJob.objects.get(pk="c")
    assert job.due_at == registry._jobs["c"].get_next_run(job.last_started_at)
    assert job.last_error == "Le processus s’est arrêté pendant cette tâche"
    all_due()
    assert "c" in runner.run_due_jobs(worker)
    assert PeriodicJob.objects.get(pk="c").last_error == ""


def test_former_worker_does_not_release_job_taken_over(calls, worker, monkeypatch, caplog):
    other = heartbeat.register_worker(Worker.Kind.WORKER)

    def slow():
        PeriodicJob.objects.filter(pk="a").update(claimed_by=other.pk)

    monkeypatch.setitem(registry._jobs, "a", registry.JobDefinition("a", "a", "* * * * *", slow))
    runner.run_due_jobs(worker)
    assert PeriodicJob.objects.get(pk="a").claimed_by == other.pk
    assert "taken over while it ran" in caplog.text


def test_worker_presumed_dead_registers_again(worker):
    Worker.objects.all().delete()
    heartbeat.record_heartbeat(worker)
    assert Worker.objects.alive().filter(pk=worker.pk).exists()


def test_worker_is_alive_until_stopped_or_heartbeat_expires(worker):
    assert list(Worker.objects.alive()) == [worker]
    mark_worker_dead(worker)
    assert list(Worker.objects.alive()) == []
    assert list(Worker.objects.crashed()) == [worker]
    heartbeat.record_heartbeat(worker)
    heartbeat.unregister_worker(worker)
    assert not Worker.objects.alive().exists()
    assert not Worker.objects.crashed().exists()


def test_stale_workers_are_purged_when_another_starts(worker):
    Worker.objects.update(seen_at=timezone.now() - timedelta(days=2))
    stopped = heartbeat.register_worker(Worker.Kind.CRON)
    Worker.objects.filter(pk=stopped.pk).update(stopped_at=timezone.now() - timedelta(hours=2))
    heartbeat.register_worker(Worker.Kind.CRON)
    assert Worker.objects.count() == 1


@pytest.mark.parametrize(
    ("started", "next_run"),
    [
        ("2027-01-12T14:07+01:00", "2027-01-13T02:30+01:00"),
        ("2027-07-12T02:30:40+02:00", "2027-07-13T02:30+02:00"),
        ("2027-03-27T02:30+01:00", "2027-03-28T03:00+02:00"),  # That night has no 02:30.
        ("2027-10-31T02:30+02:00", "2027-11-01T02:30+01:00"),  # That night has 02:30 twice.
    ],
)
def test_nightly_job_runs_once_a_night_in_local_time(started, next_run):
    job = registry.JobDefinition("nightly", "", "30 2 * * *", print)
    assert job.get_next_run(datetime.fromisoformat(started)) == datetime.fromisoformat(next_run)


def test_job_with_a_duplicate_name_or_an_invalid_schedule_is_refused(calls):
    with pytest.raises(ValueError, match="two periodic jobs"):
        registry.periodic("a", label="", cron="0 3 * * *")(print)
    with pytest.raises(CronSimError):
        registry.periodic("d", label="", cron="0 25 * * *")


def test_all_registered_jobs_run(worker, caplog, db, empty_storages):
    caplog.set_level(logging.ERROR)
    names = runner.run_due_jobs(worker)
    assert {"publish_scheduled", "recover_lost_tasks", "prune_task_results", "clear_sessions"} <= set(names)
    assert not PeriodicJob.objects.exclude(last_error="").exists()


def test_expired_entries_leave_the_cache_table_even_if_nobody_reads_them():
    cache.set("yesterday", 1, timeout=-60)
    cache.set("today", 1, timeout=60)
    cache.set("always", 1, timeout=None)
    tasks.clear_sessions()
    with connection.cursor() as cursor:
        cursor.execute("SELECT cache_key FROM django_cache")
        names = {key.rpartition(":")[2] for (key,) in cursor.fetchall()}
    assert names & {"yesterday", "today", "always"} == {"today", "always"}


def test_frequent_jobs_do_not_wait_for_nightly_jobs(calls, monkeypatch):
    quick_ran = threading.Event()
    waited = []

    def run(worker, jobs):
        if [job.name for job in jobs] == ["a"]:
            quick_ran.set()
        else:
            waited.append(quick_ran.wait(60))

    monkeypatch.setattr("cms.ops.jobs.worker.run_due_jobs", run)
    with _scheduler_threads(None):
        quick_ran.wait(60)
    assert waited == [True]


def test_stopped_worker_starts_no_other_job(calls, monkeypatch):
    stop = threading.Event()

    def run(worker, jobs):
        for job in jobs:
            calls.append(job.name)
            stop.set()

    monkeypatch.setattr("cms.ops.jobs.worker.run_due_jobs", run)
    scheduler = threading.Thread(target=_run_scheduler_loop, args=(None, registry.get_jobs(), stop))
    scheduler.start()
    scheduler.join()
    assert calls == ["a"]


@pytest.mark.parametrize(
    ("cron", "is_frequent"),
    [("* * * * *", True), ("0,30 * * * *", True), ("0,30 8 * * *", True), ("*/60 * * * *", False),
     ("0 * * * *", False), ("0 8,14 * * *", False)],
)  # fmt: skip
def test_job_is_frequent_if_its_runs_are_less_than_an_hour_apart(cron, is_frequent):
    assert registry.JobDefinition("job", "Tâche", cron, print).is_frequent is is_frequent
