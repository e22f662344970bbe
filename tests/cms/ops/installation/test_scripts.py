"""The parts of the server scripts that need no server. `make test-install` runs the rest."""

import subprocess

import pytest
from django.conf import settings


def run(script):
    return subprocess.run(
        ["bash", "-c", script], cwd=settings.BASE_DIR, capture_output=True, text=True, check=False
    )


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("--host https://reseau.example", "sans https://"),
        ("--email contact", "une adresse e-mail"),
        ("--smtp mail.example", "--smtp attend"),
        ("--smtp - <<<mail.example", "--smtp attend"),
        ("--certificate cert.pem", "vont ensemble"),
        ("--restore missing.tar --secrets README.md", "missing.tar est introuvable"),
        ("--version", "Il manque la valeur"),
    ],
)
def test_installer_refuses_bad_arguments(arguments, message):
    # The fake `id` stops the installer at its root check, should it accept the arguments.
    process = run(
        f"id() {{ echo 1; }}; export -f id; deploy/install --host a.example --email a@a.example {arguments}"
    )
    assert process.returncode == 1
    assert message in process.stderr


def test_settings_file_is_read_without_being_run(tmp_path):
    file = tmp_path / "maillage.env"
    file.write_text("# A=comment\nA=$(false) & b=c\nB=\"two words\"\nC='quoted'\nD=\n")
    process = run(f". deploy/common.sh; read_settings {file}")
    assert process.stdout.splitlines() == ["A=$(false) & b=c", "B=two words", "C=quoted", "D="]
