"""The two backends that store the versions: a folder on one machine, or the shared Django cache.

See `versions` for the meaning of current(), begin(), end() and abandon().
"""

import fcntl
import json
import logging
import os
import shutil
import threading
import time
import zlib
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager, suppress
from functools import lru_cache
from pathlib import Path
from typing import Any, BinaryIO, NamedTuple

from django.conf import settings
from django.core.cache import BaseCache, caches

from cms.site.page_cache import versions
from cms.site.page_cache.dependencies import Dependencies
from cms.site.page_cache.sql_statements import EVERYTHING, get_tracked_names

logger = logging.getLogger(__name__)

CLOSED = "closed"
MAX_STATE_BYTES = 200_000


class FolderWrite(NamedTuple):
    """A write in progress. Its file stays locked until this process ends the write or dies."""

    name: str
    tables: Collection[str]
    file: BinaryIO


class FolderState(NamedTuple):
    """The version of each table, and the tables of each write in progress by the name of its marker."""

    tables: dict[str, str | None]
    writes: dict[str, list[str]]


@lru_cache(maxsize=1)
def parse_state(content: bytes) -> FolderState | None:
    """Return the state in a line of JSON followed by its checksum, or None if it is incomplete."""
    line, _, rest = content.partition(b"\n")
    return FolderState(*json.loads(line)) if line and rest.startswith(b"%d\n" % zlib.crc32(line)) else None


