"""Time of the screens that go through every person: listing, search, groups, a segment, the duplicate scan.

    make bench-people        (python -m benchmarks.bench_people)

At 500 people and at BENCH_PEOPLE (5,000), in 22 groups of four meetings each. Pages are whole requests, as a
secretary's browser makes them; each figure is a median in milliseconds. The scan is run once. `growth` is the
time at the larger size over that at 500, and `to_bare` is over that of a minimal view. `ratio_to_bare` is
that of the listing.
"""

from unittest.mock import patch

from benchmarks import databases, measuring
from benchmarks.groups import fill
from benchmarks.measuring import SMOKE

RUNS = 1 if SMOKE else 5
#: Every search must find somebody at both sizes, because an empty page makes fewer queries.
SIZES = (90 if SMOKE else 500, measuring.get_size("BENCH_PEOPLE", 5_000, smoke=135))
PAGES = {
    "bare": ("/robots.txt", {}),
    "listing": ("/admin/person/", {}),
    "filtered": ("/admin/person/", {"department": "31", "family": "oncology"}),
    "search": ("/admin/person/", {"q": "noe abadie"}),
    "search_address": ("/admin/person/", {"q": "personne0.40@"}),
    "composition": ("/admin/groupes/composition/", {}),
    "participation": ("/admin/groupes/participation/", {}),
    "participation_filtered": ("/admin/groupes/participation/", {"annee": "2025", "par": "organisation"}),
    "participation_export": ("/admin/groupes/participation/", {"export": "csv"}),
}


def benchmark():
    with databases.scratch_database(serving=True):
        from django.db import connection

        from cms.security import alerts

        # Repeated exports would alert the administrators, and add queries to some of them only.
        with patch.multiple(alerts, EXPORT_THRESHOLD=10**9, ALWAYS_ALERT_THRESHOLD=10**9):
            times = measuring.growth(measure, SIZES)
            largest = str(SIZES[1])
        for row in times.values():
            row["to_bare"] = round(row[largest] / times["bare"][largest], 1)
        return {
            "database": connection.vendor,
            "times_ms": times,
            "ratio_to_bare": times["listing"]["to_bare"],
        }


def measure(size):
    from association.merging.services import detection
    from newsletter.audiences.services.recipients import get_candidates

    fill(size)
    client = measuring.reader()
    segment = build_segment()
    actions = {name: measuring.page(client, *asked) for name, asked in PAGES.items()}
    actions["segment"] = lambda: get_candidates(None, segment)
    queries = measuring.count_warm_queries(actions)
    times = measuring.medians(actions, RUNS)
    scan = measuring.timed(lambda: detection.scan("people.Person"))
    return times | {"duplicate_scan": scan * 1000}, queries


def build_segment():
    """Return an unsaved segment of a newsletter: twenty specialties in two departments."""
    from association.people.models import Specialty
    from newsletter.audiences.models import Segment

    specialties = [str(key) for key in Specialty.objects.values_list("pk", flat=True)[:20]]
    return Segment(
        lines=[
            {"join": "and", "is": "specialty", "of": specialties},
            {"join": "and", "is": "department", "of": ["30", "34"]},
        ]
    )


if __name__ == "__main__":
    databases.run(benchmark)
