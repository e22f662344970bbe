"""Counting on a site of several machines, where no worker can read the buffer of a web node.

Each web process then loads its machine's buffer itself. gunicorn.conf.py starts and stops this.
"""

import logging
import threading
import time

from django.conf import settings
from django.db import connection

from cms.site.traffic.tasks import load_traffic_counts

logger = logging.getLogger(__name__)

INTERVAL_SECONDS = 300


class CountingThread(threading.Thread):
    """A thread that loads the buffer every five minutes, and a last time when it is asked to finish."""

    def __init__(self) -> None:
        super().__init__(name="traffic", daemon=True)
        self.finishing = threading.Event()

    def run(self) -> None:
        is_last = False
        while not is_last:
            # The processes wake together, so that one of them sees a scanner's clicks side by side.
            is_last = self.finishing.wait(INTERVAL_SECONDS - time.time() % INTERVAL_SECONDS)
            try:
                load_traffic_counts()
            except Exception:
                logger.exception("Les visites n’ont pas pu être comptées ; nouvel essai dans cinq minutes")
            finally:
                connection.close()


def start_counting() -> None:
    if settings.SEVERAL_MACHINES:
        CountingThread().start()


def finish_counting() -> None:
    """Count what is left, since the machine may never come back."""
    for thread in threading.enumerate():
        if isinstance(thread, CountingThread):
            thread.finishing.set()
            thread.join()
