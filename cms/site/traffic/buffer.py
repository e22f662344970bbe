"""Buffer files, to which visits and downloads are appended before they reach the database.

Each process has its own file per day and appends each line with a single write, so processes never wait for
each other or interleave their lines. A line records what was opened and on which day or month, and nothing
about the visitor. The job in tasks.py loads the files into the database (buffer_reading.py).

    p 12 2026-11-24        page 12 was visited on that day
    d documents 7 2026-11  document 7 was downloaded in that month
    s cong%C3%A9           a search for « congé » found nothing
"""

import logging
import os
import threading
import uuid
from pathlib import Path
from urllib.parse import quote

from django.conf import settings
from django.utils import timezone

logger = logging.getLogger(__name__)

EVENTS_SUFFIX = ".events"
#: Beyond this size (about five million lines per process and day), events are dropped so that a flood cannot
#: fill the disk.
MAX_FILE_BYTES = 128 * 1024 * 1024

_lock = threading.Lock()
#: The open file: its key (process id, directory, date) and its descriptor.
_current_file = {"key": None, "file": None}


def get_directory() -> Path:
    """Return the buffer directory. If missing, it is created with access for this system user only."""
    path = settings.DATA_DIR / "traffic"
    path.mkdir(mode=0o700, parents=True, exist_ok=True)
    return path


def record_visit(page_id: int) -> bool:
    """Record a visit to a page today, and return whether it was written."""
    return _append(f"p {page_id:d} {timezone.localdate():%Y-%m-%d}\n")


def record_download(kind: str, object_id: int) -> bool:
    """Record a download this month, and return whether it was written."""
    return _append(f"d {kind} {object_id:d} {timezone.localdate():%Y-%m}\n")


def record_failed_search(text: str) -> bool:
    """Record a search that found nothing, and return whether it was written."""
    return _append(f"s {quote(text)}\n")


def _append(line: str) -> bool:
    """Append a line and return whether it was written. A full disk loses a count but fails no request."""
    try:
        with _lock:
            file = _get_descriptor()
            if os.fstat(file).st_size > MAX_FILE_BYTES:
                return False
            if os.write(file, line.encode()) < len(line):
                _close_file()  # The disk is full. The next line must not be appended to this partial one.
                return False
    except OSError as error:
        logger.warning("A visit could not be noted: %s", type(error).__name__)
        return False
    return True


def _get_descriptor() -> int:
    """Return the descriptor of this process's file for today (local time). A fork opens a new file."""
    directory = get_directory()
    key = (os.getpid(), str(directory), timezone.localdate())
    if _current_file["key"] != key:
        _close_file()
        path = directory / f"{key[2]:%Y-%m-%d}-{uuid.uuid4().hex}{EVENTS_SUFFIX}"
        _current_file["file"] = os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600)
        _current_file["key"] = key
    return _current_file["file"]


def _close_file() -> None:
    """Close the current file. After a fork, the parent's descriptor stays open."""
    if _current_file["file"] is not None:
        os.close(_current_file["file"])
    _current_file["key"] = None
    _current_file["file"] = None
