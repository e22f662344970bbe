"""How the benchmarks time their work against a baseline, and print their figures."""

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


def compare_sizes(prepare, sizes, runs):
    """Time the same actions on little and on much data. They must make as many queries on both.

    Args:
        prepare: A function that fills the database up to a size, and returns the actions by name. The action
            named "bare" is the baseline.

    Returns:
        For each action, its milliseconds at both sizes, their ratio (growth), its time over the baseline's at
        the larger size (to_bare), and its number of queries.
    """
    results = []
    for size in sizes:
        progress(f"Measuring at {size}")
        actions = prepare(size)
        vacuum()
        results.append((count_warm_queries(actions), medians(actions, runs)))
    (few, small), (many, large) = results
    assert few == many, f"More is asked of more rows: {few}, then {many}"
    return {
        name: {
            str(sizes[0]): round(small[name], 2),
            str(sizes[1]): round(large[name], 2),
            "growth": round(large[name] / small[name], 2),
            "to_bare": round(large[name] / large["bare"], 1),
            "queries": many[name],
        }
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


def uncached_visitor():
    """Return a test client whose cookie makes it bypass the page cache."""
    from django.test import Client

    client = Client()
    client.cookies["mesure"] = "1"
    return client


def pages(client, addresses):
    """Return the actions that request these addresses, by name, and the bare view as their baseline."""
    return {name: page(client, address) for name, address in ({"bare": "/robots.txt"} | addresses).items()}


def page(client, address, query=None):
    """Return a function that requests the page and returns its content."""

    def read():
        response = client.get(address, query)
        assert response.status_code == 200, (address, response.status_code)
        return response.getvalue()

    return read


def format_figures(figures, prefix=""):
    """Yield one line of text per measurement, with its related figures side by side."""
    for name, value in figures.items():
        title = f"{prefix}{name}"
        if not isinstance(value, dict):
            yield f"  {title:32} {value}"
        elif any(isinstance(figure, dict) for figure in value.values()):
            yield from format_figures(value, f"{title}.")
        else:
            yield f"  {title:32} " + "   ".join(f"{label} {figure}" for label, figure in value.items())
