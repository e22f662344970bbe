"""The check that signed charters and their PDFs are unaltered."""

from datetime import timedelta

import pytest

from tests.training.rows import update
from training.charter.services.verification import VerificationReport, verify_signed_charters
from training.charter.services.versions import open_version

DAY = timedelta(days=1)


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ("content", "contenu a changé"),
        ("end", "contenu a changé"),
        ("document", "PDF a changé"),
        ("loss", "disparu"),
    ],
)
def test_change_after_signature_is_detected(published, change, words):
    open_version(course=published.course)
    assert verify_signed_charters() == VerificationReport(problems={}, checked_count=1)
    storage, name = published.document.storage, published.document.name
    if change == "content":
        update(published, content=published.content | {"title": "Promotion"})
    elif change == "end":
        update(published, valid_until=published.valid_until + DAY)
    elif change == "document":
        with storage.open(name, "ab") as document:
            document.write(b" ")
    else:
        storage.delete(name)
    assert words in verify_signed_charters().problems[published]
