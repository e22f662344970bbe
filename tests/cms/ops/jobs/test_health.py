"""The health check detects each failing component and shows anonymous users only the overall status."""

import re
import shutil
from datetime import timedelta
from pathlib import Path

import pytest
from django.core.cache import cache
from django.core.management import call_command
from django.db import DatabaseError, connection
from django.utils import timezone

from cms.ops.jobs import disks, health, heartbeat, registry, runner
from cms.ops.jobs.models import Operation, PeriodicJob, Worker
from cms.ops.jobs.results import record_result
from tests.association.people.accounts.helpers import activate_totp, sign_in, sign_in_with_totp
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db


@pytest.fixture
def worker():
    worker = heartbeat.register_worker(Worker.Kind.WORKER)
    runner.run_due_jobs(worker, jobs=[])  # This schedules every job, and runs none.
    return worker


def failing(client):
    """Return the names of the failing checks, after asserting that /health/ agrees with them."""
    response = client.get("/health/")
    failed = {name for name, check in health.run_health_checks()["checks"].items() if not check["ok"]}
    assert (response.status_code, response.json()) == (
        (503, {"ok": False}) if failed else (200, {"ok": True})
    )
    return failed


@pytest.mark.both_databases
def test_health_check_passes_on_healthy_site(client, worker):
    assert failing(client) == set()


def test_health_response_is_uncached_and_creates_no_session(client, worker):
    response = client.get("/health/")
    assert "no-store" in response["Cache-Control"]
    assert not response.cookies
    assert client.post("/health/").status_code == 405


def test_health_check_responds_during_maintenance(client, worker, settings):
    settings.MAINTENANCE = True
    assert failing(client) == set()


def test_health_check_detects_database_outage(client, worker, monkeypatch, caplog):
    def refused():
        raise DatabaseError("password authentication failed for user maillage")

    monkeypatch.setattr(connection, "cursor", refused)
    response = client.get("/health/")
    assert response.status_code == 503
    assert response.json() == {"ok": False}
    assert health.run_health_checks()["checks"]["database"] == {"ok": False}


def test_health_command_prints_last_results_and_tells_failures_from_things_to_do(worker, capsys):
    record_result(Operation.BACKUP)
    with pytest.raises(SystemExit, match="2"):
        call_command("health")
    output = capsys.readouterr().out
    assert "En ordre    Sauvegarde : dernière réussite le" in output
    assert "À FAIRE     Copie hors site : aucune" in output
    record_result(Operation.MAIL, "535 5.7.3 Authentication unsuccessful")
    heartbeat.unregister_worker(worker)
    with pytest.raises(SystemExit, match="1"):
        call_command("health")
    output = capsys.readouterr().out
    for expected in ("535 5.7.3", "des e-mails ne partent pas", "tâches de fond est arrêté"):
        assert expected in output


def test_health_command_names_only_the_database_when_it_is_down(monkeypatch, capsys):
    monkeypatch.setattr(health, "check_database", lambda: {"ok": False})
    with pytest.raises(SystemExit, match="1"):
        call_command("health")
    assert (
        capsys.readouterr().out
        == "À CORRIGER  La base de données ne répond pas\nBilan : 1 point à traiter.\n"
    )


def test_health_check_detects_pending_migration(client, worker, monkeypatch):
    monkeypatch.setattr(health, "_migrated", False)
    with connection.cursor() as cursor:
        cursor.execute("DELETE FROM django_migrations WHERE app = 'jobs'")
    assert failing(client) == {"migrations"}


def test_health_check_detects_cache_outage(client, worker, monkeypatch):
    def refused(*args, **kwargs):
        raise DatabaseError("no such table: django_cache")

    monkeypatch.setattr(cache, "get", refused)
    assert failing(client) == {"cache"}


def test_health_check_detects_worker_never_started(client):
    assert failing(client) == {"worker"}


def test_health_check_detects_stopped_worker(client, worker):
    heartbeat.unregister_worker(worker)
    assert failing(client) == {"worker"}


