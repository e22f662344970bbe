"""The site learns of new versions from a real Git repository, through the script that root runs."""

import io
import shlex
import subprocess
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.core.management import call_command

from cms.backoffice import hosting_panels
from cms.mail.models import Message
from cms.ops.jobs.models import LastResult
from cms.ops.monitoring import updates
from tests.clock import advance_clock

pytestmark = pytest.mark.django_db

INSTALLED = "## 1.9.0 · 2027-01-02\n\n- Un gain.\n- **Sécurité** : une faille déjà\n  corrigée.\n"
FIX = "- **Sécurité** : <b>une autre faille</b>.\n"


def add_version(changelog, number, entries="- Un gain.\n"):
    return f"## {number} · 2027-02-01\n\n{entries}\n{changelog}"


@pytest.fixture(autouse=True)
def install(settings, monkeypatch):
    """Install version 1.9.0, and return the function that installs another."""
    settings.ADMIN_EMAILS = ["root@reseau.example"]

    def install(version, changelog):
        release = (version, set(updates.list_security_fixes(changelog)))
        monkeypatch.setattr(updates, "_read_installed_release", lambda: release)
        monkeypatch.setattr(updates, "get_commit", lambda: str(hash(changelog)))

    install("1.9.0", INSTALLED)
    return install


def announce(version, changelog):
    updates.record_latest_version(version=version, changelog=changelog)
    return str(updates.get_update_status())


def list_tasks():
    panel = hosting_panels.update_panel(None)
    return [(panel.title.split()[0], panel.is_urgent)] if panel else []


@pytest.mark.parametrize(
    ("version", "changelog", "expected"),
    [
        ("1.9.0", INSTALLED + "- Un autre gain.\n", "est à jour (vérifié"),
        ("1.9.0", INSTALLED.replace("\n  ", " ").replace("01-02", "01-09"), "est à jour (vérifié"),
        ("1.9.0", INSTALLED + "- **Sécurité sociale** : un champ.\n", "est à jour (vérifié"),
        ("1.9.0", INSTALLED + FIX, "Un complément de Maillage 1.9.0 est paru, avec un correctif"),
        ("1.10.0", add_version(INSTALLED, "1.10.0"), "est disponible"),
        ("1.10.0", add_version(INSTALLED + FIX, "1.10.0"), "est paru, avec un correctif"),
        ("2.0.0", add_version(add_version(INSTALLED, "1.9.1", FIX), "2.0.0"), "est paru, avec un correctif"),
        ("1.9.1", INSTALLED.replace("1.9.0", "1.9.1") + INSTALLED, "est paru, avec un correctif"),
        ("1.8.0", add_version("", "1.8.0", FIX), "Impossible de savoir"),
        ("<b>", INSTALLED, "Impossible de savoir"),
        ("1.9.0", "", "Impossible de savoir"),
    ],
)
def test_status_compares_the_branch_with_the_installed_release(version, changelog, expected):
    assert expected in announce(version, changelog)
    assert Message.objects.exists() == ("est paru" in expected or "est disponible" in expected)


def test_version_is_emailed_once_and_again_for_a_security_fix(install):
    plain = add_version(INSTALLED, "1.10.0")
    announce("1.10.0", plain)
    announce("1.10.0", plain + "- Un autre gain.\n")
    assert list_tasks() == [("Nouvelle", False)]
    fixed = add_version(INSTALLED, "1.10.0", FIX)
    announce("1.10.0", fixed)
    announce("1.10.0", fixed + FIX)
    assert list_tasks() == [("Correctif", True)]
    assert Message.objects.count() == 2

    install("1.10.0", fixed + FIX)
    assert list_tasks() == []
    announce("1.10.0", fixed + FIX + "- **Sécurité** : une troisième.\n")
    assert Message.objects.count() == 3


