"""Time of « Signaler un changement »: its preview, its confirmation and its undo, beside the record's page.

    make bench-life-events

A director moves to another hospital. Then a hospital is absorbed, with 20 posts and with BENCH_POSTS (400).
"""

from statistics import median
from typing import Any

from django.test import Client
from django.urls import reverse

from association.involvements.events import EventKind
from association.life_events.backoffice.entry import URL_NAMES
from association.life_events.models import LifeEvent
from association.people.models import User
from benchmarks import measuring
from benchmarks.hospitals import Network
from tests import factories
from tests.cms.forms.helpers import read_form

RUNS = 1 if measuring.SMOKE else 3
SIZES = (2 if measuring.SMOKE else 20, measuring.get_size("BENCH_POSTS", 400, smoke=4))
HISTORY_ENTRIES = 20


def measure() -> dict[str, Any]:
    client = measuring.reader()
    network = Network(User.objects.get(), HISTORY_ENTRIES)
    other = network.create_hospital(0)
    director = network.create_hospital(HISTORY_ENTRIES).representatives.get().person
    figures = {"move": compare(client, director, EventKind.EMPLOYER, {"new_organisation": other.pk})}
    for size in SIZES:
        hospital = network.create_hospital(HISTORY_ENTRIES)
        for _ in range(size):
            factories.create_affiliation(organisation=hospital, function="Médecin")
        values = {"into": other.pk, "reason": "Fusion"}
        figures[f"absorption_{size}"] = compare(client, hospital, EventKind.ABSORPTION, values)
    return figures


def compare(client: Client, record: Any, kind: EventKind, values: dict[str, Any]) -> dict[str, Any]:
    """Return the median time of each request, and its ratio to the record's page. The first run warms up."""
    runs = [play(client, record, kind, values) for _ in range(RUNS + 1)][1:]
    seconds = {name: median(run[name] for run in runs) for name in runs[0]}
    return {
        name: {"ms": round(spent * 1000), "over_record": round(spent / seconds["record"], 1)}
        for name, spent in seconds.items()
    }


def play(client: Client, record: Any, kind: EventKind, values: dict[str, Any]) -> dict[str, float]:
    url = reverse(URL_NAMES[record._meta.label], args=[record.pk], query={"evenement": kind.value})
    pages = [client.get(url)]

    def submit(extra: dict[str, Any]) -> None:
        pages.append(client.post(url, read_form(pages[-1], "seen_fields") | extra))

    seconds = {
        "record": measuring.timed(measuring.page(client, record.get_backoffice_url())),
        "preview": measuring.timed(lambda: submit(values)),
        "confirmation": measuring.timed(lambda: submit(values | {"confirm": ""})),
    }
    event = LifeEvent.objects.get(state=LifeEvent.State.DONE)
    seconds["undo"] = measuring.timed(lambda: client.post(reverse("life_event_cancel", args=[event.pk])))
    assert not LifeEvent.objects.filter(state=LifeEvent.State.DONE).exists()
    return seconds