class FolderStore:
    """A store that keeps the versions in a file, for every process on the machine, and the pages for nginx.

    nginx knows nothing of versions, so a page's file is deleted before a write to one of its tables is
    committed. PAGES_DIR contains:

        versions                                    The state. It is changed under its lock and read without.
        changes/…                                   One locked marker file for each write in progress.
        current → 1764000000000000000-1a2b3c4d      The version of the whole cache, or "closed".
        1764000000000000000-1a2b3c4d/…              The pages, written by files.py.
        1764000000000000000-1a2b3c4d/readers/…      For each table, the list of the pages that read it.
        started                                     The identifier of the site's latest start.
    """

    def __init__(self, folder: str | Path | None = None) -> None:
        self.folder = Path(folder or settings.PAGES_DIR)
        self.changes = self.folder / "changes"
        self.changes.mkdir(parents=True, exist_ok=True)
        # nginx runs as another system user and must traverse the folder. Each file has its own permissions.
        self.folder.chmod(0o711)
        self.link = self.folder / "current"
        self.state_path = self.folder / "versions"

    def current(self) -> versions.Snapshot:
        with self._open_state() as descriptor:
            state = parse_state(os.read(descriptor, MAX_STATE_BYTES))
        if state is None or any(map(self._is_abandoned, state.writes)):
            with self._change_state() as state:
                pass
        return state.tables

    def begin(self, tables: Collection[str]) -> FolderWrite:
        name = versions.make_version()
        marker = FolderWrite(name, tables, (self.changes / name).open("xb", buffering=0))
        fcntl.flock(marker.file, fcntl.LOCK_EX)
        with self._change_state() as state:
            state.writes[name] = list(tables)
            for table in tables:
                self._delete_readers(table)
        return marker

    def end(self, marker: FolderWrite) -> None:
        with marker.file, self._change_state() as state:
            self._finish(state, marker.name, marker.tables)

    def abandon(self, marker: FolderWrite) -> None:
        marker.file.close()

    def publish(self, source: Path, target: Path, dependencies: Dependencies) -> None:
        """Move a page's file to where nginx finds it, unless one of its tables has changed meanwhile."""
        with self._change_state() as state:
            if dependencies.is_current(state.tables):
                readers = self.folder / str(state.tables[EVERYTHING]) / "readers"
                readers.mkdir(exist_ok=True)
                for table in dependencies.tables - {EVERYTHING}:
                    with (readers / table).open("a") as paths:
                        # The line break comes first, in case a full disk cut the previous line.
                        paths.write(f"\n{target.relative_to(self.folder)}")
                source.replace(target)

    def register_start(self, start: str) -> None:
        """Register a new web process, and invalidate the cache if it is the first since the site restarted.

        The code, the settings or the whole database may have been replaced between two starts.

        Args:
            start: The identifier of this start (PAGE_CACHE_START). An empty one always invalidates the cache.
        """
        if not start or start != self.last_start():
            marker = self.begin([EVERYTHING])
            (self.folder / "started").write_text(start)
            self.end(marker)
        self.sweep()

    def last_start(self) -> str | None:
        """Return the identifier of the site's latest start, or None if none is recorded."""
        with suppress(FileNotFoundError):
            return (self.folder / "started").read_text()
        return None

    def sweep(self) -> None:
        """Delete the pages of previous versions from the disk, and the links to files that nginx has sent."""
        paths = list(self.folder.iterdir())
        names_to_keep = {self.current()[EVERYTHING], "changes"}
        for path in paths:
            if path.is_dir() and not path.is_symlink() and path.name not in names_to_keep:
                shutil.rmtree(path, ignore_errors=True)
        for path in self.link.glob("files/*"):
            with suppress(FileNotFoundError):
                if time.time() - path.stat().st_ctime > versions.WRITE_TIMEOUT_SECONDS:
                    path.unlink()

    @contextmanager
    def _open_state(self) -> Iterator[int]:
        descriptor = os.open(self.state_path, os.O_RDWR | os.O_CREAT, 0o600)
        try:
            yield descriptor
        finally:
            os.close(descriptor)

    @contextmanager
    def _change_state(self) -> Iterator[FolderState]:
        """Lock the state and yield it without its abandoned writes, then save it and move nginx's link."""
        with self._open_state() as descriptor:
            fcntl.flock(descriptor, fcntl.LOCK_EX)
            saved = parse_state(os.read(descriptor, MAX_STATE_BYTES)) or FolderState({}, {})
            state = FolderState({EVERYTHING: versions.make_version(), **saved.tables}, dict(saved.writes))
            for name in filter(self._is_abandoned, saved.writes):
                self._finish(state, name, saved.writes[name])
            yield state
            state.tables.update({table: None for tables in state.writes.values() for table in tables})
            version = state.tables[EVERYTHING]
            if version != saved.tables.get(EVERYTHING):
                self._set_link(version or CLOSED)
            line = json.dumps(state).encode()
            # It is written in place, because replacing a file makes some file systems wait for the disk.
            os.pwrite(descriptor, b"%s\n%d\n" % (line, zlib.crc32(line)), 0)

    def _finish(self, state: FolderState, name: str, tables: Collection[str]) -> None:
        """Remove a write from the state, and give its tables a new version."""
        if EVERYTHING in tables:
            state.tables.clear()
        state.tables.update(dict.fromkeys(tables, versions.make_version()))
        state.writes.pop(name, None)
        (self.changes / name).unlink(missing_ok=True)

    def _delete_readers(self, table: str) -> None:
        """Delete the files of the pages that read a table."""
        readers = self.link / "readers" / table
        with suppress(FileNotFoundError):
            for path in set(readers.read_text().split()):
                if path.endswith(".html"):
                    (self.folder / path).unlink(missing_ok=True)
            readers.unlink()

    def _is_abandoned(self, name: str) -> bool:
        """Return whether a marker is older than the timeout and no process holds its lock any more."""
        if time.time() - versions.get_start_time(name) < versions.WRITE_TIMEOUT_SECONDS:
            return False
        with suppress(FileNotFoundError), (self.changes / name).open() as marker:
            try:
                fcntl.flock(marker, fcntl.LOCK_SH | fcntl.LOCK_NB)
            except BlockingIOError:
                return False
        return True

    def _set_link(self, target: str) -> None:
        temporary_link = self.folder / "next"
        temporary_link.unlink(missing_ok=True)
        temporary_link.symlink_to(target)
        temporary_link.replace(self.link)


