"""The version of the page cache. Each database change starts a new one, which invalidates all pages.

`begin` is called before a write is committed, and suspends the cache: nothing is stored or served. `end` is
called afterwards, and starts a new version. A page is stored under the version that was read before it was
rendered, so a page rendered during a write is never served from the cache. Both stores follow this protocol:
the folder on one machine, and the shared cache on several.
"""

from __future__ import annotations

import secrets
import time
from datetime import datetime, timedelta
from functools import cache, lru_cache
from typing import TYPE_CHECKING, TextIO

from django.conf import settings
from django.utils import timezone
from django.utils.module_loading import import_string

if TYPE_CHECKING:
    from cms.site.page_cache.stores import FolderStore, SharedStore


#: After this time, which is longer than any commit, the write of a dead process is considered finished.
WRITE_TIMEOUT_SECONDS = 60
STORE_CLASS_PATHS = {
    "folder": "cms.site.page_cache.stores.FolderStore",
    "shared": "cms.site.page_cache.stores.SharedStore",
}


@cache
def get_store() -> FolderStore | SharedStore:
    return import_string(STORE_CLASS_PATHS[settings.PAGE_CACHE_STORE])()


def get_current_version() -> str | None:
    """Return the version under which pages are stored and served, or None to bypass the cache.

    The result is None during a write, and when this call replaces a version that expired at midnight.
    """
    version = get_store().current()
    if version is not None and time.time() >= get_expiry_time(version):
        invalidate()
        return None
    return version


def begin_write() -> TextIO | str:
    """Suspend the cache before a write. Return a marker to pass to `end`, even if the write fails."""
    return get_store().begin()


def end_write(marker: TextIO | str) -> None:
    """End a write. The cache resumes with a new version once no other write is in progress."""
    get_store().end(marker)


def abandon_write(marker: TextIO | str) -> None:
    """Give up on a write whose outcome is unknown. The cache stays suspended until its marker times out."""
    get_store().abandon(marker)


def invalidate() -> None:
    """Invalidate every cached page."""
    end_write(begin_write())


def make_version() -> str:
    """Return a unique version name that starts with the current time in nanoseconds."""
    return f"{time.time_ns()}-{secrets.token_hex(4)}"


def get_start_time(version: str) -> float:
    """Return the Unix time at which a version started."""
    return int(version.split("-")[0]) / 1e9


@lru_cache(maxsize=8)
def get_expiry_time(version: str) -> float:
    """Return the Unix time at which a version expires: the next midnight in Paris, when "today" changes."""
    zone = timezone.get_default_timezone()
    tomorrow = datetime.fromtimestamp(get_start_time(version), zone).date() + timedelta(days=1)
    return datetime(tomorrow.year, tomorrow.month, tomorrow.day, tzinfo=zone).timestamp()
