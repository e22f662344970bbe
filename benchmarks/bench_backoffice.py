"""Time of the back office's pages on the demonstration, beside the median entry of the menu.

    make bench-backoffice

A superuser opens four groups of pages, or those whose URL contains a word of BENCH_URLS:

    menu      the home page and the links of the sidebar
    tabs      the other screens of the menu: tabs, reports, imports and settings
    details   for each list, the detail page of the record to which the most rows refer
    editors   Wagtail's editor on the home page and on the longest guideline

Each figure is the median processor time of several whole requests, in milliseconds, so that other work on the
machine matters little.

median_ms, p95_ms: the median and the 95th percentile of the menu. home_to_median (target 2), max_to_median
(target 4), slowest: for the menu and its tabs. The details and the editors have their own `max_to_median` and
`slowest`, over the same median (target 3 for the details).
A detail page is timed as it opens, without the tabs that are loaded when opened.

record: the page of a hospital with ten years and 2,000 entries (BENCH_ENTRIES), with its five lines and its
thread. `to_median` (target 2) is its time over the same median. `queries` must equal `queries_of_small`,
those of a hospital that has the same 20 latest entries, and before them only the start of what it still
holds. Both hospitals are added once the other pages are timed.
"""

import gc
import json
import os
import re
import statistics
import time
from collections import Counter
from functools import partial
from types import SimpleNamespace

from django.apps import apps
from django.test import Client
from django.urls import reverse

from association.involvements.story import Story
from association.people.models import User
from benchmarks.hospitals import Network
from benchmarks.measuring import count_warm_queries, get_size, progress
from cms.backoffice.menu import get_screens
from cms.backoffice.views.listing import RecordIndexView
from cms.ops.jobs.registry import get_jobs

ROUNDS = get_size("BENCH_ROUNDS", 3, smoke=1)
ENTRIES = get_size("BENCH_ENTRIES", 2000, smoke=40)
FEW_ENTRIES = 20
SIDEBAR = re.compile(r'<script id="wagtail-sidebar-props"[^>]*>(.*?)</script>', re.DOTALL)
JOBS = ("home_overviews", "observatory.curves")
HOME = "/admin/"
HEADERS = {"host": "localhost"}


