"""Time of the screens that go through every person: listing, search, groups and questions.

    make bench-people

`screens` are timed at 500 people and at BENCH_PEOPLE (5,000), in 22 groups of four meetings each. `questions`
are timed at BENCH_HISTORY (30,000) people, with one organisation for 15 and ten years of history, beside the
same list without a question. Pages are whole requests, as a secretary's browser makes them.
"""

import re
from unittest.mock import patch

from association.questions.lists import build_list_url
from association.questions.question import Condition
from benchmarks import groups, history, measuring, questions
from benchmarks.measuring import SMOKE
from cms.security import alerts

RUNS = 1 if SMOKE else 5
QUESTION_RUNS = 1 if SMOKE else 9
#: Every search must find somebody at both sizes, because an empty page makes fewer queries.
SIZES = (90 if SMOKE else 500, measuring.get_size("BENCH_PEOPLE", 5_000, smoke=135))
HISTORY_SIZE = measuring.get_size("BENCH_HISTORY", 30_000, smoke=150)
ONCOLOGY_IN_31 = (
    Condition("department", {"department": ["31"]}),
    Condition("specialty_family", {"specialty_family": ["oncology"]}),
)
PAGES = {
    "listing": "/admin/person/",
    "filtered": build_list_url("person", *ONCOLOGY_IN_31),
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
        screens = measuring.compare_sizes(prepare, SIZES, RUNS)
    history.fill(HISTORY_SIZE)
    return {
        "screens": screens,
        "questions": {name: measure_list(name) for name in ("person", "organisation")},
    }


def prepare(size):
    groups.fill(size)
    return measuring.pages(measuring.reader(), PAGES)


def measure_list(list_name):
    """Return each page's milliseconds, their ratio to the unfiltered list's, its queries and its rows."""
    measuring.progress(f"Asking the list {list_name}")
    client = measuring.reader()
    addresses = questions.build_addresses(list_name)
    actions = {name: measuring.page(client, address) for name, address in addresses.items()}
    queries = measuring.count_warm_queries(actions)
    times = measuring.medians(actions, QUESTION_RUNS)
    return {
        name: {
            "ms": round(times[name], 1),
            "to_unfiltered": round(times[name] / times["unfiltered"], 2),
            "queries": queries[name],
            "rows": read_row_count(action().decode()),
        }
        for name, action in actions.items()
    }


def read_row_count(html):
    """Return the number of results of a list. A question that is refused would be fast, and mean nothing."""
    assert "bo-notice--error" not in html
    return int(re.sub(r"\D", "", re.search(r"([\d\s]+)résultat", html)[1]))
