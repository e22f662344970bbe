"""A property test that mixes writes and reads at random, and tests of a page that many ask for at once.

Two processes, each with its own memory, serve small pages that read real tables in different ways.
"""

import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from itertools import count
from types import SimpleNamespace
from unittest.mock import patch

import pytest
from django.contrib.auth.models import Group
from django.db import connection, transaction
from django.db.models import Subquery
from django.http import HttpResponse
from django.test import RequestFactory
from hypothesis import HealthCheck, Phase, given
from hypothesis import settings as hypothesis_settings
from hypothesis import strategies as st

from association.people.models import User
from cms.core import shared_cache
from cms.core.shared_cache import cached
from cms.site.page_cache import cached_page, middleware, versions
from cms.site.page_cache.middleware import PageCacheMiddleware
from cms.site.page_cache.process_cache import ProcessCache
from cms.site.page_cache.stores import FolderStore, SharedStore
from cms.site.pages.models import Theme
from cms.site.pages.serving.cacheable import mark_cacheable

Membership = User.groups.through


def run_sql(statement, *parameters):
    with connection.cursor() as cursor:
        cursor.execute(statement, parameters)
        return cursor.description and cursor.fetchall()


def read_themes():
    return list(Theme.objects.order_by("pk").values_list("name", flat=True))


#: For each page, what it shows.
PAGES = {
    "table": read_themes,
    "join": lambda: list(User.objects.order_by("groups").values_list("email", "groups__name")),
    "subquery": lambda: User.objects.values_list(Subquery(Theme.objects.order_by("-pk").values("name")[:1]))[
        0
    ],
    "raw": lambda: run_sql("SELECT name FROM auth_group ORDER BY id"),
    "column": lambda: User.objects.get().last_login,
    "value": lambda: cached("themes", read_themes),
    "nested": lambda: cached("outer", lambda: cached("themes", read_themes)),
    "lazy": lambda: cached("membership", Membership.objects.get).group.name,
}
#: Each write takes a number that no other one has used.
WRITES = {
    "insert": lambda n: Theme.objects.bulk_create([Theme(name=f"T{n}", slug=f"t{n}")]),
    "delete": lambda n: run_sql("DELETE FROM pages_theme WHERE id = (SELECT MAX(id) FROM pages_theme)"),
    "group": lambda n: Group.objects.filter(user__isnull=False).update(name=f"G{n}"),
    "user": lambda n: User.objects.update(email=f"u{n}@exemple.invalid"),
    "column": lambda n: User.objects.filter(pk__gt=0).update(last_login=datetime.fromtimestamp(n, UTC)),
    "link": lambda n: Membership.objects.update(group=Group.objects.create(name=f"N{n}")),
    "unknown": lambda n: run_sql("/* not understood */ UPDATE people_user SET email = %s", f"{n}@x.invalid"),
}

processes = st.integers(0, 1)
reads = st.tuples(processes, st.sampled_from(sorted(PAGES)))
writes = st.tuples(
    processes,
    st.lists(st.sampled_from(sorted(WRITES)), min_size=1, max_size=2),
    st.sampled_from(["autocommit", "commit", "rollback", "reads around the commit"]),
)
#: A step is a read, a write, or both: the write then happens while the page is rendered.
steps = st.lists(st.tuples(st.none() | reads, st.none() | writes), min_size=4, max_size=12)


