"""The monthly restore finds each kind of bad backup, and leaves neither a change nor a trace."""

import shutil
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pyrage
import pytest
from django.core.files.base import ContentFile
from django.db import connection
from wagtail.documents import get_document_model

from cms.ops.backup import bucket, offsite, postgresql, services, storages, tasks, verification
from cms.ops.backup.archive import Manifest
from cms.ops.backup.errors import BackupError, PostponedError
from cms.ops.backup.health_checks import check_restore
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import record_result
from tests.clock import advance_clock
from tests.cms.ops.monitoring.helpers import set_free_space

pytestmark = pytest.mark.django_db
ARCHIVE_NAME = "maillage-2026-11-01-033000-v1.0.0.tar.age"
only_postgresql = pytest.mark.skipif(connection.vendor != "postgresql", reason="needs PostgreSQL")


@pytest.fixture
def archive(settings, tmp_path, monkeypatch):
    """Give the site its own folders, a key and a nightly archive, and return that archive."""
    set_free_space(monkeypatch, 20)
    settings.DATA_DIR = tmp_path / "data"
    settings.BACKUP_DIR = str(tmp_path)
    settings.BACKUP_PUBLIC_KEY = str(pyrage.x25519.Identity.generate().to_public())
    (tmp_path / ARCHIVE_NAME).write_bytes(b"encrypted")
    return tmp_path / ARCHIVE_NAME


@pytest.fixture
def spare_database():
    """On PostgreSQL, create the spare of the test database."""
    if connection.vendor != "postgresql":
        yield
        return
    name = postgresql.get_spare_database_name()
    with postgresql._connect() as session, session.cursor() as cursor:
        session.autocommit = True
        cursor.execute(f'CREATE DATABASE "{name}"')
        yield
        cursor.execute(f'DROP DATABASE "{name}" WITH (FORCE)')


@pytest.fixture
def document():
    return get_document_model().objects.create(title="Statuts", file=ContentFile(b"%PDF", name="statuts.pdf"))


@pytest.fixture
def remote(settings, tmp_path, monkeypatch):
    """Return a local folder that stands for the off-site one. test_offsite.py has the real servers."""
    folder = tmp_path / "remote"
    folder.mkdir()
    settings.BACKUP_OFFSITE_URL = "sftp://host/folder"
    server = SimpleNamespace(
        list_names=lambda: [path.name for path in folder.iterdir()],
        download=lambda name, target: shutil.copy(folder / name, target),
    )
    monkeypatch.setattr(offsite, "_get_remote_folder", lambda: server)
    return folder


def list_leftovers(settings):
    return [path for path in settings.DATA_DIR.rglob("*") if path != services.get_plaintext_folder()]


@pytest.mark.slow
@pytest.mark.both_databases
def test_good_backup_is_verified_and_nothing_is_left(archive, spare_database, document, remote, settings):
    shutil.copy(archive, remote)
    result = verification.verify_restore()
    assert (result.error, verification.is_verified(result)) == ("", True)
    assert "copie hors site est identique" in result.summary
    assert list_leftovers(settings) == []
    assert services.list_archives(settings.BACKUP_DIR) == [archive]
    assert Path(document.file.path).read_bytes() == b"%PDF"
    if connection.vendor == "postgresql":
        with postgresql._connect(dbname=postgresql.get_spare_database_name()) as session:
            cursor = session.cursor()
            cursor.execute(postgresql.LIST_TABLES_SQL)
            assert cursor.fetchall() == []