def measure():
    user, client = sign_in()
    run_jobs()
    groups = find_pages(user, client, os.environ.get("BENCH_URLS", "").split())
    times = time_pages(client, [url for urls in groups.values() for url in urls])
    menu = sorted(times[url] for url in groups["menu"])
    median_ms = statistics.median(menu)
    p95_ms = menu[len(menu) * 95 // 100]
    for name, urls in groups.items():
        print(name)
        for url in sorted(urls, key=times.get):
            print(f"  {times[url]:7.1f} ms  {times[url] / median_ms:5.1f} x  {url}")

    def summarise(urls):
        slowest = max(urls, key=times.get, default=None)
        ratios = [times[url] / median_ms for url in urls]
        return {
            "pages": len(urls),
            "over_four_times": sum(ratio > 4 for ratio in ratios),
            "max_to_median": round(max(ratios, default=0), 2),
            "slowest": slowest,
        }

    figures = {
        "median_ms": median_ms,
        "p95_ms": p95_ms,
        "home_to_median": times[HOME] / median_ms,
    }
    figures = {name: round(value, 2) for name, value in figures.items()}
    apart = {name: summarise(groups[name]) for name in ("details", "editors")}
    apart["record"] = measure_record(user, client, median_ms)
    return figures | summarise(groups["menu"] + groups["tabs"]) | apart


def measure_record(user, client, median_ms):
    """Return the figures of the record of a hospital with a long past, beside one with a short one."""
    progress(f"Creating hospitals with {FEW_ENTRIES} and {ENTRIES} entries")
    network = Network(user, ENTRIES)
    hospitals = {"small": network.create_hospital(FEW_ENTRIES), "large": network.create_hospital(ENTRIES)}
    urls = {name: hospital.get_backoffice_url() for name, hospital in hospitals.items()}
    queries = count_warm_queries({name: partial(get_page, client, url) for name, url in urls.items()})
    times = time_pages(client, urls.values())
    entries = {name: len(Story(hospital, user).get_events()) for name, hospital in hospitals.items()}
    return {
        "entries": entries["large"],
        "ms": round(times[urls["large"]], 2),
        "to_median": round(times[urls["large"]] / median_ms, 2),
        "queries": queries["large"],
        "entries_of_small": entries["small"],
        "ms_of_small": round(times[urls["small"]], 2),
        "queries_of_small": queries["small"],
        "has_same_queries": queries["large"] == queries["small"],
    }


def run_jobs():
    """Run the jobs that compute figures ahead, as the worker of a running site has."""
    for job in get_jobs():
        if job.name in JOBS:
            progress(f"Running the job {job.name}")
            job.function()


def find_pages(user, client, url_parts):
    """Return the URLs of each group. Each page is opened once, which compiles its templates.

    Args:
        url_parts: If there are any, only the home page and the URLs that contain one of them are kept.
    """

    def open_pages(name, urls):
        kept = [url for url in urls if url == HOME or not url_parts or any(part in url for part in url_parts)]
        progress(f"Opening the {name}: {len(kept)} pages")
        return {url: find_largest_record(get_page(client, url)) for url in kept}

    sidebar = json.loads(SIDEBAR.search(get_page(client, HOME).text)[1])
    menu = open_pages("menu", dict.fromkeys([HOME, *find_urls(sidebar)]))
    screens = get_screens(SimpleNamespace(user=user))
    tabs = open_pages("tabs", [screen.url for screen in screens if screen.url not in menu])
    details = open_pages("details", dict.fromkeys(filter(None, (menu | tabs).values())))
    editors = open_pages("editors", find_editors())
    return {"menu": list(menu), "tabs": list(tabs), "details": list(details), "editors": list(editors)}


def find_largest_record(response):
    """Return the detail URL of a list's record to which the most rows refer, or None if it is not a list."""
    view = (getattr(response, "context_data", None) or {}).get("view")
    if not isinstance(view, RecordIndexView):
        return None
    references = Counter()
    for relation in view.model._meta.related_objects:
        references.update(relation.related_model._base_manager.values_list(relation.field.name, flat=True))
    keys = view.get_base_queryset().prefetch_related(None).values_list("pk", flat=True)
    key = max(keys, key=references.__getitem__, default=None)
    return None if key is None else view.get_record_url("inspect", view.model(pk=key))


def find_editors():
    """Return the URLs of the editor of the home page and of the guideline with the longest text."""
    guidelines = apps.get_model("knowledge.GuidelinePage").objects.all()
    longest = sorted(guidelines, key=lambda page: len(page.to_json()))[-1:]
    pages = [*apps.get_model("pages.HomePage").objects.order_by("path")[:1], *longest]
    return [reverse("wagtailadmin_pages:edit", args=[page.pk]) for page in pages]


def time_pages(client, urls):
    """Return the milliseconds of each page by URL."""
    times = {url: [] for url in urls}
    gc.freeze()  # Otherwise, a full collection of the loaded code would be charged to a page at random.
    for number in range(1, ROUNDS + 1):
        progress(f"Round {number} of {ROUNDS}: {len(times)} pages")
        for url, samples in times.items():
            samples.append(time_request(client, url))
    return {url: statistics.median(samples) for url, samples in times.items()}


def sign_in():
    """Return the first superuser, who is created if the site is empty, and a client signed in as them."""
    user = User.objects.filter(is_superuser=True, is_active=True).order_by("pk").first()
    user = user or User.objects.create(email="mesure@demo.invalid", is_superuser=True)
    client = Client(headers=HEADERS)
    client.force_login(user)
    return user, client


def find_urls(node):
    """Yield the back-office URLs found at any depth in the sidebar's JSON."""
    if isinstance(node, dict):
        if str(node.get("url")).startswith("/admin/"):
            yield node["url"]
        node = list(node.values())
    if isinstance(node, list):
        for child in node:
            yield from find_urls(child)


def get_page(client, url):
    response = client.get(url, follow=True)
    assert response.status_code == 200, (url, response.status_code)
    return response


def time_request(client, url):
    start = time.process_time()
    get_page(client, url)
    return (time.process_time() - start) * 1000
