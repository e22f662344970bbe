"""An invalid restore is refused with a message and changes nothing."""

import json
import re
import sqlite3
from contextlib import closing

import psycopg2
import pytest
from django.core.management import CommandError, call_command
from django.db import connection
from hypothesis import given
from hypothesis import strategies as st

from cms.ops.backup import services
from cms.ops.backup.archive import Manifest, MemberDigest
from cms.ops.backup.errors import BackupError
from tests.cms.ops.backup.installation import rebuild_archive

pytestmark = pytest.mark.django_db


@pytest.fixture
def refused(monkeypatch):
    """Return a function that gives the error for an archive rejected before any data is touched."""

    def touched():
        raise AssertionError("the restoration would have begun")

    monkeypatch.setattr(services, "_restore_lock", touched)

    def attempt(archive):
        with pytest.raises(CommandError) as error:
            call_command("restore", archive, force=True)
        return str(error.value)

    return attempt


@pytest.fixture
def stopped(damaged_installation):
    """Return a function that runs a restore, asserts that nothing changed and gives its output."""
    installation, _ = damaged_installation

    def attempt(archive, *arguments, **env):
        before = installation.state()
        code, output = installation.restore(archive, *arguments, **env)
        assert code == 1, output
        assert "Traceback" not in output
        assert installation.state() == before
        assert not list(installation.folder.glob(".restoring-*"))
        return output

    return attempt


@pytest.fixture
def archive(damaged_installation):
    return damaged_installation[1]


def test_restore_refuses_non_empty_installation_without_force(archive, stopped):
    output = stopped(archive)
    assert "n’est pas vide" in output
    assert "--force" in output


def test_restore_refuses_different_key(archive, refused, settings):
    settings.SECRET_KEY = "another key, " * 5
    assert "autre SECRET_KEY" in refused(archive)
    with pytest.raises(CommandError, match="autre SECRET_KEY"):
        call_command("restore", archive, check=True)


def test_check_verifies_archive_and_restores_nothing(archive, refused, capsys):
    call_command("restore", archive, check=True, force=True)
    assert "intacte" in capsys.readouterr().out


def test_restore_refuses_missing_archive(tmp_path, refused):
    assert "ne peut être lu" in refused(tmp_path / "nowhere.tar")


