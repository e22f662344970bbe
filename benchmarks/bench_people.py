"""Time of the people listing, of a filtered listing, of a search and of the duplicate scan.

    make bench-people        (python -m benchmarks.bench_people)

At 500 and at 50,000 people. Pages are whole requests, as a secretary's browser makes them; each figure is the
median of several, in milliseconds, beside a bare query of fifty names in the same turn. The scan is run once.
growth: time at 50,000 over time at 500. to_bare: time over the bare query, at 50,000.
"""

from benchmarks import databases, measuring
from benchmarks.measuring import SMOKE
from benchmarks.people import fill

RUNS = 1 if SMOKE else 9
#: Every search must find somebody at both sizes, because an empty page makes fewer queries.
SIZES = (90, 135) if SMOKE else measuring.SIZES
PAGES = {
    "listing": {},
    "filtered": {"department": "31", "family": "oncology"},
    "search": {"q": "noe abadie"},
    "search_address": {"q": "personne0.40@"},
}


def benchmark():
    with databases.scratch_database(serving=True):
        from django.db import connection

        times, largest = measuring.growth(measure, SIZES), str(SIZES[1])
        for row in times.values():
            row["to_bare"] = round(row[largest] / times["bare"][largest], 1)
        return {"database": connection.vendor, "times_ms": times}


def measure(size):
    from association.merging.services import detection
    from association.people.models import Person

    fill(size)
    client = measuring.reader()
    actions = {name: measuring.page(client, "/admin/person/", query) for name, query in PAGES.items()}
    actions["bare"] = lambda: list(Person.objects.values_list("pk", "last_name")[:50])
    queries, times = measuring.count_warm_queries(actions), measuring.medians(actions, RUNS)
    scan = measuring.timed(lambda: detection.scan("people.Person"))
    return times | {"duplicate_scan": scan * 1000}, queries


if __name__ == "__main__":
    databases.run(benchmark)
