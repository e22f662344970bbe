"""Fixtures of all tests: signed-in users, and skips where a tool is missing."""

import gc
import shutil
from pathlib import Path

import pytest
from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.core.cache import cache
from django.core.management import call_command
from django.db import connection
from django.test import TransactionTestCase
from hypothesis import HealthCheck
from hypothesis import settings as hypothesis_settings

from tests.made_once import AsInstalled

#: The first is the same engine without the windows around it, an eighth faster.
BROWSERS = ("chromium-headless-shell", "chromium", "chromium-browser")
CHROMIUM = next(filter(None, map(shutil.which, BROWSERS)), None)
#: The apps with SQL, constraints and locks of their own: CI plays them on both databases,
WITH_SQL_OF_THEIR_OWN = {"backup", "jobs", "newsletter", "search"}
#: and these, whose tests are many, on PostgreSQL alone (.ci/run).
ON_POSTGRESQL = {"governance", "merging"}

# How much property tests try: little on a push, a lot in `make test-deep` (pytest --hypothesis-profile=deep).
# Without a clock, since the machine may be busy; what an example leaves behind is the test's own affair.
for profile, examples in {"fast": 30, "deep": 1000}.items():
    hypothesis_settings.register_profile(
        profile,
        max_examples=examples,
        deadline=None,
        suppress_health_check=[HealthCheck.too_slow, HealthCheck.function_scoped_fixture],
    )
hypothesis_settings.load_profile("fast")


def pytest_collection_modifyitems(items):
    """A test whose means are missing is skipped, with the line that says how to get them; those that use
    the database, or SQL of their own, are marked so."""
    no_chromium = pytest.mark.skip(reason="needs Chromium: apt-get install chromium")
    no_postgresql = pytest.mark.skip(
        reason="needs PostgreSQL: apt-get install postgresql, then make test-postgres"
    )
    for item in items:
        if item.get_closest_marker("browser") and not CHROMIUM:
            item.add_marker(no_chromium)
        if item.get_closest_marker("postgresql") and connection.vendor != "postgresql":
            item.add_marker(no_postgresql)
        room = item.path.parent.name
        if uses_the_database(item):
            item.add_marker(pytest.mark.database)
            if item.get_closest_marker("postgresql") or room in WITH_SQL_OF_THEIR_OWN:
                item.add_marker(pytest.mark.sql)
        if room in ON_POSTGRESQL:
            item.add_marker(pytest.mark.sql)
    # What takes minutes begins first: at the end, no process waits long for another.
    items.sort(key=lambda item: item.get_closest_marker("long") is None)


def uses_the_database(item):
    fixtures = {"db", "transactional_db", "django_db_setup", "live_server"}
    asked = item.get_closest_marker("django_db") or item.get_closest_marker("postgresql")
    return asked or fixtures & set(item.fixturenames) or issubclass(item.cls or object, TransactionTestCase)


@pytest.fixture(scope="session", autouse=True)
def _folders():
    """WhiteNoise warns about a missing folder, and a warning is an error here."""
    Path(settings.STATIC_ROOT).mkdir(parents=True, exist_ok=True)


@pytest.fixture(scope="session", autouse=True)
def _modules_are_no_garbage(django_test_environment):
    """What they fill the memory with stays to the end: looking through it again and again is slow."""
    gc.collect()
    gc.freeze()


@pytest.fixture(scope="session", autouse=True)
def _mail_goes_to_the_outbox(django_test_environment):
    """Django's test runner puts its own mail backend in place of the product's."""
    settings.EMAIL_BACKEND = "cms.outbox.backend.EmailBackend"


@pytest.fixture(scope="session")
def django_db_setup(django_db_setup, django_db_blocker):
    """The database of a new installation (tables, roles, reference data), given back after each test.

    Tests in several threads or with a browser commit for real, and Django would then empty every table,
    Wagtail's root page and our reference data with them: the tables that were written are put back instead.
    """
    with django_db_blocker.unblock():
        call_command("sync_roles", verbosity=0)
        call_command("load_reference", verbosity=0)
        installed = AsInstalled()

    def install_again(test_case):
        # The sequences go on: what is put back has its old numbers, what comes next has others.
        installed.put_back()
        ContentType.objects.clear_cache()  # a test that migrates gave them other numbers
        cache.clear()

    TransactionTestCase._fixture_teardown = install_again


@pytest.fixture
def site(db):
    """The small public site of tests/public_site.py."""
    from tests.public_site import make_site

    return make_site()


@pytest.fixture
def media(settings, tmp_path):
    """The folder of the images and documents that are sent, empty."""
    settings.MEDIA_ROOT = str(tmp_path)
    return tmp_path


@pytest.fixture
def staff(db):
    """staff(Role.X) → an account in that role."""

    def make(role, **fields):
        from association.people.services.staff import grant_role
        from tests.factories import UserFactory

        user = UserFactory(**fields)
        grant_role(user=user, role=role, by=None)
        return user

    return make


@pytest.fixture
def staff_client(client, staff):
    """staff_client(Role.X) → a client signed in with that role."""

    def make(role):
        client.force_login(staff(role))
        return client

    return make


@pytest.fixture
def officer(staff_client):
    """A client signed in as the communication officer, who writes the pages."""
    from cms.backoffice.roles import Role

    return staff_client(Role.COMMUNICATION_OFFICER)


@pytest.fixture
def editor(staff_client):
    """A client signed in as the editor in chief, who publishes them."""
    from cms.backoffice.roles import Role

    return staff_client(Role.EDITOR_IN_CHIEF)