def test_restore_refuses_truncated_archive(archive, tmp_path, refused):
    data = archive.read_bytes()
    truncated = tmp_path / "cut.tar"
    for length in (0, 100, len(data) // 2, len(data) - 1):
        truncated.write_bytes(data[:length])
        assert "endommagée" in refused(truncated)
    truncated.write_bytes(data + b"\0")
    assert "endommagée" in refused(truncated)


@given(place=st.floats(0, 1, exclude_max=True), bit=st.integers(0, 7))
def test_restore_detects_any_flipped_bit(archive, tmp_path, refused, place, bit):
    data = bytearray(archive.read_bytes())
    data[int(place * len(data))] ^= 1 << bit
    (tmp_path / "flipped.tar").write_bytes(data)
    assert "aucune donnée n’a été modifiée" in refused(tmp_path / "flipped.tar")


def test_restore_detects_change_in_any_trailing_byte(archive, tmp_path, refused):
    data = archive.read_bytes()
    for offset in range(len(data) - 150, len(data)):
        flipped = data[:offset] + bytes([data[offset] ^ 1]) + data[offset + 1 :]
        (tmp_path / "flipped.tar").write_bytes(flipped)
        assert "aucune donnée n’a été modifiée" in refused(tmp_path / "flipped.tar")


@pytest.mark.parametrize(
    ("change", "why"),
    [
        (lambda manifest: manifest.migrations.update(people="9999_later"), "(people.9999_later)"),
        (lambda manifest: setattr(manifest, "vendor", "oracle"), "contient une base oracle"),
        (lambda manifest: setattr(manifest, "format_version", 2), "est au format 2"),
    ],
)
def test_restore_refuses_later_version_or_other_database_vendor(archive, tmp_path, refused, change, why):
    assert why in refused(rebuild_archive(archive, tmp_path / "other.tar", change=change))


def test_newer_format_is_named_whatever_its_other_keys():
    with pytest.raises(BackupError, match="Mettez Maillage à jour"):
        Manifest.from_json(b'{"format_version": 2}')


def test_manifest_states_its_format_and_one_that_does_not_is_of_the_first():
    """These are the keys that version 1.0.0 wrote."""
    keys = {"version": "1.0.0", "made_at": "", "vendor": "sqlite", "commit": "", "hash_key_fingerprint": ""}
    contents = {"migrations": {}, "tables": {}, "storages": {}, "members": {}}
    manifest = Manifest.from_json(json.dumps(keys | contents).encode())
    assert json.loads(manifest.to_json())["format_version"] == 1


def test_archive_of_earlier_version_is_accepted_even_if_it_must_be_converted(monkeypatch):
    manifest = Manifest("0.0.9", "", connection.vendor, {"people": "0001_initial"})
    services._check_compatibility(manifest)
    manifest.vendor = "sqlite"
    monkeypatch.setattr(connection, "vendor", "postgresql")
    services._check_compatibility(manifest)


def test_restore_refuses_archive_with_missing_file(archive, tmp_path, refused):
    missing_name = "files/private/signatures/1.pdf"
    output = refused(rebuild_archive(archive, tmp_path / "poor.tar", without=[missing_name]))
    assert "Il manque" in output
    assert missing_name in output


@pytest.mark.parametrize(
    "name",
    [
        "files/default/../../../evil",
        "/etc/evil",
        "files/default//etc/evil",
        "files/elsewhere/evil",
        "evil",
        "../evil",
    ],
)
def test_restore_refuses_path_traversal(archive, tmp_path, refused, name):
    convention = "files/default/documents/convention.pdf"
    assert "interdit" in refused(rebuild_archive(archive, tmp_path / "wrong.tar", renamed={convention: name}))


def test_restore_refuses_file_not_matching_manifest(archive, tmp_path, stopped):
    def swapped(manifest):
        name = "files/private/signatures/1.pdf"
        manifest.members[name] = MemberDigest(manifest.members[name].size, "0" * 64)

    assert "endommagée" in stopped(
        rebuild_archive(archive, tmp_path / "swapped.tar", change=swapped), "--force"
    )


def test_restore_refuses_database_not_matching_manifest(archive, tmp_path, stopped):
    """PostgreSQL detects this at the end of the restore, so the transaction and files are rolled back."""

    def lying(manifest):
        manifest.tables["people_person"][0] += 1

    output = stopped(rebuild_archive(archive, tmp_path / "lying.tar", change=lying), "--force")
    assert "incohérente" in output or "table people_person" in output


@pytest.mark.both_databases
def test_restore_refuses_running_site(damaged_installation, archive):
    installation, _ = damaged_installation
    installation.close_connection()
    url = installation.env["DATABASE_URL"]
    connect = psycopg2.connect if connection.vendor == "postgresql" else _sqlite
    with closing(connect(url)):
        code, output = installation.restore(archive, "--force")
    assert code == 1
    assert "en service" in output
    assert installation.names() == {"Perdue"}


def _sqlite(url):
    session = sqlite3.connect(url.removeprefix("sqlite:///"))
    session.execute("SELECT count(*) FROM people_person").fetchone()
    return session


def test_backup_refuses_destination_among_backed_up_files(media):
    with pytest.raises(CommandError, match="choisissez un autre dossier"):
        call_command("backup", to=media / "backups")


def test_unwritable_folder_is_refused(tmp_path):
    (tmp_path / "file").write_text("not a folder")
    with pytest.raises(CommandError, match="n’a pas pu être écrite"):
        call_command("backup", to=tmp_path / "file" / "backups")


def test_archive_is_not_read_before_signature_is_verified(archive, tmp_path, refused, monkeypatch):
    def read(file):
        raise AssertionError("its headers were read")

    data = archive.read_bytes()
    signature = re.search(rb"seal ([0-9a-f]{64})\n$", data)[1]
    (tmp_path / "forged.tar").write_bytes(data.replace(signature, signature[::-1]))
    monkeypatch.setattr(services, "ArchiveReader", read)
    assert "n’a pas été faite par cette installation" in refused(tmp_path / "forged.tar")
