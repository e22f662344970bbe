import pytest
from django.core.cache import caches

from cms.site.page_cache import versions
from tests.public_site import make_site


@pytest.fixture
def site(transactional_db):
    """Create the site with real commits, because uncommitted data is never cached."""
    return make_site()


@pytest.fixture
def shared_server(settings):
    """Stand in for the Valkey server of several machines."""
    backend = "django.core.cache.backends.locmem.LocMemCache"
    settings.CACHES = settings.CACHES | {"shared": {"BACKEND": backend, "OPTIONS": {"MAX_ENTRIES": 10_000}}}
    caches["shared"].clear()


@pytest.fixture(autouse=True)
def pages_dir(tmp_path, settings):
    """Give the test its own directory for cached pages and their version."""
    settings.PAGES_DIR = tmp_path / "pages"
    versions.get_store.cache_clear()
    yield settings.PAGES_DIR
    versions.get_store.cache_clear()
