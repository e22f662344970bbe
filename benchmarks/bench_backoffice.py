"""Time of every entry of the back-office menu on the demonstration, beside a bare Django view.

    make bench-backoffice        (python -m benchmarks.bench_backoffice [part of a URL ...])

The demonstration is that of DATA_DIR if it is loaded there; otherwise it is loaded in a temporary folder. The
entries are read from the sidebar of a superuser. Each figure is the median processor time of several whole
requests, in milliseconds, so that other work on the machine matters little. The bare view returns two words
through Django's own middleware, and is measured between the pages.
median_ratio, p95_ratio: the median page and the 95th percentile, over the bare view. max_ms: the slowest.
"""

import gc
import json
import os
import re
import statistics
import sys
import tempfile
import time
from pathlib import Path

import django
from django.conf import settings
from django.http import HttpResponse
from django.test import Client, override_settings
from django.test.client import ClientHandler
from django.urls import path

from benchmarks import serving
from benchmarks.measuring import SMOKE

ROUNDS = int(os.environ.get("BENCH_ROUNDS", 1 if SMOKE else 3))
SIDEBAR = re.compile(r'<script id="wagtail-sidebar-props"[^>]*>(.*?)</script>', re.DOTALL)
HEADERS = {"host": "localhost"}

urlpatterns = [path("", lambda request: HttpResponse("hello world"))]


class BareHandler(ClientHandler):
    """Request handler that knows only the bare view and Django's own middleware."""

    def load_middleware(self, is_async=False):
        names = [name for name in settings.MIDDLEWARE if name.startswith("django.")]
        with override_settings(MIDDLEWARE=names):
            super().load_middleware(is_async)

    def get_response(self, request):
        request.urlconf = __name__
        return super().get_response(request)


def main():
    with tempfile.TemporaryDirectory() as folder:
        os.environ.update(
            DATABASE_URL="", DJANGO_SETTINGS_MODULE="cms.settings.dev", DEMO="0" if SMOKE else "1"
        )
        os.environ["LOG_LEVEL"] = "ERROR"
        if SMOKE or not Path(os.environ.get("DATA_DIR", folder), "maillage.sqlite3").exists():
            os.environ["DATA_DIR"] = folder
            serving.python(os.environ, "manage.py", "prepare")
        django.setup()
        times, bare_ms = measure(sys.argv[1:])
    for url, milliseconds in sorted(times.items(), key=lambda item: item[1]):
        print(f"  {milliseconds:7.1f}  {url}")
    ordered = sorted(times.values())
    median_ms, p95_ms = statistics.median(ordered), ordered[len(ordered) * 95 // 100]
    figures = {
        "pages": len(ordered),
        "bare_ms": bare_ms,
        "median_ms": median_ms,
        "p95_ms": p95_ms,
        "median_ratio": median_ms / bare_ms,
        "p95_ratio": p95_ms / bare_ms,
        "max_ms": ordered[-1],
    }
    print(json.dumps({name: round(value, 2) for name, value in figures.items()}))


def measure(url_parts):
    """Return the milliseconds of each menu entry by URL, and those of the bare view."""
    client, bare_client = sign_in(), Client(headers=HEADERS)
    bare_client.handler = BareHandler()
    sidebar = json.loads(SIDEBAR.search(client.get("/admin/").text)[1])
    urls = [url for url in find_urls(sidebar) if not url_parts or any(part in url for part in url_parts)]
    times, bare_times = {url: [] for url in urls}, []
    for url in times:  # The first request compiles the templates.
        time_request(client, url)
    gc.freeze()  # Otherwise, a full collection of the loaded code would be charged to a page at random.
    for _ in range(ROUNDS):
        for url, samples in times.items():
            samples.append(time_request(client, url))
            bare_times += [time_request(bare_client, "/") for _ in range(5)]
    return {url: statistics.median(samples) for url, samples in times.items()}, statistics.median(bare_times)


def sign_in():
    """Return a test client signed in as the first superuser, who is created if the site is empty."""
    from association.people.models import User

    user = User.objects.filter(is_superuser=True, is_active=True).order_by("pk").first()
    client = Client(headers=HEADERS)
    client.force_login(user or User.objects.create(email="mesure@demo.invalid", is_superuser=True))
    return client


def find_urls(node):
    """Yield the back-office URLs found at any depth in the sidebar's JSON."""
    if isinstance(node, dict):
        if str(node.get("url")).startswith("/admin/"):
            yield node["url"]
        node = list(node.values())
    if isinstance(node, list):
        for child in node:
            yield from find_urls(child)


def time_request(client, url):
    start = time.process_time()
    response = client.get(url, follow=True)
    assert response.status_code == 200, (url, response.status_code)
    return (time.process_time() - start) * 1000


if __name__ == "__main__":
    main()
