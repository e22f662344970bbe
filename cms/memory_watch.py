"""Keeps the memory of a web process in bounds, whatever a request leaves behind it (gunicorn.conf.py)."""

import gc
import resource
from contextlib import suppress
from pathlib import Path

#: Bytes: a process holds some 150 MB, and 100 more while it checks a password.
GROWTH, MOST = 50_000_000, 450_000_000


class MemoryWatch:
    """Python frees a finished request only when it has made many objects, however large its form or page."""

    def __init__(self):
        self.lowest = resident_bytes()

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
