"""Archives that are encrypted with BACKUP_PUBLIC_KEY."""

import pyrage
import pytest
from django.core.management import CommandError, call_command

pytestmark = pytest.mark.django_db


def test_encrypted_archive_is_restored_only_with_its_private_key(installation):
    right_key = pyrage.x25519.Identity.generate()
    wrong_key = pyrage.x25519.Identity.generate()
    keys = {"mine": right_key, "other": wrong_key}
    for name, key in keys.items():
        (installation.folder / name).write_text(f"# public key: {key.to_public()}\n{key}\n")
    before = installation.state()
    code, output = installation.manage("backup", BACKUP_PUBLIC_KEY=str(right_key.to_public()))
    assert code == 0, output
    (archive,) = installation.backups.iterdir()
    assert archive.name.endswith(".tar.age")
    assert archive.stat().st_mode & 0o077 == 0
    assert b"convention" not in archive.read_bytes()
    installation.damage()
    for key, message in (
        (None, "--key"),
        (installation.folder / "other", "une autre clé"),
        (installation.folder / "absent", "n’est pas le fichier"),
    ):
        with pytest.raises(CommandError, match=message):
            call_command("restore", archive, check=True, key=key)
    code, output = installation.restore(archive, "--force", "--key", installation.folder / "mine")
    assert code == 0, output
    assert installation.state() == before


def test_backup_fails_with_invalid_public_key(settings, tmp_path):
    settings.BACKUP_PUBLIC_KEY = "age1nonsense"
    with pytest.raises(CommandError, match="BACKUP_PUBLIC_KEY"):
        call_command("backup", to=tmp_path)
    assert list(tmp_path.iterdir()) == []