def cut_dump(folder, tables):
    dump = folder / services.get_engine().MEMBERS[0]
    dump.write_bytes(dump.read_bytes()[: dump.stat().st_size * 9 // 10])


def lose_row(folder, tables):
    tables["django_migrations"][0] += 1


@pytest.mark.slow
@pytest.mark.both_databases
@pytest.mark.parametrize("damage", [cut_dump, lose_row])
def test_damaged_dump_fails(archive, spare_database, monkeypatch, settings, damage):
    dump = services.get_engine().dump

    def dump_badly(folder):
        tables = dump(folder)
        damage(folder, tables)
        return tables

    monkeypatch.setattr(services.get_engine(), "dump", dump_badly)
    error = verification.verify_restore().error
    assert "incohérente" in error or "PostgreSQL a refusé" in error
    assert not check_restore()["ok"]
    assert list_leftovers(settings) == []


@pytest.mark.slow
def test_file_that_the_backup_omits_fails(archive, spare_database, document, monkeypatch):
    monkeypatch.setattr(storages, "list_files", lambda folder: iter(()))
    assert document.file.name in verification.verify_restore().error
    assert not check_restore()["ok"]


def test_cited_file_must_be_in_a_bucket_that_keeps_versions(document, monkeypatch):
    store = Mock()
    monkeypatch.setattr(bucket, "get_storage", lambda alias: SimpleNamespace(bucket=store, location=alias))
    cited = verification._list_cited_files()
    manifest = Manifest("", "", "", {}, storages={"default": "elsewhere", "private": "elsewhere"})
    with pytest.raises(BackupError, match="pas de versions"):
        verification._check_cited_files(cited, manifest)
    store.Versioning().status = "Enabled"
    store.objects.filter = lambda Prefix: [
        SimpleNamespace(key=key) for key in cited if key.startswith(Prefix)
    ]
    verification._check_cited_files(cited, manifest)
    store.objects.filter = lambda Prefix: []
    with pytest.raises(BackupError, match="statuts"):
        verification._check_cited_files(cited, manifest)
    document.delete()  # It was deleted while the verification ran.
    verification._check_cited_files(cited, manifest)


@pytest.fixture
def passing_restore(monkeypatch):
    def back_up(to, extra_public_keys):
        return SimpleNamespace(path=Mock(), rows=0, files=0, remote_storages=())

    monkeypatch.setattr(services.get_engine(), "check_spare_database", lambda: None)
    monkeypatch.setattr(services, "back_up", back_up)
    monkeypatch.setattr(services, "rehearse_restore", lambda **arguments: Manifest("", "", "", {}))


def test_offsite_storage_that_cannot_be_read_postpones_but_erases_no_failure(
    archive, remote, passing_restore, monkeypatch
):
    def verify_while_unreachable():
        with monkeypatch.context() as patch:
            patch.setattr(offsite, "list_archives", Mock(side_effect=BackupError("Délai dépassé.")))
            return verification.verify_restore().error

    assert "Délai dépassé" in verify_while_unreachable()
    assert check_restore()["ok"]
    verification.verify_restore()
    assert "n’existe pas hors site" in verify_while_unreachable()
    assert not check_restore()["ok"]


@pytest.mark.parametrize(("content", "error"), [(b"encryptet", "diffère"), (None, "n’existe pas hors site")])
def test_altered_or_missing_offsite_copy_fails(archive, remote, passing_restore, settings, content, error):
    if content:
        (remote / ARCHIVE_NAME).write_bytes(content)
    assert error in verification.verify_restore().error
    assert not check_restore()["ok"]
    assert list_leftovers(settings) == []


def test_lack_of_space_postpones_before_anything_is_written(archive, monkeypatch):
    set_free_space(monkeypatch, 2)
    monkeypatch.setattr(services.get_engine(), "check_spare_database", lambda: None)
    monkeypatch.setattr(services, "back_up", None)
    result = verification.verify_restore()
    assert "libres pour les données" in result.error
    assert (verification.is_verified(result), check_restore()["ok"]) == (False, True)


@only_postgresql
@pytest.mark.both_databases
def test_missing_spare_database_is_named_and_the_live_one_never_stands_for_it(monkeypatch):
    with pytest.raises(PostponedError, match="_verification"):
        postgresql.check_spare_database()
    monkeypatch.setattr(postgresql, "get_spare_database_name", lambda: connection.settings_dict["NAME"])
    with pytest.raises(PostponedError, match="base vide"):
        postgresql.check_spare_database()


@only_postgresql
@pytest.mark.both_databases
def test_server_with_too_few_locks_is_not_put_at_risk(monkeypatch):
    monkeypatch.setattr(postgresql, "MIN_LOCKS", 10**9)
    with pytest.raises(PostponedError, match="max_locks_per_transaction"):
        postgresql.check_spare_database()


def test_second_verification_is_refused_and_records_nothing(archive, monkeypatch):
    def verify_again(folder):
        with pytest.raises(BackupError, match="déjà en cours"):
            verification.verify_restore()
        assert folder.exists()
        return "Vérifiée."

    monkeypatch.setattr(verification, "_verify", verify_again)
    assert verification.verify_restore().error == ""


def test_nightly_job_verifies_at_first_then_monthly_or_after_a_failure(monkeypatch):
    def run_night():
        verify = Mock()
        monkeypatch.setattr(verification, "verify_restore", verify)
        tasks.back_up_and_verify()
        return verify.called

    monkeypatch.setattr(tasks, "daily_backup", lambda: None)
    assert run_night()
    record_result(Operation.RESTORE, "La base est incohérente.")
    assert run_night()
    record_result(Operation.RESTORE, settings_digest=verification.get_settings_digest())
    advance_clock(timedelta(days=27))
    assert not run_night()
    advance_clock(timedelta(days=2))
    assert run_night()
