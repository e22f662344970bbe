"""Shared fixtures, and the markers that split the tests between `make test` and `make test-slow`."""

import gc
import shutil
from contextlib import nullcontext
from pathlib import Path
from unittest.mock import patch

import pytest
from django.apps import apps
from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.core.cache import cache
from django.core.files.storage import storages
from django.core.management import call_command
from django.db import connection
from django.test import TestCase, TransactionTestCase
from hypothesis import HealthCheck, Phase
from hypothesis import settings as hypothesis_settings
from hypothesis.internal.conjecture import providers

from cms.backoffice.views.inspection import RecordInspectView
from cms.core import modules, shared_cache
from cms.ops.installation.database import without_site_setup
from cms.settings import base as base_settings
from tests.chromium import CHROMIUM, launch_chromium
from tests.clock import ForwardClockGuard, fixed_clock
from tests.locks import refuse_invalid_locks
from tests.scheduling import FolderScheduling
from tests.search_index import indexing_disabled
from tests.shared_fixtures import (
    SHARED_VALUES,
    SharedFixture,
    SharedRecords,
    list_shared_fixtures,
    shared_fixture,
)
from tests.table_rows import get_primary_keys, read_rows, write_rows

PRIVATE_STORAGE = storages["private"]
#: A test that uses one of these fixtures is slow: it makes HTTP requests, commits, or starts processes.
SLOW_FIXTURES = {
    "client",
    "transactional_db",
    "live_server",
    "scratch_database",
    "installation",
    "damaged_installation",
}
#: These fixtures start processes, which keep the time of the machine.
REAL_CLOCK_FIXTURES = {"scratch_database", "installation", "damaged_installation", "s3"}
#: Search indexing stays enabled in these folders, whose tests use search or scan every table for a secret.
INDEXED_FOLDERS = {"browser", "demo", "journeys", "privacy", "project", "search"}
SHARED_FIXTURES = pytest.StashKey[list[SharedFixture]]()
NEXT_SHARED_FIXTURES = pytest.StashKey[list[SharedFixture]]()

# The default profile always generates the same examples; `make test-deep` generates new ones.
for profile, examples in {"fast": 30, "deep": 1000}.items():
    hypothesis_settings.register_profile(
        profile,
        max_examples=examples,
        derandomize=profile == "fast",
        deadline=None,
        suppress_health_check=[HealthCheck.too_slow, HealthCheck.function_scoped_fixture],
    )
hypothesis_settings.load_profile("fast")
# `make test-mutants` only needs to know that a test fails, not its smallest example.
hypothesis_settings.register_profile("mutation", phases=[Phase.explicit, Phase.generate])
# Hypothesis also draws the literals of those of our modules that are loaded, and has no setting against it.
# The examples of a test would depend on the tests that the process ran before.
patch.object(providers, "is_local_module_file", lambda path: False).start()


def pytest_configure(config):
    # The environment overrides pyproject.toml, and the tests delete the files in their storages.
    if settings.SETTINGS_MODULE != "cms.settings.test":
        raise pytest.UsageError("The tests only run with the test settings: unset DJANGO_SETTINGS_MODULE.")
    # Bare `pytest` runs the quick tests. Whoever names a path, a keyword or a marker gets all that it names.
    if not (config.option.file_or_dir or config.option.keyword or config.option.markexpr):
        config.option.markexpr = "quick"


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(items):
    """Mark the tests, select them, and put side by side those of a folder that share fixtures."""
    mark_items(items)
    yield
    items.sort(key=lambda item: (item.path.parent, [*map(str, item.stash.get(SHARED_FIXTURES, []))]))


def mark_items(items):
    """Add the markers that follow from what a test uses, and skip it where a program is missing."""
    for item in items:
        markers = {marker.name for marker in item.iter_markers()}
        is_slow = (
            markers & {"slow", "release", "browser", "demonstration", "postgresql", "production_database"}
            or SLOW_FIXTURES & set(item.fixturenames)
            or commits(item)
        )
        if is_slow and "quick" not in markers:
            item.add_marker(pytest.mark.slow)
        elif "lint" not in markers:
            item.add_marker(pytest.mark.quick)
        if markers & {"browser", "postgresql"}:
            item.add_marker(pytest.mark.production_database)
        if "browser" in markers and not CHROMIUM:
            item.add_marker(pytest.mark.skip(reason="needs Chromium: apt-get install chromium"))
        if "postgresql" in markers and connection.vendor != "postgresql":
            item.add_marker(pytest.mark.skip(reason="needs PostgreSQL: make test-system"))
        if not commits(item) and not uses_real_clock(item):
            item.stash[SHARED_FIXTURES] = list_shared_fixtures(item, is_indexed=is_indexed(item))


