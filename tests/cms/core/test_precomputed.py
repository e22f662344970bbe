"""Tests of the figures that the worker computes ahead."""

from dataclasses import dataclass
from datetime import timedelta

import pytest
from django.utils import timezone

from cms.core import precomputed

pytestmark = pytest.mark.django_db


@dataclass
class Total:
    value: int


def test_stored_value_is_dated_and_is_not_used_the_next_day(monkeypatch):
    before = timezone.now()
    precomputed.store("total", Total(3), lifetime=timedelta(days=2))
    stored = precomputed.load("total")
    assert stored.value == Total(3)
    assert before <= stored.computed_at <= timezone.now()
    tomorrow = timezone.localdate() + timedelta(days=1)
    monkeypatch.setattr(timezone, "localdate", lambda: tomorrow)
    assert precomputed.load("total") == precomputed.StoredValue(None, None)


def test_value_whose_class_was_removed_by_an_upgrade_is_missing(monkeypatch):
    precomputed.store("total", Total(3), lifetime=timedelta(hours=1))
    monkeypatch.delitem(globals(), "Total")
    assert precomputed.load("total") == precomputed.StoredValue(None, None)
