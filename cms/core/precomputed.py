"""Figures that the worker computes ahead, for screens that show them with the time of their computation.

They are kept in the default cache, which all processes share. A screen computes them itself if they are
missing, so it stays right while the worker is stopped. Nothing that is issued or exported may read them.
"""

from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from django.core.cache import cache
from django.utils import timezone


def store(name: str, value: object, *, lifetime: timedelta) -> None:
    """Keep a value that can be pickled. It expires after `lifetime`, and at midnight in any case."""
    cache.set(f"precomputed:{timezone.localdate()}:{name}", (value, timezone.now()), lifetime.total_seconds())


@dataclass(frozen=True)
class StoredValue:
    """A value and when it was stored. Both are None if it is missing."""

    value: Any
    computed_at: datetime | None


def load(name: str) -> StoredValue:
    with suppress(AttributeError, ImportError):  # An upgrade may have moved the class of the value.
        value, computed_at = cache.get(f"precomputed:{timezone.localdate()}:{name}", (None, None))
        return StoredValue(value, computed_at)
    return StoredValue(None, None)
