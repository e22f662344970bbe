"""File permissions: the deployment check, and the modes of files written in production."""

from types import SimpleNamespace

import pytest

from cms.ops.backup import exposed_files
from tests.project.test_settings import GOOD, run_python


@pytest.fixture
def data_dir(settings, tmp_path, monkeypatch):
    """Return a data folder that anybody can traverse, as nginx needs, so only the modes inside it matter."""
    monkeypatch.setattr(exposed_files, "get_private_paths", lambda: [tmp_path])
    monkeypatch.setattr(exposed_files, "_can_others_traverse", lambda folder: True)
    settings.DATA_DIR = tmp_path
    settings.PAGES_DIR = tmp_path / "pages"
    tmp_path.chmod(0o711)
    return tmp_path


def write(path, mode, folder_mode):
    path.parent.mkdir(exist_ok=True)
    path.write_text("private")
    path.chmod(mode)
    path.parent.chmod(folder_mode)


@pytest.mark.parametrize(
    ("name", "mode", "folder_mode", "is_reported"),
    [
        ("private/minutes.pdf", 0o644, 0o755, True),
        ("private/minutes.pdf", 0o600, 0o755, False),
        ("private/minutes.pdf", 0o644, 0o700, False),
        ("pages/index.html", 0o644, 0o755, False),
    ],
)
def test_a_private_file_that_others_can_read_fails_the_check(data_dir, name, mode, folder_mode, is_reported):
    write(data_dir / name, mode, folder_mode)
    issues = exposed_files.check_private_file_permissions(None)
    assert [error.id for error in issues] == (["backup.E001"] if is_reported else [])
    assert not is_reported or str(data_dir / name) in issues[0].msg


@pytest.mark.parametrize("is_own_group", [True, False])
def test_group_readable_file_fails_check_unless_group_is_the_users_own(data_dir, monkeypatch, is_own_group):
    write(data_dir / "private/minutes.pdf", 0o640, 0o750)
    user_gid = data_dir.stat().st_gid + (not is_own_group)
    monkeypatch.setattr(exposed_files.pwd, "getpwuid", lambda uid: SimpleNamespace(pw_gid=user_gid))
    monkeypatch.setattr(exposed_files.os, "getegid", lambda: user_gid)
    assert bool(exposed_files.check_private_file_permissions(None)) != is_own_group


def test_exposed_file_in_symlinked_folder_fails_check(data_dir, monkeypatch):
    write(data_dir / "disk/minutes.pdf", 0o644, 0o755)
    (data_dir / "private").symlink_to(data_dir / "disk")
    monkeypatch.setattr(exposed_files, "get_private_paths", lambda: [data_dir / "private"])
    assert exposed_files.check_private_file_permissions(None)


WRITING = """
import django
django.setup()
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.db import connection
for alias in ("default", "private"):
    storages[alias].save("documents/proces-verbal.pdf", ContentFile(b"private"))
connection.cursor().execute("CREATE TABLE something (id integer)")
"""


@pytest.mark.slow
def test_production_files_are_private_to_site_user(tmp_path):
    result = run_python("-c", WRITING, folder=tmp_path, **GOOD)
    assert result.returncode == 0, result.stderr
    written_files = [path for path in tmp_path.rglob("*") if path.is_file()]
    assert {path.name for path in written_files} >= {"proces-verbal.pdf", "maillage.sqlite3"}
    assert [path for path in written_files if path.stat().st_mode & 0o077] == []


@pytest.mark.slow
def test_collected_static_files_are_world_readable(tmp_path):
    static = tmp_path / "static"
    result = run_python(
        "manage.py", "collectstatic", "--noinput", folder=tmp_path, STATIC_ROOT=str(static), **GOOD
    )
    assert result.returncode == 0, result.stderr
    files = [static, *static.rglob("*")]
    assert any(path.suffix == ".gz" for path in files)
    unreadable = [path for path in files if not path.stat().st_mode & (0o001 if path.is_dir() else 0o004)]
    assert unreadable == []
    assert not (tmp_path / "stylesheet").exists(), "root writes nothing in the folder of the site"
