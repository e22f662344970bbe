"""The part of the newsletter's benchmark that times a questionnaire for 20 people and for BENCH_EMAILS.

`ask_draft` is the request that turns the filtered list into a draft, and `ask_send` the one that confirms
« Envoyer ». Each figure is a median in milliseconds. `ratio` is the large audience over the small one: that
of `ask_send` should be at most 2. The request writes the rows and the e-mails of 20 people, and leaves those
of 2,000 to the worker.
"""

from functools import partial
from typing import Any

from django.test import Client
from django.urls import reverse

from association.questionnaires.models import Question, Questionnaire
from benchmarks import measuring
from benchmarks.writing import REQUEST_RUNS, compare

QUESTION_COUNT = 5


def measure_asking(queries: dict[int, str]) -> dict[str, Any]:
    """Return the figures, given for each size the query string of the list of people."""
    client = measuring.reader()
    url = reverse("person:poser-des-questions_bulk")
    drafting = {size: partial(post, client, f"{url}?{query}", size) for size, query in queries.items()}
    figures = {"ask_draft": measure_requests("ask_draft", drafting)}
    drafts: dict[int, list[str]] = {size: [] for size in queries}
    for draft in Questionnaire.objects.all():
        for rank in range(QUESTION_COUNT):
            Question.objects.create(questionnaire=draft, sort_order=rank, label=f"Question {rank + 1}")
        drafts[int(draft.title)].append(reverse("questionnaire:envoyer", args=[draft.pk]))
    sending = {size: partial(send_next, client, urls) for size, urls in drafts.items()}
    figures["ask_send"] = measure_requests("ask_send", sending)
    assert not Questionnaire.objects.filter(sent_on=None).exists()
    return figures


def measure_requests(name: str, actions: dict[int, Any]) -> dict[str, float]:
    measuring.progress(f"Measuring {name}")
    measuring.medians(actions, 1)  # This run warms the caches up.
    return compare(measuring.medians(actions, REQUEST_RUNS))


def post(client: Client, url: str, title: object = "") -> None:
    assert client.post(url, {"title": title}).status_code == 302
    client.cookies.pop("messages", None)  # The next page would have consumed the banner.


def send_next(client: Client, urls: list[str]) -> None:
    post(client, urls.pop())
