"""Run several worker threads that compete for the ten due jobs.

Usage: python -m tests.cms.ops.jobs.drill.race KIND START [unclaimed]

START is the Unix time at which the threads begin. "unclaimed" replaces the atomic claim with a racy one.
"""

import sys
import threading
import time

import django

django.setup()

from django.db import connection  # noqa: E402
from django.utils import timezone  # noqa: E402

from cms.ops.jobs import heartbeat, runner  # noqa: E402
from cms.ops.jobs.models import PeriodicJob  # noqa: E402

THREADS = 4


def claim_without_recheck(job, worker):
    """Claim a job without rechecking that it is free, which the real claim must never do."""
    row = PeriodicJob.objects.get(pk=job.name)
    if row.due_at > timezone.now() or row.claimed_by is not None:
        return False
    time.sleep(0.01)
    return bool(PeriodicJob.objects.filter(pk=job.name).update(claimed_by=worker.pk))


def compete_for_jobs(kind, start):
    worker = heartbeat.register_worker(kind)
    time.sleep(max(0, start - time.time()))
    runner.run_due_jobs(worker)
    connection.close()


if __name__ == "__main__":
    if "unclaimed" in sys.argv:
        runner.claim_job = claim_without_recheck
    kind = sys.argv[1]
    start = float(sys.argv[2])
    threads = [threading.Thread(target=compete_for_jobs, args=(kind, start)) for _ in range(THREADS)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
