"""Run several worker threads that compete for the ten due jobs.

Usage: python -m tests.cms.ops.jobs.drill.race KIND START

START is the Unix time at which the threads begin.
"""

import sys
import threading
import time

import django

django.setup()

from django.db import connection  # noqa: E402

from cms.ops.jobs import heartbeat, runner  # noqa: E402

THREADS = 4


def compete_for_jobs(kind, start):
    worker = heartbeat.register_worker(kind)
    time.sleep(max(0, start - time.time()))
    runner.run_due_jobs(worker)
    connection.close()


if __name__ == "__main__":
    kind = sys.argv[1]
    start = float(sys.argv[2])
    threads = [threading.Thread(target=compete_for_jobs, args=(kind, start)) for _ in range(THREADS)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
