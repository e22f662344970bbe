"""Disabling of search indexing for tests that never search, since each save would rewrite two indexes."""

from contextlib import contextmanager
from types import SimpleNamespace
from unittest import mock

import pytest


@contextmanager
def indexing_disabled():
    """Skip the index updates that follow a save, and fail the test if it runs a search."""

    def fail(*args, **kwargs):
        pytest.fail("This test reads the search index: mark it with @pytest.mark.search_index.")

    ignored_task = SimpleNamespace(enqueue=lambda *args: None)
    with (
        mock.patch("modelsearch.signal_handlers.insert_or_update_object_task", ignored_task),
        mock.patch("cms.site.search.index_updates._refresh_waiting", dict.clear),
        mock.patch("cms.site.search.spelling.read_postings", fail),
        mock.patch("modelsearch.backends.base.BaseSearchBackend._search", fail),
    ):
        yield
