"""The « Tâches de fond » report on background jobs."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from cms.ops.jobs import heartbeat, runner
from cms.ops.jobs.models import PeriodicJob, Worker
from cms.ops.jobs.report import describe_schedule
from tests.queries import count_page_queries

pytestmark = pytest.mark.django_db


@pytest.fixture
def page(admin_client):
    return lambda: admin_client.get(reverse("jobs_report")).text


def test_report_shows_jobs_workers_and_next_runs(page):
    worker = heartbeat.register_worker(Worker.Kind.WORKER)
    runner.run_due_jobs(worker)
    text = page()
    assert "Publication programmée des pages" in text
    assert "Chaque minute" in text
    assert worker.host in text
    assert "À jour" in text
    assert "En retard" not in text


def test_report_warns_when_no_worker_is_running(page):
    assert "Aucun processus de fond" in page()


def test_report_shows_late_and_failed_jobs(page):
    runner.run_due_jobs(heartbeat.register_worker(Worker.Kind.WORKER), jobs=[])
    PeriodicJob.objects.filter(pk="clear_sessions").update(last_error="ValueError (cms/ops/jobs/tasks.py:12)")
    text = page()
    assert "En échec" in text
    assert "ValueError (cms/ops/jobs/tasks.py:12)" in text
    PeriodicJob.objects.filter(pk="clear_sessions").update(due_at=timezone.now() - timedelta(hours=1))
    assert "En retard" in page()


def create_failed_task(**fields):
    DBTaskResult.objects.create(
        task_path="association.membership.tasks.essai",
        status="FAILED",
        finished_at=timezone.now(),
        args_kwargs={"args": [], "kwargs": {}},
        backend_name="background",
        run_after=None,
        **fields,
    )


def test_report_names_failed_task_without_error_text(page):
    create_failed_task(
        exception_class_path="builtins.ValueError", traceback="ValueError: camille.martin@exemple.invalid"
    )
    text = page()
    assert "association.membership.tasks.essai" in text
    assert "ValueError" in text
    assert "camille" not in text


def test_report_query_count_is_independent_of_failures(admin_client):
    for _ in range(2):
        create_failed_task()
    baseline_queries = count_page_queries(admin_client, reverse("jobs_report"))
    for _ in range(18):
        create_failed_task()
    assert count_page_queries(admin_client, reverse("jobs_report")) == baseline_queries


@pytest.mark.parametrize(
    ("cron", "description"),
    [
        ("* * * * *", "chaque minute"),
        ("*/15 * * * *", "toutes les 15 minutes"),
        ("0 * * * *", "chaque heure"),
        ("0 */6 * * *", "toutes les 6 heures"),
        ("5 0 * * *", "chaque jour à 0 h 05"),
        ("0 8,14 * * *", "chaque jour à 8 h 00 et 14 h 00"),
        ("0 8 * * 1", "0 8 * * 1"),
    ],
)
def test_schedule_is_described_in_french(cron, description):
    assert describe_schedule(cron).replace("\u00a0", " ") == description
