"""Keeps the memory of a web process in bounds, whatever a request leaves behind it (gunicorn.conf.py)."""

import gc
import resource
import time
from contextlib import suppress
from pathlib import Path

#: Bytes: a process holds some 150 MB, and 100 more while it checks a password.
GROWTH, MOST = 50_000_000, 450_000_000
#: Seconds after which a request is a long one.
LONG_AFTER = 2


class MemoryWatch:
    """Python frees a finished request only when it has made many objects, however large its form or page."""

    def __init__(self):
        self.lowest = resident_bytes()
        self.running = {}  # id of a request: when it began
        self.is_due = False

    def begin(self, request):
        self.running[id(request)] = time.monotonic()

    def must_stop_after(self, request):
        """Whether the process is to be replaced now that this request has ended.

        It takes no request from then on, and is replaced once its last one ends: so it waits while a long one
        runs, unless it holds twice too much.
        """
        self.running.pop(id(request), None)
        self.is_due = self.is_too_full() or self.is_due
        is_busy = any(time.monotonic() - begun > LONG_AFTER for begun in self.running.copy().values())
        return self.is_due and (not is_busy or resident_bytes() > 2 * MOST)

    def is_too_full(self):
        """Free what can be, if the process has grown since the last time; whether it still holds too much."""
        held = resident_bytes()
        self.lowest = min(self.lowest, held)
        if held - self.lowest < GROWTH:
            return False
        gc.collect()
        self.lowest = resident_bytes()
        return self.lowest > MOST


def resident_bytes():
    """The memory this process holds now; 0 where the system does not say."""
    with suppress(OSError):
        return int(Path("/proc/self/statm").read_bytes().split()[1]) * resource.getpagesize()
    return 0
