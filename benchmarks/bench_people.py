"""Time of the screens that go through every person: listing, search, groups and a segment.

    make bench-people

At 500 people and at BENCH_PEOPLE (5,000), in 22 groups of four meetings each. Pages are whole requests, as a
secretary's browser makes them.
"""

from unittest.mock import patch

from association.people.models import Specialty
from benchmarks import measuring
from benchmarks.groups import fill
from benchmarks.measuring import SMOKE
from cms.security import alerts
from newsletter.audiences.models import Segment
from newsletter.audiences.services.recipients import get_candidates

RUNS = 1 if SMOKE else 5
#: Every search must find somebody at both sizes, because an empty page makes fewer queries.
SIZES = (90 if SMOKE else 500, measuring.get_size("BENCH_PEOPLE", 5_000, smoke=135))
PAGES = {
    "listing": "/admin/person/",
    "filtered": "/admin/person/?department=31&family=oncology",
    "search": "/admin/person/?q=noe+abadie",
    "search_address": "/admin/person/?q=personne0.40@",
    "composition": "/admin/groupes/composition/",
    "participation": "/admin/groupes/participation/",
    "participation_filtered": "/admin/groupes/participation/?annee=2025&par=organisation",
    "participation_export": "/admin/groupes/participation/?export=csv",
}


def measure():
    # Repeated exports would alert the administrators, and add queries to some of them only.
    with patch.multiple(alerts, EXPORT_THRESHOLD=10**9, ALWAYS_ALERT_THRESHOLD=10**9):
        return measuring.compare_sizes(prepare, SIZES, RUNS)


def prepare(size):
    fill(size)
    segment = build_segment()
    return measuring.pages(measuring.reader(), PAGES) | {"segment": lambda: get_candidates(None, segment)}


def build_segment():
    """Return an unsaved segment of a newsletter: twenty specialties in two departments."""
    specialties = [str(key) for key in Specialty.objects.values_list("pk", flat=True)[:20]]
    return Segment(
        lines=[
            {"join": "and", "is": "specialty", "of": specialties},
            {"join": "and", "is": "department", "of": ["30", "34"]},
        ]
    )
