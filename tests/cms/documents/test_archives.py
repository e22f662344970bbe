"""Tests of the ZIP archives of documents."""

from datetime import timedelta

from django.utils import timezone

from cms.documents.archives import build_zip
from tests.clock import advance_clock


def test_same_files_give_the_same_archive_another_day():
    files = [("Facture.pdf", b"%PDF-1.7")]
    first = build_zip(files)
    advance_clock(timezone.now() + timedelta(days=40))
    assert build_zip(files) == first
