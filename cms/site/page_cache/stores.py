"""The two backends that store the cache version: a folder on one machine, or the shared Django cache.

See `versions` for the meaning of current(), begin(), end() and abandon().
"""

import fcntl
import logging
import os
import secrets
import shutil
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TextIO

from django.conf import settings
from django.core.cache import BaseCache, caches

from cms.site.page_cache import versions

logger = logging.getLogger(__name__)

CLOSED = "closed"


class FolderStore:
    """A store that keeps the version as a symbolic link to the folder of that version's pages.

    One system call reads the link and one rename changes it, for every process on the machine and for nginx,
    which serves the files behind it. While the cache is suspended, the link is dangling. PAGES_DIR contains:

        current → 1764000000000000000-1a2b3c4d      The link. It points to "closed" during a write.
        1764000000000000000-1a2b3c4d/…              The pages, written by files.py.
        changes/…                                   One locked marker file for each write in progress.
        lock                                        Locked by the process that changes the link.
        started                                     The identifier of the site's latest start.
    """

    def __init__(self, folder: str | Path | None = None) -> None:
        self.folder = Path(folder or settings.PAGES_DIR)
        self.changes = self.folder / "changes"
        self.changes.mkdir(parents=True, exist_ok=True)
        # nginx runs as another system user and must traverse the folder. Each file has its own permissions.
        self.folder.chmod(0o711)
        self.link = self.folder / "current"

    def current(self) -> str | None:
        try:
            version = os.readlink(self.link)  # noqa: PTH115 (at each page served)
            if version != CLOSED:
                return version
            closed_seconds = time.time() - self.link.lstat().st_mtime
        except FileNotFoundError:
            closed_seconds = versions.WRITE_TIMEOUT_SECONDS
        if closed_seconds >= versions.WRITE_TIMEOUT_SECONDS:
            with self._exclusive_lock():
                self._resume_if_idle()
        return None

    def begin(self) -> TextIO:
        with self._exclusive_lock():
            # The lock is held until this process ends the write or dies.
            marker = (self.changes / secrets.token_hex(8)).open("x")
            fcntl.flock(marker, fcntl.LOCK_EX | fcntl.LOCK_NB)
            self._set_link(CLOSED)
        return marker

    def end(self, marker: TextIO) -> None:
        with self._exclusive_lock():
            Path(marker.name).unlink(missing_ok=True)
            marker.close()
            self._resume_if_idle()

    def abandon(self, marker: TextIO) -> None:
        marker.close()

    def register_start(self, start: str) -> None:
        """Register a new web process, and invalidate the cache if it is the first since the site restarted.

        The code, the settings or the whole database may have been replaced between two starts.

        Args:
            start: The identifier of this start (PAGE_CACHE_START). An empty one always invalidates the cache.
        """
        if not start or start != self.last_start():
            marker = self.begin()
            (self.folder / "started").write_text(start)
            self.end(marker)
        self.sweep()

    def last_start(self) -> str | None:
        """Return the identifier of the site's latest start, or None if none is recorded."""
        with suppress(FileNotFoundError):
            return (self.folder / "started").read_text()
        return None

    def sweep(self) -> None:
        """Delete the pages of previous versions from the disk."""
        names_to_keep = {self.link.readlink().name if self.link.is_symlink() else "", "changes"}
        for path in self.folder.iterdir():
            if path.is_dir() and not path.is_symlink() and path.name not in names_to_keep:
                shutil.rmtree(path, ignore_errors=True)

    @contextmanager
    def _exclusive_lock(self) -> Iterator[None]:
        with (self.folder / "lock").open("a") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield

    def _resume_if_idle(self) -> None:
        """Delete the abandoned markers, then start a new version if no write is in progress."""
        for path in list(self.changes.iterdir()):
            if self._is_abandoned(path):
                path.unlink()
        if not any(self.changes.iterdir()):
            self._set_link(versions.make_version())

    @staticmethod
    def _is_abandoned(path: Path) -> bool:
        """Return whether a marker is older than the timeout and no process holds its lock any more."""
        if time.time() - path.stat().st_mtime < versions.WRITE_TIMEOUT_SECONDS:
            return False
        with path.open() as marker:
            try:
                fcntl.flock(marker, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                return False
        return True

    def _set_link(self, target: str) -> None:
        temporary_link = self.folder / "next"
        temporary_link.unlink(missing_ok=True)
        temporary_link.symlink_to(target)
        temporary_link.replace(self.link)


VERSION_KEY = "page_cache.version"
MARKER_KEYS = [f"page_cache.change.{number}" for number in range(32)]
#: The marker used when all the others are taken. It suspends the cache for as long as a write can last.
OVERFLOW_MARKER_KEY = "page_cache.crowd"
RECONNECT_SECONDS = 1


class SharedStore:
    """A store that keeps the version in Valkey or Redis (CACHE_URL), for sites on several machines.

    Each machine caches pages in its own memory. While the server does not answer, there is no version: pages
    are rendered and writes go on. A thread waits for it, then starts a new version, because the server may
    have kept the one from before those writes.
    """

    def __init__(self) -> None:
        self.reconnection: threading.Thread | None = None

    def current(self) -> str | None:
        return self._try(self._read_version)

    def begin(self) -> str:
        return self._try(self._add_marker) or ""

    def end(self, marker: str) -> None:
        self._try(self._remove_marker, marker)

    def _try(self, operation: Callable[..., str | None], *arguments: str) -> str | None:
        """Run an operation on the server. Return None if it fails, or at once during a known outage."""
        if self.reconnection and self.reconnection.is_alive():
            return None
        try:
            return operation(caches["shared"], *arguments)
        except Exception:
            logger.exception("Le cache partagé ne répond pas : les pages sont servies sans lui")
            self.reconnection = threading.Thread(target=self._reconnect, name="shared-cache", daemon=True)
            self.reconnection.start()
            return None

    def _reconnect(self) -> None:
        while True:
            time.sleep(RECONNECT_SECONDS)
            with suppress(Exception):
                self._remove_marker(caches["shared"], "")
                break
        self.reconnection = None
        self.end("")  # A write may have ended, and been skipped, since the call above.
        logger.info("The shared cache answers again")

    @staticmethod
    def _read_version(cache: BaseCache) -> str | None:
        entries = cache.get_many([VERSION_KEY, OVERFLOW_MARKER_KEY, *MARKER_KEYS])
        version = entries.pop(VERSION_KEY, None)
        if entries:
            return None
        if version is None:
            cache.add(VERSION_KEY, versions.make_version(), timeout=None)
        return version

    @staticmethod
    def _add_marker(cache: BaseCache) -> str:
        token = versions.make_version()
        free_markers = (
            marker
            for marker in MARKER_KEYS
            if cache.add(marker, token, timeout=versions.WRITE_TIMEOUT_SECONDS)
        )
        marker = next(free_markers, OVERFLOW_MARKER_KEY)
        if marker == OVERFLOW_MARKER_KEY:
            cache.set(OVERFLOW_MARKER_KEY, token, timeout=versions.WRITE_TIMEOUT_SECONDS)
        # The version changes now, in case this process dies before it calls end().
        cache.set(VERSION_KEY, token, timeout=None)
        return marker

    @staticmethod
    def _remove_marker(cache: BaseCache, marker: str) -> None:
        # The version changes again, in case the write lasted longer than its marker.
        cache.set(VERSION_KEY, versions.make_version(), timeout=None)
        if marker in MARKER_KEYS:
            cache.delete(marker)

    def abandon(self, marker: str) -> None:
        """Do nothing, because the marker expires by itself."""

    def register_start(self, start: str) -> None:
        """Do nothing, because no cached page outlives its process with this store."""

    def last_start(self) -> None:
        return None

    def sweep(self) -> None:
        """Do nothing, because this store writes nothing to disk."""