@pytest.mark.both_databases
def test_health_check_detects_killed_worker(client, worker):
    Worker.objects.update(seen_at=timezone.now() - timedelta(seconds=61))
    assert failing(client) == {"worker"}
    assert health.run_health_checks()["checks"]["worker"]["heartbeat_age_s"] >= 61


@pytest.mark.both_databases
def test_cron_heartbeat_is_healthy_at_two_minutes_but_not_three(client, worker):
    heartbeat.unregister_worker(worker)
    cron = heartbeat.register_worker(Worker.Kind.CRON)
    heartbeat.unregister_worker(cron)
    Worker.objects.filter(pk=cron.pk).update(seen_at=timezone.now() - timedelta(seconds=120))
    assert failing(client) == set()
    Worker.objects.filter(pk=cron.pk).update(seen_at=timezone.now() - timedelta(seconds=180))
    assert failing(client) == {"worker"}


def test_health_check_detects_late_job(client, worker):
    PeriodicJob.objects.filter(pk="publish_scheduled").update(due_at=timezone.now() - timedelta(minutes=6))
    assert failing(client) == {"jobs"}
    assert health.run_health_checks()["checks"]["jobs"]["late"] == ["publish_scheduled"]


def test_running_job_is_reported_only_after_an_hour(client, worker):
    job = PeriodicJob.objects.filter(pk="publish_scheduled")
    an_hour_ago = timezone.now() - timedelta(minutes=59)
    job.update(due_at=an_hour_ago, claimed_by=worker.pk, claimed_at=an_hour_ago)
    assert failing(client) == set()
    job.update(claimed_at=timezone.now() - timedelta(minutes=61))
    assert failing(client) == {"jobs"}


def test_long_job_has_its_own_thread_and_may_run_for_hours(worker, monkeypatch):
    job = registry.JobDefinition("backup", "Sauvegarde", "30 3 * * *", print, is_long=True)
    monkeypatch.setitem(registry._jobs, job.name, job)
    assert [job] in registry.split_by_thread()
    started = timezone.now() - timedelta(hours=5)
    PeriodicJob.objects.create(name=job.name, due_at=started, claimed_by=worker.pk, claimed_at=started)
    assert health.check_jobs()["ok"]
    PeriodicJob.objects.update(claimed_at=started - timedelta(hours=2))
    assert health.check_jobs()["late"] == ["backup"]


@pytest.mark.both_databases
def test_full_disk_of_the_database_is_named_with_its_free_space(monkeypatch):
    full = disks.Disk("PostgreSQL", Path("/var/lib/postgresql"), -1, total_bytes=10**10, free_bytes=10**8)
    monkeypatch.setattr(disks, "measure_database_disk", lambda: full)
    result = health.check_disk()
    assert not result["ok"]
    assert re.search(r"95\S*\sMi?o libres pour PostgreSQL \(/var/lib/postgresql\)", result["detail"])


def test_job_removed_from_code_is_not_reported_late(client, worker):
    PeriodicJob.objects.create(name="ancienne", due_at=timezone.now() - timedelta(days=30))
    assert failing(client) == set()


def test_health_check_detects_full_disk(client, worker, monkeypatch):
    total = 40 * 1024**3
    usage = shutil._ntuple_diskusage
    monkeypatch.setattr(shutil, "disk_usage", lambda path: usage(total, total - 10**9, 10**9))
    assert failing(client) == {"disk"}
    monkeypatch.setattr(shutil, "disk_usage", lambda path: usage(total, total - 3 * 10**9, 3 * 10**9))
    assert failing(client) == set()


@pytest.mark.parametrize("with_second_factor", [False, True])
def test_health_details_require_second_factor(client, site, worker, settings, with_second_factor):
    settings.SECOND_FACTOR_REQUIRED = True
    user = UserFactory(is_superuser=True)
    if with_second_factor:
        activate_totp(user)
        client = sign_in_with_totp(user)
    else:
        sign_in(client, user)
    assert ("checks" in client.get("/health/").json()) is with_second_factor
