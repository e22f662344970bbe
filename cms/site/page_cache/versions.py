"""The versions of the tables, which say whether a cached page is current.

`begin_write` is called before a write is committed, and leaves its tables without a version: no page that
reads them is served from the cache. `end_write` is called afterwards, and gives them new, unique versions. A
page keeps the versions that were read before it was rendered, so one that is rendered during a write never
matches. Both stores follow this protocol: the folder on one machine, and the shared cache on several.

The version of EVERYTHING is the version of the whole cache. It changes at a restart, at midnight, at a
scheduled change, and with any SQL that is not understood.
"""

from __future__ import annotations

import secrets
import time
from collections.abc import Collection, Mapping
from datetime import datetime, timedelta
from functools import cache, lru_cache
from typing import TYPE_CHECKING, Any

from django.conf import settings
from django.utils import timezone
from django.utils.module_loading import import_string

from cms.site.page_cache.sql_statements import EVERYTHING

if TYPE_CHECKING:
    from cms.site.page_cache.stores import FolderStore, SharedStore


#: The version of each table at one moment, None during a write. One that is absent has not been written since
#: the version of EVERYTHING began.
Snapshot = Mapping[str, str | None]

#: After this time, which is longer than any commit, the write of a dead process is considered finished.
WRITE_TIMEOUT_SECONDS = 60
STORE_CLASS_PATHS = {
    "folder": "cms.site.page_cache.stores.FolderStore",
    "shared": "cms.site.page_cache.stores.SharedStore",
}


@cache
def get_store() -> FolderStore | SharedStore:
    return import_string(STORE_CLASS_PATHS[settings.PAGE_CACHE_STORE])()


def get_snapshot() -> Snapshot:
    """Return the current versions, after replacing that of the whole cache if it expired at midnight."""
    snapshot = get_store().current()
    version = snapshot[EVERYTHING]
    if version is not None and time.time() >= get_expiry_time(version):
        invalidate()
        return {EVERYTHING: None}
    return snapshot


def get_current_version() -> str | None:
    """Return the version of the whole cache, or None if the cache must be bypassed."""
    return get_snapshot()[EVERYTHING]


def begin_write(tables: Collection[str] = (EVERYTHING,)) -> Any:
    """Suspend the cache of some tables. Return a marker to pass to `end_write`, even if the write fails."""
    return get_store().begin(tables)


def end_write(marker: Any) -> None:
    """End a write. Each of its tables gets a new version once no other write to it is in progress."""
    get_store().end(marker)


def abandon_write(marker: Any) -> None:
    """Give up on a write whose outcome is unknown. Its tables stay suspended until its marker times out."""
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
    """Return the Unix time at which a version expires: the next local midnight, when "today" changes."""
    zone = timezone.get_default_timezone()
    tomorrow = datetime.fromtimestamp(get_start_time(version), zone).date() + timedelta(days=1)
    return datetime(tomorrow.year, tomorrow.month, tomorrow.day, tzinfo=zone).timestamp()
