"""The public site during a rush of sign-ups, beside the same site when nobody signs up.

    make bench-rush

On the demonstration, SQLite, gunicorn as in production (gunicorn.conf.py), without nginx. Eight connections
read 30 public pages in turn: the home page, the agenda, the catalogue, the course being filled, and one page
of each other type. In every other sample, one guest a second signs up for that course and confirms, over
HTTP. Each figure is the median of BENCH_ROUNDS (5) samples of BENCH_SECONDS (10). The last line is JSON:

    alone_rps, rush_rps, …_p99   pages a second, and the 99th percentile in milliseconds
    ratio                        rush_rps over alone_rps (goal: 0.5 at least)
    sign_ups, errors             the confirmed sign-ups, and the requests that failed
    checked, stale               the reads of the course page, and those that showed more free seats than were
                                 left when the request began (goal: 0)

A page gives the number of free seats only when few are left. So the session is kept nearly full: the
benchmark adds seats between two samples.
"""

import re
import statistics
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from itertools import count, cycle

from django.apps import apps
from django.db import connection
from django.utils import timezone

from association.people.models import Profession
from benchmarks import serving
from benchmarks.measuring import SMOKE, get_size, progress
from cms.site.pages.models.base import BasePage
from tests.training import factories as training_factories
from training.catalogue.models import CataloguePage, CourseSession
from training.registration.services.guests import SignUpLink

ROUNDS = get_size("BENCH_ROUNDS", 5, smoke=1)
SECONDS = get_size("BENCH_SECONDS", 10, smoke=2)
PAGES = 30
FREE_SEATS_PATTERN = re.compile(r'tag--madder">(\d+)\splace')
FIRST_TYPES = ("pages.HomePage", "pages.EventIndexPage", "catalogue.CataloguePage")


class Rush:
    """The readers and the guests of one server."""

    def __init__(self, port, session, paths):
        self.port = port
        self.session = session
        self.paths = paths
        self.guests = count()
        #: The free seats after the latest confirmation that has been answered.
        self.free_seats = 0
        self.sign_ups = []
        self.errors = []
        self.stale = []
        self.checked = []

    def add_seats(self):
        """Leave enough free seats for one sample, and few enough for the page to give their number."""
        self.session.refresh_from_db()
        self.free_seats = SECONDS + 1
        self.session.external_seats_taken = 1000
        self.session.capacity = 1000 + self.session.registered_seats + self.free_seats
        self.session.save(update_fields=["capacity", "external_seats_taken"])

    def get(self, link, path):
        free_seats = self.free_seats
        link.request("GET", path, headers={"Host": "localhost"})
        response = link.getresponse()
        body = response.read()
        if response.status != 200:
            self.errors.append(path)
        elif path == self.paths[0]:
            self.checked.append(path)
            if int(FREE_SEATS_PATTERN.search(body.decode())[1]) > free_seats:
                self.stale.append(path)

    def connect(self):
        return closing(HTTPConnection("127.0.0.1", self.port, timeout=120))

    def read(self, rank, until):
        """Read the pages in turn and return the duration of each request."""
        first = rank * len(self.paths) // serving.CONNECTIONS
        paths = cycle(self.paths[first:] + self.paths[:first])
        durations = []
        with self.connect() as link:
            while (start := time.monotonic()) < until:
                try:
                    self.get(link, next(paths))
                except ConnectionError:  # gunicorn replaces a worker after so many requests.
                    link.close()
                else:
                    durations.append(time.monotonic() - start)
        return durations

    def post(self, path, form, guest):
        if not serving.post_form(self.port, path, form, visitor=guest):
            raise ValueError(f"{path} refused the form")

    def sign_up(self, due, lock):
        """At a given time, send the form, confirm by the e-mailed link, and read the course page again."""
        time.sleep(max(0, due - time.monotonic()))
        guest = next(self.guests)
        form = {
            "first_name": "Anne",
            "last_name": "Martin",
            "email": f"affluence{guest}@demo.invalid",
            "profession": Profession.objects.get(code="10").pk,
            "organisation": "Cabinet de ville",
        }
        self.post(f"/formation/session/{self.session.pk}/", form, guest)
        self.post(SignUpLink(self.session.sign_up_requests.get(email=form["email"])).path, {}, guest)
        connection.close()
        with lock:
            self.free_seats -= 1
        self.sign_ups.append(guest)
        with self.connect() as link:
            self.get(link, self.paths[0])

    def warm_up(self):
        """Read every page over several connections, so that each process has it."""
        with ThreadPoolExecutor(serving.CONNECTIONS) as pool:
            list(pool.map(lambda path: serving.fetch(self.port, path), self.paths * 2 * serving.CONNECTIONS))

    def sample(self, guests):
        """Read for SECONDS while so many guests sign up, one a second even if the last has not finished."""
        start = time.monotonic()
        lock = threading.Lock()
        with ThreadPoolExecutor(serving.CONNECTIONS + guests) as pool:
            readers = [pool.submit(self.read, rank, start + SECONDS) for rank in range(serving.CONNECTIONS)]
            for guest in [pool.submit(self.sign_up, start + rank, lock) for rank in range(guests)]:
                guest.result()
        durations = sorted(duration for reader in readers for duration in reader.result())
        return serving.Sample(len(durations) / SECONDS, durations[int(len(durations) * 0.99)] * 1000)


def find_session_and_paths():
    """Return an open session that is alone in its course, and the paths to read, that of the course first."""
    if SMOKE:
        training_factories.create_session(training_factories.create_published_course(), days=60, capacity=20)
        if not CataloguePage.objects.exists():
            home = apps.get_model("pages.HomePage").objects.get()
            home.add_child(instance=CataloguePage(title="Formations", slug="formations"))
    upcoming = CourseSession.objects.online().filter(starts_at__gt=timezone.now())
    session = next(
        session
        for session in upcoming.filter(course__provider__is_network=True).order_by("registered_seats", "pk")
        if session.status() == "open" and upcoming.filter(course=session.course).count() == 1
    )
    models = [model for model in apps.get_models() if issubclass(model, BasePage)]
    models.sort(key=lambda model: (model._meta.label not in FIRST_TYPES, model._meta.label))
    pages = (model.objects.live().public().order_by("path").first() for model in models)
    paths = [page.get_url_parts()[2] for page in pages if page]
    course = f"{CataloguePage.objects.get().get_url_parts()[2]}{session.course.slug}/"
    return session, [course, *paths][:PAGES]


def compare(rush):
    alone = []
    busy = []
    for number in range(1, ROUNDS + 1):
        rush.add_seats()
        rush.warm_up()
        alone.append(rush.sample(guests=0))
        busy.append(rush.sample(guests=SECONDS))
        progress(
            f"Round {number} of {ROUNDS}: {alone[-1].rps:.0f} pages/s alone, {busy[-1].rps:.0f} in a rush"
        )
    figures = {
        f"{name}_{figure}": round(statistics.median(getattr(sample, figure) for sample in samples), 1)
        for name, samples in (("alone", alone), ("rush", busy))
        for figure in ("rps", "p99")
    }
    counts = {name: len(getattr(rush, name)) for name in ("paths", "sign_ups", "errors", "checked", "stale")}
    return figures | counts | {"ratio": round(figures["rush_rps"] / figures["alone_rps"], 2)}


def measure():
    session, paths = find_session_and_paths()
    progress(f"Reading {' '.join(paths)}")
    with serving.gunicorn("cms.wsgi") as port:
        return compare(Rush(port, session, paths))
