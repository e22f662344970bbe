"""A restore recovers every row and file, on the same machine or another."""

import itertools
import stat
import tempfile
import threading
from pathlib import Path

import pytest
from allauth.account.models import EmailAddress
from django.conf import settings
from django.db import connections, transaction

from association.finance.models import NumberSeries
from association.people.models import Person, User
from cms.core.distribution import get_product_version
from cms.ops.backup import services, storages
from cms.ops.backup.archive import ArchiveReader, ArchiveWriter
from cms.ops.backup.errors import BackupError
from cms.ops.backup.signature import verify_archive_signature
from cms.ops.jobs.models import LastResult, Operation
from newsletter.audiences.models import Contact, Suppression
from tests import scratch
from tests.cms.ops.backup.installation import FILES, add_person, list_member_names, rebuild_archive

pytestmark = pytest.mark.django_db


@pytest.mark.both_databases
def test_restore_recovers_all_rows_and_files(installation):
    before = installation.state()
    archive = installation.back_up()
    assert_archive_is_stored_safely(installation, archive)
    installation.damage()
    assert installation.state() != before
    code, output = installation.restore(archive, "--force")
    assert code == 0, output
    assert "Restauré" in output
    assert LastResult.objects.using(scratch.ALIAS).get(operation=Operation.BACKUP).is_working
    assert installation.state() == before
    assert set(installation.files()) == set(FILES)
    add_person("Hugo", "Nouveau")  # The ID sequence is not reset.
    assert "Nouveau" in installation.names()


def test_commit_is_read_from_release_file_or_is_unknown(settings, tmp_path):
    settings.BASE_DIR = tmp_path
    assert services.get_commit() == ""
    (tmp_path / "COMMIT").write_text("abc123\n")
    assert services.get_commit() == "abc123"


@pytest.mark.both_databases
def test_ids_numbers_and_blocks_of_the_replaced_database_are_kept(installation):
    """Personal links sent since the backup contain these IDs and would open somebody else's record.

    The rules for numbers and blocks are in test_replaced_data.py. This is their path through the command.
    """

    def take_ids():
        person = add_person("Hugo", "Nouveau")
        contact = Contact.objects.using(scratch.ALIAS).create(address="hugo@chu.invalid")
        return person.pk, contact.pk

    archive = installation.back_up()
    series = NumberSeries.objects.using(scratch.ALIAS)
    series.create(prefix="F", year=2027, last_number=1)
    Suppression.objects.using(scratch.ALIAS).create(address_hash="0" * 64, reason="objection")
    lost_ids = take_ids()
    for _ in range(2):  # Links are sent between two restores of the same archive too.
        code, output = installation.restore(archive, "--force")
        assert code == 0, output
        assert "F2027-0001 est perdu" in output
        new_ids = take_ids()
        assert all(new > old for new, old in zip(new_ids, lost_ids, strict=True))
        lost_ids = new_ids
    assert list(series.values_list("last_number", "is_in_doubt")) == [(1, False)]
    assert Suppression.objects.using(scratch.ALIAS).count() == 1
    assert list(installation.folder.glob(".replaced-data*")) == []


def assert_archive_is_stored_safely(installation, archive):
    """Assert that the archive is owner-only, alone in its folder, free of the key and readable by tar."""
    assert stat.S_IMODE(archive.stat().st_mode) == 0o600
    assert list(installation.backups.iterdir()) == [archive]
    assert f"-v{get_product_version()}-{services.get_commit()[:10]}".rstrip("-") in archive.name
    assert settings.SECRET_KEY.encode() not in archive.read_bytes()
    names = list_member_names(archive)
    assert names[0].startswith("database.")
    assert names[-1] == "manifest.json"
    assert {"files/default/images/réunion.png", "files/private/signatures/1.pdf"} < set(names)


@pytest.mark.both_databases
def test_backup_of_live_site_is_consistent_snapshot(installation):
    """A thread keeps inserting two rows per transaction. The archive never holds only one of a pair."""
    stop = threading.Event()
    main_connection = connections[scratch.ALIAS]

    def write_pairs():
        connections[scratch.ALIAS] = main_connection.copy(scratch.ALIAS)
        for rank in itertools.takewhile(lambda _: not stop.is_set(), itertools.count()):
            with transaction.atomic(using=scratch.ALIAS):
                for half in ("un", "deux"):
                    add_person(half, f"Paire {rank}")
        connections[scratch.ALIAS].close()

    writer = threading.Thread(target=write_pairs)
    writer.start()
    try:
        archive = installation.back_up()
    finally:
        stop.set()
        writer.join()
    pairs = Person.objects.using(scratch.ALIAS).filter(last_name__startswith="Paire")
    written_count = pairs.count()
    assert installation.restore(archive, "--force")[0] == 0
    assert pairs.filter(first_name="un").count() == pairs.filter(first_name="deux").count()
    assert pairs.count() <= written_count
    assert written_count > 0


