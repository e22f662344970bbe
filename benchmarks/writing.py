"""The part of `make bench-newsletter` that times « Écrire » for 20 people and for BENCH_EMAILS (2,000).

    FSYNC=on .ci/with-postgres .venv/bin/python -m benchmarks.writing        (this part alone)

The requests go through every middleware to the filtered list of people, with an attachment of 100 kB. Each
figure is a median in milliseconds. `ratio` is the large audience over the small one: that of `write_send`
should be at most 2. `write_worker` is the task that renders and queues the e-mails, without SMTP.
"""

import secrets
import statistics
from functools import partial
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from benchmarks import databases, measuring, people

SMALL = 2 if measuring.SMOKE else 20
LARGE = measuring.get_size("BENCH_EMAILS", 2_000, smoke=20)
REQUEST_RUNS = 1 if measuring.SMOKE else 15
WORKER_RUNS = 1 if measuring.SMOKE else 3
BODY = "<p>Vous trouverez ci-joint le <b>compte rendu</b> de notre dernière réunion.</p>" * 10
ATTACHMENT = b"%PDF-1.4\n" + bytes(100_000)


def benchmark() -> dict[str, Any]:
    with databases.scratch_database(serving=True):
        return measure_writing()


def measure_writing() -> dict[str, Any]:
    """Return the figures of opening the screen, of sending, and of the worker."""
    urls = create_audiences()
    client = measuring.reader()
    openings = {size: measuring.page(client, url) for size, url in urls.items()}
    sendings = {size: partial(send, client, url) for size, url in urls.items()}
    figures = {}
    for name, actions in (("write_open", openings), ("write_send", sendings)):
        measuring.progress(f"Measuring {name}")
        measuring.medians(actions, 1)  # This run warms the caches up.
        figures[name] = compare(measuring.medians(actions, REQUEST_RUNS))
    measuring.progress("Measuring write_worker")
    figures["write_worker"] = compare({size: measure_worker(size) for size in urls})
    return figures


def create_audiences() -> dict[int, str]:
    """Create the people, and return for each size the URL of « Écrire » for a profession of that size."""
    from association.people.models import Person, Profession

    people.fill(LARGE)
    everybody = list(Person.objects.all())
    through = Person.professions.through
    through.objects.all().delete()
    urls = {}
    for size, profession in zip((SMALL, LARGE), Profession.objects.all(), strict=False):
        people.attach(everybody[:size], through, "profession_id", [profession])
        urls[size] = reverse("person:write", query={"professions": profession.pk})
    measuring.vacuum()
    return urls


def send(client: Client, url: str) -> None:
    """Submit a new message."""
    data = {
        "subject": "Compte rendu",
        "body": BODY,
        "has_greeting": "on",
        "attachments": SimpleUploadedFile("compte-rendu.pdf", ATTACHMENT),
        "submission": secrets.token_urlsafe(),
    }
    assert client.post(url, data).status_code == 302
    client.cookies.pop("messages", None)  # The next page would have consumed the banner.


def measure_worker(size: int) -> float:
    """Return the median milliseconds of the task of a message that was submitted for that many people."""
    from association.correspondence.models import Correspondence
    from association.correspondence.services import queue_message_emails

    pending = [message for message in Correspondence.objects.all() if len(message.pending_keys or []) == size]
    durations = []
    for message in pending[:WORKER_RUNS]:
        durations.append(measuring.timed(partial(queue_message_emails.call, message.pk)))
        assert message.emails.count() == size
    return statistics.median(durations) * 1000


def compare(milliseconds: dict[int, float]) -> dict[str, float]:
    """Return the duration for each size, and their ratio."""
    figures = {f"ms_{size}": round(duration, 1) for size, duration in milliseconds.items()}
    return figures | {"ratio": round(milliseconds[LARGE] / milliseconds[SMALL], 2)}


if __name__ == "__main__":
    databases.run(benchmark)