def test_repository_unread_for_weeks_proves_nothing_but_a_known_fix_remains():
    announce("1.9.0", INSTALLED)
    updates.record_failure("unreachable")
    assert updates.get_update_status().is_up_to_date
    advance_clock(timedelta(days=15))
    assert str(updates.get_update_status()).startswith("Impossible de savoir")
    assert list_tasks() == [("Recherche", False)]

    announce("1.9.0", INSTALLED + FIX)
    advance_clock(timedelta(days=15))
    updates.record_failure("unreachable")
    assert list_tasks() == [("Correctif", True)]


def read_status(capsys):
    with pytest.raises(SystemExit):  # No worker is running.
        call_command("health")
    return " ".join(capsys.readouterr().out.split())


def test_site_without_a_repository_says_that_it_cannot_know_and_has_no_task(capsys):
    assert "ne consulte aucun dépôt" in read_status(capsys)
    assert list_tasks() == []
    updates.record_failure("unreachable")
    assert "À FAIRE Mises à jour : Impossible de savoir" in read_status(capsys)
    assert list_tasks() == [("Recherche", False)]


def test_status_gives_a_missing_security_fix_as_a_failure(capsys):
    announce("1.9.0", INSTALLED)
    assert "En ordre Mises à jour" in read_status(capsys)
    announce("1.9.0", INSTALLED + FIX)
    assert "À CORRIGER Mises à jour" in read_status(capsys)


@pytest.fixture
def run_as_root(settings, tmp_path, monkeypatch):
    """Return a function that runs a script on a server's folders. What it gives `manage` is run here."""
    prelude = f"""set -euo pipefail; . deploy/common.sh; . deploy/updates.sh; cd {shlex.quote(str(tmp_path))}
        REPOSITORY=$PWD/repository.git SETTINGS=/dev/null
        manage() {{ echo "$@" >arguments; cat >input; }}
        commit() {{ git add . && git -c user.name=T -c user.email=t@t.example commit -q --no-gpg-sign -m T; }}
    """

    def run_as_root(script):
        command = ["bash", "-c", f"{prelude}\n({script})\ncheck_updates"]
        subprocess.run(command, cwd=settings.BASE_DIR, stdin=subprocess.DEVNULL, check=True)
        given = io.BytesIO((tmp_path / "input").read_bytes())
        monkeypatch.setattr("sys.stdin", SimpleNamespace(buffer=given))
        call_command(*(tmp_path / "arguments").read_text().split())
        return str(updates.get_update_status())

    return run_as_root


@pytest.mark.slow
def test_script_reads_the_followed_branch_and_passes_on_no_secret_or_text(
    run_as_root, tmp_path, refusing_port
):
    assert "archive ZIP" in run_as_root("true")
    origin = tmp_path / "origin"
    origin.mkdir()
    (origin / "CHANGELOG.md").write_text(INSTALLED)
    (origin / "pyproject.toml").write_text('version = "1.9.0"\n')
    assert "est à jour (" in run_as_root("""
        (cd origin && git init -q -b stable && commit) && git clone -q origin clone && follow_clone clone
        cd origin && git checkout -q -b next && echo 'version = "3.0.0"' >pyproject.toml && commit
    """)

    hostile = add_version(INSTALLED, "1.9.1", f"{FIX}- $(touch {tmp_path}/run)\n").encode()
    (origin / "hostile").write_bytes(hostile + b"\xff\0\x1b" + b" \n" * 1_000_000)
    assert run_as_root("""
        cd origin && git checkout -q stable && mv hostile CHANGELOG.md
        echo 'version = "1.9.1"' >pyproject.toml && commit
    """).startswith("Maillage 1.9.1 est paru, avec un correctif")
    message = Message.objects.get()
    assert message.subject == "Correctif de sécurité à installer : Maillage 1.9.1"
    assert "maillage upgrade" in message.text
    assert "autre faille" not in message.text
    assert not (tmp_path / "run").exists()

    unreachable = f"http://jeton@127.0.0.1:{refusing_port}/maillage.git"
    run_as_root(f"git -C repository.git config remote.origin.url {unreachable}")
    assert LastResult.objects.get().error == "le dépôt n’a pas pu être lu"