class Site:
    """Two processes that share a database and the versions."""

    def __init__(self, make_store, pages_dir):
        self.pages_dir = pages_dir
        self.numbers = count()
        self.during_render = None
        self.renders = 0
        self.processes = [
            SimpleNamespace(store=make_store(), values=ProcessCache(), serve=PageCacheMiddleware(self.view))
            for _ in range(2)
        ]
        self.process = self.processes[0]
        self.files_served = 0

    def view(self, request):
        self.renders += 1
        text = repr(PAGES[request.path.strip("/")]())
        write = self.during_render
        self.during_render = None
        if write:
            self.write(*write)
        return mark_cacheable(HttpResponse(text))

    def get(self, process, page):
        with patch.object(self, "process", self.processes[process]):
            return self.process.serve(RequestFactory().get(f"/{page}/")).text

    def check(self, process, page):
        """Compare what nginx and a process serve with an uncached render."""
        with patch.object(shared_cache, "_backends", [shared_cache.compute_uncached]):
            expected = repr(PAGES[page]())
        if not connection.in_atomic_block:  # nginx shows only what is committed.
            for path in self.pages_dir.glob(f"current/*/testserver/{page}/index.html"):
                self.files_served += 1
                assert path.read_text() == expected, f"stale file: {page}"
        assert self.get(process, page) == expected, f"stale page: {page}"

    def check_all(self, process):
        for page in PAGES:
            self.check(process, page)

    def write(self, process, names, ending):
        def run():
            for name in names:
                WRITES[name](next(self.numbers))

        def commit_then_read(commit=connection.page_writes._commit):
            commit()
            self.check_all(1 - process)

        with patch.object(self, "process", self.processes[process]):
            if ending == "autocommit":
                run()
            elif ending == "reads around the commit":
                with patch.object(connection.page_writes, "_commit", commit_then_read), transaction.atomic():
                    run()
            else:
                with suppress(ZeroDivisionError), transaction.atomic():
                    run()
                    self.check_all(process)
                    if ending == "rollback":
                        raise ZeroDivisionError

    def play(self, steps):
        for read, write in steps:
            if read and write:
                # The page is made out of date first, or it would not be rendered.
                self.write(write[0], write[1], "autocommit")
                self.during_render = write
                self.get(*read)
                self.during_render = None
                self.check(*read)
            elif read:
                self.check(*read)
            elif write:
                self.write(*write)
        for process in range(2):
            self.check_all(process)


@pytest.fixture(params=["folder", "shared"])
def site(request, transactional_db, shared_server, settings, pages_dir, monkeypatch):
    settings.PAGE_FILES = request.param == "folder"
    settings.PAGE_CACHE_START = "start"
    User.objects.create_user("u@exemple.invalid").groups.add(Group.objects.create(name="G"))
    site = Site(FolderStore if request.param == "folder" else SharedStore, pages_dir)
    with monkeypatch.context() as patches:
        patches.setattr(versions, "get_store", lambda: site.process.store)
        patches.setattr(shared_cache, "_backends", [lambda *arguments: site.process.values(*arguments)])
        # A page becomes a file only once the second of its last change has passed.
        patches.setattr(cached_page, "time", SimpleNamespace(time=lambda: time.time() + 2))
        # A read nested in the render of the same page would wait for its own thread.
        patches.setattr(middleware, "MAX_WAIT_SECONDS", 0)
        versions.get_snapshot()
        yield site


def explore(site):
    """Play random histories. They follow each other on one site, so a failure is not shrunk."""

    @hypothesis_settings(
        max_examples=25, deadline=None, phases=[Phase.generate], suppress_health_check=list(HealthCheck)
    )
    @given(steps)
    def play(steps):
        try:
            if not failures:
                site.play(steps)
        except AssertionError as error:
            failures.append(f"{error} after {steps}")

    failures = []
    play()
    assert not failures, failures[0]


def test_no_history_of_writes_and_reads_serves_a_stale_page(site, settings):
    explore(site)
    assert (site.files_served > 0) == settings.PAGE_FILES


def test_other_pages_stay_cached_during_and_after_a_write(site):
    site.check_all(0)
    site.renders = 0
    marker = versions.begin_write(["people_user.last_login"])
    site.check_all(0)
    versions.end_write(marker)
    site.check_all(0)
    site.check_all(0)
    assert site.renders == 2  # Only the page that shows the column, during the write and once after it.


class TestCrowd:
    """Four threads ask one process for the same page."""

    @staticmethod
    def ask_together(serve):
        with ThreadPoolExecutor(4) as pool:
            return list(pool.map(lambda _: serve(RequestFactory().get("/")).text, range(4)))

    def test_page_is_rendered_once(self):
        renders = count()

        def view(request):
            time.sleep(0.2)
            return mark_cacheable(HttpResponse(next(renders)))

        assert self.ask_together(PageCacheMiddleware(view)) == ["0"] * 4

    def test_waiting_requests_refuse_a_page_that_a_write_overtook(self):
        renders = count()

        def view(request):
            if (number := next(renders)) == 0:
                versions.invalidate()
                time.sleep(0.2)
            return mark_cacheable(HttpResponse(number))

        assert self.ask_together(PageCacheMiddleware(view)).count("0") == 1

    def test_uncacheable_page_is_rendered_side_by_side(self):
        barrier = threading.Barrier(1)

        def view(request):
            barrier.wait(timeout=60)
            return HttpResponse("personal")

        serve = PageCacheMiddleware(view)
        serve(RequestFactory().get("/"))
        barrier = threading.Barrier(4)
        assert self.ask_together(serve) == ["personal"] * 4
