"""Helpers shared by the benchmarks to measure durations and query counts."""

import os
import statistics
import sys
import time

#: With BENCH_SMOKE=1 a benchmark runs once at a tiny size: counts are valid, timings are not.
SMOKE = os.environ.get("BENCH_SMOKE") == "1"
#: When the benchmark started, in seconds since the epoch. Its subprocesses inherit the value.
STARTED = float(os.environ.setdefault("BENCH_STARTED", str(time.time())))


def progress(message):
    """Print the elapsed time and a message on stderr, so that stdout keeps only the figures."""
    print(f"[{time.time() - STARTED:4.0f} s] {message}", file=sys.stderr, flush=True)


def get_size(variable, default, *, smoke):
    """Return the size that an environment variable asks for. The default is that of a regional network."""
    return int(os.environ.get(variable, smoke if SMOKE else default))


def timed(action):
    """Call a function and return its duration in seconds."""
    start = time.perf_counter()
    action()
    return time.perf_counter() - start


def medians(actions, runs):
    """Return {name: median milliseconds}. Runs are interleaved so that machine load affects all equally."""
    times = {name: [] for name in actions}
    for _ in range(runs):
        for name, action in actions.items():
            times[name].append(timed(action))
    return {name: statistics.median(spent) * 1000 for name, spent in times.items()}


def count_warm_queries(actions):
    """Return {name: number of queries} for each action, after one warm-up call."""
    from django.db import connection
    from django.test.utils import CaptureQueriesContext

    counts = {}
    for name, action in actions.items():
        action()
        with CaptureQueriesContext(connection) as captured:
            action()
        counts[name] = len(captured)
    return counts


def growth(measure, sizes):
    """Return, by name, the milliseconds at both sizes, their ratio (growth) and the query count.

    `measure(size)` returns the milliseconds and the query counts by name. The counts must be equal at both
    sizes.
    """
    results = []
    for size in sizes:
        progress(f"Measuring at {size}")
        results.append(measure(size))
    (small, few), (large, many) = results
    assert few == many, f"More is asked of more rows: {few}, then {many}"
    return {
        name: {
            str(sizes[0]): round(small[name], 2),
            str(sizes[1]): round(large[name], 2),
            "growth": round(large[name] / small[name], 2),
        }
        | ({"queries": many[name]} if name in many else {})
        for name in small
    }


def rounds(number, measure):
    """Return the figures of each round and their medians, after one warm-up round."""
    results = []
    for rank in range(number + 1):
        progress(f"Round {rank} of {number}" if rank else "Warming up")
        figures = measure()
        if rank:
            results.append(figures)
            print("  " + "   ".join(f"{name} {value}" for name, value in figures.items()))
    return results, {name: statistics.median(result[name] for result in results) for name in results[0]}


def vacuum():
    """Refresh PostgreSQL's planner statistics after a bulk insert."""
    from django.db import connection

    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("VACUUM ANALYZE")


def reader():
    """Return a test client signed in as a superuser."""
    from django.test import Client

    from association.people.models import User

    client = Client()
    user, _ = User.objects.get_or_create(email="mesure@demo.invalid", is_superuser=True, is_staff=True)
    client.force_login(user)
    return client


def page(client, address, query=None):
    """Return a function that requests the page and returns its content."""

    def read():
        response = client.get(address, query)
        assert response.status_code == 200, (address, response.status_code)
        return response.getvalue()

    return read