@pytest.fixture
def changing(installation, monkeypatch):
    """Return a function that makes a backup while a callback changes an already listed file."""
    changed_path = installation.folder / "media" / "documents" / "convention.pdf"
    storage_folders = {"default": changed_path.parent.parent}
    monkeypatch.setattr(storages, "get_storage_folders", lambda: storage_folders)
    original_list_files = storages.list_files
    monkeypatch.setattr(services, "get_engine", lambda: NoDatabase)
    # Copying the test database closed its connection. Its migrations are those of the code.
    monkeypatch.setattr(services, "get_applied_migrations", services.get_code_migrations)
    monkeypatch.setattr(services, "is_demonstration_data", bool)
    monkeypatch.setattr(services, "get_data_time_zone", lambda: settings.TIME_ZONE)

    def backed_up(action):
        def listed(folder):
            for path in list(original_list_files(folder)):
                if path.name == changed_path.name:
                    action(changed_path)
                yield path

        monkeypatch.setattr(storages, "list_files", listed)
        return services.back_up(to=installation.backups)

    return backed_up


class NoDatabase:
    MEMBERS = ("database.dump",)

    @staticmethod
    def dump(folder):
        (folder / "database.dump").write_bytes(b"")
        return {}


def test_file_deleted_during_backup_is_skipped_and_reported(changing, caplog):
    outcome = changing(lambda path: path.unlink())
    assert outcome.files == 1
    assert read_verified_archive(outcome.path) == {"files/default/images/réunion.png"}
    assert "left out of it: 1 file(s)" in caplog.text
    assert "convention" not in caplog.text


def test_file_growing_during_backup_still_gives_valid_archive(changing, monkeypatch):
    during_the_reading(monkeypatch, lambda path: path.write_bytes(path.read_bytes() + b"more"))
    outcome = changing(lambda path: None)
    assert len(read_verified_archive(outcome.path)) == 2


def test_file_truncated_during_backup_aborts_backup(changing, installation, monkeypatch):
    during_the_reading(monkeypatch, lambda path: path.write_bytes(b""))
    with pytest.raises(BackupError, match="a changé pendant la sauvegarde"):
        changing(lambda path: None)
    assert installation.archives() == []
    assert list(installation.backups.iterdir()) == []


def during_the_reading(monkeypatch, action):
    """Call `action` on convention.pdf after the archive writer has measured it and before it reads it."""
    add = ArchiveWriter._add

    def change_and_add(writer, name, size, reader, mtime=0):
        if name.endswith("convention.pdf"):
            action(Path(reader.file.name))
        return add(writer, name, size, reader, mtime)

    monkeypatch.setattr(ArchiveWriter, "_add", change_and_add)


def read_verified_archive(path):
    """Return the files of an archive after checking them against its manifest."""
    with path.open("rb") as file, tempfile.TemporaryDirectory() as folder:
        verify_archive_signature(file)
        reader = ArchiveReader(file)
        reader.check_members(NoDatabase.MEMBERS)
        reader.extract(lambda name: Path(folder) / name)
        return {member.name for member in reader.members} - set(NoDatabase.MEMBERS)


def test_local_folder_is_archived_but_never_installed(installation):
    folder = installation.folder / "network"
    (folder / ".git").mkdir(parents=True)
    (folder / ".git/config").write_text("password")
    (folder / "settings.py").write_text("FORMER = True")
    installation.env |= {"LOCAL_DIR": str(folder), "TIME_ZONE": "Indian/Reunion"}
    archive = installation.back_up()
    assert [name for name in list_member_names(archive) if name.startswith("local")] == ["local/settings.py"]
    (folder / "settings.py").write_text("FORMER = False")
    code, output = installation.restore(archive, "--force", TIME_ZONE="")
    assert code == 0, output
    assert "n’a pas été installé" in output
    assert "TIME_ZONE=Indian/Reunion" in output
    assert LastResult.objects.using(scratch.ALIAS).get(pk=Operation.TIME_ZONE).summary == "Indian/Reunion"
    assert [path.read_text() for path in installation.folder.rglob("settings.py")] == ["FORMER = False"]


@pytest.mark.both_databases
def test_backup_works_before_new_migrations_are_applied(installation):
    with connections[scratch.ALIAS].cursor() as cursor:
        cursor.execute("DROP TABLE full_export_fullexport")
    assert installation.back_up()


def test_only_a_demonstration_restores_the_archive_of_a_demonstration(installation, settings):
    user = User(email="medecin@demo.invalid", is_active=False)
    user.save(using=scratch.ALIAS)
    EmailAddress(user=user, email=user.email, verified=True).save(using=scratch.ALIAS)
    archive = installation.back_up()  # The DEMO setting is off: the data alone tells.
    with pytest.raises(BackupError, match="celle de la démonstration"):
        services.check_archive(archive=archive)
    settings.DEMO = True
    services.check_archive(archive=archive)

    # A server's own backups are never marked, so the restored data is read too.
    unmarked = rebuild_archive(
        archive,
        installation.folder / "unmarked.tar",
        change=lambda manifest: setattr(manifest, "is_demonstration", False),
    )
    assert "viennent de la démonstration" in installation.restore(unmarked, "--force")[1]
