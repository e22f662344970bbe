"""A benchmark of the composition and participation reports of the working groups.

    make bench-groups        (python -m benchmarks.bench_groups)

It runs with 500 and 50,000 people in 22 groups of four meetings each. Pages and exports are full requests, as
made by a secretary's browser. Times are medians in milliseconds. `growth` is the time at 50,000 people
divided by the time at 500.
"""

from benchmarks import databases, measuring
from benchmarks.groups import fill
from benchmarks.measuring import SMOKE

RUNS = 1 if SMOKE else 5
PAGES = {
    "composition_page": ("/admin/groupes/composition/", {}),
    "participation_page": ("/admin/groupes/participation/", {}),
    "participation_filtered": ("/admin/groupes/participation/", {"annee": "2025", "par": "organisation"}),
    "participation_export": ("/admin/groupes/participation/", {"export": "csv"}),
}


def benchmark():
    with databases.scratch_database(serving=True):
        from django.db import connection

        return {"database": connection.vendor, "times_ms": measuring.growth(measure)}


def measure(size):
    fill(size)
    client = measuring.reader()
    requests = {name: measuring.page(client, *asked) for name, asked in PAGES.items()}
    queries = measuring.count_warm_queries(requests)
    return measuring.medians(requests, RUNS), queries


if __name__ == "__main__":
    databases.run(benchmark)
