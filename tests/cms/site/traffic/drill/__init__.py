"""Subprocesses that write and read the visit buffer, for the concurrency and crash tests."""

import os
import time

from django.conf import settings


def wait_for_start_signal():
    """Signal that this process is ready, then wait for the test's start signal."""
    (settings.DATA_DIR / f"ready-{os.getpid()}").touch()
    while not (settings.DATA_DIR / "go").exists():
        time.sleep(0.002)
