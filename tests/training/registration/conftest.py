"""Fixtures for a site with a published course whose sessions are open for registration."""

from contextlib import nullcontext, suppress

import pytest

from tests.shared_fixtures import shared_fixture
from tests.training import making
from tests.training.registration.writing import without_a_worker


@shared_fixture
def course():
    return making.published_course()


@pytest.fixture
def immediate_notifications(monkeypatch):
    """Send notifications immediately, because the test transaction never commits."""
    without_a_worker(monkeypatch)

    def at_once(callback, using=None, robust=False):
        with suppress(Exception) if robust else nullcontext():
            callback()

    monkeypatch.setattr("django.db.transaction.on_commit", at_once)
