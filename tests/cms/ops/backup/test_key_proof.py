"""Only a copy of the secrets file that would restore today's archive counts as a proof."""

import io

import pyrage
import pytest
from django.core.management import CommandError, call_command

from cms.ops.backup.key_proof import is_proven
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import get_last_result

pytestmark = pytest.mark.django_db


@pytest.fixture
def secrets(settings):
    """Return the text of the secrets file, as Windows would have saved it."""
    identity = pyrage.x25519.Identity.generate()
    settings.BACKUP_PUBLIC_KEY = str(identity.to_public())
    settings.SECRET_KEY = "signs"
    settings.DATA_KEY = "protects"
    settings.DATA_KEY_FALLBACKS = ["oldest"]
    lines = [
        "# Les clés",
        "SECRET_KEY=signs",
        "DATA_KEY=protects",
        "DATA_KEY_FALLBACKS=oldest",
        str(identity),
    ]
    return "\r\n".join(lines)


@pytest.fixture
def present(monkeypatch):
    def run(text, *arguments):
        monkeypatch.setattr("sys.stdin", io.StringIO(text))
        call_command("verify_keys", *arguments)

    return run


def test_complete_copy_is_a_proof(secrets, present):
    present(secrets)
    assert is_proven(get_last_result(Operation.KEYS))


@pytest.mark.parametrize(
    ("right", "wrong"),
    [
        ("=signs", "=signs2"),
        ("SECRET_KEY=signs", "# SECRET_KEY=signs"),
        ("signs\r\nDATA_KEY=protects", "protects\r\nDATA_KEY=signs"),
        ("AGE-", "# AGE-"),
    ],
)
def test_copy_that_a_restore_would_misread_is_no_proof(secrets, present, right, wrong):
    with pytest.raises(CommandError):
        present(secrets.replace(right, wrong))


def test_private_key_may_stay_with_root(secrets, present, settings):
    present(secrets.partition("AGE-")[0], "--derived", settings.BACKUP_PUBLIC_KEY)
    assert is_proven(get_last_result(Operation.KEYS))


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("BACKUP_PUBLIC_KEY", str(pyrage.x25519.Identity.generate().to_public())),
        ("SECRET_KEY", "rotated"),
        ("DATA_KEY", "rotated"),
        ("DATA_KEY_FALLBACKS", ["older"]),
    ],
    ids=["public key", "secret key", "data key", "oldest data key"],
)
def test_change_of_key_voids_the_proof_and_the_former_copy(secrets, present, settings, name, value):
    present(secrets)
    setattr(settings, name, value)
    assert not is_proven(get_last_result(Operation.KEYS))
    with pytest.raises(CommandError, match=name):
        present(f"{secrets}\n{settings.BACKUP_PUBLIC_KEY}")
    assert not is_proven(get_last_result(Operation.KEYS))
