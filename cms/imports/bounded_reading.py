"""Parsing of untrusted files in a forked child process with limited memory and CPU time.

The cost of parsing a file cannot be predicted: a 2 kB workbook may declare a billion cells. A file that
exceeds the limits kills the child rather than the web process, and the memory used for parsing is always
released.
"""

from __future__ import annotations

import gc
import os
import pickle
import resource
import signal
import threading
import traceback
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn

from cms.core.cleaners import fold_text
from cms.core.errors import BusinessRuleError
from cms.core.upload_limits import MEGABYTE


@dataclass(frozen=True)
class ResourceLimits:
    """The limits for reading one file: uncompressed size and memory, in bytes, and CPU time, in seconds."""

    unzipped: int
    memory: int
    seconds: int
    #: What to tell the user when a limit is exceeded, if the file is not a spreadsheet.
    message: str = ""


IMPORT_LIMITS = ResourceLimits(unzipped=50 * MEGABYTE, memory=600 * MEGABYTE, seconds=60)
#: The tighter limits for files sent by people outside the staff.
PUBLIC_UPLOAD_LIMITS = ResourceLimits(unzipped=10 * MEGABYTE, memory=160 * MEGABYTE, seconds=8)

#: Each web process reads at most two files at once, so that its other threads stay free for other requests.
READER_SEMAPHORE = threading.BoundedSemaphore(2)
SEMAPHORE_TIMEOUT_SECONDS = 1
#: The wall-clock seconds allowed per CPU second, to allow for a busy machine.
WALL_CLOCK_FACTOR = 4
BUSY_MESSAGE = "D’autres fichiers sont en cours de lecture : envoyez le vôtre à nouveau dans un instant."
LIMITS_EXCEEDED_MESSAGE = (
    "Ce fichier est endommagé ou trop volumineux : copiez son tableau dans un nouveau classeur."
)


class ReaderBusyError(BusinessRuleError):
    """The error raised when too many files are being read. This file was not examined and may be valid."""


def read_with_limits[Result](limits: ResourceLimits, read: Callable[[], Result]) -> Result:
    """Call read() in a child process, and return its result or raise its exception.

    read() must not use the database, and its result must be picklable.

    Raises:
        ReaderBusyError: Too many other files are being read.
        BusinessRuleError: The child exceeded its limits or crashed.
    """
    if not READER_SEMAPHORE.acquire(timeout=SEMAPHORE_TIMEOUT_SECONDS):
        raise ReaderBusyError(BUSY_MESSAGE)
    try:
        payload, failed = _run_in_child(limits, read)
    finally:
        READER_SEMAPHORE.release()
    if failed:
        raise BusinessRuleError(limits.message or LIMITS_EXCEEDED_MESSAGE)
    result, error = pickle.loads(payload)  # noqa: S301 (our own process)
    if error:
        raise error
    return result


def _run_in_child(limits: ResourceLimits, read: Callable[[], object]) -> tuple[bytes, bool]:
    """Return the bytes that the child process wrote, and whether it failed."""
    fold_text("é")  # Build its table once in the parent, rather than in each child.
    read_fd, write_fd = os.pipe()
    with os.fdopen(read_fd, "rb") as pipe:
        try:
            child_pid = os.fork()
            if child_pid == 0:
                _child_main(write_fd, limits, read)
        finally:
            os.close(write_fd)
        payload = pipe.read()
    _, exit_status = os.waitpid(child_pid, 0)
    return payload, exit_status != 0


def _child_main(pipe: int, limits: ResourceLimits, read: Callable[[], object]) -> NoReturn:
    """In the child process, write the pickled (result, exception) of read() to the pipe, then exit."""
    status = 1
    outcome: tuple[object, Exception | None]
    try:
        _apply_limits(limits, pipe)
        try:
            outcome = read(), None
        except MemoryError:
            raise
        except Exception as error:  # noqa: BLE001 (raised again by whoever asked)
            error.add_note("".join(traceback.format_tb(error.__traceback__)))
            outcome = None, error
        with os.fdopen(pipe, "wb") as file:
            pickle.dump(outcome, file)
        status = 0
    finally:
        os._exit(status)


def _apply_limits(limits: ResourceLimits, pipe: int) -> None:
    """Set the child's limits, disable core dumps, and close all files and connections except the pipe."""
    gc.freeze()  # Stop the collector from touching inherited objects, which would copy their pages.
    os.closerange(0, pipe)
    os.closerange(pipe + 1, os.sysconf("SC_OPEN_MAX"))
    signal.signal(signal.SIGALRM, signal.SIG_DFL)
    signal.alarm(limits.seconds * WALL_CLOCK_FACTOR)
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    resource.setrlimit(resource.RLIMIT_CPU, (limits.seconds, limits.seconds))
    with suppress(OSError):  # macOS has no /proc, so memory is not limited there.
        data_pages = int(Path("/proc/self/statm").read_text().split()[5])
        max_bytes = data_pages * resource.getpagesize() + limits.memory
        resource.setrlimit(resource.RLIMIT_DATA, (max_bytes, max_bytes))
