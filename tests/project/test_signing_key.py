"""Tests of SECRET_KEY rotation: old signatures stay valid while their key is among the fallbacks."""

import ast
from types import SimpleNamespace

import pytest
from django.conf import settings

from association.governance.meetings.services import arrival_code, badge_codes
from cms.mail import bounces
from cms.ops.backup import signature
from newsletter.audiences.services import links
from tests.packages import PRODUCT_PACKAGES

MEETING = SimpleNamespace(pk=7)
NEW = "a new key drawn after a leak, a new key drawn after a leak"


def sealed(path):
    with path.open("wb") as file:
        writer = signature.SigningWriter(file)
        writer.write(b"archive")
        writer.end()
    return path


def test_old_signatures_are_valid_while_key_is_a_fallback(settings, tmp_path):
    """Cover signatures not made by django.core.signing, which handles the fallbacks itself."""
    archive = sealed(tmp_path / "archive.tar")
    code = arrival_code.get_arrival_code(MEETING)
    badge = badge_codes.make_badge_code(SimpleNamespace(pk=12))
    return_address = bounces.make_return_address("letter", 5)
    ciphertext = links._get_request_cipher().encrypt(b"asked")

    settings.SECRET_KEY, settings.SECRET_KEY_FALLBACKS = NEW, [settings.SECRET_KEY]
    assert arrival_code.get_arrival_code(MEETING) != code and arrival_code.is_arrival_code(MEETING, code)
    assert badge in badge_codes._get_valid_codes(12)
    assert bounces.find_return_address(return_address) == ("letter", 5)
    assert links._get_request_cipher().decrypt(ciphertext) == b"asked"
    with archive.open("rb") as file:
        signature.verify_archive_signature(file)

    settings.SECRET_KEY_FALLBACKS = []
    assert not arrival_code.is_arrival_code(MEETING, code)
    assert bounces.find_return_address(return_address) is None
    with archive.open("rb") as file, pytest.raises(signature.BackupError, match="SECRET_KEY_FALLBACKS"):
        signature.verify_archive_signature(file)


#: These use only the current key, for data that expires within a day: rate limits, page state and clicks.
SHORT_LIVED = {
    "association/governance/votes/voting_pages.py",
    "cms/security/rate_limits.py",
    "cms/site/traffic/link_clicks.py",
}


@pytest.mark.slow
def test_no_other_module_reads_secret_keys():
    """A signature made outside cms/security/keys.py would not survive a key rotation."""
    references = set()
    for package in PRODUCT_PACKAGES:
        for path in (settings.BASE_DIR / package).rglob("*.py"):
            relative_path = path.relative_to(settings.BASE_DIR).as_posix()
            if (
                relative_path.startswith("cms/settings/")
                or "/migrations/" in relative_path
                or relative_path == "cms/security/keys.py"
            ):
                continue
            for node in ast.walk(ast.parse(path.read_text())):
                name = getattr(node, "attr", None) or getattr(node, "id", None)
                if name in {"SECRET_KEY", "DATA_KEY", "salted_hmac"}:
                    references.add(relative_path)
    assert references == SHORT_LIVED