@pytest.hookimpl(wrapper=True)
def pytest_collection():
    """Import the tests on the fixed clock, because some compute their constants from today's date."""
    with fixed_clock():
        return (yield)


def pytest_collection_finish():
    """Spare the garbage collector the code and the tests, which it would read again and again."""
    gc.freeze()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    """Run a test and its fixtures on the fixed clock, unless other processes share its data."""
    with nullcontext() if uses_real_clock(item) else fixed_clock():
        return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call():
    with connection.execute_wrapper(ForwardClockGuard()):
        return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown(item, nextitem):
    """Tell `_shared_values` which fixtures the next test keeps."""
    item.stash[NEXT_SHARED_FIXTURES] = nextitem.stash.get(SHARED_FIXTURES, []) if nextitem else []
    return (yield)


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config, log):
    return FolderScheduling(config, log)


def uses_real_clock(item: pytest.Function) -> bool:
    return bool(item.get_closest_marker("real_clock") or REAL_CLOCK_FIXTURES & set(item.fixturenames))


def is_indexed(item: pytest.Function) -> bool:
    return bool(item.get_closest_marker("search_index")) or item.path.parent.name in INDEXED_FOLDERS


def commits(item):
    """Return whether a test writes to the database outside a transaction that is rolled back."""
    if item.cls and issubclass(item.cls, TransactionTestCase):
        return not issubclass(item.cls, TestCase)
    if {"live_server", "transactional_db"} & set(item.fixturenames):
        return True
    return any(marker.kwargs.get("transaction") for marker in item.iter_markers("django_db"))


@pytest.fixture(scope="session", autouse=True)
def _folders():
    """Drop the files of earlier runs. WhiteNoise warns about a missing folder, and a warning is an error."""
    shutil.rmtree(settings.DATA_DIR, ignore_errors=True)
    for folder in (settings.DATA_DIR, settings.STATIC_ROOT):
        Path(folder).mkdir(parents=True, exist_ok=True)


@pytest.fixture(scope="session", autouse=True)
def _mail_goes_to_the_outbox(django_test_environment):
    """Restore the project's e-mail backend, which Django's test runner replaces with its own."""
    settings.MAILERS = base_settings.MAILERS


@pytest.fixture(scope="session", autouse=True)
def _sqlite_is_strict_about_locks():
    with refuse_invalid_locks():
        yield


@pytest.fixture(scope="session", autouse=True)
def _every_module_is_on(django_test_environment):
    """Switch every module on, without a query. A test that needs the real switches uses `switch_off`."""
    with patch.object(modules, "cached", lambda key, compute: frozenset()):
        yield


@pytest.fixture
def disable_modules(db, monkeypatch):
    """Read the switches from the database, and return a function that leaves only the given modules off."""
    from cms.backoffice.module_settings import set_enabled_modules

    monkeypatch.setattr(modules, "cached", shared_cache.cached)
    return lambda *disabled: set_enabled_modules(enabled=set(modules.Module) - set(disabled))


@pytest.fixture
def deferred_tabs():
    """Leave the heavy tabs of detail pages to be loaded when they are opened, as on a real site."""


@pytest.fixture(autouse=True)
def _detail_pages_are_whole(request):
    """Build every tab, or a test that a page hides something would pass without seeing all of it."""
    is_whole = "deferred_tabs" not in request.fixturenames
    with patch.object(RecordInspectView, "builds_all_tabs", True) if is_whole else nullcontext():
        yield


@pytest.fixture(autouse=True)
def _index_only_where_marked(request):
    with nullcontext() if is_indexed(request.node) else indexing_disabled():
        yield


@pytest.fixture(scope="session")
def _without_site_setup():
    with without_site_setup():
        yield


