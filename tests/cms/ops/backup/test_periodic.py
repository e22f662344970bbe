"""The daily backup to BACKUP_DIR and the retention of archives."""

import os
import subprocess
import sys
from datetime import timedelta
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from django.core.management import call_command
from django.test import Client
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.ops.backup import health_checks, postgresql, retention, services, storages, tasks
from cms.ops.backup.errors import BackupError
from cms.ops.backup.management.commands import backup
from cms.ops.jobs.models import LastResult, Operation
from cms.ops.jobs.results import get_last_result, record_result
from tests import scratch
from tests.cms.backoffice.helpers import get_html
from tests.cms.ops.monitoring.helpers import set_free_space


@pytest.fixture
def backed_up_to(db, monkeypatch):
    """Replace the backup with a stub, and return the list of destinations that it is called with."""
    destinations = []
    monkeypatch.setattr(tasks, "back_up", lambda to: destinations.append(to) or SimpleNamespace(path=to))
    return destinations


@pytest.mark.slow
@pytest.mark.parametrize(
    ("variables", "is_registered"), [({}, True), ({"DEMO": "1"}, False), ({"BACKUP_DIR": ""}, False)]
)
def test_real_site_has_a_nightly_backup_without_being_configured(variables, is_registered, tmp_path):
    script = "from cms.ops.jobs.registry import get_jobs; print([job.name for job in get_jobs()])"
    result = subprocess.run(
        [sys.executable, "-c", f"import django; django.setup(); {script}"],
        env=scratch.build_environment(tmp_path, f"sqlite:///{tmp_path}/site.sqlite3", **variables),
        capture_output=True,
        text=True,
        check=True,
    )
    assert ("'backup'" in result.stdout) == is_registered


def name_archive(age, hour=3, mark=""):
    return f"maillage-{timezone.localdate() - timedelta(days=age)}-{hour:02}3000-v1.3.0{mark}.tar"


def test_manual_archives_push_out_no_night_and_are_bounded():
    nights = [name_archive(age) for age in range(1, 15)]
    manual = [name_archive(0, hour, retention.MANUAL_MARK) for hour in range(16)]
    assert retention.select_expired([*nights, *manual]) == set(manual[:2])
    old, recent = (name_archive(age, 9, retention.MANUAL_MARK) for age in (15, 14))
    assert retention.select_expired([*nights, old, recent]) == {old}


def test_nights_are_counted_by_day_and_outlive_an_outage():
    nights = [name_archive(age) for age in range(60, 74)]
    assert retention.select_expired([*nights, name_archive(0), name_archive(0, 4)]) == {nights[-1]}


def test_failed_copy_of_a_manual_archive_does_not_replace_the_night(
    backed_up_to, settings, tmp_path, monkeypatch
):
    settings.BACKUP_DIR = str(tmp_path)
    settings.BACKUP_OFFSITE_URL = "sftp://host/folder"
    monkeypatch.setattr(tasks.offsite, "upload_archive", Mock())
    (tmp_path / name_archive(0, 1, retention.MANUAL_MARK)).touch()
    record_result(Operation.OFFSITE_COPY, "Permission denied")
    tasks.daily_backup()
    assert backed_up_to == [str(tmp_path)]


def test_nightly_backup_does_not_fill_the_disk(backed_up_to, settings, tmp_path, monkeypatch):
    settings.BACKUP_DIR = str(tmp_path)
    set_free_space(monkeypatch, 0.1)
    with pytest.raises(BackupError, match="sur le disque"):
        tasks.daily_backup()
    assert backed_up_to == []
    assert not health_checks.check_backup()["ok"]


def test_full_disk_is_rid_of_the_expired_archives_but_never_of_the_last(db, settings, tmp_path, monkeypatch):
    settings.BACKUP_DIR = str(tmp_path)
    settings.BACKUP_KEEP = 1
    set_free_space(monkeypatch, 0.1)
    kept = [name_archive(20), name_archive(10, mark=retention.MANUAL_MARK)]
    for name in (name_archive(21), *kept):
        (tmp_path / name).touch()
    with pytest.raises(BackupError, match="sur le disque"):
        tasks.daily_backup()
    assert [path.name for path in services.list_archives(tmp_path)] == kept


def test_daily_backup_keeps_only_latest_archives(backed_up_to, settings, tmp_path):
    settings.BACKUP_DIR = str(tmp_path)
    settings.BACKUP_KEEP = 3
    for day in range(1, 7):
        (tmp_path / f"maillage-2026-11-{day:02}-030000.tar").touch()
    (tmp_path / "somebody-else.tar").touch()
    tasks.daily_backup()
    assert backed_up_to == [str(tmp_path)]
    assert [path.name[9:19] for path in services.list_archives(tmp_path)] == [
        "2026-11-04", "2026-11-05", "2026-11-06",
    ]  # fmt: skip
    assert (tmp_path / "somebody-else.tar").exists()


def test_safety_archives_expire_by_age_not_by_number(backed_up_to, settings, tmp_path):
    settings.BACKUP_DIR = str(tmp_path)
    settings.BACKUP_KEEP = 2
    (tmp_path / "safety").mkdir()
    days = [timezone.localdate() - timedelta(days=age) for age in (3, 2, 1, 0)]
    archives = [tmp_path / "safety" / f"maillage-{day}-120000.tar" for day in days]
    for archive in archives:
        archive.touch()
    tasks.daily_backup()
    assert services.list_archives(tmp_path / "safety") == archives[1:]


