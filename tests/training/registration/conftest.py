"""Fixtures for a site with a published course whose sessions are open for registration."""

from contextlib import nullcontext, suppress

import pytest

from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import run_notifications_inline


@shared_fixture
def course():
    return training_factories.create_published_course()


@pytest.fixture
def immediate_notifications(monkeypatch):
    """Send notifications immediately, because the test transaction never commits."""
    run_notifications_inline(monkeypatch)

    def at_once(callback, using=None, robust=False):
        with suppress(Exception) if robust else nullcontext():
            callback()

    monkeypatch.setattr("django.db.transaction.on_commit", at_once)
