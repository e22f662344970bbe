"""A periodic job runs once even when several workers and cron start simultaneously."""

import time
from collections import Counter

import pytest

pytestmark = pytest.mark.postgresql

ROUNDS = 10
STARTING = 6  # Seconds allowed for both processes to start before the race begins.


def race(drill):
    start = str(time.time() + STARTING)
    racers = [drill.python("-m", "tests.cms.ops.jobs.drill.race", kind, start) for kind in ("worker", "cron")]
    assert [racer.wait(timeout=300) for racer in racers] == [0, 0]
    return Counter(line for line in drill.journal() if line.startswith("job-"))


def test_each_due_job_runs_once_among_eight_workers_of_two_processes(drill):
    assert race(drill) == {f"job-{number}": 1 for number in range(ROUNDS)}