#: This key changes with every write, so the versions of the tables are fetched again only after one.
CLOCK_KEY = "page_cache.clock"
VERSION_KEY_PREFIX = "page_cache.version."
MARKER_KEYS = [f"page_cache.write.{number}" for number in range(32)]
#: The marker used when all the others are taken. It suspends the cache for as long as a write can last.
OVERFLOW_MARKER_KEY = "page_cache.crowd"
ALL_MARKER_KEYS = [*MARKER_KEYS, OVERFLOW_MARKER_KEY]
RECONNECT_SECONDS = 1


class SharedStore:
    """A store that keeps the versions in Valkey or Redis (CACHE_URL), for sites on several machines.

    Each machine caches pages in its own memory. While the server does not answer, there is no version: pages
    are rendered and writes go on. A thread waits for it, then starts a new version, because the server may
    have kept the one from before those writes.
    """

    def __init__(self) -> None:
        self.reconnection: threading.Thread | None = None
        self.clock_and_versions: tuple[str, dict[str, str]] = ("", {})

    def current(self) -> versions.Snapshot:
        return self._try(self._read_versions) or {EVERYTHING: None}

    def begin(self, tables: Collection[str]) -> tuple[str, Collection[str]]:
        marker = self._try(self._add_marker, tables) or ""
        return marker, tables

    def end(self, marker: tuple[str, Collection[str]]) -> None:
        self._try(self._remove_marker, *marker)

    def _try(self, operation: Callable, *arguments: object) -> Any:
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
                self._remove_marker(caches["shared"], "", [EVERYTHING])
                break
        self.reconnection = None
        self.end(("", [EVERYTHING]))  # A write may have ended, and been skipped, since the call above.
        logger.info("The shared cache answers again")

    def _read_versions(self, cache: BaseCache) -> versions.Snapshot | None:
        entries = cache.get_many([CLOCK_KEY, *ALL_MARKER_KEYS])
        clock, tables = self.clock_and_versions
        if entries.get(CLOCK_KEY) != clock:
            keys = {table: VERSION_KEY_PREFIX + table for table in get_tracked_names()}
            # The markers are read again in the same command: one may have come with a new version.
            entries = cache.get_many([CLOCK_KEY, *keys.values(), *ALL_MARKER_KEYS])
            missing = [table for table, key in keys.items() if key not in entries]
            if missing or CLOCK_KEY not in entries:  # The server is new, or it has evicted keys.
                self._renew(cache, missing)
                return None
            tables = {table: entries[key] for table, key in keys.items()}
            self.clock_and_versions = (entries[CLOCK_KEY], tables)
        return tables | {table: None for key in ALL_MARKER_KEYS for table in entries.get(key, ())}

    def _add_marker(self, cache: BaseCache, tables: Collection[str]) -> str:
        timeout = versions.WRITE_TIMEOUT_SECONDS
        free_markers = (marker for marker in MARKER_KEYS if cache.add(marker, list(tables), timeout))
        marker = next(free_markers, OVERFLOW_MARKER_KEY)
        if marker == OVERFLOW_MARKER_KEY:
            cache.set(OVERFLOW_MARKER_KEY, [EVERYTHING], timeout)
        # The versions change now, in case this process dies before it calls end().
        self._renew(cache, tables)
        return marker

    def _remove_marker(self, cache: BaseCache, marker: str, tables: Collection[str]) -> None:
        # The versions change again, in case the write lasted longer than its marker.
        self._renew(cache, tables)
        if marker in MARKER_KEYS:
            cache.delete(marker)

    @staticmethod
    def _renew(cache: BaseCache, tables: Collection[str]) -> None:
        keys = [*(VERSION_KEY_PREFIX + table for table in tables), CLOCK_KEY]
        cache.set_many(dict.fromkeys(keys, versions.make_version()), timeout=None)

    def abandon(self, marker: object) -> None:
        """Do nothing, because the marker expires by itself."""

    def register_start(self, start: str) -> None:
        """Do nothing, because no cached page outlives its process with this store."""

    def last_start(self) -> None:
        return None

    def sweep(self) -> None:
        """Do nothing, because this store writes nothing to disk."""
