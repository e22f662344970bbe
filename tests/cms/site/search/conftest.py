import pytest

from cms.site.search import index_rebuild, registry
from tests.cms.site.search.helpers import KINDS, FakeSearchSource


@pytest.fixture
def search_source(db, monkeypatch):
    """Return an in-memory search source whose kinds are registered."""
    everything = {**registry.get_kinds(), **KINDS}
    ordered = dict(sorted(everything.items(), key=lambda pair: pair[1].order))
    monkeypatch.setattr(registry, "get_kinds", lambda: ordered)
    return FakeSearchSource()


@pytest.fixture
def reindex():
    """Return the function that rebuilds the index, as the nightly job does."""
    return index_rebuild.rebuild


@pytest.fixture
def run_on_commit(django_capture_on_commit_callbacks):
    """Return a context manager that runs the `on_commit` callbacks on exit."""
    return lambda: django_capture_on_commit_callbacks(execute=True)
