"""The part of the newsletter's benchmark that times « Écrire » for 20 people and for BENCH_EMAILS (2,000).

The requests go through every middleware to the filtered list of people, with an attachment of 100 kB. Each
figure is a median in milliseconds. `ratio` is the large audience over the small one: that of `write_send`
should be at most 2.
"""

import secrets
from functools import partial
from typing import Any
from urllib.parse import urlencode

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from association.people.models import Person, Profession
from association.questions.question import QUESTION_PARAM, Condition, Group, dump_question
from benchmarks import measuring, people

SMALL = 2 if measuring.SMOKE else 20
LARGE = measuring.get_size("BENCH_EMAILS", 2_000, smoke=20)
REQUEST_RUNS = 1 if measuring.SMOKE else 15
BODY = "<p>Vous trouverez ci-joint le <b>compte rendu</b> de notre dernière réunion.</p>" * 10
ATTACHMENT = b"%PDF-1.4\n" + bytes(100_000)


def measure_writing(queries: dict[int, str]) -> dict[str, Any]:
    """Return the figures of opening the screen and of sending."""
    urls = {size: f"{reverse('person:write')}?{query}" for size, query in queries.items()}
    client = measuring.reader()
    openings = {size: measuring.page(client, url) for size, url in urls.items()}
    sendings = {size: partial(send, client, url) for size, url in urls.items()}
    figures = {}
    for name, actions in (("write_open", openings), ("write_send", sendings)):
        measuring.progress(f"Measuring {name}")
        measuring.medians(actions, 1)  # This run warms the caches up.
        figures[name] = compare(measuring.medians(actions, REQUEST_RUNS))
    return figures


def create_audiences() -> dict[int, str]:
    """Create the people, and return for each size the query string of a profession of that size."""
    people.fill(LARGE)
    everybody = list(Person.objects.all())
    through = Person.professions.through
    through.objects.all().delete()
    queries = {}
    for size, profession in zip((SMALL, LARGE), Profession.objects.all(), strict=False):
        people.attach(everybody[:size], through, "profession_id", [profession])
        question = Group([Condition("profession", {"profession": [str(profession.pk)]})])
        queries[size] = urlencode({QUESTION_PARAM: dump_question(question)})
    measuring.vacuum()
    return queries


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


def compare(milliseconds: dict[int, float]) -> dict[str, float]:
    """Return the duration for each size, and their ratio."""
    figures = {f"ms_{size}": round(duration, 1) for size, duration in milliseconds.items()}
    return figures | {"ratio": round(milliseconds[LARGE] / milliseconds[SMALL], 2)}