@pytest.mark.django_db
def test_backup_command_keeps_only_latest_archives_in_default_folder(settings, tmp_path, monkeypatch):
    settings.BACKUP_DIR = ""
    settings.DATA_DIR = tmp_path
    settings.BACKUP_KEEP = 3
    (tmp_path / "backups").mkdir()
    for day in range(1, 7):
        (tmp_path / "backups" / f"maillage-2026-11-{day:02}-030000.tar").touch()
    monkeypatch.setattr(
        backup, "back_up", lambda to, is_manual: SimpleNamespace(path=to, is_demonstration=False)
    )
    call_command("backup", "--to", "before-an-upgrade")
    assert not get_last_result(Operation.BACKUP).is_working
    call_command("backup")
    assert get_last_result(Operation.BACKUP).is_working
    assert len(services.list_archives(tmp_path / "backups")) == 3


def test_backup_of_a_trial_names_the_key_that_its_restore_needs(settings, tmp_path, monkeypatch, capsys):
    settings.DATA_DIR = tmp_path
    (tmp_path / "secret_key").touch()
    summary = SimpleNamespace(path=tmp_path, is_demonstration=False)
    monkeypatch.setattr(backup, "back_up", lambda to, is_manual: summary)
    call_command("backup", to=tmp_path)
    assert str(tmp_path / "secret_key") in capsys.readouterr().out


@pytest.mark.django_db
def test_health_check_reports_failed_backup(settings, monkeypatch):
    settings.BACKUP_DIR = "/backups"
    assert health_checks.check_backup() == {"ok": True, "age_h": None}
    finished = timezone.now() - timedelta(hours=5)
    LastResult.objects.create(operation=Operation.BACKUP, finished_at=finished)
    assert health_checks.check_backup() == {"ok": True, "age_h": 5}
    monkeypatch.setattr(tasks, "back_up", Mock(side_effect=OSError("No space left on device")))
    with pytest.raises(OSError, match="No space"):
        tasks.daily_backup()
    assert get_last_result(Operation.BACKUP).error == "No space left on device"
    assert not health_checks.check_backup()["ok"]


@pytest.mark.django_db
def test_administrator_is_warned_without_daily_backup(settings, staff_client):
    administrator = staff_client(Role.NETWORK_ADMINISTRATOR)

    def warned():
        home, jobs = (
            get_html(administrator.get(page)) for page in ("/admin/", "/admin/reports/taches-de-fond/")
        )
        advice = administrator.get("/health/").json()["checks"]["backup"].get("advice")
        warning_flags = {
            "Sauvegarde quotidienne à configurer" in home,
            health_checks.NO_BACKUP_ADVICE[:40] in jobs,
            bool(advice),
        }
        assert len(warning_flags) == 1
        return warning_flags.pop()

    assert warned()
    assert set(Client().get("/health/").json()) == {"ok"}
    record_result(Operation.BACKUP)  # This simulates a backup run by cron.
    assert not warned()
    LastResult.objects.update(finished_at=timezone.now() - timedelta(days=3))
    assert warned()
    settings.BACKUP_DIR = "/backups"
    assert not warned()
    assert "Sauvegardes à rétablir" in get_html(administrator.get("/admin/"))


@pytest.mark.django_db
def test_full_backup_disk_is_named_once_even_to_a_process_that_cannot_see_it(settings, tmp_path, monkeypatch):
    settings.BACKUP_DIR = str(tmp_path)
    set_free_space(monkeypatch, 1)
    assert health_checks.check_backup_disk()["ok"]  # It is the disk of the data, which has its own check.
    monkeypatch.setattr(health_checks, "measure_site_disks", list)
    tasks.record_backup_disk()
    set_free_space(monkeypatch, 20)
    assert health_checks.check_backup_disk()["ok"]
    monkeypatch.setattr(os, "access", lambda path, mode: False)
    result = health_checks.check_backup_disk()
    assert not result["ok"]
    assert f"libres pour les sauvegardes ({tmp_path})" in result["detail"]


def test_missing_postgresql_tools_error_names_what_to_install(monkeypatch, tmp_path):
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(postgresql, "POSTGRESQL_INSTALL_DIR", tmp_path)
    with pytest.raises(BackupError, match="installez postgresql-client"):
        postgresql.find_program("pg_dump")
    for version in ("9.6", "17", "15"):
        (tmp_path / version / "bin").mkdir(parents=True)
        (tmp_path / version / "bin" / "pg_dump").touch()
    assert postgresql.find_program("pg_dump") == str(tmp_path / "17" / "bin" / "pg_dump")


def test_non_filesystem_storage_has_no_folder_to_back_up(settings):
    settings.STORAGES = settings.STORAGES | {
        "default": {"BACKEND": "django.core.files.storage.InMemoryStorage"}
    }
    folders = storages.get_storage_folders()
    assert folders["default"] is None
    assert folders["private"] is not None


def test_file_swap_is_rolled_back_on_error(tmp_path):
    (tmp_path / "former.txt").write_text("former")
    (tmp_path / ".restoring").mkdir()
    (tmp_path / ".restoring" / "new.txt").write_text("new")
    with pytest.raises(ZeroDivisionError), storages.swap_files([tmp_path]):
        assert (tmp_path / "new.txt").exists()
        raise ZeroDivisionError
    assert (tmp_path / "former.txt").read_text() == "former"
    assert not (tmp_path / "new.txt").exists()
    assert not (tmp_path / ".former").exists()


@pytest.mark.parametrize("has_several_machines", [False, True])
def test_only_several_machines_fail_without_an_offsite_copy(settings, has_several_machines):
    settings.SEVERAL_MACHINES = has_several_machines
    assert health_checks.check_offsite_copy()["ok"] != has_several_machines