@pytest.fixture(scope="session")
def django_db_setup(_without_site_setup, django_db_setup, django_db_blocker):
    """Set up the database of a new installation, and restore it after each test that commits.

    Django would empty every table after such a test, including Wagtail's root page and the reference data.
    """
    with django_db_blocker.unblock():
        call_command("sync_roles", verbosity=0)
        call_command("load_reference", verbosity=0)
        load_content_types()
        installed = read_rows(get_primary_keys())

    def restore(test_case):
        write_rows(current=read_rows(installed), wanted=installed)
        load_content_types()  # A test that migrates gave them other primary keys.
        cache.clear()

    TransactionTestCase._fixture_teardown = restore


@pytest.fixture(scope="session")
def _shared_records(django_db_setup, django_db_blocker):
    records = SharedRecords()
    yield records
    with django_db_blocker.unblock():
        records.keep_only([])


@pytest.fixture
def _shared_values(request, _shared_records, django_db_blocker):
    stash = request.node.stash
    with django_db_blocker.unblock():
        stash[SHARED_VALUES] = _shared_records.load(stash.get(SHARED_FIXTURES, []))
        yield
        del stash[SHARED_VALUES]
        _shared_records.keep_only(stash.get(NEXT_SHARED_FIXTURES, []))


@pytest.fixture
def _django_db_helper(_shared_values, _django_db_helper):
    """Load the shared fixtures before pytest-django opens the test's own transaction."""


def load_content_types():
    """Fill Django's cache of content types, so that a count of queries does not depend on earlier tests."""
    ContentType.objects.clear_cache()
    ContentType.objects.get_for_models(*apps.get_models(), for_concrete_models=False)


@pytest.fixture(scope="session")
def chromium():
    """The browser that tests/browser and tests/journeys share, because a process runs one Playwright."""
    with launch_chromium() as browser:
        yield browser


@shared_fixture
def site():
    """The small public site of tests/public_site.py."""
    from tests.public_site import make_site

    return make_site()


@shared_fixture
def full_site():
    """The large public site of tests/full_site.py."""
    from tests.full_site import create_full_site

    return create_full_site()


@pytest.fixture
def set_rate_limit(settings):
    """Return a function that changes one limit of `cms/settings/rate_limits.py` for this test."""

    def set_limit(action, rate):
        assert action in settings.ACCOUNT_RATE_LIMITS
        settings.ACCOUNT_RATE_LIMITS = settings.ACCOUNT_RATE_LIMITS | {action: rate}

    return set_limit


@pytest.fixture
def helloasso(db):
    """Switch payment by card on, and return the local service that stands for HelloAsso."""
    from tests.association.finance.fake_helloasso import serve_helloasso

    with serve_helloasso() as service:
        yield service


@pytest.fixture
def media(settings, tmp_path):
    """Point MEDIA_ROOT at an empty temporary folder and return it."""
    settings.MEDIA_ROOT = str(tmp_path)
    return tmp_path


@pytest.fixture
def empty_storages(settings, tmp_path, monkeypatch):
    """Point the public and private storages at empty temporary folders."""
    settings.MEDIA_ROOT = tmp_path / "media"
    # A test that overrides STORAGES makes Django create new ones, but the file fields keep the first.
    monkeypatch.setitem(storages._storages, "private", PRIVATE_STORAGE)
    monkeypatch.setattr(PRIVATE_STORAGE, "location", str(tmp_path / "private"))


@pytest.fixture
def create_staff_user(db):
    """Return a function that creates a user with the given role."""

    def make(role, **fields):
        from association.people.services.staff import grant_role
        from tests.factories import UserFactory

        user = UserFactory(**fields)
        grant_role(user=user, role=role, by=None)
        return user

    return make


@pytest.fixture
def staff_client(client, create_staff_user):
    """Return a function that signs the client in as a new user with the given role, and returns it."""

    def make(role):
        client.force_login(create_staff_user(role))
        return client

    return make


@pytest.fixture
def officer_client(staff_client):
    """A client signed in as the communication officer, who writes the pages."""
    from cms.backoffice.roles import Role

    return staff_client(Role.COMMUNICATION_OFFICER)


@pytest.fixture
def editor_client(staff_client):
    """A client signed in as the editor in chief, who publishes the pages."""
    from cms.backoffice.roles import Role

    return staff_client(Role.EDITOR_IN_CHIEF)
